//! The page's model, without a browser.

use crate::app::{FileMsg, Model, update};

#[derive(Default)]
pub struct Page(Model);

impl Page {
    /// Opens a link, builds its picture, and returns the picture's description.
    pub fn open(&mut self, link: &str) -> String {
        update(&mut self.0, FileMsg::OpenText(link.to_owned()));
        self.0.depiction().stage.drawing.description.to_string()
    }
}

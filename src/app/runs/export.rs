//! Exports the run at the playhead.

use crate::app::{ExportChoice, ExportedFile, Model, Request};
use crate::export::FORMATS;
use crate::projection::View;
use crate::text::page::export::file_name;
use std::rc::Rc;

impl Model {
    /// Pauses the run and renders an export, remembering the choice for next time.
    pub(in crate::app) fn export(&mut self, choice: ExportChoice) -> Vec<Request> {
        let Some(format) = FORMATS.get(choice.format) else { return Vec::new() };
        self.pause();
        self.export_choice = choice;
        let view = View { history: &self.history, time: self.time, selection: &self.selection };
        vec![Request::ShowExport(Rc::new(ExportedFile {
            choice,
            at: self.time,
            name: file_name(self.time, format.name),
            content: format.render_with(&view, self.history_focus(), choice.look),
        }))]
    }
}

//! The state of the export dialog.

use crate::export::{Content, Look};
use crate::time::SimTime;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExportChoice {
    /// An index into `export::FORMATS`.
    pub format: usize,
    pub look: Look,
}

/// A file that is ready to preview and download.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportedFile {
    pub choice: ExportChoice,
    pub at: SimTime,
    pub name: String,
    pub content: Content,
}

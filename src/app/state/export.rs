//! The state of the export dialog.

use crate::export::{Content, FigureFile, FigureWidth, Look, Refusal, Series, SeriesKind};
use crate::time::SimTime;
use std::rc::Rc;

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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ExportKind {
    /// The format in the [`ExportChoice`].
    #[default]
    Single,
    Series(SeriesKind),
    Figure(FigureFile),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ExportSettings {
    pub choice: ExportChoice,
    pub kind: ExportKind,
    pub width: FigureWidth,
    pub omits_caption: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExportMsg {
    /// Opens the dialog with the previous settings.
    Open,
    /// Opens the dialog with the stage's PNG selected.
    OpenPicture,
    OpenSeries(SeriesKind),
    OpenFigure,
    Choose(ExportSettings),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ExportPreview {
    pub settings: ExportSettings,
    /// The exported file. For a series, it's only the last picture.
    pub file: Rc<ExportedFile>,
    pub series: Option<Result<Rc<Series>, Refusal>>,
    pub offers_caption: bool,
    /// Set if a figure doesn't fit the chosen width. `file` then shows it at the width that it needs.
    pub too_narrow: Option<NeededWidth>,
    /// Says what the export lacks, such as a typed line that doesn't play.
    pub omission: Option<String>,
}

/// A width at which a refused figure fits, or `None` if it fits no page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NeededWidth(pub Option<FigureWidth>);

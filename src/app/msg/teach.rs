//! Messages of the Teach page and of its two forms.

use crate::app::lectures::plan::PartEdit;
use crate::app::teach::record::StepEdit;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TeachMsg {
    NewLecture,
    /// Opens a lecture's or a lesson's file or link in its form.
    Edit(Vec<u8>),
    /// Does the same for the lesson or lecture on the stage.
    EditShown,
    Remove(u32),
    RemovePart(usize),
    /// Brings back what was last removed.
    Restore,
    TypeTitle(String),
    EditPart(usize, PartEdit),
    /// Opens a part's run in the workbench.
    EditSteps(usize),
    /// Puts the run on the stage into the part that it was opened from.
    SaveToPart,
    AddDemo(String),
    AddLesson {
        name: String,
        title: String,
    },
    /// Adds what is on the stage to the latest lecture.
    AddShown,
    EditStep(usize, StepEdit),
    /// Appends what was done in the workbench since the lesson was recorded.
    AppendSteps,
    /// Adds the lesson in the form to the latest lecture, or to the homework that is being set.
    UseInLecture,
    UseInHomework,
}

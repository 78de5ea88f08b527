//! Messages of the Teach page and of its two forms.

use crate::app::lectures::plan::PartEdit;
use crate::app::teach::record::StepEdit;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TeachMsg {
    NewLecture,
    /// Opens a lecture or a lesson for editing, from the bytes of its file or link.
    Edit(Vec<u8>),
    /// Opens the lesson or lecture on the stage for editing.
    EditShown,
    Remove(u32),
    RemovePart(usize),
    /// Brings back the draft or lecture part that was removed last.
    Restore,
    TypeTitle(String),
    EditPart(usize, PartEdit),
    /// Opens the run of the lecture part with this index in the workbench.
    EditSteps(usize),
    /// Saves the run on the stage to the lecture part that it was opened from.
    SaveToPart,
    AddDemo(String),
    AddLesson {
        name: String,
        title: String,
    },
    /// Adds what is on the stage to the latest lecture.
    AddShown,
    EditStep(usize, StepEdit),
    /// Extends a recorded lesson with the steps that the user has added to the run since then.
    AppendSteps,
    /// Adds the lesson in the form to the latest lecture.
    UseInLecture,
    UseInHomework,
}

//! Messages of the Teach page and of the lecture's form.

use crate::app::lectures::notes::NotesFile;
use crate::app::lectures::plan::PartEdit;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TeachMsg {
    NewLecture,
    /// Opens a lecture for editing, from the bytes of its file or link.
    Edit(Vec<u8>),
    OpenNotes(NotesFile),
    /// Downloads the figures of the notes that the open lecture was made of.
    SaveFigures,
    /// Adds the questions of those notes to the assignment.
    NotesToHomework,
    /// Opens the lecture on the stage for editing.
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
    /// Downloads the stored draft of a lesson with this number.
    SaveLesson(u32),
    /// Adds the story on the stage to the assignment.
    UseInHomework,
    /// Copies a link that opens the story on the stage as a problem.
    ShareProblem,
}

//! Messages for setting, doing and marking homework.

use super::teach::TeachMsg;
use crate::app::homework::state::Sheet;
use crate::app::homework::task::Task;
use crate::depiction::PracticeKind;
use crate::homework::gradebook::Choices;
use crate::homework::inbox::Submission;
use crate::lesson::Answer;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HomeworkMsg {
    TypeTitle(String),
    /// Ticks or unticks the built-in lesson with this name, or the teacher's own part with this key.
    ToggleLesson(String),
    /// Adds a teacher's file: a story with answers, course notes or a lesson.
    AddOwnLesson(Vec<u8>),
    SetPractice(PracticeKind, u8),
    /// Puts the earlier homework with this number back in the form.
    Reopen(usize),
    /// Brings back the unticked problems and the earlier homework that this tab had before a reload.
    RecallForm(String),
    /// Starts or resumes this student's work. An empty name makes the page ask for the name again.
    SetStudent(String),
    OpenTask(Task),
    /// Answers the open problem's question with this number, counted from 1. `None` skips it.
    Answer(usize, Option<Answer>),
    /// Opens the run of the problem that has been answered.
    WatchRun,
    CloseProblem,
    /// Merges the work that this or another tab has stored.
    Recall(String),
    /// Brings back who was working in this tab before a reload.
    RecallStudent(String),
    /// Someone followed an assignment's link in this tab, and may not be the student who was working there.
    ForgetStudent,
    /// Brings back the hand-ins and the gradebook that this tab had before a reload.
    RecallMarking(String),
    AddFiles(Vec<Submission>),
    ClearFiles,
    /// Loads the teacher's gradebook from a file's name and bytes.
    SetGradebook(String, Vec<u8>),
    ChooseColumn(Option<usize>),
    ChooseFilling(Choices),
    MarkReceived,
    ContinueReceived,
    Teach(TeachMsg),
    /// Sets the assignment that work is marked against, from a decoded link. Empty text clears it. If the link is a
    /// student's hand-in, it's added to the hand-ins instead.
    TypeAssignment(String),
    /// Shows the work of the student in this row, or the whole table if `None`.
    OpenRow(Option<usize>),
    ShowSheet(Sheet),
    /// Does one slice of background work: marks a few files, or draws a part of the worksheet.
    Work,
    TryAgain,
    /// The browser didn't copy a link.
    NotCopied,
    /// The browser didn't store the student's work or a draft. Holds the warning.
    NotStored(&'static str),
}

//! Messages of lessons, practice and the first minute.

use super::HomeworkMsg;

use crate::app::{LessonFile, Tab};
use crate::depiction::LessonPanel;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// Switches tabs. `Tab::Lessons` returns to the open lesson. If that lesson is already showing, it goes to the list of
    /// lessons.
    ShowTab(Tab),
    /// Retries a failed fetch.
    TryAgain,
    /// The result of a fetch, or `None` if it failed.
    Fetched(LessonFile, Option<String>),
    /// Loads the progress that the browser stored in an earlier session.
    RecallProgress(String),
    /// Presses the lesson's main button.
    Onward,
    Back,
    /// Restarts the current step.
    Again,
    SkipTwist,
    /// Continues in the workbench with a copy of the lesson's run. The lesson stays as it is.
    GoFreely,
    /// Turns speaker mode (notes and audience votes) on or off.
    Speak(bool),
    /// Selects the option with this index.
    Choose(u8),
    /// Adds a node to the answer or removes it.
    ToggleNode(u16),
    /// Sets one counter in a vector clock answer.
    SetCounter {
        actor: Rc<str>,
        /// The field's text. Zero or nothing removes the actor's entry from the clock.
        typed: String,
    },
    TypeNumber(String),
    /// Adds or removes an audience vote.
    CountHand {
        option: u8,
        is_more: bool,
    },
    /// Toggles highlighting of the events that led to the result.
    Why,
    /// Shows the next hint.
    Hint,
    /// Opens a panel for the rest of this step.
    OpenPanel(LessonPanel),
    /// Expands or collapses the timeline.
    ShowDiagram(bool),
    CopyReceipt,
    Practice(PracticeMsg),
    /// A user action on homework.
    Homework(HomeworkMsg),
    Steps(StepsMsg),
}

/// An action that returns to a learner's earlier work in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepsMsg {
    /// Opens the part with this index, if the learner has seen it.
    Revisit(usize),
    /// Continues with the attempt that has this id, which the learner says is theirs.
    Claim(u32),
}

/// A user action on a practice question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeMsg {
    /// Supplies the random number that picks the question if a link has no seed.
    Shuffle(u32),
    /// Opens a question of this kind.
    Switch(crate::depiction::PracticeKind),
    /// The learner tried to open a part of the page that stays closed until they have answered the question.
    Peek,
}

/// A user action in the first-minute intro.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstMinuteMsg {
    /// Starts the intro for a new visitor. When it ends, the user can go on with the same run.
    Begin,
    /// Replays the intro, then returns to the user's own run.
    Replay,
    /// Kills the node if it is a replica.
    Kill(u16),
    /// Presses the main button. At the end, it opens the lessons.
    Onward,
    /// Skips the rest of the intro, and opens the workbench.
    Skip,
}

//! Messages about explanations and their forks.

use super::Msg;
use crate::scene::{Question, Size, StageNeeds};
use crate::time::SimTime;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyMsg {
    Ask(Question),
    /// Asks about the request with this number. For a lost write it asks why it was lost, and otherwise why it got its
    /// reply.
    AskAbout(u32),
    /// Asks for an explanation of what the headline is about.
    AskAboutStage,
    /// Runs the next slice of the forks.
    Work,
    /// Shows the alternative with this index next to the run.
    Compare(usize),
    /// Closes the side-by-side view, or else the explanation.
    Close,
    FitStages(Size, StageNeeds),
    Seek(SimTime),
}

impl From<WhyMsg> for Msg {
    fn from(msg: WhyMsg) -> Self {
        Self::Why(msg)
    }
}

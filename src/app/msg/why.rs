//! Messages about explanations and their forks.

use super::Msg;
use crate::depiction::{Question, Size, StageNeeds};
use crate::time::SimTime;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyMsg {
    Ask(Question),
    /// Asks for an explanation of the request with this number. For a lost write, the question is why the write was lost.
    /// For any other request, it's why the request got the reply that it did.
    AskAbout(u32),
    /// Asks for an explanation of what the headline is about.
    AskAboutStage,
    /// Advances the explanation's forks (replays with one change each) by a few simulator steps.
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

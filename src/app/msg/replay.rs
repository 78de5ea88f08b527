//! Messages about replaying the run on another system. [`super::WhyMsg`] builds, seeks and closes the view.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayMsg {
    /// Plays the run's commands under this preset, next to the run.
    On(&'static str),
    /// Makes the replay the current run.
    Continue,
}

impl From<ReplayMsg> for Msg {
    fn from(msg: ReplayMsg) -> Self {
        Self::Replay(msg)
    }
}

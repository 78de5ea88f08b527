//! Messages about replaying the run on another system. [`super::WhyMsg`] builds, seeks and closes the view.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayMsg {
    /// Replays the run's commands under the preset with this name, and shows the replay beside the run.
    On(&'static str),
    /// Makes the replay the current run.
    Continue,
}

impl From<ReplayMsg> for Msg {
    fn from(msg: ReplayMsg) -> Self {
        Self::Replay(msg)
    }
}

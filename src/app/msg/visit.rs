//! Messages about going back to one of the shop's visits.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VisitMsg {
    /// Replays one of the visits that began in this second of the run, choosing one with the worst outcome.
    Watch(u64),
    /// Stops watching the visit, and returns to where the user was before.
    Leave,
}

impl From<VisitMsg> for Msg {
    fn from(msg: VisitMsg) -> Self {
        Self::Visit(msg)
    }
}

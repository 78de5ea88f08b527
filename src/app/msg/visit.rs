//! Messages about going back to one of the shop's visits.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VisitMsg {
    /// Replays a visit that began in this second of the run. Picks one with the worst outcome.
    Watch(u64),
    /// Stops replaying one shopper's requests, and returns to where the user was before.
    Leave,
}

impl From<VisitMsg> for Msg {
    fn from(msg: VisitMsg) -> Self {
        Self::Visit(msg)
    }
}

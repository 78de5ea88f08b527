//! Where playback waits for the learner.

use crate::lesson::DecidingMessage;
use crate::time::SimTime;

#[derive(Debug, Default)]
pub(in crate::app) struct Hold {
    pub deciding: Option<DecidingMessage>,
    /// Whether playback is waiting for the learner to press a button.
    pub is_on: bool,
}

impl Hold {
    /// Returns the ID of the message at which playback is waiting, if any.
    pub fn message(&self) -> Option<u64> {
        if self.is_on { Some(self.deciding?.id.0) } else { None }
    }

    pub fn next_after(&self, now: SimTime) -> Option<SimTime> {
        self.deciding.map(|it| it.at).filter(|at| *at > now)
    }
}

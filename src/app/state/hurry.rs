//! The state of a fast-forward through idle time: its goal, start and time limit.

use crate::time::SimTime;

#[derive(Clone, Copy, Debug)]
pub(in crate::app) struct Hurry {
    pub goal: Goal,
    /// When the wait began.
    pub since: SimTime,
    /// When playback stops waiting, even if the awaited condition still doesn't hold.
    pub limit: SimTime,
}

#[derive(Clone, Copy, Debug)]
pub(in crate::app) enum Goal {
    /// Waits until the nodes have noticed that an outage is over, and all hints are delivered.
    Recovery,
    /// Waits until no node suspects a peer that it can reach.
    Trust,
}

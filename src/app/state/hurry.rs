//! The state of a fast-forward through idle time: its goal, start and time limit.

use crate::time::SimTime;

#[derive(Clone, Copy, Debug)]
pub(in crate::app) struct Hurry {
    pub goal: Goal,
    /// When the wait began.
    pub since: SimTime,
    /// When playback gives up on the goal.
    pub limit: SimTime,
}

#[derive(Clone, Copy, Debug)]
pub(in crate::app) enum Goal {
    /// The nodes have noticed that an outage is over, and the hints are home.
    Recovery,
    /// No node suspects a peer that is within reach.
    Trust,
    /// A replica's copy has changed. The trace events before this one had no such change.
    Repair { unread: u32 },
}

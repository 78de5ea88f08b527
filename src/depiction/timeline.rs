//! The space-time diagram, its landmarks and the log.

use super::{NodeColor, NodeState, Size, Stroke, TimeScale};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// A detailed view of part of the run, plus an overview of all of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// The size of the lanes in tenths of a pixel; time runs from left to right.
    pub size: Size,
    pub scale: TimeScale,
    /// The first and last visible times.
    pub shown: (SimTime, SimTime),
    /// The live edge: the latest time simulated so far.
    pub edge: SimTime,
    /// One lane per client, then one per node.
    pub lanes: Rc<[Lane]>,
    /// The visible messages. Empty if there are too many to draw individually.
    pub strokes: Rc<[Stroke]>,
    /// The number of messages shown only as a histogram.
    pub crowd: usize,
    pub ticks: Rc<[Tick]>,
    pub gaps: Rc<[IdleGap]>,
    pub landmarks: Rc<[Landmark]>,
    pub overview: Rc<Overview>,
    /// The left and right edges of the visible range on the overview.
    pub window: (i32, i32),
}

impl Timeline {
    /// Returns the sends and arrivals at `time`, as (event number, x). Only applies if the timeline widens that instant to
    /// draw its events side by side.
    fn steps_at(&self, time: SimTime) -> impl Iterator<Item = (u32, i32)> {
        let strokes = if self.scale.has_steps(time) { &self.strokes[..] } else { &[] };
        let ends = strokes.iter().flat_map(|it| {
            [(it.times.0, Some(it.events.0), it.from.x), (it.times.1, it.events.1, it.to.x)]
        });
        ends.filter(move |end| end.0 == time).filter_map(|(_, event, x)| Some((event?, x)))
    }

    pub(crate) fn x_of_event(&self, at: SimTime, event: u32) -> i32 {
        let before = self.steps_at(at).filter(|step| step.0 <= event).max();
        before
            .or_else(|| self.steps_at(at).min())
            .map_or_else(|| self.scale.x_of(at), |step| step.1)
    }

    /// Returns the number of the trace event drawn nearest to `x`. The timeline widens some instants to draw simultaneous
    /// events side by side. Returns `None` if `x` isn't in such an instant.
    pub(crate) fn step_near(&self, x: i32) -> Option<u32> {
        Some(self.steps_at(self.scale.time_at(x)).min_by_key(|step| step.1.abs_diff(x))?.0)
    }
}

/// A miniature of the whole run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Overview {
    pub scale: TimeScale,
    /// A histogram of sent messages.
    pub bars: Vec<Bar>,
    /// The markers for notable events on the overview. Only the more severe events get one.
    pub landmarks: Vec<Landmark>,
}

/// A histogram bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The bar's center.
    pub x: i32,
    /// The bar's height in thousandths of the tallest bar, on a log scale.
    pub height: i32,
}

/// A label on the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tick {
    pub at: SimTime,
    pub x: i32,
}

/// A compressed idle period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IdleGap {
    /// The gap's center.
    pub x: i32,
    pub length: SimDuration,
    /// Whether there is room to label the gap with its duration.
    pub has_label: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// Name of the client or node.
    pub name: Rc<str>,
    /// The color of the lane's node. `None` for a client's lane.
    pub color: Option<NodeColor>,
    pub y: i32,
    /// Periods when the lane's node was down or paused, as (left, right, state) in tenths of a pixel.
    pub outages: Vec<(i32, i32, NodeState)>,
    /// A histogram of the lane's messages, used when there are too many to draw.
    pub bars: Vec<Bar>,
    /// The periods when this node had a job queued or in service, as (left, right). Only jobs shown on the timeline count.
    pub(crate) waits: Vec<(i32, i32)>,
}

/// A notable event, merged with any that are too close to click separately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Landmark {
    pub x: i32,
    /// The kind of the most severe event.
    pub kind: LandmarkKind,
    pub event: u32,
    pub at: SimTime,
    /// The number of merged events.
    pub count: usize,
    pub first: SimTime,
    pub last: SimTime,
    /// Log lines for a few of the events, starting with the most severe.
    pub texts: Vec<Rc<str>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LandmarkKind {
    QuorumMet,
    /// A request was refused or timed out.
    QuorumFailed,
    HintStored,
    HintDelivered,
    /// A stale replica was repaired.
    Repaired,
    /// Two versions became siblings.
    ConflictBorn,
    ConflictMerged,
    /// A fault was injected, such as a crash, pause or partition.
    Fault,
    /// A node came back, or a partition healed.
    Healed,
    /// A read missed an acknowledged write.
    StaleRead,
    /// An acknowledged write is gone.
    LostWrite,
    /// The membership changed.
    Members,
}

impl LandmarkKind {
    /// The number of severity levels.
    pub const GRAVITIES: usize = 6;

    /// Returns the severity. When several events share one timeline marker, the most severe decides its icon.
    pub fn gravity(self) -> usize {
        match self {
            Self::LostWrite => 5,
            Self::Members | Self::QuorumFailed => 4,
            Self::ConflictBorn | Self::StaleRead => 3,
            Self::Fault => 2,
            Self::HintStored | Self::ConflictMerged | Self::Repaired => 1,
            Self::QuorumMet | Self::HintDelivered | Self::Healed => 0,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    pub event: u32,
    pub at: SimTime,
    pub text: Rc<str>,
    pub importance: Importance,
}

/// A log line's importance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// A log line about a single message.
    Detail,
    /// A log line about a protocol step.
    Step,
    /// A log line about an outcome or a fault. Only these lines are announced to screen readers.
    Outcome,
}

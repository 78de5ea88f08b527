//! The strip under the stage: what became of the shop's visits, second by second.

pub(crate) use crate::sim::traffic::Fate;
use std::rc::Rc;

/// The chart of the shop's visits, with one bar a second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// How many one-second bars fit on the traffic chart.
    pub(crate) slots: u64,
    /// The second that the leftmost bar stands for.
    pub(crate) first: u64,
    pub(crate) bars: Vec<Rc<SecondBar>>,
    pub(crate) marks: Vec<StripMark>,
    /// The totals since the last change. `None` while a lesson's question is open.
    pub(crate) figures: Option<Rc<Figures>>,
    /// The label for the latency chart's scale: "latency from 0 to", followed by the scale's maximum.
    pub(crate) slowest: Rc<str>,
    /// The chart's worst outcome of a visit, as (latest second with that outcome, outcome).
    pub(crate) worst: Option<(u64, Fate)>,
    /// The second that's on screen, while the user watches one visit. Otherwise `None`.
    pub(crate) watched: Option<u64>,
    /// Whether screen readers should announce the headline. True if the traffic has stopped, or the last change was about
    /// two seconds ago.
    pub(crate) is_news: bool,
}

/// One second's bar in the traffic chart. Heights are in thousandths of their lane's height.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SecondBar {
    pub second: u64,
    /// The heights of the bar's parts, from the bottom up. They count the shoppers' visits that are fine, stale, lost,
    /// waiting and not saved.
    pub parts: [u32; 5],
    /// The puts' median and 99th-percentile latency, in thousandths of the latency axis.
    pub latency: [u32; 2],
    pub worst: Option<Fate>,
    /// All the figures for this second, as text.
    pub text: Rc<str>,
}

/// A marker on the traffic chart, at the time of a fault or a change of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StripMark {
    /// The marker's position, in thousandths of the traffic chart's width.
    pub place: u32,
    /// The lines of the marker's label. It's drawn right of the marker, over the seconds that it describes. Empty if those
    /// seconds leave too little room.
    pub lines: Vec<String>,
}

/// The totals of the background traffic since the last fault or change of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Figures {
    pub counts: [Figure; 4],
    /// The puts' median and 99th-percentile latency, as text.
    pub latency: [Rc<str>; 2],
    /// A caption that says which visits these totals cover. A visit is one shopper's get, put and reload.
    pub counted: Rc<str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Figure {
    pub fate: Fate,
    pub count: u32,
    pub text: Rc<str>,
}

//! The strip under the stage: what became of the shop's visits, second by second.

pub(crate) use crate::sim::traffic::Fate;
use std::rc::Rc;

/// The chart of the shop's visits, with one bar a second.
///
/// Opaque to library users, who get the same numbers from the report.
#[doc(alias = "TrafficChart")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// The number of seconds that fit.
    pub(crate) slots: u64,
    /// The second in the first slot.
    pub(crate) first: u64,
    pub(crate) bars: Vec<Rc<SecondBar>>,
    pub(crate) marks: Vec<StripMark>,
    /// `None` while a lesson's question is open.
    pub(crate) figures: Option<Rc<Figures>>,
    /// The range of the latency lane.
    pub(crate) slowest: Rc<str>,
    /// The latest second that shows the worst fate on the strip.
    pub(crate) worst: Option<(u64, Fate)>,
    /// The playhead's second, while one visit is being watched.
    pub(crate) watched: Option<u64>,
    /// Whether the headline has just settled after a change, and is worth announcing.
    pub(crate) is_news: bool,
}

/// One second. Heights are in thousandths of their lane.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SecondBar {
    pub second: u64,
    /// From the bottom up: fine, stale, lost, waiting and not saved.
    pub parts: [u32; 5],
    /// The puts' typical and 99th-percentile latency.
    pub latency: [u32; 2],
    pub worst: Option<Fate>,
    /// All of its numbers.
    pub text: Rc<str>,
}

/// A fault or a change of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StripMark {
    /// In thousandths of the strip's width.
    pub place: u32,
    /// Its label, which stands to the right, over the seconds that it describes. Empty if they're too few.
    pub lines: Vec<String>,
}

/// The totals since the last change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Figures {
    pub counts: [Figure; 4],
    /// The puts' typical and 99th-percentile latency.
    pub latency: [Rc<str>; 2],
    /// Which visits were counted.
    pub counted: Rc<str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Figure {
    pub fate: Fate,
    pub count: u32,
    pub text: Rc<str>,
}

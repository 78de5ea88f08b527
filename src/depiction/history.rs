//! What the History view is asked to show, and what its buttons do.

use crate::check::consistency::{Consistency, Judged};
use std::rc::Rc;

/// A consistency guarantee. The History view lists them as the rungs of a ladder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guarantee {
    Model(Consistency),
    ReadYourWrites,
    MonotonicReads,
    Converged,
}

impl Guarantee {
    /// All guarantees, in the same order as a lesson's `RungWord`.
    pub(crate) const ALL: [Self; 7] = [
        Self::Model(Consistency::Linearizable),
        Self::Model(Consistency::Sequential),
        Self::Model(Consistency::Causal),
        Self::Model(Consistency::Pram),
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::Converged,
    ];
}

/// The guarantee whose proof the History view draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RungChoice {
    pub guarantee: Guarantee,
    /// The index of the proof to draw. A guarantee that lets each reader see its own order of writes has one proof per
    /// reader.
    pub proof: usize,
}

/// What the History view shows. By default, it shows the run's own requests and every consistency guarantee.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HistoryFocus {
    /// The chosen guarantee. `None` picks the weakest one that fails, if any does.
    pub choice: Option<RungChoice>,
    /// A history that was typed as text, to show instead of the run.
    pub typed: Option<Rc<Judged>>,
    pub is_editable: bool,
    /// The guarantees to show. Empty means all.
    pub rungs: Vec<Guarantee>,
    /// The guarantees that a lesson's step introduces with its answer. They're hidden until the answer is shown.
    pub fresh: Vec<Guarantee>,
    /// Whether the picture includes its own caption, because the page shows no headline.
    pub has_caption: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BarEnd {
    Call,
    Reply,
}

/// A draggable end of a request's bar, in a history that was typed as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Handle {
    pub request: usize,
    pub end: BarEnd,
    pub time: u64,
    /// The handle's position along the time axis, in tenths of a pixel.
    pub place: i32,
    /// Whether the time axis is vertical, with time running downward.
    pub is_upright: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HistoryAction {
    Choose(RungChoice),
    /// Asks for an explanation of how a request ended. The `u32` is the request's number in the run.
    Ask(u32),
    /// Cycles this read's result to the next value that it could have returned. It applies to a history that the user
    /// typed.
    NextValue(usize),
    Move(Handle),
}

//! What the History view is asked to show, and what its buttons do.

use crate::check::consistency::{Consistency, Judged};
use std::rc::Rc;

/// One rung of the ladder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guarantee {
    Model(Consistency),
    ReadYourWrites,
    MonotonicReads,
    Converged,
}

impl Guarantee {
    /// In the order of a lesson's `RungWord`.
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

/// The rung whose proof is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RungChoice {
    pub guarantee: Guarantee,
    /// Which of its proofs, where each reader has an order of its own.
    pub proof: usize,
}

/// The default shows the run, with every rung.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HistoryFocus {
    /// `None` picks the rung that says most.
    pub choice: Option<RungChoice>,
    /// Takes the run's place.
    pub typed: Option<Rc<Judged>>,
    pub is_editable: bool,
    /// The rungs to show. None means all.
    pub rungs: Vec<Guarantee>,
    /// Those that a lesson's step explains with its answer, and doesn't show before.
    pub fresh: Vec<Guarantee>,
    /// Whether the picture has to hold its sentence, because the page shows no headline.
    pub has_caption: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BarEnd {
    Call,
    Reply,
}

/// An end of a typed request's bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Handle {
    pub request: usize,
    pub end: BarEnd,
    pub time: u64,
    /// Its place along the time axis, in tenths of a pixel.
    pub place: i32,
    /// Whether time runs downward.
    pub is_upright: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HistoryAction {
    Choose(RungChoice),
    /// Asks why the run's request with this number ended as it did.
    Ask(u32),
    /// Gives a typed read the next value that it could have returned.
    NextValue(usize),
    Move(Handle),
}

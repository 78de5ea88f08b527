//! The moves made in a puzzle, and how they were judged.

use crate::lesson::Judgment;
use crate::sim::history::BranchId;

/// The board of a puzzle.
#[derive(Debug)]
pub(super) struct Board {
    /// Commands that were there before the first move.
    pub before: usize,
    /// What the judge says of the moves; nothing before the first one.
    pub verdict: Option<Verdict>,
    /// What will come of the moves if no other follows, and after which moves that was found.
    pub foreseen: Option<((BranchId, usize), Judgment)>,
}

/// What the judge says of the moves.
#[derive(Debug)]
pub(super) enum Verdict {
    /// What is under way can still change the answer.
    Checking,
    /// This is the answer.
    Known(Judgment),
}

impl Board {
    pub(super) fn is_solved(&self) -> bool {
        matches!(&self.verdict, Some(Verdict::Known(judgment)) if judgment.is_solved)
    }

    pub(super) fn is_known(&self) -> bool {
        matches!(self.verdict, Some(Verdict::Known(_)))
    }
}

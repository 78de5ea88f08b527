//! The state of a puzzle attempt.

use crate::lesson::Judgment;
use crate::sim::history::BranchId;

#[derive(Debug, Default)]
pub(in crate::app) struct Board {
    /// The number of commands before the first move.
    pub before: usize,
    /// The verdict on the learner's moves. `None` before the first move.
    pub verdict: Option<PuzzleStatus>,
    /// The predicted result if no more moves are made, cached by branch and command count.
    pub foreseen: Option<((BranchId, usize), Judgment)>,
    /// The branch and command count of the moves that the tests have judged.
    pub tested: Option<(BranchId, usize)>,
    /// Whether the main button plays the test of the moves in `tested`.
    pub offers_test: bool,
    /// The test that is on the stage instead of the learner's moves, if any.
    pub test: Option<Box<super::puzzle_test::PuzzleTest>>,
}

#[derive(Debug)]
pub(in crate::app) enum PuzzleStatus {
    /// Pending events could still change the result.
    Checking,
    Known(Judgment),
}

impl Board {
    pub fn is_solved(&self) -> bool {
        matches!(&self.verdict, Some(PuzzleStatus::Known(judgment)) if judgment.is_solved)
    }

    pub fn is_checking(&self) -> bool {
        matches!(self.verdict, Some(PuzzleStatus::Checking)) && self.test.is_none()
    }

    pub fn is_known(&self) -> bool {
        matches!(self.verdict, Some(PuzzleStatus::Known(_)))
    }
}

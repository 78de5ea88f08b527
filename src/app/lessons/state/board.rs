//! The state of a puzzle attempt.

use crate::lesson::Judgment;
use crate::sim::history::BranchId;

#[derive(Debug, Default)]
pub(in crate::app) struct Board {
    /// The number of commands in the run before the learner's first move.
    pub before: usize,
    /// The verdict on the learner's moves. `None` before the first move.
    pub verdict: Option<PuzzleStatus>,
    /// The predicted result if no more moves are made, cached by branch and command count.
    pub foreseen: Option<((BranchId, usize), Judgment)>,
    /// Identifies the learner's moves that the puzzle's tests have already judged, by branch and number of commands.
    pub tested: Option<(BranchId, usize)>,
    /// Whether the lesson's main button plays the puzzle's test on the learner's moves that `tested` identifies.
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

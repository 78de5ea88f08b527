//! The state of a puzzle attempt.

use crate::lesson::Judgment;
use crate::sim::history::BranchId;

#[derive(Debug, Default)]
pub(in crate::app) struct Board {
    /// The number of commands in the run before the learner's first move.
    pub before: usize,
    /// The verdict on the learner's moves. `None` before the first move.
    pub verdict: Option<PuzzleStatus>,
    /// The puzzle's predicted result if the learner makes no more moves. It's cached under the key (branch, number of
    /// commands).
    pub foreseen: Option<((BranchId, usize), Judgment)>,
    /// The learner's moves that the puzzle's tests have already judged, as (the run's branch, its number of commands).
    pub tested: Option<(BranchId, usize)>,
    /// Whether the lesson's main button runs the puzzle's test. The test uses the learner's moves, as identified by
    /// `tested`.
    pub offers_test: bool,
    /// The puzzle test that the page is showing in place of the learner's moves, if any.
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

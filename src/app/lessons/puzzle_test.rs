//! Follows a puzzle's tests. The learner's moves wait aside, and the verdict comes at the end.

use super::state::Lessons;
use super::state::board::PuzzleStatus;
use super::state::open::{OpenLesson, ScriptState};
use super::state::phase::Phase;
use super::state::puzzle_test::{PuzzleTest, TestPhase};
use crate::lesson::LessonRun;
use crate::sim::history::History;

/// How long one case's result stays on the stage before the next begins, in real time.
pub(super) const REST_US: u64 = 1_500_000;

impl Lessons {
    pub(super) fn puzzle_test(&self) -> Option<&PuzzleTest> {
        self.shown()?.test()
    }

    pub(in crate::app) fn is_between_cases(&self) -> bool {
        self.puzzle_test().is_some_and(|test| matches!(test.phase, TestPhase::Rests { .. }))
    }
}

impl OpenLesson {
    /// Returns true if new moves are to be tested now, which is as soon as the cluster is idle.
    pub(super) fn submit_moves(&mut self, history: &History, is_quiet: bool) -> bool {
        let moves = self.moves_made(history);
        let after = (history.current(), history.done().len());
        let Some(board) = self.phase.board_mut() else {
            return false;
        };
        if board.test.is_some() || board.tested == Some(after) {
            return false;
        }
        board.verdict = if moves > 0 { Some(PuzzleStatus::Checking) } else { None };
        board.tested = (moves > 0 && is_quiet).then_some(after);
        board.tested.is_some()
    }

    /// Goes from a case to the rest after it, or to the verdict. Returns false if no test has begun.
    pub(super) fn end_case(&mut self) -> bool {
        self.script_state = ScriptState::Ready;
        let Phase::Puzzle { board, is_shown, .. } = &mut self.phase else { return false };
        let Some(test) = &mut board.test else { return false };
        if test.shown < test.last {
            test.phase = TestPhase::Rests { left_us: REST_US };
        } else if *is_shown {
            test.phase = TestPhase::Over;
            self.script_state = ScriptState::Over;
        } else {
            test.phase = TestPhase::Over;
            board.verdict = Some(PuzzleStatus::Known(test.judgment.clone()));
        }
        true
    }

    /// Ends the test of the learner's own moves, and returns them.
    pub(super) fn leave_test(&mut self) -> Option<LessonRun> {
        let Phase::Puzzle { board, is_shown: false, .. } = &mut self.phase else { return None };
        let test = board.test.take()?;
        if !test.has_failed() {
            board.tested = None;
        }
        self.script_state = ScriptState::Ready;
        self.judged = None;
        Some(test.moves)
    }
}

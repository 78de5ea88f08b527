//! Tracks a puzzle's tests. A test plays only when the learner asks, and their moves are set aside until it ends.

use super::state::board::PuzzleStatus;
use super::state::open::{OpenLesson, Part, ScriptState};
use super::state::phase::Phase;
use super::state::puzzle_test::TestPhase;
use crate::lesson::LessonRun;
use crate::sim::history::History;
use crate::time::SimTime;

/// How long a puzzle shows one test case's result before the next case begins, in real time.
pub(super) const REST_US: u64 = 1_500_000;

impl OpenLesson {
    /// Judges the learner's new moves once the cluster is idle, and offers to play the puzzle's test on them. Returns true
    /// if they solve the puzzle. A correct solution counts at once. A wrong one is reported only when the test plays.
    pub(super) fn judge_by_tests(
        &mut self,
        history: &History,
        time: SimTime,
        is_quiet: bool,
    ) -> bool {
        let moves = self.moves_made(history);
        let after = (history.current(), history.done().len());
        let (Part::Puzzle(puzzle), Some(board)) = (self.part(), self.phase.board()) else {
            return false;
        };
        if board.test.is_some() || board.tested == Some(after) {
            return false;
        }
        let is_ready = moves > 0 && is_quiet;
        let judgment = is_ready.then(|| puzzle.judge(&self.moment(history, time)));
        let Some(board) = self.phase.board_mut() else { return false };
        board.verdict = match judgment.filter(|it| it.is_solved) {
            Some(solved) => Some(PuzzleStatus::Known(solved)),
            None => (moves > 0).then_some(PuzzleStatus::Checking),
        };
        board.tested = is_ready.then_some(after);
        board.offers_test = is_ready;
        board.is_solved()
    }

    pub(super) fn offers_test(&self) -> bool {
        self.phase.board().is_some_and(|board| board.offers_test)
    }

    /// Ends the current test case of the puzzle. Then starts the pause before the next case, or gives the verdict after the
    /// last one. Returns false if no test has begun.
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

    /// Ends the puzzle's test, and returns the run with the learner's own moves.
    pub(in crate::app) fn leave_test(&mut self) -> Option<LessonRun> {
        let Phase::Puzzle { board, is_shown: false, .. } = &mut self.phase else { return None };
        let test = board.test.take()?;
        board.offers_test = !test.has_failed();
        self.script_state = ScriptState::Ready;
        self.judged = None;
        Some(test.moves)
    }
}

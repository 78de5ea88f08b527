//! Plays a puzzle's tests on the stage. The learner's moves wait aside, and the verdict comes at the end.

use super::state::board::{Board, PuzzleStatus};
use super::state::open::{Part, ScriptState};
use super::state::puzzle_test::{Phase, PuzzleTest};
use crate::app::Model;
use crate::lesson::LessonRun;

/// How long one case's result stays on the stage before the next begins, in real time.
const REST_US: u64 = 1_500_000;

impl Model {
    fn puzzle_test(&self) -> Option<&PuzzleTest> {
        self.shown_lesson()?.test()
    }

    /// Tests new moves as soon as the cluster is idle.
    pub(super) fn test_moves(&mut self, is_quiet: bool) {
        let moves = self.moves_made();
        let after = (self.history.current(), self.history.done().len());
        let Some(board) = self.lessons.current.open.as_mut().and_then(|open| open.board.as_mut())
        else {
            return;
        };
        if board.test.is_some() || board.tested == Some(after) {
            return;
        }
        board.verdict = if moves > 0 { Some(PuzzleStatus::Checking) } else { None };
        board.tested = None;
        if moves > 0 && is_quiet {
            board.tested = Some(after);
            self.begin_test();
        }
    }

    fn begin_test(&mut self) {
        let Some(open) = &self.lessons.current.open else { return };
        let Part::Puzzle(puzzle) = open.part() else { return };
        let Some(board) = open.begun.get(&open.at) else { return };
        let operations = board.operations.clone();
        let moment = open.lesson.moment(&self.history, self.time, &operations);
        let judgment = puzzle.judge(&moment);
        let cases = puzzle.test_cases(&moment);
        drop(moment);
        // Leaving while the test plays mustn't cost the mark.
        if judgment.is_solved && !open.is_shown {
            self.keep_solution();
        }
        let copy = self.history.aside();
        let moves = LessonRun {
            history: std::mem::replace(&mut self.history, copy),
            at: self.time,
            operations,
        };
        if let Some(board) = self.lessons.current.open.as_mut().and_then(|open| open.board.as_mut())
        {
            board.test = Some(Box::new(PuzzleTest::new(moves, judgment, cases)));
        }
        self.play_case();
    }

    fn play_case(&mut self) {
        let Some(PuzzleTest { moves, cases, shown, .. }) = self.puzzle_test() else { return };
        let run = LessonRun {
            history: moves.history.aside(),
            at: moves.at,
            operations: moves.operations.clone(),
        };
        let script = cases[*shown].script.clone();
        self.load_run(run);
        self.reset_pace();
        self.play_script(&script);
        self.lesson_changed();
    }

    /// Moves on once a script has ended: from a shown solution to its test, or from a case to the verdict.
    /// Returns false unless the part is a puzzle with tests.
    pub(super) fn continue_test(&mut self) -> bool {
        let Some(open) = self.lessons.current.open.as_deref_mut() else { return false };
        if !matches!(open.part(), Part::Puzzle(puzzle) if puzzle.has_tests()) {
            return false;
        }
        open.script_state = ScriptState::Ready;
        match &mut open.board {
            Some(Board { test: Some(test), .. }) if test.shown < test.last => {
                test.phase = Phase::Rests { left_us: REST_US }
            }
            Some(Board { test: Some(test), .. }) if open.is_shown => {
                test.phase = Phase::Over;
                open.script_state = ScriptState::Over;
            }
            Some(Board { test: Some(test), verdict, .. }) => {
                test.phase = Phase::Over;
                *verdict = Some(PuzzleStatus::Known(test.judgment.clone()));
            }
            _ => self.begin_test(),
        }
        self.lesson_changed();
        true
    }

    pub(in crate::app) fn is_between_cases(&self) -> bool {
        self.puzzle_test().is_some_and(|test| matches!(test.phase, Phase::Rests { .. }))
    }

    /// Lets real time pass between two cases. Returns true if the next one has begun.
    pub(in crate::app) fn rest_between_cases(&mut self, passed_us: u64) -> bool {
        let Some(test) = self.lessons.current.open.as_mut().and_then(|open| open.test_mut()) else {
            return false;
        };
        let Phase::Rests { left_us } = &mut test.phase else { return false };
        *left_us = left_us.saturating_sub(passed_us);
        let is_due = *left_us == 0;
        if is_due {
            test.shown += 1;
            test.phase = Phase::Plays;
            self.play_case();
        }
        is_due
    }

    /// Plays the remaining cases at once.
    pub(super) fn skip_test(&mut self) {
        for _ in 0..self.puzzle_test().map_or(0, |test| test.cases.len()) {
            self.rest_between_cases(REST_US);
            self.perform_until(None);
        }
    }

    /// Puts the learner's moves back on the stage. Unless they are known to fail, they are tested again.
    pub(in crate::app) fn return_to_moves(&mut self) {
        if self.shown_lesson().is_none_or(|open| open.is_shown) {
            return;
        }
        let Some(open) = &mut self.lessons.current.open else { return };
        let Some(board) = &mut open.board else { return };
        let Some(test) = board.test.take() else { return };
        if !test.has_failed() {
            board.tested = None;
        }
        open.script_state = ScriptState::Ready;
        open.judged = None;
        self.load_run(test.moves);
    }
}

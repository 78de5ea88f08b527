//! Plays a puzzle's tests on the stage. The learner's moves wait aside, and the verdict comes at the end.

use super::board::{Board, PuzzleStatus};
use super::open::{OpenLesson, Part, ScriptState};
use crate::app::Model;
use crate::lesson::{Judgment, LessonRun, TestCase};
use crate::text::page::lesson as words;

/// How long one case's result stays on the stage before the next begins, in real time.
const REST_US: u64 = 1_500_000;

#[derive(Debug)]
pub(super) struct PuzzleTest {
    /// The run that each case continues.
    pub moves: LessonRun,
    judgment: Judgment,
    cases: Vec<TestCase>,
    /// The case on the stage, and the last one to play.
    shown: usize,
    last: usize,
    phase: Phase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Plays,
    Rests { left_us: u64 },
    Over,
}

impl PuzzleTest {
    /// Plans to play the first case that fails, or else all.
    fn new(moves: LessonRun, mut judgment: Judgment, cases: Vec<TestCase>) -> Self {
        let failed =
            cases.iter().position(|case| judgment.still.iter().any(|it| it.index == case.index));
        judgment.still.retain(|it| failed.is_none_or(|at| it.index == cases[at].index));
        let (shown, last) = (failed.unwrap_or(0), failed.unwrap_or(cases.len() - 1));
        Self { moves, judgment, cases, shown, last, phase: Phase::Plays }
    }

    pub(super) fn title(&self) -> String {
        words::test(self.shown + 1, self.cases.len(), self.cases[self.shown].title.as_deref())
    }

    pub(super) fn is_over(&self) -> bool {
        self.phase == Phase::Over
    }

    pub(super) fn has_failed(&self) -> bool {
        self.is_over() && !self.judgment.is_solved
    }
}

impl OpenLesson {
    /// Returns the test that is on the stage.
    pub(super) fn test(&self) -> Option<&PuzzleTest> {
        self.board.as_ref()?.test.as_deref()
    }

    fn test_mut(&mut self) -> Option<&mut PuzzleTest> {
        self.board.as_mut()?.test.as_deref_mut()
    }
}

impl Model {
    fn puzzle_test(&self) -> Option<&PuzzleTest> {
        self.lessons.open.as_ref().filter(|_| self.is_in_lesson())?.test()
    }

    /// Tests new moves as soon as the cluster is idle.
    pub(super) fn test_moves(&mut self, is_quiet: bool) {
        let (moves, after) =
            (self.moves_made(), (self.history.current(), self.history.done().len()));
        let Some(board) = self.lessons.open.as_mut().and_then(|open| open.board.as_mut()) else {
            return;
        };
        if board.test.is_some() || board.tested == Some(after) {
            return;
        }
        board.verdict = (moves > 0).then_some(PuzzleStatus::Checking);
        board.tested = (moves > 0 && is_quiet).then_some(after);
        if board.tested.is_some() {
            self.begin_test();
        }
    }

    fn begin_test(&mut self) {
        let Some(open) = &self.lessons.open else { return };
        let (Part::Puzzle(puzzle), Some(board)) = (open.part(), open.begun.get(&open.at)) else {
            return;
        };
        let operations = board.operations.clone();
        let moment = open.lesson.moment(&self.history, self.time, &operations);
        let (judgment, cases) = (puzzle.judge(&moment), puzzle.test_cases(&moment));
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
        if let Some(board) = self.lessons.open.as_mut().and_then(|open| open.board.as_mut()) {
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
        let Some(open) = self.lessons.open.as_deref_mut() else { return false };
        if !matches!(open.part(), Part::Puzzle(puzzle) if puzzle.has_tests()) {
            return false;
        }
        open.script_state = ScriptState::Ready;
        match &mut open.board {
            Some(Board { test: Some(test), .. }) if test.shown < test.last => {
                test.phase = Phase::Rests { left_us: REST_US }
            }
            Some(Board { test: Some(test), .. }) if open.is_shown => {
                (test.phase, open.script_state) = (Phase::Over, ScriptState::Over)
            }
            Some(Board { test: Some(test), verdict, .. }) => {
                (test.phase, *verdict) =
                    (Phase::Over, Some(PuzzleStatus::Known(test.judgment.clone())));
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
        let Some(test) = self.lessons.open.as_mut().and_then(|open| open.test_mut()) else {
            return false;
        };
        let Phase::Rests { left_us } = &mut test.phase else { return false };
        *left_us = left_us.saturating_sub(passed_us);
        let is_due = *left_us == 0;
        if is_due {
            (test.shown, test.phase) = (test.shown + 1, Phase::Plays);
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
        let is_in_lesson = self.is_in_lesson();
        let Some(open) =
            self.lessons.open.as_deref_mut().filter(|open| is_in_lesson && !open.is_shown)
        else {
            return;
        };
        let Some(board) = &mut open.board else { return };
        let Some(test) = board.test.take() else { return };
        board.tested.take_if(|_| !test.has_failed());
        (open.script_state, open.judged) = (ScriptState::Ready, None);
        self.load_run(test.moves);
    }
}

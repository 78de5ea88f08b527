//! How far a puzzle's test has played.

use crate::lesson::{Judgment, LessonRun, TestCase};
use crate::text::page::lesson as words;

#[derive(Debug)]
pub(in crate::app) struct PuzzleTest {
    /// The run that each case continues.
    pub moves: LessonRun,
    pub judgment: Judgment,
    pub cases: Vec<TestCase>,
    /// The case on the stage, and the last one to play.
    pub shown: usize,
    pub last: usize,
    pub phase: TestPhase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::app) enum TestPhase {
    Plays,
    Rests { left_us: u64 },
    Over,
}

impl PuzzleTest {
    /// Plans to play the first case that fails, or else all.
    pub fn new(moves: LessonRun, mut judgment: Judgment, cases: Vec<TestCase>) -> Self {
        let failed =
            cases.iter().position(|case| judgment.still.iter().any(|it| it.index == case.index));
        judgment.still.retain(|it| failed.is_none_or(|at| it.index == cases[at].index));
        let shown = failed.unwrap_or(0);
        let last = failed.unwrap_or(cases.len() - 1);
        Self { moves, judgment, cases, shown, last, phase: TestPhase::Plays }
    }

    pub fn title(&self) -> String {
        words::test(self.shown + 1, self.cases.len(), self.cases[self.shown].title.as_deref())
    }

    pub fn is_over(&self) -> bool {
        self.phase == TestPhase::Over
    }

    pub fn has_failed(&self) -> bool {
        self.is_over() && !self.judgment.is_solved
    }

    /// Lets real time pass between two cases. Returns true if the next one is due.
    pub fn rest(&mut self, passed_us: u64) -> bool {
        let TestPhase::Rests { left_us } = &mut self.phase else { return false };
        *left_us = left_us.saturating_sub(passed_us);
        let is_due = *left_us == 0;
        if is_due {
            self.shown += 1;
            self.phase = TestPhase::Plays;
        }
        is_due
    }
}

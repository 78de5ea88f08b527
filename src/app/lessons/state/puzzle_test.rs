//! How far a puzzle's test has played.

use crate::lesson::{Judgment, LessonRun, TestCase};
use crate::text::page::lesson as words;

#[derive(Debug)]
pub(in crate::app) struct PuzzleTest {
    /// The run with the learner's moves. Each test case continues from it.
    pub moves: LessonRun,
    pub judgment: Judgment,
    pub cases: Vec<TestCase>,
    /// The index of the test case on the stage. `last` is the index of the last one to play.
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
    /// Creates a test that plays only the first failing case, or all cases if none fails.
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

    /// Counts down the pause between two test cases, in real time. Returns true if the next case is due.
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

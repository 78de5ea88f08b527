//! Plays a lesson to find problems that compilation misses, such as a solution that doesn't solve its puzzle.

mod question;

use super::compile::read;
use super::run::LessonRun;
use super::{Act, Lesson, Puzzle, Task};
use crate::scenario::{self, Performance, Place, Problem, ProblemKind, Script};

/// Returns all problems in a file. If it has a lesson and compiles, also plays the lesson, using `seed` if
/// given.
pub fn check(text: &str, seed: Option<u64>) -> Vec<Problem> {
    match read(text) {
        Err(problem) => vec![problem],
        Ok((Some(lesson), problems))
            if problems.iter().all(|problem| problem.kind() != ProblemKind::Error) =>
        {
            let lesson = match seed {
                Some(seed) => lesson.with_seed(seed),
                None => lesson,
            };
            problems.into_iter().chain(lesson.faults(text)).collect()
        }
        Ok((_, problems)) => problems,
    }
}

/// The problems found while playing a lesson.
struct Inspection<'a> {
    text: &'a str,
    faults: Vec<Problem>,
}

impl Lesson {
    /// Plays the lesson and returns its problems, with locations in `text`.
    fn faults(&self, text: &str) -> Vec<Problem> {
        let is_reseeded = self.is_reseeded;
        let mut inspection = Inspection { text, faults: Vec::new() };
        let place = &Place::Root.field("lesson");
        let mut run = self.beginning();
        for (at, step) in self.steps.iter().enumerate() {
            let steps = place.field("steps");
            let place = &steps.item(at);
            let found = inspection.faults.len();
            if let Some(setup) = &step.setup {
                let performance = run.play(self, setup);
                inspection.performed(&performance, setup, &run, place, "setup");
            }
            if let Some(stop) = &step.stop
                && step
                    .script()
                    .and_then(|script| stop.find(self, script, &run.moment(self)))
                    .is_none()
            {
                inspection.fault(&place.field("stop"), "no such message flies while this step plays; check \"from\", \"to\" and \"op\"");
            }
            match &step.act {
                Act::Tell => {}
                Act::Do(script) => {
                    let performance = run.play(self, script);
                    inspection.performed(&performance, script, &run, place, "do");
                }
                Act::Ask(question) => inspection.ask(self, question, &mut run, place),
                Act::You(task) => inspection.act(self, task, &mut run, place),
            }
            if is_reseeded && step.fixed_seed.is_some() {
                inspection.faults.truncate(found);
            }
        }
        if let Some(puzzle) = &self.puzzle
            && !(is_reseeded && puzzle.fixed_seed.is_some())
        {
            inspection.solve(self, puzzle, &place.field("puzzle"));
        }
        if let Some(recap) = &self.recap {
            let mut run = self.beginning();
            let performance = run.play(self, &recap.setup);
            inspection.performed(&performance, &recap.setup, &run, &place.field("recap"), "setup");
        }
        inspection.faults
    }
}

impl Inspection<'_> {
    fn fault(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        self.faults.push(scenario::problem_at(self.text, place, ProblemKind::Error, sentence));
    }

    fn warn(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        self.faults.push(scenario::problem_at(self.text, place, ProblemKind::Warning, sentence));
    }

    /// Checks that the steps finished and their expectations held.
    fn performed(
        &mut self,
        performance: &Performance,
        script: &Script,
        run: &LessonRun,
        place: &Place<'_>,
        list: &str,
    ) {
        let steps = place.field(list);
        // `play` only applies to `do`, so don't suggest it for other lists.
        let (end, or) = match list {
            "do" => (place.field("play"), ", or write \"play\": \"0ms\" to continue immediately"),
            _ => (steps, ""),
        };
        if !performance.is_over() {
            let now = scenario::write_us(run.history.world().now().as_us());
            let sentence = format!("the step never reached its stopping point; gave up at {now}");
            self.fault(&end, sentence);
        }
        for checked in performance.checked().iter().filter(|checked| !checked.finding.held) {
            let found = &checked.finding.found;
            if list != "setup" && Some(checked.step) == script.last() {
                self.fault(&end, format!("{found}; add the missing steps{or}"));
            } else if checked.expected.is_some() {
                let step = steps.item(checked.step);
                self.fault(
                    &step.field("expect"),
                    format!("this expectation failed; found {found}"),
                );
            } else {
                self.fault(&steps.item(checked.step), format!("found {found}"));
            }
        }
    }

    fn act(&mut self, lesson: &Lesson, task: &Task, run: &mut LessonRun, place: &Place<'_>) {
        if lesson.is_done(task, &run.moment(lesson)) {
            self.fault(
                &place.field("until"),
                "this already holds before the learner has done anything",
            );
        }
        let performance = run.play(lesson, &task.show);
        self.performed(&performance, &task.show, run, place, "show");
        let findings = run.moment(lesson).findings(&task.until);
        for finding in findings.into_iter().filter(|finding| !finding.held) {
            let sentence = format!("this still fails after the \"show\" steps: {}", finding.found);
            self.fault(&place.field("until"), sentence);
        }
    }

    fn solve(&mut self, lesson: &Lesson, puzzle: &Puzzle, place: &Place<'_>) {
        let board = lesson.board(puzzle);
        if puzzle.judge(&board.moment(lesson)).is_solved {
            self.fault(&place.field("expect"), "this already holds before the first move");
        }
        let judgment = lesson.solves(puzzle, &puzzle.solution);
        if !judgment.is_solved {
            let found: Vec<&str> =
                judgment.still.iter().map(|missing| missing.found.as_str()).collect();
            let sentence = format!("this doesn't solve the puzzle: {}", found.join("; "));
            self.fault(&place.field("solution"), sentence);
        }
        for (at, near_miss) in puzzle.near_misses.iter().enumerate() {
            if lesson.solves(puzzle, near_miss).is_solved {
                let sentence =
                    "this near miss solves the puzzle; tighten \"expect\" to rule it out";
                self.fault(&place.field("near_misses").item(at), sentence);
            }
        }
    }
}

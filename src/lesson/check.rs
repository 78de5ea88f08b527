//! What only playing a lesson shows: a question without a choice, a puzzle that is none.

mod question;

use super::compile::read;
use super::stand::Stand;
use super::{Act, Lesson, Puzzle, Task};
use crate::scenario::{self, Performance, Place, Problem, ProblemKind, Script};

/// All that is wrong with a file: what its text shows, and, where that is nothing, what comes out when
/// its lesson is played, under its own seed of chance or another. A file without a lesson is checked as a
/// scenario.
#[must_use]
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

/// What is found while a lesson is played.
struct Inspection<'a> {
    text: &'a str,
    faults: Vec<Problem>,
}

impl Lesson {
    /// Plays the lesson, with its seed as it is, and says what is wrong with it in this text.
    fn faults(&self, text: &str) -> Vec<Problem> {
        let is_reseeded = self.is_reseeded;
        let mut inspection = Inspection { text, faults: Vec::new() };
        let place = &Place::Root.field("lesson");
        let mut stand = self.beginning();
        for (at, step) in self.steps.iter().enumerate() {
            let steps = place.field("steps");
            let place = &steps.item(at);
            let found = inspection.faults.len();
            if let Some(setup) = &step.setup {
                let performance = stand.play(self, setup);
                inspection.performed(&performance, setup, &stand, place, "setup");
            }
            match &step.act {
                Act::Tell => {}
                Act::Do(script) => {
                    let performance = stand.play(self, script);
                    inspection.performed(&performance, script, &stand, place, "do");
                }
                Act::Ask(question) => inspection.ask(self, question, &mut stand, place),
                Act::You(task) => inspection.act(self, task, &mut stand, place),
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

    /// The steps in this list were taken: to their end, and as they expect.
    fn performed(
        &mut self,
        performance: &Performance,
        script: &Script,
        stand: &Stand,
        place: &Place<'_>,
        list: &str,
    ) {
        let steps = place.field(list);
        // How "show me" goes on is not for the file to say.
        let (end, or) = match list {
            "do" => (place.field("play"), ", or write \"play\": \"0ms\" to go on at once"),
            _ => (steps, ""),
        };
        if !performance.is_over() {
            let now = scenario::write_us(stand.history.world().now().as_us());
            let sentence =
                format!("the run does not come to where it is played: it is {now} by now");
            self.fault(&end, sentence);
        }
        for checked in performance.checked().iter().filter(|checked| !checked.finding.held) {
            let found = &checked.finding.found;
            if list != "setup" && Some(checked.step) == script.last() {
                self.fault(&end, format!("{found}; take the steps that are missing{or}"));
            } else if checked.expected.is_some() {
                let step = steps.item(checked.step);
                self.fault(&step.field("expect"), format!("this does not hold; found {found}"));
            } else {
                self.fault(&steps.item(checked.step), format!("found {found}"));
            }
        }
    }

    fn act(&mut self, lesson: &Lesson, task: &Task, stand: &mut Stand, place: &Place<'_>) {
        if lesson.is_done(task, &stand.moment(lesson)) {
            self.fault(&place.field("until"), "this holds before the learner has done anything");
        }
        let performance = stand.play(lesson, &task.show);
        self.performed(&performance, &task.show, stand, place, "show");
        let findings = stand.moment(lesson).findings(&task.until);
        for finding in findings.into_iter().filter(|finding| !finding.held) {
            let sentence = format!("this does not hold once it was shown: {}", finding.found);
            self.fault(&place.field("until"), sentence);
        }
    }

    fn solve(&mut self, lesson: &Lesson, puzzle: &Puzzle, place: &Place<'_>) {
        let board = lesson.board(puzzle);
        if puzzle.judge(&board.moment(lesson)).is_solved {
            self.fault(&place.field("expect"), "this holds before the first move");
        }
        let judgment = lesson.solves(puzzle, &puzzle.solution);
        if !judgment.is_solved {
            let found: Vec<&str> =
                judgment.still.iter().map(|missing| missing.found.as_str()).collect();
            let sentence = format!("this does not solve it: {}", found.join("; "));
            self.fault(&place.field("solution"), sentence);
        }
        for (at, near_miss) in puzzle.near_misses.iter().enumerate() {
            if lesson.solves(puzzle, near_miss).is_solved {
                let sentence = "this solves it: make the goal say what is missing here";
                self.fault(&place.field("near_misses").item(at), sentence);
            }
        }
    }
}

//! The state machine that executes script steps on a borrowed history.

use super::super::compiled::{PlannedStep, Task, When};
use super::super::expect::{Expected, Finding};
use super::ended_by;
use super::{CheckedExpectation, Runner, ScriptState};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

/// A script in progress.
#[derive(Clone, Debug)]
pub(super) struct Performer {
    pub script: ScriptState,
    pub checked: Vec<CheckedExpectation>,
    /// The index of the current or next script step.
    step: usize,
    stage: Stage,
}

#[derive(Clone, Debug)]
enum Stage {
    /// About to start the next step.
    Begins,
    /// Advancing to the step's start time.
    Approaches(SimTime),
    /// Advancing until the step's goal is met.
    Awaits(Goal),
    /// Advancing to the cutoff after the last step.
    Ends(SimTime),
    Over,
}

/// A condition that a step waits for.
#[derive(Clone, Debug)]
pub(super) enum Goal {
    Time(SimTime),
    Idle,
    End(OpId),
    /// The key's replicas converge, or the deadline passes.
    Converged(Rc<str>, SimTime),
    Holds(Rc<Expected>),
}

impl Performer {
    pub fn new(script: ScriptState) -> Self {
        Self { script, checked: Vec::new(), step: 0, stage: Stage::Begins }
    }

    /// Runs at most `most` simulation steps. Returns true if the script has finished.
    pub fn go_on(&mut self, history: &mut History, steps: &[PlannedStep], mut most: u64) -> bool {
        loop {
            let next = steps.get(self.step);
            let mut runner = Runner { history, script: &mut self.script };
            match (self.stage.clone(), next) {
                (Stage::Over, _) => return true,
                (Stage::Begins, None) => self.end(),
                (Stage::Begins, Some(PlannedStep { when, .. })) => {
                    self.stage = Stage::Approaches(runner.time_of(*when, self.step));
                }
                (Stage::Approaches(time), _) => {
                    if runner.advance_to(&Goal::Time(time), &mut most).is_none() {
                        return false;
                    }
                    match next.filter(|_| !self.script.is_cut) {
                        Some(PlannedStep { task, .. }) => {
                            self.perform(history, task, steps.get(self.step + 1))
                        }
                        None => self.end(),
                    }
                }
                (Stage::Awaits(goal), _) => match runner.advance_to(&goal, &mut most) {
                    None => return false,
                    Some(finding) => self.note(history, finding, None),
                },
                (Stage::Ends(time), _) => {
                    if runner.advance_to(&Goal::Time(time), &mut most).is_none() {
                        return false;
                    }
                    self.stage = Stage::Over;
                }
            }
        }
    }

    /// Restarts a finished script at `step`, which was appended after the script ended.
    pub fn resume_at(&mut self, step: usize) {
        self.step = step;
        self.stage = Stage::Begins;
    }

    /// Returns the time that the script is waiting for, if any.
    pub fn awaited_time(&self) -> Option<SimTime> {
        match &self.stage {
            Stage::Begins => Some(self.script.at),
            Stage::Approaches(time) | Stage::Awaits(Goal::Time(time)) => Some(*time),
            Stage::Awaits(_) | Stage::Ends(_) | Stage::Over => None,
        }
    }

    fn perform(&mut self, history: &mut History, task: &Task, next: Option<&PlannedStep>) {
        let mut runner = Runner { history, script: &mut self.script };
        runner.check_wait(task, self.step);
        match runner.goal_of(task) {
            Some(goal) => self.stage = Stage::Awaits(goal),
            None => {
                let finding = runner.perform(task, self.step);
                match task {
                    Task::Command(Command::Wait(length)) => {
                        let end = self.script.at + *length;
                        self.stage = Stage::Awaits(Goal::Time(
                            next.and_then(fixed_time).map_or(end, |at| at.min(end)),
                        ));
                    }
                    _ => self.note(history, finding, Some(task)),
                }
            }
        }
    }

    /// Records the step's result and moves on to the next step.
    fn note(&mut self, history: &History, finding: Option<Finding>, task: Option<&Task>) {
        // A wait interrupted by the cutoff isn't a failure.
        if self.script.is_cut {
            return self.end();
        }
        let step = self.step;
        if let Some(finding) = finding {
            let expected = match task {
                Some(Task::Expect { written, .. }) => written.as_deref().cloned(),
                _ => None,
            };
            self.checked.push(CheckedExpectation { step, expected, finding });
        }
        if let Some(found) = ended_by(history) {
            let finding = Finding::failed(found);
            self.checked.push(CheckedExpectation { step, expected: None, finding });
            return self.end();
        }
        self.step += 1;
        self.stage = Stage::Begins;
    }

    fn end(&mut self) {
        self.stage = self.script.until.map_or(Stage::Over, Stage::Ends);
    }
}

/// Returns the absolute time that a step names, if any. A wait that comes before the step must end by that time. This
/// matters for a run that was saved in the middle of a wait.
fn fixed_time(step: &PlannedStep) -> Option<SimTime> {
    match (step.when, &step.task) {
        (When::At(at), _) | (_, &Task::UntilTime(at)) => Some(at),
        _ => None,
    }
}

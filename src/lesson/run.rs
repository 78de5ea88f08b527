//! Starts and advances the run behind a lesson.

use super::{Act, Lesson, LessonQuestion, Task};
use crate::dynamo::ids::OpId;
use crate::limits::LESSON_STEPS_MAX;
use crate::scenario::{self, Performance, Script, ScriptMoment};
use crate::sim::history::History;
use crate::time::SimTime;

/// A lesson's simulation, with its current time and the requests that the lesson's file has started.
#[derive(Debug)]
pub struct LessonRun {
    pub history: History,
    /// The current time, which may be after the last event.
    pub at: SimTime,
    /// The operations started so far, in file order.
    pub operations: Vec<OpId>,
}

impl Lesson {
    /// Returns the run at the start of `step`, including its setup. Earlier tasks are completed with their
    /// "show me" scripts.
    pub fn begin(&self, step: usize) -> LessonRun {
        let mut run = self.beginning();
        for (at, one) in self.steps.iter().enumerate().take_while(|(at, _)| *at <= step) {
            if let Some(setup) = &one.setup {
                run.play(self, setup);
            }
            match &one.act {
                _ if at == step => {}
                Act::You(Task { show: script, .. })
                | Act::Do(script)
                | Act::Ask(LessonQuestion { script, .. }) => drop(run.play(self, script)),
                Act::Tell => {}
            }
        }
        run
    }

    /// Plays the script of the lesson's scenario, and returns the run on which the lesson begins.
    pub(super) fn beginning(&self) -> LessonRun {
        let played = scenario::play_at_most(&self.scenario, LESSON_STEPS_MAX);
        let operations = played.op_names.into_keys().collect();
        LessonRun { history: played.history, at: played.ended_at, operations }
    }

    /// Returns a view of the run at time `at`. `operations` lists the operations that the lesson's file has started so far.
    pub fn moment<'a>(
        &self,
        history: &'a History,
        at: SimTime,
        operations: &[OpId],
    ) -> ScriptMoment<'a> {
        ScriptMoment::new(&self.scenario, history, at, operations)
    }

    /// Starts `script` at time `at`. If `history` already has events after `at`, they stay on another branch.
    pub fn perform(
        &self,
        script: &Script,
        history: &mut History,
        at: SimTime,
        operations: &[OpId],
    ) -> Performance {
        Performance::new(script, &self.scenario, history, at, operations)
    }

    /// Returns true if the learner has completed the task.
    pub fn is_done(&self, task: &Task, moment: &ScriptMoment<'_>) -> bool {
        moment.findings(&task.until).iter().all(|finding| finding.held)
    }
}

impl LessonRun {
    /// Returns an independent copy of the run up to `moment`.
    pub(super) fn aside(moment: &ScriptMoment<'_>) -> Self {
        Self {
            history: moment.observed().history().aside(),
            at: moment.at(),
            operations: moment.operations().to_vec(),
        }
    }

    /// Plays a script until it ends or hits the step limit for trials.
    pub fn play(&mut self, lesson: &Lesson, script: &Script) -> Performance {
        let Self { history, at, operations } = self;
        let mut performance = lesson.perform(script, history, *at, operations);
        performance.go_on(history, SimTime(u64::MAX));
        *at = performance.now();
        *operations = performance.operations().to_vec();
        performance
    }

    pub fn moment(&self, lesson: &Lesson) -> ScriptMoment<'_> {
        lesson.moment(&self.history, self.at, &self.operations)
    }
}

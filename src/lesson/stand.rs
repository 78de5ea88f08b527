//! Where a lesson stands: a run, a time in it, and what the names of the file mean there.

use super::{Act, Lesson, Question, Task};
use crate::dynamo::ids::OpId;
use crate::limits::LESSON_STEPS_MAX;
use crate::scenario::{self, Moment, Performance, Script};
use crate::sim::history::History;
use crate::time::SimTime;

/// Where a lesson stands.
#[derive(Debug)]
pub struct Stand {
    /// The run.
    pub history: History,
    /// The time in it, perhaps after the last event.
    pub at: SimTime,
    /// The operations that the file has begun, in its order.
    pub operations: Vec<OpId>,
}

impl Lesson {
    /// The run as it is when this step begins: all before it has been played as the file has it, and
    /// what the learner was to do as it would be shown. The step's own setup is done.
    #[must_use]
    pub fn begin(&self, step: usize) -> Stand {
        let mut stand = self.beginning();
        for (at, one) in self.steps.iter().enumerate().take_while(|(at, _)| *at <= step) {
            if let Some(setup) = &one.setup {
                stand.play(self, setup);
            }
            match &one.act {
                _ if at == step => {}
                Act::You(Task { show: script, .. })
                | Act::Do(script)
                | Act::Ask(Question { script, .. }) => drop(stand.play(self, script)),
                Act::Tell => {}
            }
        }
        stand
    }

    /// The run once the script of the file has been played.
    pub(super) fn beginning(&self) -> Stand {
        let played = scenario::play_at_most(&self.scenario, LESSON_STEPS_MAX);
        let operations = played.op_names.into_keys().collect();
        Stand { history: played.history, at: played.ended_at, operations }
    }

    /// A time of a run, in which these are the operations that the file has begun.
    #[must_use]
    pub fn moment<'a>(&self, history: &'a History, at: SimTime, operations: &[OpId]) -> Moment<'a> {
        Moment::new(&self.scenario, history, at, operations)
    }

    /// Begins with steps at this time of a run. What was done later in it is left to another branch.
    #[must_use]
    pub fn perform(
        &self,
        script: &Script,
        history: &mut History,
        at: SimTime,
        operations: &[OpId],
    ) -> Performance {
        Performance::new(script, &self.scenario, history, at, operations)
    }

    /// Whether the learner has done what a step asks for.
    #[must_use]
    pub fn is_done(&self, task: &Task, moment: &Moment<'_>) -> bool {
        moment.findings(&task.until).iter().all(|finding| finding.held)
    }
}

impl Stand {
    /// A copy of a run that goes its own way from a moment on.
    pub(super) fn aside(moment: &Moment<'_>) -> Self {
        Self {
            history: moment.observed().history().aside(),
            at: moment.at(),
            operations: moment.operations().to_vec(),
        }
    }

    /// Takes steps to their end, or as far as a trial may go.
    pub fn play(&mut self, lesson: &Lesson, script: &Script) -> Performance {
        let Self { history, at, operations } = self;
        let mut performance = lesson.perform(script, history, *at, operations);
        performance.go_on(history, SimTime(u64::MAX));
        *at = performance.now();
        *operations = performance.operations().to_vec();
        performance
    }

    /// This moment.
    #[must_use]
    pub fn moment(&self, lesson: &Lesson) -> Moment<'_> {
        lesson.moment(&self.history, self.at, &self.operations)
    }
}

//! Runs trials in a copy of the run.

use super::ended_by;
use super::performer::Goal;
use super::{Runner, ScriptState, When};
use crate::limits::TRIAL_STEPS_MAX;
use crate::scenario::compiled::Task;
use crate::scenario::expect::{Finding, Observed, Trial};

/// Copying this many events costs about as much as one simulation step.
const EVENTS_COPIED_IN_A_STEP: u64 = 32;

/// Runs the trial's steps in a copy of the run and checks its expectations there.
pub(in crate::scenario) fn trial(run: Observed<'_>, trial: &Trial) -> Finding {
    // Charge for the copy too, since copying a long run is slow.
    let copied = run.history.trace().len() as u64 / EVENTS_COPIED_IN_A_STEP;
    let left = run.work.map_or(TRIAL_STEPS_MAX, |work| work.steps.get());
    let Some(mut steps) = left.checked_sub(1 + copied) else {
        return Finding::undecided(too_long());
    };
    let mut history = run.history.aside();
    let mut script = ScriptState {
        ledger: run.ledger.clone(),
        ops: run.ops.to_vec(),
        at: run.at,
        watches: run.watches.clone(),
        place: trial.path.clone(),
        ..ScriptState::default()
    };
    let mut copy = Runner { history: &mut history, script: &mut script };
    let mut taken = trial.steps.iter().enumerate().map(|(at, step)| {
        let taken = copy.take(step.when, &step.task, at, &mut steps);
        taken.map_err(|found| Finding::undecided(format!("do[{at}]: {found}")))
    });
    let failed = taken.find_map(Result::err);
    drop(taken);
    if let Some(work) = run.work {
        work.steps.set(steps);
        work.remark(std::mem::take(&mut copy.script.warnings));
    }
    failed.unwrap_or_else(|| {
        copy.script.ledger.catch_up(copy.history.trace());
        trial.expect.verify(Observed { work: run.work, ..copy.observed() })
    })
}

fn too_long() -> String {
    format!("this expectation's trials hit the limit of {TRIAL_STEPS_MAX} simulation steps")
}

impl Runner<'_> {
    /// Runs one script step, or returns why it failed. `steps` is the remaining budget of simulation steps.
    fn take(
        &mut self,
        when: When,
        task: &Task,
        step: usize,
        steps: &mut u64,
    ) -> Result<(), String> {
        let time = self.time_of(when, step);
        self.advance_to(&Goal::Time(time), steps).ok_or_else(too_long)?;
        let finding = match self.goal_of(task) {
            Some(goal) => self.advance_to(&goal, steps).ok_or_else(too_long)?,
            None => self.perform(task, step),
        };
        let failed = finding.filter(|finding| !finding.held).map(|finding| finding.found);
        failed.or_else(|| ended_by(self.history)).map_or(Ok(()), Err)
    }
}

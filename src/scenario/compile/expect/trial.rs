//! Compiles trials.

use super::nested::all;
use crate::scenario::compile::scope::Scope;
use crate::scenario::compile::step;
use crate::scenario::expect::{self, Expected};
use crate::scenario::format::{Action, Expect, ScenarioStep, Trial};
use crate::scenario::place::Place;

pub(super) fn trial(scope: &mut Scope<'_>, given: &Trial, place: &Place<'_>) -> Option<Expected> {
    let (steps, expect) = (place.field("do"), place.field("expect"));
    trial_of(scope, &given.steps, &steps, &given.expect, &expect)
}

/// Compiles a trial: extra steps that play in a copy of the run, and the expectations to check there. Each list comes with
/// its location in the file.
pub(in crate::scenario::compile) fn trial_of(
    scope: &mut Scope<'_>,
    given: &[ScenarioStep],
    steps: &Place<'_>,
    expect: &[Expect],
    place: &Place<'_>,
) -> Option<Expected> {
    if given.is_empty() {
        scope.error(steps, "the trial is empty; add at least one step");
        return None;
    }
    scope.apart("trial", |scope| {
        let mut planned = Vec::with_capacity(given.len());
        for (at, step) in given.iter().enumerate() {
            planned.push(tried(scope, step, &steps.item(at)));
        }
        let expect = all(scope, ("expect", expect), place);
        let path = steps.path();
        let steps = planned.into_iter().collect::<Option<_>>()?;
        Some(Expected::Trial(expect::Trial { path, steps, expect: expect? }))
    })
}

fn tried(
    scope: &mut Scope<'_>,
    given: &ScenarioStep,
    place: &Place<'_>,
) -> Option<crate::scenario::compiled::PlannedStep> {
    if matches!(given.action, Action::Expect(_)) {
        let sentence = "a trial's steps can't include expectations; move this to the \"expect\" \
            next to \"do\"";
        scope.error(&place.field("expect"), sentence);
        return None;
    }
    step::step(scope, given, place)
}

/// Collects the steps of all trials in an expectation. A trial plays extra steps in a copy of the run.
pub(in crate::scenario::compile) fn steps_of(given: &Expect) -> Vec<&ScenarioStep> {
    let lists = [&given.all, &given.any].into_iter().flatten().flatten();
    let forms = [&given.not, &given.once, &given.always].into_iter().flatten().map(AsRef::as_ref);
    let mut steps: Vec<&ScenarioStep> = lists.chain(forms).flat_map(steps_of).collect();
    if let Some(trial) = &given.trial {
        steps.extend(&trial.steps);
        steps.extend(trial.expect.iter().flat_map(steps_of));
    }
    steps
}

//! Compiles a lesson's steps and expectations, which apply to a run that the learner may have changed.

use super::expect::{all, claim, trial_of};
use super::scope::Scope;
use super::step;
use crate::checked::ExpectOrDefault;
use crate::scenario::compiled::{Claims, PlannedStep, Script, Task, When};
use crate::scenario::error::unknown;
use crate::scenario::expect::Expected;
use crate::scenario::format::{Expect, Landmark, PlayUntil, ScenarioStep};
use crate::scenario::kinds::FromJson;
use crate::scenario::place::Place;
use crate::sim::names::Names;
use crate::time::SimDuration;
use std::rc::Rc;

impl Scope<'_> {
    /// Compiles steps that continue the script. Names that they define stay in scope.
    pub fn script(&mut self, given: &[ScenarioStep], place: &Place<'_>) -> Script {
        let begun = self.op_names.len();
        let mut steps = Vec::with_capacity(given.len());
        for (at, given) in given.iter().enumerate() {
            let place = &place.item(at);
            if given.at.is_some() {
                let sentence = "lesson steps can't use \"at\", because the learner controls the \
                    clock; use \"after\"";
                self.error(&place.field("at"), sentence);
            }
            steps.extend(step::step(self, given, place));
        }
        Script { steps: steps.into(), begun }
    }

    /// Appends a step that waits for `until`.
    pub fn played_until(
        &mut self,
        script: Script,
        until: Option<&PlayUntil>,
        place: &Place<'_>,
    ) -> Script {
        let task = match until {
            None | Some(PlayUntil::Idle(_)) => Some(Task::UntilIdle),
            Some(PlayUntil::Length(length)) => {
                Some(Task::Advance(step::within_a_run(self, *length, place)))
            }
            Some(PlayUntil::Landmark(Landmark { op: Some(op), holds: None })) => {
                Some(Task::UntilOp(self.op(op, &place.field("op"))))
            }
            Some(PlayUntil::Landmark(Landmark { op: None, holds: Some(form) })) => {
                let claim = claim(self, form, &place.field("holds"));
                claim.map(|claim| Task::UntilHolds(Rc::new(claim)))
            }
            Some(PlayUntil::Landmark(_)) => {
                self.error(place, format!("expected {}", <PlayUntil as FromJson<'_>>::EXPECTED));
                None
            }
        };
        let last = task.map(|task| PlannedStep { when: When::After(SimDuration::ZERO), task });
        Script { steps: script.steps.iter().cloned().chain(last).collect(), ..script }
    }

    /// Calls `within` and then restores the scope, for steps that are optional or play in a separate run.
    pub fn aside<T>(&mut self, within: impl FnOnce(&mut Self) -> T) -> T {
        self.apart("this list", within)
    }

    /// Compiles expectations that must all hold.
    pub fn claims(&mut self, given: &[Expect], place: &Place<'_>) -> Option<Claims> {
        let all = all(self, ("expect", given), place)?;
        Some(Claims(if all.meant.is_empty() { all.forms } else { vec![Expected::All(all)] }))
    }

    /// Compiles one trial (extra steps played on a copy of the run) for each list of steps. All have the same expectations.
    pub fn claims_against(
        &mut self,
        (lists, against): (&[Vec<ScenarioStep>], &Place<'_>),
        (given, place): (&[Expect], &Place<'_>),
    ) -> Option<Claims> {
        let mut forms: Vec<Option<Expected>> = Vec::with_capacity(lists.len());
        for (at, steps) in lists.iter().enumerate() {
            forms.push(trial_of(self, steps, &against.item(at), given, place));
        }
        forms.into_iter().collect::<Option<_>>().map(Claims)
    }

    /// Reports an error if `name` isn't a known vector clock actor.
    pub fn check_actor(&mut self, name: &str, place: &Place<'_>) {
        let base = name.split('#').next().expect_or_default();
        let Names { nodes, clients, actors, .. } = &self.names;
        let known = || nodes.iter().chain(clients).chain(actors).map(AsRef::as_ref);
        if !self.unread.cluster
            && !self.unread.clients
            && known().all(|known| known != base && known != name)
        {
            let sentence = unknown("actor", name, &known().collect::<Vec<&str>>());
            self.problems.error(place, sentence);
        }
    }

    /// Returns true if any step uses the key.
    pub fn uses_key(&self, key: &str) -> bool {
        self.used_keys.contains(key)
    }

    /// Registers the ids in an unreadable lesson step, to avoid follow-on errors.
    pub fn pass_over_lesson_step(&mut self, step: &str) {
        let step: serde_json::Value = serde_json::from_str(step).unwrap_or_default();
        for step in ["setup", "do"].iter().filter_map(|list| step[list].as_array()).flatten() {
            self.skip_unreadable(&step.to_string());
        }
    }
}

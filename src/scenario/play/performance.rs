//! Plays script steps on the caller's history, at the caller's pace.

use super::performer::Performer;
use super::{CheckedExpectation, ScriptMoment};
use crate::dynamo::ids::OpId;
use crate::limits::TRIAL_STEPS_MAX;
use crate::scenario::compiled::{Scenario, Script};
use crate::sim::history::History;
use crate::time::SimTime;

/// A script that is being played. It extends a run from the latest simulated step. If the history moves elsewhere, create a
/// new `Performance`.
#[derive(Clone, Debug)]
pub struct Performance {
    script: Script,
    performer: Performer,
    is_over: bool,
}

impl Performance {
    /// Starts `script` at time `at`. `ops` lists the requests that the file has started so far. If `history` is rewound,
    /// this starts a new branch, and the later events stay on the old one.
    pub fn new(
        script: &Script,
        scenario: &Scenario,
        history: &mut History,
        at: SimTime,
        ops: &[OpId],
    ) -> Self {
        history.leave_future();
        Self::at_edge(script, scenario, history, at, ops)
    }

    /// Starts `script` like [`Self::new`], in a `history` that isn't rewound.
    pub(crate) fn at_edge(
        script: &Script,
        scenario: &Scenario,
        history: &History,
        at: SimTime,
        ops: &[OpId],
    ) -> Self {
        let mut ops = ops.to_vec();
        // Keep the indexes aligned: skipping steps leaves too few operations, and "show me" adds extra ones.
        ops.resize(script.begun, OpId(u32::MAX));
        let ScriptMoment { script: state, .. } = ScriptMoment::new(scenario, history, at, &ops);
        Self { script: script.clone(), performer: Performer::new(state), is_over: false }
    }

    /// Plays events and script steps up to `until`. Returns true once the script has finished, which may be
    /// earlier (see [`Self::now`]).
    pub fn go_on(&mut self, history: &mut History, until: SimTime) -> bool {
        self.performer.script.pauses_at = Some(until);
        self.is_over = self.performer.go_on(history, &self.script.steps, TRIAL_STEPS_MAX);
        self.is_over
    }

    /// Returns the time of the next event or script step.
    pub fn next_at(&self, history: &History) -> Option<SimTime> {
        let own = self.performer.awaited_time().filter(|_| !self.is_over);
        own.into_iter().chain(history.next_at()).min()
    }

    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// Returns the time of the latest script step.
    pub fn now(&self) -> SimTime {
        self.performer.script.at
    }

    /// Returns the operations started so far, in file order.
    pub fn operations(&self) -> &[OpId] {
        &self.performer.script.ops
    }

    /// Returns the results of the expectations checked so far.
    pub fn checked(&self) -> &[CheckedExpectation] {
        &self.performer.checked
    }
}

//! Evaluates a file's names and expectations against the caller's history.

use super::{Runner, ScriptState};
use crate::dynamo::ids::OpId;
use crate::scenario::compiled::{Claims, Scenario};
use crate::scenario::expect::{Finding, Observed, OpIndex, Watches};
use crate::sim::history::{Cursor, History};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::time::SimTime;

/// A point in a run, with the file's operation names resolved. It's rebuilt from the history, so it's correct
/// after seeking or branching.
pub struct ScriptMoment<'a> {
    pub(super) history: &'a History,
    pub(super) script: ScriptState,
}

impl<'a> ScriptMoment<'a> {
    /// Creates a view of the run at `at`. `ops` lists the operations started so far, in file order.
    pub fn new(scenario: &Scenario, history: &'a History, at: SimTime, ops: &[OpId]) -> Self {
        let script = ScriptState {
            ledger: Ledger::of(history.trace()),
            ops: ops.to_vec(),
            at: at.max(history.world().now()),
            ..ScriptState::default()
        };
        Self { history, script: watched(scenario, history, script) }
    }

    pub fn at(&self) -> SimTime {
        self.script.at
    }

    /// Returns the operations started so far, in file order.
    pub fn operations(&self) -> &[OpId] {
        &self.script.ops
    }

    pub fn operation(&self, op: OpIndex) -> Option<&OpRecord> {
        self.observed().op(op)
    }

    pub fn observed(&self) -> Observed<'_> {
        self.script.observed(self.history)
    }

    /// Returns one finding per expectation, or a single finding if the expectations use `as` bindings.
    pub fn findings(&self, claims: &Claims) -> Vec<Finding> {
        claims.0.iter().map(|form| form.finding(self.observed()).0).collect()
    }
}

/// Replays the run from the start to rebuild the state of the `once`, `always` and `most_siblings` expectations.
fn watched(scenario: &Scenario, history: &History, mut script: ScriptState) -> ScriptState {
    if scenario.watched.is_empty() {
        return script;
    }
    let mut again = history.aside();
    again.seek(Cursor(0));
    let mut watching = ScriptState {
        ops: script.ops.clone(),
        watches: Watches::new(&scenario.watched),
        ..ScriptState::default()
    };
    while !again.is_at_edge() && again.step() {
        Runner { history: &mut again, script: &mut watching }.watch();
    }
    script.watches = watching.watches;
    script
}

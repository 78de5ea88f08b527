//! Plays a script in a new run, in batches, so that the caller can stay responsive.

use super::super::compiled::Scenario;
use super::super::place::Place;
use super::performer::Performer;
use super::{Played, ScriptState, Watches};
use crate::sim::history::History;
use crate::time::SimTime;

/// A script that is being played.
#[derive(Debug)]
pub struct Player {
    pub(super) history: History,
    pub(super) performer: Performer,
}

impl Player {
    /// Creates a player. `most` is the run's limit as `(bytes, steps)`. If `until` is set, the run stops at that time.
    pub fn new(scenario: &Scenario, most: (u64, u64), until: Option<SimTime>) -> Self {
        let (bytes_most, steps_most) = most;
        let history = History::new(&scenario.setup).within(bytes_most).at_most(steps_most);
        let performer = Performer::new(ScriptState {
            watches: Watches::new(&scenario.watched),
            until,
            place: Place::Root.field("script").path(),
            warnings: scenario.warnings.clone(),
            ..ScriptState::default()
        });
        Self { history, performer }
    }

    /// Runs at most `steps` simulation steps. Returns true if the script has finished.
    pub fn go_on(&mut self, scenario: &Scenario, steps: u64) -> bool {
        self.performer.go_on(&mut self.history, &scenario.steps, steps)
    }

    pub fn played(self, scenario: &Scenario) -> Played {
        let Performer { script, checked, .. } = self.performer;
        let names = scenario.op_names.iter().cloned();
        let op_names = script.ops.iter().copied().zip(names).collect();
        Played {
            history: self.history,
            ended_at: script.at,
            checked,
            warnings: script.warnings,
            op_names,
        }
    }
}

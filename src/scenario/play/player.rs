//! Plays a script in a new run, in batches, so that the caller can stay responsive.

use super::super::compiled::Scenario;
use super::super::place::Place;
use super::performer::Performer;
use super::{Played, Runner, ScriptState, Watches};
use crate::limits::RUN_STEPS_MAX;
use crate::sim::history::History;
use crate::sim::story::PlayedRun;
use crate::time::SimTime;

/// A script that is being played.
#[derive(Debug)]
pub struct Player {
    pub(super) history: History,
    pub(super) performer: Performer,
}

/// What may end a run before its script does.
#[derive(Clone, Copy)]
pub struct RunLimits {
    pub bytes: u64,
    pub steps: u64,
    pub until: Option<SimTime>,
}

impl RunLimits {
    pub fn of_bytes(bytes: u64) -> Self {
        Self { bytes, steps: RUN_STEPS_MAX, until: None }
    }
}

impl Player {
    pub fn new(scenario: &Scenario, limits: RunLimits) -> Self {
        let history = History::new(&scenario.setup).within(limits.bytes).at_most(limits.steps);
        Self::at_start_of(scenario, history, limits.until)
    }

    /// Creates a player that has reached the end of `scenario`, which was saved from `run`. It plays nothing.
    pub(crate) fn after(scenario: &Scenario, run: PlayedRun) -> Self {
        let (ledger, ends_at) = (run.ledger().clone(), run.played.ends_at);
        let mut player = Self::at_start_of(scenario, run.history.at_most(RUN_STEPS_MAX), None);
        let Self { history, performer } = &mut player;
        Runner { history, script: &mut performer.script }.check_played_commands();
        let requests = run.played.iter().filter(|it| it.0.command.request().is_some());
        performer.script.ops = requests.filter_map(|it| it.1.op).collect();
        (performer.script.ledger, performer.script.at) = (ledger, ends_at);
        performer.resume_at(scenario.steps.len());
        player
    }

    fn at_start_of(scenario: &Scenario, history: History, until: Option<SimTime>) -> Self {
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

//! A script that a program writes one step at a time, while it plays.

use super::ended_by;
use super::{Player, RunLimits};
use crate::checked::narrow;
use crate::limits::{PLAYED_BYTES_MAX, SCRIPT_STEPS_MAX};
use crate::scenario::compiled::{PlannedStep, Scenario, Task, When};
use crate::scenario::document::WrittenText;
use crate::scenario::error::{Problem, ProblemKind, Problems, unknown};
use crate::scenario::expect::Observed;
use crate::scenario::place::Place;
use crate::scenario::read::read_step;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::story::PlayedRun;
use crate::time::{SimDuration, SimTime};

/// A scenario that has played to the end of its script.
#[derive(Debug)]
pub(crate) struct LiveScript {
    scenario: Scenario,
    player: Player,
}

impl LiveScript {
    /// Plays the file's own script. Fails if one of its expectations does.
    pub fn start(scenario: Scenario) -> Result<Self, Problem> {
        let player = Player::new(&scenario, RunLimits::of_bytes(PLAYED_BYTES_MAX));
        let mut script = Self { scenario, player };
        script.play_from(0)?;
        Ok(script)
    }

    /// Goes on from `run`, which `scenario` was saved from.
    pub fn after(scenario: Scenario, run: PlayedRun) -> Self {
        Self { player: Player::after(&scenario, run), scenario }
    }

    /// Plays a step, written as in a file. An invalid step changes nothing.
    pub fn play(&mut self, step: &str) -> Result<(), Problem> {
        self.check_limits()?;
        let first_new = self.scenario.steps.len();
        let mut problems = Problems::default();
        if let Some(step) = read_step(WrittenText::read(step)?.document(), &mut problems) {
            self.scenario.append(&step, self.player.history.world().names(), &mut problems);
        }
        let problems = problems.into_vec();
        if let Some(error) = problems.iter().find(|it| it.kind() == ProblemKind::Error) {
            return Err(error.clone());
        }
        self.player.performer.script.warnings.extend(problems);
        self.play_from(first_new).map_err(|failure| Problem::without_place(failure.sentence()))
    }

    /// Plays a step that is a request, and goes on until its client has a reply or gives up.
    pub fn play_request(&mut self, step: &str) -> Result<OpRecord, Problem> {
        if self.player.history.world().is_manual() {
            let sentence =
                "a manual network delivers nothing by itself; send the request as a step";
            return Err(Problem::without_place(sentence));
        }
        let index = narrow(self.player.performer.script.ops.len());
        self.play(step)?;
        let wait = PlannedStep { when: When::After(SimDuration::ZERO), task: Task::UntilOp(index) };
        self.scenario.steps.push(wait);
        self.play_from(self.scenario.steps.len() - 1)?;
        let request = self.observed().op(index).cloned();
        request.ok_or_else(|| Problem::without_place("the client sent no request"))
    }

    fn check_limits(&self) -> Result<(), Problem> {
        let history = &self.player.history;
        if let Some(sentence) = ended_by(history) {
            return Err(Problem::without_place(sentence));
        }
        // A saved run has a step for each command, and one for its end.
        let most = SCRIPT_STEPS_MAX as usize - 1;
        if history.commands().len() >= most {
            let sentence = format!("the run hit the limit of {most} actions; start another run");
            return Err(Problem::without_place(sentence));
        }
        Ok(())
    }

    fn play_from(&mut self, step: usize) -> Result<(), Problem> {
        self.player.performer.resume_at(step);
        while !self.player.go_on(&self.scenario, u64::MAX) {}
        let failed = self.player.performer.checked.drain(..).find(|it| !it.finding.held);
        let Some(failed) = failed else { return Ok(()) };
        let sentence = match failed.expected {
            Some(_) => format!("the expectation failed: {}", failed.finding.found),
            None => failed.finding.found,
        };
        let path = Place::Root.field("script").item(failed.step).path();
        Err(Problem::new(ProblemKind::Error, path, sentence))
    }

    pub fn request(&self, id: &str) -> Result<&OpRecord, Problem> {
        let ids = || self.scenario.op_names.iter().take(self.player.performer.script.ops.len());
        let index = ids().position(|known| !known.is_empty() && known == id);
        index.and_then(|index| self.observed().op(narrow(index))).ok_or_else(|| {
            let known: Vec<&str> = ids().map(String::as_str).filter(|id| !id.is_empty()).collect();
            Problem::without_place(unknown("request", id, &known))
        })
    }

    pub fn observed(&self) -> Observed<'_> {
        self.player.performer.script.observed(&self.player.history)
    }

    pub fn ledger(&self) -> &Ledger {
        &self.player.performer.script.ledger
    }

    pub fn now(&self) -> SimTime {
        self.player.performer.script.at
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn warnings(&self) -> &[Problem] {
        &self.player.performer.script.warnings
    }
}

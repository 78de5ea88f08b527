//! Builds a story directly from steps, without recording a run.

use super::timing::{Aftermath, End, Start};
use super::{Basis, RecordedStep, Recorder, StepId, Story};
use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::sim::command::Command;
use crate::sim::names::Names;
use crate::sim::setup::Setup;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// What a step waits for when a story is built from commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pace {
    WhenQuiet,
    RightAfter,
    /// The step waits for all replies except the reply to the latest put. Then it waits for this duration.
    DuringPut(SimDuration),
}

/// Returns the two sides of a partition that cuts `ends` off from all other nodes and clients.
pub(crate) fn cut_off_sides(names: &Names, ends: &[Endpoint]) -> Vec<Vec<Endpoint>> {
    let nodes = (0..narrow(names.nodes.len())).map(|it| Endpoint::Node(NodeId(it)));
    let clients = (0..narrow(names.clients.len())).map(|it| Endpoint::Client(ClientId(it)));
    let (inside, outside) = nodes.chain(clients).partition(|it| ends.contains(it));
    vec![inside, outside]
}

impl Story {
    /// Builds a story from commands, each with what it waits for. `first` is the setup's initial world.
    pub fn compose(
        preset: &'static str,
        setup: &Setup,
        first: &World,
        commands: Vec<(Command, Pace)>,
    ) -> Self {
        let origin = Recorder::of_script(preset).plain_origin(first, SimTime::ZERO);
        let (mut story, mut put) = (Self::empty(preset, setup), None::<StepId>);
        for (command, pace) in commands {
            let start = match pace {
                Pace::WhenQuiet => Start::WHEN_QUIET,
                Pace::RightAfter => Start::right_after(),
                Pace::DuringPut(gap) => Start::After { overlaps: put.into_iter().collect(), gap },
            };
            let id = story.new_id();
            if command.request().is_some_and(|it| !it.operation.is_read()) {
                put = Some(id);
            }
            story.steps.push(RecordedStep {
                id,
                command: Rc::new(command),
                origin: origin.clone(),
                start,
            });
        }
        story
    }

    /// Inserts `steps` at index `at` under new IDs, and updates their references to each other. Returns the new IDs.
    pub fn insert_all(&mut self, at: usize, mut steps: Vec<RecordedStep>) -> Vec<StepId> {
        let old = Vec::from_iter(steps.iter().map(|it| it.id));
        let new = Vec::from_iter(steps.iter().map(|_| self.new_id()));
        let renumber =
            |id: &mut StepId| *id = old.iter().position(|it| it == id).map_or(*id, |at| new[at]);
        for step in &mut steps {
            renumber(&mut step.id);
            step.origin.source.iter_mut().for_each(renumber);
            if let Basis::Message(target) = &mut step.origin.basis {
                target.request.iter_mut().for_each(renumber);
            }
        }
        self.steps.splice(at..at, steps);
        new
    }

    /// Ends the story at `start`, even if requests are still under way.
    pub fn end_at(&mut self, start: Start) {
        self.end = End { start, aftermath: Aftermath::Nothing };
    }

    /// Ends the story with the reply to its last request, before the cluster has settled.
    pub fn until_last_reply(mut self) -> Self {
        let overlaps = self.steps.iter().rev().skip(1).map(|it| it.id).collect();
        self.end_at(Start::After { overlaps, gap: SimDuration::ZERO });
        self
    }
}

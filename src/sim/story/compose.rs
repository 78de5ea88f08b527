//! Writes a story that no run has played yet.

use super::timing::{Aftermath, End, Start};
use super::{Recorder, Step, StepId, Story};
use crate::sim::command::Command;
use crate::sim::setup::Setup;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// What a composed step waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pace {
    WhenQuiet,
    RightAfter,
    /// It waits for every reply except the latest put's, and then this long.
    DuringPut(SimDuration),
}

impl Story {
    /// `first` is the setup's first world.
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
            story.steps.push(Step { id, command: Rc::new(command), origin: origin.clone(), start });
        }
        story
    }

    /// Ends the story with the reply to its last request, before the cluster has settled.
    pub fn until_last_reply(mut self) -> Self {
        let overlaps = self.steps.iter().rev().skip(1).map(|it| it.id).collect();
        let start = Start::After { overlaps, gap: SimDuration::ZERO };
        self.end = End { start, aftermath: Aftermath::Nothing };
        self
    }
}

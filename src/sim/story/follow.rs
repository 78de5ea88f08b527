//! Keeps a story in sync with its run as commands are added and removed.

use super::timing::{Aftermath, End, Start};
use super::{
    Author, Blocker, Origin, PlayedStep, PlayedStory, RecordedStep, Recorder, Story, step_from,
};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// The shortest idle gap that is recorded as a wait step. Such a step has its own row in the Steps list, and skips the
/// cluster's background rounds.
pub(crate) const LONG_GAP: SimDuration = SimDuration::from_s(60);

impl PlayedStory {
    pub fn empty(preset: &'static str, setup: &Setup) -> Self {
        Self::unplayed(Story::empty(preset, setup))
    }

    pub(super) fn unplayed(story: Story) -> Self {
        Self {
            steps: vec![PlayedStep::default(); story.steps.len()],
            story,
            commands: 0,
            ends_at: SimTime::ZERO,
            stops: Vec::new(),
            deviations: Vec::new(),
            recovery: SimDuration::ZERO,
        }
    }

    /// Matches a saved story with its run. `commands` gives each step's command index in the run, or `None` for a skipped
    /// step. Returns `None` if the indexes don't cover the run's first commands. If any step was skipped, plays the story
    /// again to find out why.
    pub fn of_saved(
        story: Story,
        commands: &[Option<usize>],
        run: &History,
        steps_max: u64,
    ) -> Option<Self> {
        let count = commands.iter().flatten().max().map_or(Some(0), |last| last.checked_add(1))?;
        let logged = run.commands().get(..count)?;
        let is_covered = |index: usize| {
            let users = |index| commands.iter().filter(|it| **it == Some(index)).count();
            users(index) == 1 || users(index) == 0 && *step_from(logged, index).end() > index
        };
        (0..count).all(is_covered).then_some(())?;
        let again = commands.contains(&None).then(|| story.play(steps_max).played);
        let mut played = Self { commands: count, ..Self::unplayed(story) };
        for (at, (step, command)) in played.steps.iter_mut().zip(commands).enumerate() {
            let Some(index) = *command else {
                let reason = again.as_ref().and_then(|it| it.steps[at].blocker);
                step.blocker = reason.or(Some(Blocker::Done));
                continue;
            };
            let earlier = logged[..index].iter().filter(|it| it.command.takes_op());
            step.op = logged[index].command.takes_op().then(|| OpId(earlier.fold(0, |n, _| n + 1)));
            step.command = *command;
        }
        Some(played)
    }

    /// Records the run's new commands as steps of the story. Stops once the story covers the first `commands` commands.
    pub fn record(&mut self, run: &History, commands: usize, author: Author) {
        if self.commands >= commands {
            return;
        }
        let mut recorder = Recorder::after(self, run, self.commands);
        recorder.author = author;
        while self.commands < commands {
            let index = *step_from(&run.commands()[..commands], self.commands).end();
            let (step, played) = recorder.record(run, index, self.story.new_id());
            self.story.steps.push(step);
            self.steps.push(played);
            self.commands = index + 1;
        }
    }

    /// Keeps only the steps that issued the run's first `commands` commands, and the steps that were skipped.
    pub fn keep_commands(&mut self, commands: usize) {
        let is_kept = |it: &PlayedStep| it.command.is_none_or(|index| index < commands);
        let mut played = self.steps.iter();
        self.story.steps.retain(|_| played.next().is_some_and(is_kept));
        self.steps.retain(is_kept);
        self.commands = self.steps.iter().filter_map(|it| it.command).max().map_or(0, |it| it + 1);
    }

    /// Returns a copy of the story to edit. The copy uses `setup`, and ends at the same point as `run`.
    pub fn until_end_of(&self, run: &History, setup: &Setup) -> Self {
        let mut played = self.clone();
        played.story.setup = setup.clone();
        let (recorder, world) = (Recorder::after(self, run, self.commands), run.edge_world());
        let start = recorder.start(run, world, world.now());
        let aftermath = match start {
            Start::Scheduled { .. }
                if (world.faults().holds_all || world.shop().is_some()) && !world.is_quiet() =>
            {
                Aftermath::Nothing
            }
            Start::Scheduled { .. } => Aftermath::Messages,
            _ => Aftermath::Settling,
        };
        played.story.end = End { start, aftermath };
        played.ends_at = world.now();
        played.turn_gaps_into_waits(&recorder.plain_origin(world, world.now()));
        played
    }

    fn turn_gaps_into_waits(&mut self, origin: &Origin) {
        for at in (0..=self.steps.len()).rev() {
            let story = &mut self.story;
            let start = story.steps.get_mut(at).map_or(&mut story.end.start, |it| &mut it.start);
            let Start::Quiet(gap) = *start else { continue };
            if gap >= LONG_GAP {
                *start = Start::WHEN_QUIET;
                // The gap lacks the moment in which the cluster settled.
                let seconds = gap.as_us().div_ceil(1_000_000);
                let command = Rc::new(Command::Wait(SimDuration::from_s(seconds)));
                let (id, origin) = (story.new_id(), origin.clone());
                story
                    .steps
                    .insert(at, RecordedStep { id, command, origin, start: Start::WHEN_QUIET });
                self.steps.insert(at, PlayedStep::default());
            }
        }
    }
}

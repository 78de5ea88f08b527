//! Changes a partition's sides, from its row in the list of steps or from the partition form.

use super::insert::Place;
use super::{Description, Original};
use crate::app::{Model, Tone};
use crate::sim::command::Command;
use crate::sim::story::{Revision, StepId};
use crate::text::log;
use crate::text::page::{setup as words, steps};
use std::rc::Rc;

impl Model {
    /// Returns an edit that moves the node or client `name` to the next side of a network partition. `id` is the step that
    /// creates the partition.
    pub(super) fn moved_across(
        &mut self,
        original: &Original,
        id: StepId,
        name: &str,
    ) -> Option<Revision> {
        let logged = &original.run.commands()[original.played.step(id)?.command?];
        let Command::Partition(mut sides) = Command::clone(&logged.command) else { return None };
        let world = original.run.world_at(logged.after);
        let end = *sides.iter().flatten().find(|it| **world.names().endpoint(**it) == *name)?;
        let from = sides.iter().position(|it| it.contains(&end))?;
        let to = (from + 1) % sides.len();
        sides[from].retain(|it| *it != end);
        let at = sides[to].partition_point(|it| *it < end);
        sides[to].insert(at, end);
        sides.retain(|it| !it.is_empty());
        if sides.len() < 2 {
            self.notify(Tone::Warning, steps::last_on_its_side(name));
            return None;
        }
        Some(Revision::Sides(sides))
    }

    /// Replaces all current network partitions with `partition`. Returns true if the run changed.
    pub(in crate::app) fn replace_partitions(&mut self, partition: Command) -> bool {
        if self.history.world().faults().cuts.is_empty() || self.is_in_lesson() {
            return self.act(partition);
        }
        if !self.adds_steps() {
            return self.act(Command::Heal) && self.act(partition);
        }
        match (self.unused_split(), partition) {
            (Some(id), Command::Partition(sides)) => self.change_split(id, Revision::Sides(sides)),
            (_, partition) => self.insert_step(&partition, Place::AfterHeal),
        }
        .is_some()
    }

    /// Returns the step that created the current network partition. Returns `None` if another partition is also in force,
    /// or if a command has run since.
    fn unused_split(&self) -> Option<StepId> {
        let last =
            self.history.last_done().filter(|it| matches!(*it.command, Command::Partition(_)))?;
        self.history.world_at(last.after).faults().cuts.is_empty().then_some(())?;
        Some(self.story().step_of_command(self.history.done().len() - 1)?.id)
    }

    fn change_split(&mut self, id: StepId, sides: Revision) -> Option<()> {
        let original = self.original()?;
        let story = original.played.revised(&original.run, id, sides)?;
        let step = &story.steps()[story.index_of(id)?];
        let name = log::step_name(&step.origin.names, &step.command, None);
        let mut description = Description::new(words::edit_of(words::CHANGE, &name));
        description.shown = Some(id);
        self.replay_story(&original, story, Rc::clone(&self.header), description)
    }
}

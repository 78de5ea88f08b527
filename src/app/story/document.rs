//! Maintains the current run's story. It begins as a file or an edit left it, and gains a step with each action.

use super::{EVENTS_MAX, STEPS_MAX};
use crate::app::state::editions::KeptStory;
use crate::app::state::header::Header;
use crate::app::{Model, Tone};
use crate::notation::TypedText;
use crate::scene::Lock;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::story::{Author, PlayedStory};
use crate::text::page::steps as words;
use std::rc::Rc;

/// Counts the commands before the shop first opened. Returns 0 if they're too many to replay.
fn commands_before_traffic(run: &History) -> usize {
    let mut commands =
        run.commands().iter().take(STEPS_MAX).take_while(|it| it.after.0 <= EVENTS_MAX);
    commands.position(|it| matches!(*it.command, Command::Traffic(_))).unwrap_or(0)
}

impl Model {
    pub(in crate::app) fn story(&self) -> Rc<PlayedStory> {
        self.story_of(&self.history)
    }

    /// Returns the story (the setup and the user's steps) of `run`, which is the current branch or a copy of it. The story
    /// ends where the run can't be replayed anymore.
    pub(in crate::app) fn story_of(&self, run: &History) -> Rc<PlayedStory> {
        let (root, first) = (self.history.root(), self.editions.first_story(&self.history));
        let given = first.map_or(0, |it| it.shared_with(run));
        let covered = first.map_or(0, |it| it.played.commands.min(given));
        let mut known = self.steps.story.borrow_mut();
        let latest = known.take().filter(|(of, it)| *of == root && it.shared_with(run) >= covered);
        let (mut played, shared) = match latest.map(|it| it.1).or_else(|| first.cloned()) {
            Some(kept) => {
                let shared = kept.shared_with(run);
                (kept.played, shared)
            }
            None => (self.empty_story(), 0),
        };
        if shared < played.commands {
            Rc::make_mut(&mut played).keep_commands(shared);
        }
        if played.commands < run.commands().len() {
            let end = match self.lock_of_run() {
                None => run.commands().len(),
                Some(Lock::Traffic) => commands_before_traffic(run),
                Some(_) => 0,
            };
            if played.commands < end {
                let played = Rc::make_mut(&mut played);
                played.record(run, given.min(end), Author::File);
                played.record(run, end, Author::User);
            }
        }
        let kept = KeptStory::new(Rc::clone(&played), &run.commands()[..played.commands]);
        *known = Some((root, kept));
        played
    }

    pub(super) fn empty_story(&self) -> Rc<PlayedStory> {
        Rc::new(PlayedStory::empty(self.header.preset, &self.header.setup))
    }

    /// Returns the story (the setup and the user's steps) to save with `run`, or `None` if the run needs none. A run with
    /// manual delivery needs none, because its script already lists the steps.
    pub(in crate::app) fn story_to_save(&self, run: &History) -> Option<Rc<PlayedStory>> {
        let first = self.editions.first_story(&self.history);
        let has_steps = first.is_some_and(|it| !it.played.steps.is_empty())
            || !run.commands().is_empty()
            || self.header.part.is_some()
            || self.header.text.is_some();
        let is_scripted =
            self.is_in_lesson() || self.is_in_first_minute() || run.beginning().is_manual();
        (has_steps && !is_scripted).then(|| self.story_of(run))
    }

    /// Returns a scenario file's whole story: its setup and all its steps. `header` is the file's header, and `run` is the
    /// result of playing the file.
    pub(in crate::app) fn story_of_file(header: &Header, run: &History) -> PlayedStory {
        header.scenario().story_of(run).until_end_of(run, &header.setup)
    }

    /// Records that the run's commands so far come from a script, not from the user.
    pub(in crate::app) fn note_script(&mut self) {
        let commands = self.history.commands();
        self.editions.opened =
            (!commands.is_empty()).then(|| KeptStory::new(self.empty_story(), commands));
    }

    /// Restores the story (the setup and the user's steps) that is saved in the opened file. Warns if it no longer matches
    /// the rest of the file.
    pub(in crate::app) fn read_saved_story(&mut self) {
        if self.header.scenario().has_story() && self.restore_story().is_none() {
            self.notify(Tone::Warning, words::STORY_IS_OUTDATED);
        }
    }

    fn restore_story(&mut self) -> Option<()> {
        let read = self.header.scenario().read_story()?;
        let played =
            PlayedStory::of_saved(read.story, &read.commands, &self.history, 2 * EVENTS_MAX)?;
        let mut header = Header::clone(&self.header);
        (header.more_nodes, header.part) = (read.more_nodes, read.part.map(Rc::new));
        header.text = self.header.scenario().typed_text().map(TypedText::read);
        header.node_rules = read.node_rules;
        header.setup.names.actors.clone_from(&played.story.setup.names.actors);
        header.first_system = read.first_system.map(|it| Rc::new(header.with(it)));
        self.header = Rc::new(header);
        self.editions.opened = Some(KeptStory::new(Rc::new(played), self.history.commands()));
        self.steps = Default::default();
        Some(())
    }
}

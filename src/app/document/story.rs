//! Maintains the document's story. It begins as a file or an edit left it, and gains a step with each action.

use super::Document;
use crate::app::document::editions::KeptStory;
use crate::app::state::header::{Header, Reader};
use crate::depiction::Lock;
use crate::notation::TypedText;
use crate::projection::DepictionCache;
use crate::question::Solver;
use crate::scenario::CommandLog;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::story::{Author, EVENTS_MAX, PlayedStory, STEPS_MAX, StepId};
use std::cell::RefCell;
use std::rc::Rc;

/// Counts the commands before the shop first opened. Returns 0 if they're too many to replay.
fn commands_before_traffic(run: &History) -> usize {
    let mut commands =
        run.commands().iter().take(STEPS_MAX).take_while(|it| it.after.0 <= EVENTS_MAX);
    commands.position(|it| matches!(*it.command, Command::Traffic(_))).unwrap_or(0)
}

impl Document {
    pub(in crate::app) fn story(&self) -> Rc<PlayedStory> {
        self.story_of(&self.history)
    }

    /// Returns the story of `run`, which is the current branch or a copy of it. The story ends where the run can't be
    /// replayed anymore.
    pub(in crate::app) fn story_of(&self, run: &History) -> Rc<PlayedStory> {
        let (root, first) = (self.history.root(), self.editions.first_story(&self.history));
        let given = first.map_or(0, |it| it.shared_with(run));
        let covered = first.map_or(0, |it| it.played.commands.min(given));
        let mut known = self.story.borrow_mut();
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

    /// Calls `read` with the run, its story, and its ledger from `cache`.
    pub(in crate::app) fn solved<T>(
        &self,
        cache: &RefCell<DepictionCache>,
        read: impl FnOnce(&Solver<'_>) -> T,
    ) -> T {
        let (run, played) = (&self.history, self.story());
        read(&Solver { run, played: &played, ledger: cache.borrow_mut().ledger(run) })
    }

    pub(in crate::app) fn empty_story(&self) -> Rc<PlayedStory> {
        Rc::new(PlayedStory::empty(self.header.preset, &self.header.setup))
    }

    /// Returns the reason why the run can't be replayed with edited steps: it has traffic, is too long, or has messages
    /// delivered by hand. Returns `None` if it can be.
    pub(in crate::app) fn lock_of_run(&self) -> Option<Lock> {
        let (run, world) = (&self.history, self.history.edge_world());
        let holds_all = || run.commands().iter().any(|it| *it.command == Command::HoldAll);
        match () {
            () if world.shop().is_some() => Some(Lock::Traffic),
            () if run.commands().len() > STEPS_MAX || run.edge().0 > EVENTS_MAX => {
                Some(Lock::TooLong)
            }
            () if world.is_manual() || holds_all() => Some(Lock::ManualDelivery),
            () => None,
        }
    }

    pub(in crate::app) fn has_steps(&self) -> bool {
        let kept = self.editions.first_story(&self.history);
        !self.history.commands().is_empty()
            || !self.header.lines().is_empty()
            || kept.is_some_and(|it| !it.played.steps.is_empty())
    }

    /// Returns the step that created the current network partition. Returns `None` if another partition is also in force,
    /// or if a command has run since.
    pub(in crate::app) fn unused_split(&self) -> Option<StepId> {
        let last =
            self.history.last_done().filter(|it| matches!(*it.command, Command::Partition(_)))?;
        if !self.history.world_at(last.after).faults().cuts.is_empty() {
            return None;
        }
        Some(self.story().step_of_command(self.history.done().len() - 1)?.id)
    }

    /// Returns the story to save with the run, or `None` if the run needs none. A run with manual delivery needs none,
    /// because its script already lists the steps.
    pub(in crate::app) fn story_to_save(&self) -> Option<Rc<PlayedStory>> {
        let run = &self.history;
        let first = self.editions.first_story(&self.history);
        let has_steps = first.is_some_and(|it| !it.played.steps.is_empty())
            || !run.commands().is_empty()
            || self.header.part.is_some()
            || self.header.text.is_some();
        if has_steps && !run.beginning().is_manual() { Some(self.story()) } else { None }
    }

    /// Returns the current branch as a scenario file, with `story` as its steps.
    pub(in crate::app) fn file(&self, story: Option<&PlayedStory>, reader: Reader) -> String {
        let header = self.header.with_current_text(&self.history, story);
        header.file_text(&CommandLog::of(&self.history), story, reader)
    }

    /// Takes the story that is saved in the opened file. Returns `None` if it no longer matches the rest of the file.
    pub(super) fn restore_story(&mut self) -> Option<()> {
        let read = self.header.scenario().read_story()?;
        let played =
            PlayedStory::of_saved(read.story, &read.commands, &self.history, 2 * EVENTS_MAX)?;
        let mut header = Header::clone(&self.header);
        (header.more_nodes, header.part) = (read.more_nodes, read.part.map(Rc::new));
        // A story's link brings its text along, already played.
        if header.text.is_none() {
            header.text = TypedText::stored_in(self.header.scenario(), &self.history, &played);
        }
        header.node_rules = read.node_rules;
        header.setup.names.actors.clone_from(&played.story.setup.names.actors);
        header.first_system = read.first_system.map(|it| Rc::new(header.with(it)));
        self.header = Rc::new(header);
        self.editions.opened = Some(KeptStory::new(Rc::new(played), self.history.commands()));
        self.story.take();
        Some(())
    }
}

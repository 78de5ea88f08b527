//! Undo, redo and the document's branches.

use super::{Document, Undone};
use crate::app::document::editions::{KeptStory, Return};
use crate::app::outbox::Refusal;
use crate::app::state::header::{Header, Reader};
use crate::app::state::run::played;
use crate::app::time_travel::naming::command_name;
use crate::checked::ExpectOrDefault;
use crate::limits::NAME_BYTES_MAX;
use crate::scenario;
use crate::sim::history::{BranchId, TakenBack};
use crate::sim::story::commands_of_step;
use crate::text::log;
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// A branch that the user has named, as the browser stores it.
#[derive(Debug, Serialize, Deserialize)]
pub(in crate::app) struct StoredBranch {
    name: Rc<str>,
    /// The branch as a scenario file. `None` for the branch that is on the stage.
    file: Option<Rc<str>>,
}

impl Document {
    /// Returns what Redo would bring back.
    pub(in crate::app) fn to_redo(&self) -> Option<&Undone> {
        self.undone.last()
    }

    /// Returns true if the user's last action was an edit, and the page has been reloaded since. Undo can't take it back,
    /// because the earlier run is gone.
    pub(in crate::app) fn ends_with_lost_edit(&self) -> bool {
        self.editions.latest(&self.history).is_none()
            && self.editions.commands_at_edit(&self.history) == Some(self.history.commands().len())
    }

    /// Describes the last command as a noun phrase.
    pub(super) fn last_command_name(&self) -> String {
        self.history.last_done().map(|last| command_name(&self.history, last)).unwrap_or_default()
    }

    /// Returns what is needed to come back to the moment on screen.
    pub(super) fn way_back(&self) -> Return {
        Return { position: self.history.position(), time: self.time }
    }

    /// Returns `None` if the branch is gone, or would exceed the limit on branches.
    pub(super) fn return_to(&mut self, to: Return) -> Option<()> {
        if !self.history.do_again(to.position) {
            return None;
        }
        self.arrive_at(to.time);
        Some(())
    }

    /// Shows the moment `time` of the branch that has just become current, with the setup of its edition.
    fn arrive_at(&mut self, time: SimTime) {
        self.time = time;
        if let Some(header) = self.editions.header(self.history.root()) {
            self.header = Rc::clone(header);
        }
    }

    pub(super) fn undo_replay(&mut self) -> Option<()> {
        let edit = Rc::clone(self.editions.last_action(&self.history)?);
        let to = self.way_back();
        self.return_to(edit.before)?;
        self.undone.push(Undone { to, action: Rc::clone(&edit.summary.name) });
        self.name_branch_after_undo();
        Some(())
    }

    pub(super) fn undo_step(&mut self) -> Option<()> {
        let (last, done) = (self.history.last_done()?, self.history.done());
        let undone =
            Undone { to: self.way_back(), action: command_name(&self.history, last).into() };
        let at = last.at;
        for _ in commands_of_step(done, done.len() - 1) {
            self.history.take_back()?;
        }
        self.time = at;
        self.undone.push(undone);
        self.name_branch_after_undo();
        Some(())
    }

    pub(super) fn redo(&mut self) -> Option<()> {
        self.return_to(self.undone.last()?.to)?;
        self.undone.pop();
        self.name_branch_after_undo();
        Some(())
    }

    /// Names a new branch for what it lacks.
    fn name_branch_after_undo(&mut self) {
        if self.history.branch_name().is_empty()
            && let Some(undone) = self.undone.last()
        {
            self.name_branch(&log::branch_without(&undone.action));
        }
    }

    pub(super) fn switch_branch(&mut self, branch: BranchId) -> bool {
        let has_switched = self.history.switch(branch);
        if has_switched {
            self.arrive_at(self.history.world().now());
            self.undone.clear();
        }
        has_switched
    }

    pub(super) fn rename_branch(&mut self, branch: BranchId, name: &str) -> Result<bool, Refusal> {
        let name = name.trim();
        if name.len() > NAME_BYTES_MAX as usize {
            return Err(Refusal::warning(log::too_long(NAME_BYTES_MAX)));
        }
        let is_another = self.history.name_of(branch).is_some_and(|now| *now != *name);
        Ok(is_another && !name.is_empty() && self.history.rename(branch, self.unused_name(name)))
    }

    pub(super) fn delete_branch(&mut self, branch: BranchId) -> bool {
        let was_current = self.history.current() == branch;
        if !self.history.delete(branch) {
            return false;
        }
        if was_current {
            self.arrive_at(self.history.world().now());
            self.undone.clear();
        }
        self.undone.retain(|undone| self.history.name_of(undone.to.position.branch()).is_some());
        true
    }

    /// Gives the current branch a unique name based on `name`.
    pub(super) fn name_branch(&mut self, name: &str) {
        let name = self.unused_name(name);
        self.history.name_branch(name);
    }

    /// Returns `name`, with a number appended if it is taken.
    fn unused_name(&self, name: &str) -> Rc<str> {
        let is_used = |name: &str| self.history.branches().any(|branch| *branch.name == *name);
        let numbered = (2..).map(|number| log::branch_again(name, number));
        let mut names = std::iter::once(name.to_owned()).chain(numbered);
        names.find(|name| !is_used(name)).expect_or_default().into()
    }

    /// Returns the branches that the user has named, for the browser's storage.
    pub(in crate::app) fn named_branches(&self) -> Vec<StoredBranch> {
        let stored = |(name, end): (&Rc<str>, TakenBack)| {
            let is_shown = end.branch() == self.history.current();
            let file = if is_shown { None } else { Some(self.file_of_branch(end)?) };
            Some(StoredBranch { name: Rc::clone(name), file })
        };
        self.history.named_branches().filter_map(stored).collect()
    }

    fn file_of_branch(&self, end: TakenBack) -> Option<Rc<str>> {
        let mut known = self.named_files.borrow_mut();
        if let Some((_, file)) = known.iter().find(|(branch, _)| *branch == end.branch()) {
            return Some(Rc::clone(file));
        }
        let root = self.history.root_of(end)?;
        let header = self.editions.header(root).unwrap_or(&self.header);
        let mut copy = Self::new(Rc::clone(header), self.history.copy_of(end)?, SimTime::ZERO);
        copy.editions.opened = self.editions.first_story_of(root).cloned();
        let file = Rc::from(copy.file(copy.story_to_save().as_deref(), Reader::ThisBrowser));
        known.push((end.branch(), Rc::clone(&file)));
        Some(file)
    }

    /// Adds a stored branch, and stays on the current one. Returns `None` if it's here already, or can't be read.
    pub(super) fn restore_branch(
        &mut self,
        StoredBranch { name, file }: StoredBranch,
    ) -> Option<()> {
        if self.history.named_branches().any(|(known, _)| *known == name) {
            return None;
        }
        let Some(file) = file else {
            self.history.rename(self.history.current(), name);
            return Some(());
        };
        let scenario = scenario::parse(&file).ok()?;
        let history = played(&scenario);
        let header = Rc::new(Header::of(scenario).in_place_of(&self.header));
        let mut branch = Self::of_script(header, history, SimTime::ZERO);
        // Without a saved story, the commands are the steps.
        branch.restore_story();
        let story = KeptStory::new(branch.story(), branch.history.commands());
        let here = self.way_back();
        self.editions.add(self.history.root(), &self.header);
        if !self.history.adopt(branch.history) {
            return None;
        }
        self.history.rename(self.history.current(), name);
        self.editions.restore(self.history.root(), branch.header, story);
        self.return_to(here)
    }
}

//! Undo, redo and branch management.

use super::naming::command_name;
use super::travel::Destination;
use crate::app::Tone;
use crate::app::model::Model;
use crate::app::state::editions::Edit;
use crate::app::state::notices::Topic;
use crate::app::state::run::Undone;
use crate::checked::ExpectOrDefault;
use crate::limits::{BRANCHES_MAX, NAME_BYTES_MAX};
use crate::scene::{BranchPanel, BranchRow};
use crate::sim::history::{BranchId, Logged};
use crate::text::{log, page};
use std::rc::Rc;

impl Model {
    /// Returns the branch list and the undo and redo labels.
    pub fn branches(&self) -> BranchPanel {
        let shown = self.history.current();
        let row = |branch: crate::sim::history::BranchSummary| BranchRow {
            id: branch.id.0,
            name: branch.name,
            forked_at: branch.forked_at,
            last_at: branch.last_at,
            is_shown: branch.id == shown,
        };
        let last = self.command_to_undo();
        BranchPanel {
            branches: self.history.branches().map(row).collect(),
            undo: self
                .edit_to_undo()
                .map(|change| Rc::clone(&change.summary.name))
                .or_else(|| self.has_replaced_run().then(|| log::new_run().into()))
                .or_else(|| last.map(|last| command_name(&self.history, last).into())),
            redo: self.undone.last().map(|undone| Rc::clone(&undone.action)),
        }
    }

    /// Returns the edit that Undo would take back.
    pub(in crate::app) fn edit_to_undo(&self) -> Option<&Rc<Edit>> {
        let edit = self.editions.last_action(&self.history)?;
        let is_newest =
            !self.adds_steps() || self.history.commands().len() == edit.story.played.commands;
        self.history.name_of(edit.before.position.branch()).filter(|_| is_newest).map(|_| edit)
    }

    /// Returns the command that Undo would take back. Normally that's the last command before the moment on screen. While
    /// the user's actions go into the list of steps, it's the run's very last command.
    fn command_to_undo(&self) -> Option<&Logged> {
        match self.adds_steps() && !self.has_replaced_run() {
            true => self.history.commands().last().filter(|_| !self.ends_with_lost_edit()),
            false => self.history.last_done().filter(|_| self.may_undo()),
        }
    }

    /// Returns true if the user's last action was an edit, and the page has been reloaded since. Undo can't take it back,
    /// because the earlier run is gone.
    fn ends_with_lost_edit(&self) -> bool {
        self.editions.latest(&self.history).is_none()
            && self.editions.commands_at_edit(&self.history) == Some(self.history.commands().len())
    }

    /// Undoes the last edit or command, and pauses there. Returns true on success.
    pub(in crate::app) fn undo(&mut self) -> bool {
        let edit = self.edit_to_undo().cloned();
        let (action, to) = match (&edit, self.command_to_undo()) {
            (Some(edit), _) => (Rc::clone(&edit.summary.name), Destination::Return(&edit.before)),
            _ if self.has_replaced_run() => return self.restore_replaced_run(),
            (None, Some(last)) => {
                (command_name(&self.history, last).into(), Destination::BeforeLastCommand)
            }
            (None, None) => {
                self.notify(Tone::Information, log::nothing_to_undo());
                return false;
            }
        };
        if edit.is_none()
            && self.adds_steps()
            && self.history.done().len() < self.history.commands().len()
        {
            self.seek_to_edge();
        }
        let Some(back) = self.travel(to) else {
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return false;
        };
        if self.history.branch_name().is_empty() {
            self.name_branch(&log::branch_without(&action));
        }
        let with = self.history.name_of(back.position.branch()).unwrap_or_default();
        match edit {
            Some(_) => self.notify_of_branch(page::change::undone(&action)),
            // A lesson has no list of branches.
            None if self.is_in_lesson() => {}
            None => self.notify_of_branch(log::undone(&action, &page::time(self.time), &with)),
        }
        self.undone.push(Undone { to: back, action });
        true
    }

    /// Redoes what was last undone. Returns true on success.
    pub(in crate::app) fn redo(&mut self) -> bool {
        let Some(undone) = self.undone.pop() else {
            self.notify(Tone::Information, log::nothing_to_redo());
            return false;
        };
        if self.travel(Destination::Return(&undone.to)).is_none() {
            self.undone.push(undone);
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return false;
        }
        if let (true, Some(next)) = (self.history.branch_name().is_empty(), self.undone.last()) {
            let name = log::branch_without(&next.action);
            self.name_branch(&name);
        }
        self.notify_of_branch(log::redone(&undone.action));
        true
    }

    /// Switches to the end of a branch. Returns false if it doesn't exist.
    pub(in crate::app) fn switch_branch(&mut self, branch: u32) -> bool {
        if !self.leave_branch(Destination::Branch(BranchId(branch))) {
            return false;
        }
        self.notify_of_branch(log::switched(self.history.branch_name()));
        true
    }

    /// Renames a branch. Returns false if it doesn't exist, or the name is invalid or unchanged.
    pub(in crate::app) fn rename_branch(&mut self, branch: u32, name: &str) -> bool {
        let name = name.trim();
        if name.len() > NAME_BYTES_MAX as usize {
            self.notify(Tone::Warning, log::too_long(NAME_BYTES_MAX));
            return false;
        }
        let branch = BranchId(branch);
        let is_another = self.history.name_of(branch).is_some_and(|now| *now != *name);
        if name.is_empty() || !is_another {
            return false;
        }
        let name = self.unused_name(name);
        self.notify_of_branch(log::renamed(&name));
        self.history.rename(branch, name)
    }

    /// Deletes a branch. Returns false if it doesn't exist or is the only one.
    pub(in crate::app) fn delete_branch(&mut self, branch: u32) -> bool {
        let branch = BranchId(branch);
        let Some(name) = self.history.name_of(branch) else { return false };
        let is_deleted = match self.history.current() == branch {
            true => self.leave_branch(Destination::WithoutBranch),
            false => self.history.delete(branch),
        };
        if !is_deleted {
            return false;
        }
        self.undone.retain(|undone| self.history.name_of(undone.to.position.branch()).is_some());
        self.notify_of_branch(log::branch_deleted(&name, self.history.branch_name()));
        true
    }

    fn leave_branch(&mut self, to: Destination<'_>) -> bool {
        let has_left = self.travel(to).is_some();
        if has_left {
            self.selection.message = None;
            self.undone.clear();
        }
        has_left
    }

    /// Gives a new run's branch its default name.
    pub(in crate::app) fn name_first_branch(&mut self) {
        if self.history.branch_name().is_empty() {
            self.name_branch(log::first_branch());
        }
    }

    /// Gives the current branch a unique name based on `name`.
    pub(in crate::app) fn name_branch(&mut self, name: &str) {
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

    /// Shows a notice about branches, replacing the previous one.
    pub(in crate::app) fn notify_of_branch(&mut self, text: String) {
        self.notices.show_about(Topic::Branches, Tone::Information, text.into());
    }

    /// Describes the last command as a noun phrase.
    pub(in crate::app) fn last_command_name(&self) -> String {
        self.history.last_done().map(|last| command_name(&self.history, last)).unwrap_or_default()
    }
}

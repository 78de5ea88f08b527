//! Undo, redo and branch management.

use super::naming::command_name;
use crate::app::model::Model;
use crate::app::state::notices::Topic;
use crate::app::state::run::Undone;
use crate::app::{Draft, Tone};
use crate::checked::ExpectOrDefault;
use crate::limits::{BRANCHES_MAX, NAME_BYTES_MAX};
use crate::scene::{BranchPanel, BranchRow};
use crate::sim::command::Command;
use crate::sim::fill;
use crate::sim::history::BranchId;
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
        let last = self.history.last_done().filter(|_| self.may_undo());
        BranchPanel {
            branches: self.history.branches().map(row).collect(),
            undo: self
                .change_to_undo()
                .map(|change| Rc::clone(&change.summary.name))
                .or_else(|| last.map(|last| command_name(&self.history, last).into()))
                .or_else(|| self.has_replaced_run().then(|| log::new_run().into())),
            redo: self.undone.last().map(|undone| Rc::clone(&undone.action)),
        }
    }

    /// Undoes the last command before the playhead and pauses there. Returns true on success.
    pub(in crate::app) fn undo(&mut self) -> bool {
        if let Some(change) = self.change_to_undo() {
            return self.undo_change(change.clone());
        }
        if self.has_replaced_run() {
            return self.restore_replaced_run();
        }
        let Some(last) = self.history.last_done().filter(|_| self.may_undo()) else {
            self.notify(Tone::Information, log::nothing_to_undo());
            return false;
        };
        let at = last.at;
        let action = command_name(&self.history, last);
        let (time, is_fill) = (self.time, matches!(*last.command, Command::Fill(_)));
        let Some(taken) = self.history.take_back() else {
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return false;
        };
        // One press stored the clients' blank carts and the rest.
        while is_fill && self.history.last_command().is_some_and(fill::is_blank) {
            if self.history.take_back().is_none() {
                break;
            }
        }
        self.pause();
        self.time = at;
        if self.history.branch_name().is_empty() {
            self.name_branch(&log::branch_without(&action));
        }
        let with = self.history.name_of(taken.branch()).unwrap_or_default();
        // A lesson has no list of branches.
        if !self.is_in_lesson() {
            self.notify_of_branch(log::undone(&action, &page::time(at), &with));
        }
        self.undone.push(Undone { taken, time, action: Rc::from(action), drafts: Vec::new() });
        true
    }

    /// Redoes the last undone command. Returns true on success.
    pub(in crate::app) fn redo(&mut self) -> bool {
        let Some(undone) = self.undone.pop() else {
            self.notify(Tone::Information, log::nothing_to_redo());
            return false;
        };
        if !self.history.do_again(undone.taken) {
            self.undone.push(undone);
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return false;
        }
        self.pause();
        self.time = undone.time;
        for (client, (before, after)) in (0..).zip(&undone.drafts) {
            // A cart that the user has edited since stays.
            let is_as_undone = |it: &&mut Draft| it.key == after.key && it.items == after.items;
            if before.items != after.items
                && let Some(draft) = self.editor.draft_mut(client).filter(is_as_undone)
            {
                draft.items.clone_from(&before.items);
            }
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
        if !self.history.switch(BranchId(branch)) {
            return false;
        }
        self.pause_at_end();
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
        let is_shown = self.history.current() == branch;
        if !self.history.delete(branch) {
            return false;
        }
        self.undone.retain(|undone| self.history.name_of(undone.taken.branch()).is_some());
        if is_shown {
            self.pause_at_end();
        }
        self.notify_of_branch(log::branch_deleted(&name, self.history.branch_name()));
        true
    }

    fn pause_at_end(&mut self) {
        self.pause();
        self.selection.message = None;
        self.time = self.history.world().now();
        self.undone.clear();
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

//! Handles Undo, Redo and the list of branches.

use super::naming::command_name;
use crate::app::document::{Edit, Undone};
use crate::app::open_run::OpenRun;
use crate::app::time_travel::travel::Reviser;
use crate::app::{BranchMsg, Tone};
use crate::depiction::{BranchPanel, BranchRow};
use crate::sim::history::{BranchId, Logged};
use crate::text::{log, page};
use std::rc::Rc;

/// Returns the branch list and the undo and redo labels.
pub fn branch_panel(run: &OpenRun, has_replaced_run: bool) -> BranchPanel {
    let shown = run.document.history().current();
    let row = |branch: crate::sim::history::BranchSummary| BranchRow {
        id: branch.id.0,
        name: branch.name,
        forked_at: branch.forked_at,
        last_at: branch.last_at,
        is_shown: branch.id == shown,
    };
    let last = run.editing().command_to_undo();
    let undo = match run.editing().edit_to_undo() {
        Some(edit) => Some(Rc::clone(&edit.summary.name)),
        None if has_replaced_run => Some(log::new_run().into()),
        None => last.map(|last| name_to_undo(run, last)),
    };
    BranchPanel {
        branches: run.document.history().branches().map(row).collect(),
        undo,
        redo: run.document.to_redo().map(|undone| Rc::clone(&undone.action)),
    }
}

fn name_to_undo(run: &OpenRun, last: &Logged) -> Rc<str> {
    let mut cached = run.caches.undo.borrow_mut();
    cached.take_if(|(command, _)| !Rc::ptr_eq(command, &last.command));
    let named = || (Rc::clone(&last.command), command_name(run.document.history(), last).into());
    Rc::clone(&cached.get_or_insert_with(named).1)
}

impl Reviser<'_> {
    /// Handles an undo, a redo or an action on a branch. Returns true if the run changed.
    pub(in crate::app) fn change_branches(&mut self, msg: &BranchMsg) -> bool {
        match msg {
            BranchMsg::Undo => self.undo(),
            BranchMsg::Redo => self.redo(),
            BranchMsg::Switch(branch) => self.switch_branch(BranchId(*branch)),
            BranchMsg::Rename(branch, name) => self.rename_branch(BranchId(*branch), name),
            BranchMsg::Delete(branch) => self.delete_branch(BranchId(*branch)),
        }
    }

    /// Undoes the last edit or command, and pauses there. Returns true on success.
    pub(in crate::app) fn undo(&mut self) -> bool {
        let is_edit = self.editing().edit_to_undo().is_some();
        if !is_edit && self.editing().command_to_undo().is_none() {
            self.outbox.notify(Tone::Information, log::nothing_to_undo());
            return false;
        }
        if !is_edit
            && self.editing().adds_steps()
            && self.document.history().done().len() < self.document.history().commands().len()
        {
            self.playhead().seek_to_edge();
        }
        if !self.travel(if is_edit { Edit::UndoReplay } else { Edit::UndoStep }) {
            return false;
        }
        // A lesson has no list of branches.
        if let Some(Undone { to, action }) = self.document.to_redo()
            && (is_edit || !self.mode.is_lesson())
        {
            let with = self.document.history().name_of(to.position.branch()).unwrap_or_default();
            self.outbox.notify_of_branch(if is_edit {
                page::change::undone(action)
            } else {
                log::undone(action, &page::time(self.document.time()), &with)
            });
        }
        true
    }

    fn redo(&mut self) -> bool {
        let Some(action) = self.document.to_redo().map(|it| Rc::clone(&it.action)) else {
            self.outbox.notify(Tone::Information, log::nothing_to_redo());
            return false;
        };
        let is_redone = self.travel(Edit::Redo);
        if is_redone {
            self.outbox.notify_of_branch(log::redone(&action));
        }
        is_redone
    }

    /// Switches to the end of a branch. Returns false if it doesn't exist.
    fn switch_branch(&mut self, branch: BranchId) -> bool {
        let has_switched = self.leave_branch(Edit::SwitchBranch(branch));
        if has_switched {
            self.outbox.notify_of_branch(log::switched(self.document.history().branch_name()));
        }
        has_switched
    }

    /// Renames a branch. Returns false if it doesn't exist, or the name is invalid or unchanged.
    fn rename_branch(&mut self, branch: BranchId, name: &str) -> bool {
        let is_renamed = self.document.edit(Edit::RenameBranch(branch, name), self.outbox);
        if is_renamed && let Some(name) = self.document.history().name_of(branch) {
            self.outbox.notify_of_branch(log::renamed(&name));
        }
        is_renamed
    }

    /// Deletes a branch. Returns false if it doesn't exist or is the only one.
    fn delete_branch(&mut self, branch: BranchId) -> bool {
        let Some(name) = self.document.history().name_of(branch) else { return false };
        let edit = Edit::DeleteBranch(branch);
        let is_shown = self.document.history().current() == branch;
        let is_deleted =
            if is_shown { self.leave_branch(edit) } else { self.document.edit(edit, self.outbox) };
        if is_deleted {
            self.outbox.notify_of_branch(log::branch_deleted(
                &name,
                self.document.history().branch_name(),
            ));
        }
        is_deleted
    }

    fn leave_branch(&mut self, edit: Edit<'_>) -> bool {
        let has_left = self.travel(edit);
        if has_left {
            self.selection.message = None;
        }
        has_left
    }
}

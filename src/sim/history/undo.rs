//! Undo and redo. Undo keeps the original branch and forks just before the last command. An unused fork is
//! discarded on the next undo, so ten undos in a row add only one branch.

use super::{BranchId, Cursor, History, Logged};
use std::rc::Rc;

/// The position before an undo, which redo returns to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TakenBack {
    branch: BranchId,
    cursor: Cursor,
    /// How far the branch left behind had been simulated. Set only if this undo directly followed another undo, which had
    /// put the cursor on a new, still unused branch.
    end: Option<Cursor>,
}

impl TakenBack {
    /// Returns the branch that contains the undone command.
    pub fn branch(self) -> BranchId {
        self.branch
    }

    pub(super) fn end(self) -> Option<Cursor> {
        self.end
    }
}

impl History {
    /// Returns the commands before the cursor.
    pub(crate) fn done(&self) -> &[Logged] {
        let commands = &self.branch().commands;
        &commands[..commands.partition_point(|logged| logged.after < self.cursor)]
    }

    /// Returns the last command before the cursor.
    pub(crate) fn last_done(&self) -> Option<&Logged> {
        self.done().last()
    }

    /// Returns the current position, so that [`Self::do_again`] can come back to it. It stays valid even on a new branch
    /// without commands, which is discarded when the cursor leaves it.
    pub(crate) fn position(&self) -> TakenBack {
        let parent = self.branch().parent.filter(|_| self.branch().is_redundant());
        let end = parent.map(|_| self.edge());
        TakenBack { branch: parent.unwrap_or(self.current()), cursor: self.cursor, end }
    }

    /// Lists the branches that the user has named, each with the position of its end.
    pub(crate) fn named_branches(&self) -> impl Iterator<Item = (&Rc<str>, TakenBack)> {
        let named = self.branches.iter().filter(|it| it.is_named);
        named.map(|it| (&it.name, TakenBack { branch: it.id, cursor: Cursor(it.steps), end: None }))
    }

    /// Undoes the last command by moving to a branch that forks just before it. Returns `None` if there is no
    /// command or the branch limit is reached.
    pub(crate) fn take_back(&mut self) -> Option<TakenBack> {
        let after = self.last_done()?.after;
        let taken = self.position();
        if taken.end.is_some() {
            self.switch(taken.branch);
        } else if self.has_all_branches() {
            return None;
        }
        self.seek(after);
        let duplicate = self.branches.iter().find(|one| one.is_unchanged_fork(taken.branch, after));
        match duplicate.map(|duplicate| duplicate.id) {
            Some(duplicate) => {
                self.switch(duplicate);
                self.seek(after);
            }
            None => {
                self.fork();
            }
        }
        Some(taken)
    }

    /// Redoes an undone command. Returns false if its branch was deleted or the branch limit is reached.
    pub(crate) fn do_again(&mut self, taken: TakenBack) -> bool {
        let has_room =
            taken.end.is_none() || self.branch().is_redundant() || !self.has_all_branches();
        if !has_room || !self.switch(taken.branch) {
            return false;
        }
        if let Some(end) = taken.end {
            self.seek(end);
            self.fork();
        }
        self.seek(taken.cursor);
        true
    }
}

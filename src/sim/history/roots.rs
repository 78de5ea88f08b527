//! Branches that were played from the start, each with a setup of its own. An edited story becomes one.

use super::{BranchId, History, TakenBack};
use crate::limits::BRANCHES_MAX;

impl History {
    /// Returns the root of the current branch. That's the ancestor that starts at the beginning of the run, not at a fork.
    pub(crate) fn root(&self) -> BranchId {
        self.branch().root
    }

    pub(crate) fn root_of(&self, position: TakenBack) -> Option<BranchId> {
        Some(self.branches[self.index_of(position.branch())?].root)
    }

    pub(crate) fn has_root(&self, root: BranchId) -> bool {
        self.branches.iter().any(|branch| branch.root == root)
    }

    /// Returns true if any branch has a command.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_commands(&self) -> bool {
        self.branches.iter().any(|branch| !branch.commands.is_empty())
    }

    /// Adds the current branch of `other` to this run, and moves to its end. To make room, it deletes the oldest
    /// branches that were added this way and that the user hasn't named. Returns false if that isn't enough.
    pub(crate) fn adopt(&mut self, mut other: Self) -> bool {
        while self.branches.len() >= BRANCHES_MAX as usize
            || self.bytes + other.bytes >= self.max_bytes
        {
            let kept = [self.current(), self.position().branch()];
            let mut spare = self.branches.iter().filter(|it| it.root.0 > 0 && !it.is_named);
            let Some(oldest) = spare.find(|it| !kept.contains(&it.id)) else { return false };
            self.delete(oldest.id);
        }
        other.leave_edge();
        let mut branch = other.branches.swap_remove(other.place);
        let id = BranchId(self.next_branch);
        (branch.id, branch.root, branch.parent, branch.is_kept) = (id, id, None, true);
        self.next_branch += 1;
        self.bytes += other.bytes;
        self.branches.push(branch);
        self.switch(id)
    }

    /// Returns an independent copy of the whole branch that `position` is on.
    pub(crate) fn copy_of(&self, position: TakenBack) -> Option<Self> {
        let branch = &self.branches[self.index_of(position.branch())?];
        let edge = branch
            .edge
            .as_ref()
            .filter(|_| branch.id != self.current())
            .unwrap_or(self.edge_world());
        let end = position
            .end()
            .map_or_else(|| edge.clone(), |end| branch.world_at(end, branch.checkpoints.first()));
        Some(self.copy_up_to(branch, &end))
    }

    /// Removes the branch's last command for good: unlike an undo, it leaves no branch that has the command. Returns false
    /// if there is no command, or if the run already has the maximum number of branches.
    pub(crate) fn retract(&mut self) -> bool {
        let Some(last) = self.commands().last().map(|it| it.after) else { return false };
        let (cursor, old) = (self.cursor, self.branch());
        let (id, name, is_named) = (old.id, old.name.clone(), old.is_named);
        self.seek(last);
        if !self.fork() {
            self.seek(cursor);
            return false;
        }
        let branch = &mut self.branches[self.place];
        (branch.name, branch.is_kept, branch.is_named) = (name, true, is_named);
        self.delete(id);
        true
    }
}

//! Lists, renames, switches and deletes a run's branches.

use super::{BranchId, History};
use crate::limits::BRANCHES_MAX;
use crate::time::SimTime;
use std::rc::Rc;

/// One entry in the list of branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchSummary {
    pub id: BranchId,
    pub name: Rc<str>,
    pub forked_at: SimTime,
    /// The time of the branch's last step.
    pub last_at: SimTime,
}

impl History {
    /// Returns all branches, oldest first.
    pub fn branches(&self) -> impl Iterator<Item = BranchSummary> + '_ {
        self.branches.iter().map(|branch| BranchSummary {
            id: branch.id,
            name: Rc::clone(&branch.name),
            forked_at: branch.forked_at,
            last_at: branch.last_at,
        })
    }

    /// Returns true if the branch limit is reached.
    pub(crate) fn has_all_branches(&self) -> bool {
        self.branches.len() >= BRANCHES_MAX as usize
    }

    /// Returns the current branch's name.
    pub fn branch_name(&self) -> &Rc<str> {
        &self.branch().name
    }

    pub fn name_of(&self, branch: BranchId) -> Option<Rc<str>> {
        self.index_of(branch).map(|place| Rc::clone(&self.branches[place].name))
    }

    /// Gives the current branch an automatically generated name.
    pub fn name_branch(&mut self, name: Rc<str>) {
        self.branches[self.place].name = name;
    }

    /// Sets a user-chosen name, which also protects the branch from automatic removal. Returns false if the
    /// branch doesn't exist.
    pub fn rename(&mut self, branch: BranchId, name: Rc<str>) -> bool {
        let Some(place) = self.index_of(branch) else { return false };
        let branch = &mut self.branches[place];
        (branch.name, branch.is_kept, branch.is_named) = (name, true, true);
        true
    }

    /// Moves the cursor to the end of a branch. Returns false if the branch doesn't exist.
    pub fn switch(&mut self, branch: BranchId) -> bool {
        let Some(place) = self.index_of(branch) else { return false };
        if place == self.place {
            self.seek(self.edge());
            return true;
        }
        self.leave_edge();
        let left = std::mem::replace(&mut self.place, place);
        if let Some(edge) = &self.branch().edge {
            self.here = Rc::clone(edge);
        }
        self.cursor = self.edge();
        self.remove_if_redundant(left);
        true
    }

    /// Deletes a branch, first switching to its parent if it is the current one. Returns false if the branch
    /// doesn't exist or is the only one.
    pub fn delete(&mut self, branch: BranchId) -> bool {
        let Some(place) = self.index_of(branch).filter(|_| self.branches.len() > 1) else {
            return false;
        };
        if place == self.place {
            let parent = self.branch().parent.and_then(|parent| self.index_of(parent));
            let first = usize::from(place == 0);
            self.switch(self.branches[parent.unwrap_or(first)].id);
        }
        if let Some(place) = self.index_of(branch) {
            self.forget(place);
        }
        true
    }

    pub(super) fn index_of(&self, branch: BranchId) -> Option<usize> {
        self.branches.binary_search_by_key(&branch, |one| one.id).ok()
    }

    /// Removes an inactive branch if it adds nothing to its parent.
    pub(super) fn remove_if_redundant(&mut self, place: usize) {
        if self.branches[place].is_redundant() {
            self.forget(place);
        }
    }

    /// Removes a branch, which must not be the current one.
    fn forget(&mut self, place: usize) {
        let mut gone = self.branches.remove(place);
        self.place -= usize::from(place < self.place);
        gone.edge = None;
        self.bytes = self.bytes.saturating_sub(gone.unshared_bytes());
        for branch in &mut self.branches {
            // A child that forked within the shared prefix can be attached to its grandparent.
            if branch.parent == Some(gone.id) {
                branch.parent = gone.parent.filter(|_| branch.forked <= gone.forked);
            }
        }
    }
}

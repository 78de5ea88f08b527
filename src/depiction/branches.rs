//! A run's branches and its undo and redo state.

use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchPanel {
    /// The run's branches, oldest first.
    pub branches: Vec<BranchRow>,
    /// The action that undo would revert.
    pub undo: Option<Rc<str>>,
    /// The action that redo would repeat.
    pub redo: Option<Rc<str>>,
}

impl BranchPanel {
    /// Returns the current branch.
    pub fn shown(&self) -> Option<&BranchRow> {
        self.branches.iter().find(|branch| branch.is_shown)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchRow {
    /// The branch's zero-based ID.
    pub id: u32,
    pub name: Rc<str>,
    /// When it forked from its parent.
    pub forked_at: SimTime,
    pub last_at: SimTime,
    pub is_shown: bool,
}

//! Labels for undo, redo and branches.

use super::time;
use crate::time::SimTime;

pub const UNDO: &str = "Undo";
pub const REDO: &str = "Redo";
const UNDO_KEYS: &str = "(Ctrl Z)";
const REDO_KEYS: &str = "(Ctrl Shift Z)";
pub const BRANCHES: &str = "Branches of this run";
pub const BRANCH_NAME: &str = "Current branch name";
pub const BRANCHES_SAVED: &str =
    "Sharing or saving keeps only the current branch. A reload also keeps named ones.";
pub const DELETE_BRANCH: &str = "Delete";
pub const KEEP_BRANCH: &str = "Keep it";

pub fn undo(what: Option<&str>) -> String {
    match what {
        Some(what) => format!("{UNDO} {what} {UNDO_KEYS}"),
        None => format!("{UNDO}: nothing to undo {UNDO_KEYS}"),
    }
}

pub fn redo(what: Option<&str>) -> String {
    match what {
        Some(what) => format!("{REDO} {what} {REDO_KEYS}"),
        None => format!("{REDO}: nothing to redo {REDO_KEYS}"),
    }
}

pub fn branches(shown: &str, count: usize) -> String {
    format!("{shown} {count} branches: show them all")
}

/// Formats the time from a branch's fork to its end. Branch 0 has no fork.
pub fn branch_span(id: u32, forked_at: SimTime, last_at: SimTime) -> String {
    match id {
        0 => format!("up to {}", time(last_at)),
        _ => format!("from {} to {}", time(forked_at), time(last_at)),
    }
}

pub fn delete_branch(name: &str) -> String {
    format!("Delete {name}…")
}

pub fn ask_to_delete(name: &str) -> String {
    format!("Delete “{name}”? You can't undo this.")
}

//! Finds the first event that a fork's change affects, and detects changes that can't be replayed.

use crate::check::why::Change;
use crate::check::why::evidence::{Evidence, Scripted};
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use std::rc::Rc;

/// Returns true if the change undoes a write that a later restore could bring back. A restore uses backups from the
/// original run, which would still contain the write.
pub(super) fn undoes_backed_up_write(run: &Evidence, change: &Change) -> bool {
    let undone = change.undo().into_iter().flat_map(|undo| undo.commands());
    let mut writes = undone.filter_map(|it| run.ledger.get(it.op?)).filter(|it| it.is_write());
    writes.any(|write| {
        run.script.iter().any(|later| {
            matches!(&*later.command, Command::Restore(disks) if write.invoked_at <= disks.as_of)
                && change.edit(later.event, later.op, &later.command).is_some()
        })
    })
}

/// Returns the first event that a change affects.
pub(super) fn first_change(run: &Evidence, change: &Change, awaited: &[Rc<Flight>]) -> u32 {
    let is_edited = |one: &&Scripted| {
        change.edit(one.event, one.op, &one.command).as_ref() != Some(&one.command)
    };
    let first = match change {
        Change::Rule(_) | Change::NoFaults => None,
        Change::Deliver(_) | Change::Drop(_) => awaited.iter().map(|one| one.event + 1).min(),
        Change::Promote(op, _) => run.command_of(*op).map(|one| one.event),
        Change::Undo(undo) => undo.actions.iter().map(|action| action.event).min(),
        _ => run.script.iter().find(is_edited).map(|one| one.event),
    };
    first.unwrap_or(0)
}

//! Gives ids to the saved operations that later steps refer to.

use crate::dynamo::ids::OpId;
use crate::scenario::format::Action;
use crate::sim::command::Command;
use crate::sim::history::Logged;
use std::collections::BTreeSet;

/// The referenced operations and the number of the next operation.
pub(super) struct Operations {
    meant: BTreeSet<OpId>,
    next: u32,
}

impl Operations {
    pub(super) fn of(commands: &[Logged]) -> Self {
        let meant = commands.iter().filter_map(|logged| match *logged.command {
            Command::TimeOut(op) | Command::Finish(op) => Some(op),
            _ => None,
        });
        Self { meant: meant.collect(), next: 0 }
    }

    /// Sets the action's id if a later command refers to its operation.
    pub(super) fn name(&mut self, command: &Command, action: &mut Action) {
        if !matches!(command, Command::Invoke(_) | Command::Seed(_) | Command::Fill(_)) {
            return;
        }
        let op = OpId(self.next);
        self.next += 1;
        let name = self.meant.contains(&op).then(|| name_of(op));
        match action {
            Action::Put(put) | Action::Delete(put) => put.id = name,
            Action::Add(update) | Action::Remove(update) => update.id = name,
            Action::Increment(increment) => increment.id = name,
            Action::Get(get) => get.id = name,
            Action::Merge(merge) => merge.id = name,
            _ => {}
        }
    }
}

/// Returns an operation's id in a saved file.
pub(super) fn name_of(op: OpId) -> String {
    format!("op{}", op.0)
}

//! Gives ids to the saved operations that later steps refer to.

use crate::dynamo::ids::OpId;
use crate::scenario::format::{Action, Context};
use crate::sim::command::Command;
use crate::sim::history::{Logged, NamedContexts};
use std::collections::{BTreeMap, BTreeSet};

/// The operations that later commands refer to, and the number that the next operation gets.
pub(super) struct Operations {
    meant: BTreeSet<OpId>,
    /// For each write, the earlier request that supplied its context.
    sources: BTreeMap<OpId, OpId>,
    next: u32,
}

impl Operations {
    pub(super) fn of(commands: &[Logged], contexts: &NamedContexts) -> Self {
        let meant = commands.iter().filter_map(|logged| match *logged.command {
            Command::TimeOut(op) | Command::Finish(op) => Some(op),
            _ => None,
        });
        let mut all = Self { meant: meant.collect(), sources: BTreeMap::new(), next: 0 };
        let numbered = commands.iter().filter(|logged| logged.command.takes_op());
        for (op, logged) in (0..).map(OpId).zip(numbered) {
            if let Some(source) = logged.command.request().and_then(|it| contexts.source(op, it)) {
                all.meant.insert(source);
                all.sources.insert(op, source);
            }
        }
        all
    }

    /// Counts the operation that `command` starts, if any. Gives `action` an ID if a later command refers to that
    /// operation. If a put or delete takes its context from another operation, sets its context to that operation's ID.
    pub(super) fn name(&mut self, command: &Command, action: &mut Action) {
        if !command.takes_op() {
            return;
        }
        let op = OpId(self.next);
        self.next += 1;
        let name = self.meant.contains(&op).then(|| name_of(op));
        match action {
            Action::Put(put) | Action::Delete(put) => {
                put.id = name;
                if let Some(source) = self.sources.get(&op) {
                    put.context = Some(Context::Word(name_of(*source)));
                }
            }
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

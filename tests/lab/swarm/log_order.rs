//! Checks that no node in a single-leader cluster stores a write without the writes that came before it on
//! its leader. The order comes from the leader's copies, not from the log positions that the engine uses.

use super::{CheckResult, Violation};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::node::Node;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::{Record, TAKEN_MAX};
use crate::sim::command::Command;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The leader's state just after a write, as (its copy of the written key, its last write to each key).
type Written = (Rc<Record>, Vec<(KeyId, OpId)>);

#[derive(Default)]
pub(super) struct LogOrder {
    /// What leaders wrote for each request. A duplicated request can be written more than once.
    written: BTreeMap<OpId, Vec<Written>>,
    /// The nodes that lost data and haven't fetched a leader's copies since.
    damaged: BTreeSet<NodeId>,
    /// Whether a node that lost data could spread its gaps to other nodes. Once this is true, the checks stop.
    has_gaps: bool,
}

impl LogOrder {
    pub(super) fn observe(&mut self, events: &[TraceEvent], world: &World) -> CheckResult {
        if world.cluster().policy.topology != Topology::SingleLeader || self.has_gaps {
            return Ok(());
        }
        for (at, event) in events.iter().enumerate() {
            match &event.kind {
                TraceKind::Commanded(command) => match command.as_ref() {
                    Command::Wipe(nodes, _) => self.damaged.extend(nodes),
                    Command::Restore(disks) => self.damaged.extend(disks.nodes()),
                    _ => {}
                },
                TraceKind::Noted(id, note) => {
                    if let Some(node) = world.node(*id) {
                        self.observe_note(node, note, &events[at..])?;
                    }
                }
                _ => {}
            }
        }
        let mut damaged = self.damaged.iter().filter_map(|node| world.node(*node));
        self.has_gaps = damaged.any(|node| !node.leadership().is_awaiting());
        Ok(())
    }

    fn observe_note(&mut self, node: &Node, note: &Note, later: &[TraceEvent]) -> CheckResult {
        match note {
            Note::Coordinates { request, writes: Some(record), .. } => {
                let copies = node.store().own();
                let last = copies.filter_map(|(key, copy)| {
                    Some((key, copy_before(later, (node.id(), key), copy)?.last_taken()?))
                });
                let written = (Rc::clone(record), last.collect());
                self.written.entry(request.op).or_default().push(written);
            }
            Note::Follows { leader, .. } if *leader != node.id() => {
                self.damaged.remove(&node.id());
            }
            Note::Stored { record, .. } => return self.check(node, record),
            _ => {}
        }
        Ok(())
    }

    fn check(&self, node: &Node, stored: &Record) -> CheckResult {
        let Some(op) = stored.last_taken() else { return Ok(()) };
        let mut written = self.written.get(&op).into_iter().flatten();
        let Some((_, earlier)) = written.find(|(record, _)| **record == *stored) else {
            return Ok(());
        };
        let has = |(key, op): &&(KeyId, OpId)| {
            let copy = node.store().get(*key, Replica::own(node.id()));
            copy.is_some_and(|copy| copy.has_taken(*op) || copy.taken_count() == TAKEN_MAX)
        };
        match earlier.iter().find(|write| !has(write)) {
            Some((key, missing)) => {
                let detail = format!("{} stored {op} without {missing} to {key}", node.id());
                Err(Violation::new("followers apply the log in order", detail))
            }
            None => Ok(()),
        }
    }
}

/// Returns a node's copy of a key as it was before `events`. That's the current copy, `now`, if they didn't change it. It
/// looks at the first change in `events`, because one simulator step can release several row locks and so make several
/// writes.
fn copy_before<'a>(
    events: &'a [TraceEvent],
    place: (NodeId, KeyId),
    now: &'a Record,
) -> Option<&'a Record> {
    let first = events.iter().find_map(|event| match &event.kind {
        TraceKind::Noted(node, Note::Stored { key, before, .. }) if (*node, *key) == place => {
            Some(before.as_deref())
        }
        _ => None,
    });
    first.unwrap_or(Some(now))
}

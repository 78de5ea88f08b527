//! Checks that no node in a single-leader cluster discards a write, even after a promotion. Only a follow
//! command, a wipe or a restore may remove writes.

use super::Harness;
use super::{CheckResult, Violation};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::sim::command::Command;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::BTreeSet;

/// The nodes with a pending follow command, which may discard writes.
#[derive(Default)]
pub struct ToldToFollow(BTreeSet<NodeId>);

impl ToldToFollow {
    /// Records each node that gets a `Follow` command in `events`. Returns true if a command in `events` wiped or restored
    /// a disk.
    fn look_at(&mut self, events: &[TraceEvent]) -> bool {
        let mut is_disk_lost = false;
        for event in events {
            if let TraceKind::Commanded(command) = &event.kind {
                match command.as_ref() {
                    Command::Follow(node, _) => {
                        self.0.insert(*node);
                    }
                    Command::Wipe(..) | Command::Restore(_) => is_disk_lost = true,
                    _ => {}
                }
            }
        }
        is_disk_lost
    }

    fn forget_who_follows(&mut self, events: &[TraceEvent]) {
        for event in events {
            if let TraceKind::Noted(node, Note::Follows { .. } | Note::Detaches { .. }) =
                &event.kind
            {
                self.0.remove(node);
            }
        }
    }
}

impl Harness {
    /// Returns a snapshot for `check_kept_writes`, if the cluster has a single leader.
    pub(super) fn to_compare(&self) -> Option<World> {
        let policy = &self.world.cluster().policy;
        (policy.topology == Topology::SingleLeader).then(|| self.world.clone())
    }

    /// Checks that every node still has the writes it had in `before`.
    pub(super) fn check_kept_writes(
        &mut self,
        before: Option<&World>,
        events: usize,
    ) -> CheckResult {
        let Some(before) = before else { return Ok(()) };
        let events = &self.trace.events()[events..];
        let is_disk_lost = self.told_to_follow.look_at(events);
        for (then, now) in before.hosts().iter().zip(self.world.hosts()) {
            let node = now.node.id();
            let lost = then.node.store().writes_beyond(now.node.store());
            if lost > 0 && !is_disk_lost && !self.told_to_follow.0.contains(&node) {
                let detail = format!("{node} discarded {lost} writes without a command");
                return Err(Violation::new("servers keep writes", detail));
            }
        }
        self.told_to_follow.forget_who_follows(events);
        Ok(())
    }
}

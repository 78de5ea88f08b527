//! Where one node leads all keys, no server gives up a write by itself, whoever is promoted: only an
//! operator who has it follow another, or who loses its disk, can do that.

use super::Universe;
use super::observer::{Kept, Violation};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::sim::command::Command;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::BTreeSet;

/// The servers that may give up writes.
#[derive(Default)]
pub struct ToldToFollow(BTreeSet<NodeId>);

impl ToldToFollow {
    /// Takes note of who was told to follow, and who has done it. True if a disk was lost.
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

impl Universe {
    /// The world as it is, where it is to be compared with what comes of it.
    pub(super) fn to_compare(&self) -> Option<World> {
        let policy = &self.world.cluster().policy;
        (policy.topology == Topology::SingleLeader).then(|| self.world.clone())
    }

    /// Every server holds what it held before.
    pub(super) fn check_kept_writes(&mut self, before: Option<&World>, events: usize) -> Kept {
        let Some(before) = before else { return Ok(()) };
        let events = &self.trace.events()[events..];
        let is_disk_lost = self.told_to_follow.look_at(events);
        for (then, now) in before.hosts().iter().zip(self.world.hosts()) {
            let node = now.node.id();
            let lost = then.node.store().writes_beyond(now.node.store());
            if lost > 0 && !is_disk_lost && !self.told_to_follow.0.contains(&node) {
                let detail = format!("{node} gave up {lost} writes, and nobody told it to");
                return Err(Violation::new("servers keep writes", detail));
            }
        }
        self.told_to_follow.forget_who_follows(events);
        Ok(())
    }
}

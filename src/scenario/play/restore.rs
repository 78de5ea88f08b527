//! Restores disks from an earlier point in the run.

use super::Runner;
use crate::dynamo::ids::NodeId;
use crate::scenario::duration::write_us;
use crate::scenario::expect::Finding;
use crate::sim::command::{Command, Restoration};
use crate::sim::world::Health;
use crate::time::SimTime;
use std::rc::Rc;

impl Runner<'_> {
    /// Rolls the nodes' disks back to `as_of`. Fails if that's in the future, and skips nodes that aren't
    /// down.
    pub(super) fn restore(
        &mut self,
        nodes: &[NodeId],
        as_of: SimTime,
        key: Option<&Rc<str>>,
        step: usize,
    ) -> Option<Finding> {
        if as_of > self.script.at {
            let (then, now) = (write_us(as_of.as_us()), write_us(self.script.at.as_us()));
            let found =
                format!("can't restore from {then}: the time is only {now}; write an earlier time");
            return Some(Finding::failed(found));
        }
        let mut restoration =
            Restoration::of(&self.history.world_as_of(as_of), nodes, as_of, key.cloned());
        restoration.disks.retain(|(node, backup)| {
            let obstacle = self.obstacle(*node, as_of, backup.is_some());
            let is_free = obstacle.is_none();
            obstacle.into_iter().for_each(|sentence| self.warn(step, "restore", sentence));
            is_free
        });
        if !restoration.disks.is_empty() {
            self.command(Command::Restore(restoration));
        }
        None
    }

    /// Returns the reason why a node's disk can't be restored, if any.
    fn obstacle(&self, node: NodeId, as_of: SimTime, has_backup: bool) -> Option<String> {
        let world = self.history.world();
        let name = world.names().node(node);
        let health = world.hosts().get(usize::from(node.0)).map(|host| host.health);
        if health != Some(Health::Down) {
            let is = if health == Some(Health::Paused) { "is paused" } else { "is up" };
            return Some(format!(
                "\"{name}\" {is}, so its disk is in use; crash it, restore it, then restart it"
            ));
        }
        let then = write_us(as_of.as_us());
        (!has_backup)
            .then(|| format!("\"{name}\" didn't exist at {then}, so its disk is unchanged"))
    }
}

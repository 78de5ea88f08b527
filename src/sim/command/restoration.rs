//! Restores disks to an earlier time in the run.

use crate::dynamo::ids::NodeId;
use crate::dynamo::node::Backup;
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// The arguments of a restore command. They include the disk contents, so the command can be replayed from
/// any checkpoint. A scenario file stores only the nodes and the time, and playback supplies the contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restoration {
    /// Each node with its backup, or `None` if the node didn't exist yet.
    pub disks: Vec<(NodeId, Option<Rc<Backup>>)>,
    /// The time of the backups.
    pub as_of: SimTime,
    /// The key to restore, or `None` for all keys.
    pub key: Option<Rc<str>>,
}

impl Restoration {
    /// Backs up the nodes' disks from `world`, which must be the world at `as_of`.
    pub fn of(world: &World, nodes: &[NodeId], as_of: SimTime, key: Option<Rc<str>>) -> Self {
        let policy = &world.cluster().policy;
        let backup = |node: &NodeId| {
            let node = world.node(*node)?;
            Some(Rc::new(node.backup(as_of, policy)))
        };
        Self { disks: nodes.iter().map(|node| (*node, backup(node))).collect(), as_of, key }
    }

    /// Returns the total number of copies in the backups.
    pub fn copies(&self) -> usize {
        self.disks
            .iter()
            .filter_map(|(_, backup)| backup.as_ref())
            .map(|backup| backup.copies())
            .sum()
    }

    pub fn nodes(&self) -> Vec<NodeId> {
        self.disks.iter().map(|(node, _)| *node).collect()
    }
}

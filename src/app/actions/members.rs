//! The commands that change the cluster's members.

use crate::app::Tone;
use crate::app::actions::faults::Operator;
use crate::dynamo::ids::NodeId;
use crate::limits::NODES_MAX;
use crate::sim::command::Command;
use crate::text::log;

impl Operator<'_> {
    /// Adds a node with the next free name. Returns `None` if the cluster is full.
    pub(in crate::app) fn add_node(&mut self) -> Option<Command> {
        let world = self.document.world();
        if world.hosts().len() >= usize::from(NODES_MAX) {
            self.outbox.notify(Tone::Warning, log::no_more_nodes(NODES_MAX));
            return None;
        }
        let name = world.free_node_names().next()?;
        Some(Command::Join(vec![name]))
    }

    /// Removes a node from the ring. Returns `None` if it isn't a member or too few would remain.
    pub(in crate::app) fn leave(&mut self, node: u16) -> Option<Command> {
        let id = NodeId(node);
        let world = self.document.world();
        let members = &world.cluster().view.members;
        let n = world.cluster().policy.members_min();
        if members.binary_search(&id).is_err() || self.is_removal_queued(id) {
            return None;
        }
        if members.len() <= usize::from(n) && world.cluster().data_centers.is_none() {
            let name = world.names().node(id);
            self.outbox.notify(Tone::Warning, log::must_stay(name, n));
            return None;
        }
        self.remove_nodes(vec![id])
    }

    /// Removes the nodes from the cluster. Warns and returns `None` if a data center would become too small.
    pub(in crate::app) fn remove_nodes(&mut self, nodes: Vec<NodeId>) -> Option<Command> {
        if let Some(all) = self.document.world().cluster().data_centers.clone() {
            let before = all.staying();
            let mut after = all.staying();
            after.retain(|node| !nodes.contains(node));
            if let Some(center) = all.too_small(&before, &after) {
                self.outbox.notify(Tone::Warning, log::center_must_stay(&center.name, center.n));
                return None;
            }
        }
        Some(Command::Leave(nodes))
    }

    /// Rebuilds `node` as a follower of the most recently promoted leader other than itself. Returns `None` if there is no
    /// such leader.
    pub(in crate::app) fn follow(&self, node: u16) -> Option<Command> {
        let leader = self.document.world().leader_besides(NodeId(node))?;
        Some(Command::Follow(NodeId(node), leader))
    }
}

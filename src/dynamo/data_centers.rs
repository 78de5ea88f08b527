//! The data center and rack of every node, as Cassandra's snitch reports them. A node never moves, so all
//! nodes share this table instead of learning it.

use super::ids::{ClientId, Endpoint, NodeId};
use super::quorum::centers::CenterCopies;
use crate::checked::narrow;
use std::rc::Rc;

/// A data center's index, in the order of the scenario file.
pub(crate) type CenterId = u8;

/// The client ID that shoppers use to read their carts back through the last data center. Any other client is in the first
/// data center, unless the scenario lists one for it.
pub(crate) const FAR_CLIENT: ClientId = ClientId(u16::MAX);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DataCenter {
    pub name: Rc<str>,
    /// Replicas per key.
    pub n: u8,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Rack {
    pub name: Rc<str>,
    pub center: CenterId,
    /// The names of the nodes that start in this rack or join it later.
    pub listed: Vec<Rc<str>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Slot {
    rack: u16,
    /// False once the node was told to leave, or was replaced.
    stays: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DataCenters {
    pub centers: Vec<DataCenter>,
    /// The racks of all data centers.
    pub racks: Vec<Rack>,
    /// Each node's rack and whether it's staying, indexed by node ID.
    nodes: Vec<Slot>,
    /// Each client's data center, indexed by client ID. Clients beyond the end of the list use the first data center.
    clients: Vec<CenterId>,
}

impl DataCenters {
    /// Creates data centers without nodes. [`Self::add_node`] adds them.
    pub fn new(centers: Vec<DataCenter>, racks: Vec<Rack>, clients: Vec<CenterId>) -> Self {
        Self { centers, racks, nodes: Vec::new(), clients }
    }

    pub fn copies(&self) -> CenterCopies {
        CenterCopies::new(self.centers.iter().map(|center| center.n))
    }

    pub fn last(&self) -> CenterId {
        narrow(self.centers.len().saturating_sub(1))
    }

    /// Returns these data centers if there are at least two.
    pub fn several(&self) -> Option<&Self> {
        if self.last() > 0 { Some(self) } else { None }
    }

    pub fn name(&self, center: CenterId) -> &str {
        self.centers.get(usize::from(center)).map_or("?", |center| &center.name)
    }

    /// Returns the number of nodes, including those that have left.
    pub fn node_count(&self) -> usize {
        self.nodes.len()
    }

    /// Returns the index of the node's rack in [`Self::racks`].
    pub fn rack_of(&self, node: NodeId) -> usize {
        self.nodes.get(usize::from(node.0)).map_or(0, |slot| slot.rack.into())
    }

    pub fn center_of(&self, end: impl Into<Endpoint>) -> CenterId {
        match end.into() {
            Endpoint::Node(node) => self.racks.get(self.rack_of(node)).map_or(0, |it| it.center),
            Endpoint::Client(FAR_CLIENT) => self.last(),
            Endpoint::Client(client) => self.clients.get(usize::from(client.0)).map_or(0, |it| *it),
        }
    }

    pub fn are_apart(&self, one: impl Into<Endpoint>, other: impl Into<Endpoint>) -> bool {
        self.center_of(one) != self.center_of(other)
    }

    /// Ranks a peer as the snitch does: the node itself, its rack, its data center, and then the rest
    /// (`AbstractNetworkTopologySnitch.compareEndpoints`).
    pub fn distance(&self, from: NodeId, to: NodeId) -> u8 {
        u8::from(from != to)
            + u8::from(self.rack_of(from) != self.rack_of(to))
            + u8::from(self.are_apart(from, to))
    }

    /// Counts the nodes that are in this data center.
    pub fn count_in(&self, center: CenterId, nodes: impl IntoIterator<Item = NodeId>) -> usize {
        nodes.into_iter().filter(|node| self.center_of(*node) == center).count()
    }

    /// Returns the nodes that weren't told to leave.
    pub fn staying(&self) -> Vec<NodeId> {
        let slots = (0..).map(NodeId).zip(&self.nodes);
        slots.filter(|(_, slot)| slot.stays).map(|(node, _)| node).collect()
    }

    /// Returns a data center that would shrink below its N if the members went from `before` to `after`.
    pub fn too_small(&self, before: &[NodeId], after: &[NodeId]) -> Option<&DataCenter> {
        let shrinks = |(id, center): &(CenterId, &DataCenter)| {
            let count = |nodes: &[NodeId]| self.count_in(*id, nodes.iter().copied());
            count(after) < count(before).min(center.n.into())
        };
        (0..).zip(&self.centers).find(shrinks).map(|(_, center)| center)
    }

    /// Puts the node with the next ID in the rack that lists its name, or else in the smallest rack.
    pub fn add_node(&mut self, name: &str) {
        let lists = |rack: &Rack| rack.listed.iter().any(|listed| **listed == *name);
        let rack = self.racks.iter().position(lists).unwrap_or_else(|| self.smallest_rack());
        self.nodes.push(Slot { rack: u16::try_from(rack).unwrap_or(0), stays: true });
    }

    /// Returns the rack with the fewest nodes, preferring the smaller data center. Skips empty racks, because
    /// a lone node in a rack can become a replica of every key.
    fn smallest_rack(&self) -> usize {
        let (mut in_rack, mut in_center) = (vec![0; self.racks.len()], vec![0; self.centers.len()]);
        for node in self.staying() {
            in_rack[self.rack_of(node)] += 1;
            in_center[usize::from(self.center_of(node))] += 1;
        }
        let size =
            |rack: &usize| (in_rack[*rack], in_center[usize::from(self.racks[*rack].center)]);
        (0..self.racks.len()).filter(|rack| in_rack[*rack] > 0_u16).min_by_key(size).unwrap_or(0)
    }

    /// Puts the node with the next ID in the rack of the node that it replaces.
    pub fn replace(&mut self, old: NodeId) {
        let rack = self.nodes.get(usize::from(old.0)).map_or(0, |slot| slot.rack);
        self.nodes.push(Slot { rack, stays: true });
        self.vacate(&[old]);
    }

    /// Stops counting the nodes toward their racks' sizes. They stay assigned to their racks, because they still send
    /// messages.
    pub fn vacate(&mut self, nodes: &[NodeId]) {
        for node in nodes {
            if let Some(slot) = self.nodes.get_mut(usize::from(node.0)) {
                slot.stays = false;
            }
        }
    }
}

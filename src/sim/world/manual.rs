//! Special cases for manual delivery. Nodes know immediately which peers they can reach, and messages
//! triggered by membership or network changes arrive immediately.
//!
//! Manual delivery is a scenario's `"network": "manual"`. The page's switch is hold-all (`Command::HoldAll`),
//! which keeps the network and its timers.

use super::{Health, Host, World};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::node::{Input, Timer};
use crate::sim::flight::FlightId;
use crate::sim::trace::Trace;

impl World {
    /// Delivers the held messages whose ID is `first` or higher, if delivery is manual.
    pub(super) fn deliver_if_manual(&mut self, first: u64, trace: &mut Trace) {
        if self.is_manual() {
            self.deliver_held_from(first, trace);
        }
    }

    /// Delivers the held messages in order, starting at ID `first` and including any messages they trigger.
    pub(super) fn deliver_held_from(&mut self, first: u64, trace: &mut Trace) {
        while let Some(flight) = self.held.range(FlightId(first)..).next().map(|(id, _)| *id) {
            if let Some(flight) = self.held.remove(&flight) {
                self.arrive(&flight, trace);
            }
        }
    }

    /// Tells all other nodes about a crash or restart, if delivery is manual.
    pub(super) fn notify_peers(
        &mut self,
        node: NodeId,
        input: Input<'_>,
        cause: u32,
        trace: &mut Trace,
    ) {
        if !self.is_manual() {
            return;
        }
        for peer in Vec::from_iter(self.all_nodes().map(|it| it.id())) {
            if peer != node {
                self.run_node(peer, input, cause, trace);
            }
        }
    }

    /// Updates every node's suspects to match the partitions, if delivery is manual.
    pub(super) fn sync_suspects(&mut self, cause: u32, trace: &mut Trace) {
        if !self.is_manual() {
            return;
        }
        let ids: Vec<NodeId> = self.all_nodes().map(|node| node.id()).collect();
        for node in &ids {
            for peer in ids.iter().filter(|peer| *peer != node && peer.client().is_none()) {
                let input = match self.is_out_of_reach(*node, *peer) {
                    true => Input::Suspect(*peer),
                    false => Input::Trust(*peer),
                };
                self.run_node(*node, input, cause, trace);
            }
        }
        self.transfer_if_manual(cause, trace);
    }

    /// Retries pending range transfers, if delivery is manual.
    pub(super) fn transfer_if_manual(&mut self, cause: u32, trace: &mut Trace) {
        if !self.is_manual() {
            return;
        }
        let owes =
            |host: &&Host| host.health == Health::Up && host.node.moves().heirs().next().is_some();
        let nodes: Vec<NodeId> =
            self.hosts.iter().filter(owes).map(|host| host.node.id()).collect();
        for node in nodes {
            let first = self.next_flight;
            self.run_node(node, Input::Fired(Timer::Transfer), cause, trace);
            self.deliver_held_from(first, trace);
        }
    }

    fn is_out_of_reach(&self, one: NodeId, other: NodeId) -> bool {
        let (from, to) = (Endpoint::from(one), Endpoint::from(other));
        self.is_down(other) || self.faults.blocks(from, to) || self.faults.blocks(to, from)
    }

    /// Makes a new or restarted node and its unreachable peers suspect each other, if delivery is manual.
    pub(super) fn introduce(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        if !self.is_manual() {
            return;
        }
        let peers: Vec<NodeId> = self.hosts.iter().map(|host| host.node.id()).collect();
        for peer in peers.into_iter().filter(|peer| *peer != node) {
            for (one, other) in [(node, peer), (peer, node)] {
                if other.client().is_none() && self.is_out_of_reach(one, other) {
                    self.run_node(one, Input::Suspect(other), cause, trace);
                }
            }
        }
    }
}

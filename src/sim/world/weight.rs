//! Estimates the memory a checkpoint adds to the previous one, so that a run can enforce its memory limit.

use super::{Event, Host, World};
use crate::dynamo::node::{Gossip, Node};
use crate::sim::traffic::Shop;
use std::rc::Rc;

/// Estimated size of a map or list entry: a number or two and a pointer. The data it points to is counted in
/// the trace.
const ENTRY_BYTES: u64 = 64;

impl World {
    /// Estimates the bytes this world doesn't share with `other`.
    #[must_use]
    pub fn bytes_beside(&self, other: &Self) -> u64 {
        let mut entries = self.hosts.len() + self.held.len() + self.queue.iter().count();
        if !Rc::ptr_eq(&self.names, &other.names) {
            entries += self.names.keys().count() + self.names.nodes.len();
        }
        if !Rc::ptr_eq(&self.faults, &other.faults) {
            let ends = self.faults.cuts.iter().map(|cut| 1 + cut.from.len() + cut.to.len());
            entries += self.faults.rules.len() + ends.sum::<usize>();
        }
        let nodes = self.hosts.iter().zip(&other.hosts);
        entries += nodes
            .filter(|(here, there)| !Rc::ptr_eq(&here.node, &there.node))
            .map(|(here, there)| entries_of(here, there))
            .sum::<usize>();
        let clients = self.clients.iter().zip(&other.clients);
        entries += clients
            .filter(|(here, there)| !Rc::ptr_eq(here, there))
            .map(|(here, _)| {
                here.pending.len() + here.held.len() + here.failure_detector.suspicions()
            })
            .sum::<usize>();
        entries as u64 * ENTRY_BYTES + self.shop().map_or(0, Shop::bytes)
    }
}

fn entries_of(host: &Host, other: &Host) -> usize {
    let (node, store) = (&host.node, host.node.store());
    let waits = host.backlog.iter().filter(|event| matches!(event, Event::Flight(_)));
    // Each active request lists the replicas asked and the copies received.
    let work = node.work().len() * 8;
    // Eight words count as one entry.
    let words = |gossip: &Gossip| gossip.words_beside(other.node.gossip());
    let heard = node.gossip().map_or(0, |gossip| gossip.peers() + words(gossip) / 8);
    let own = size_of::<Node>() / ENTRY_BYTES as usize;
    // Each unacknowledged write lists the nodes that hold it.
    let led = store.unacknowledged().count() * 2 + store.promises() + node.seats().entries();
    let kept = store.own().count() + store.kept_for().count() + led;
    let peers = heard + node.failure_detector().suspicions() + node.unreachable().len();
    own + kept + waits.count() + work + peers
}

//! Estimates the memory a checkpoint adds to the previous one, so that a run can enforce its memory limit.

use super::{Event, Host, World};
use crate::checked::narrow;
use crate::dynamo::node::{Gossip, Node};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

/// Estimated size of a map or list entry: a number or two and a pointer. The data it points to is counted in
/// the trace.
const ENTRY_BYTES: u64 = 64;

/// Estimated size of a message or a queued hint, without the copy that it carries. Only simulated shoppers' traffic needs
/// this estimate, because the trace omits its events.
const MESSAGE_BYTES: usize = 192;
/// Estimated size of a copy, without its versions.
const COPY_BYTES: usize = 128;
/// Estimated size of a version with its cart.
const VERSION_BYTES: usize = 192;
/// Estimated size of a version's cells under last-write-wins: one node of a B-tree.
const ROW_BYTES: usize = 1_024;

impl World {
    /// Estimates the bytes this world doesn't share with `other`.
    pub(crate) fn bytes_beside(&self, other: &Self) -> u64 {
        let mut entries = self.hosts.len() + self.held.len() + self.queue.iter().count();
        entries += self.hosts.iter().map(|host| host.jobs.waiting()).sum::<usize>();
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
        let usage = self.usage.bytes_beside(&other.usage);
        entries as u64 * ENTRY_BYTES + usage + self.traffic_bytes_beside(other) as u64
    }

    /// Estimates the bytes that the shop's traffic has added since the earlier world `other`: the shop's own state, and the
    /// copies and messages that aren't in the trace.
    fn traffic_bytes_beside(&self, other: &Self) -> usize {
        let Some(shop) = self.shop() else { return 0 };
        let (mut bytes, mut copies, mut copy_bytes) = (shop.bytes_beside(other.shop()), 0, 0);
        for (here, there) in self.hosts.iter().zip(&other.hosts) {
            if Rc::ptr_eq(&here.node, &there.node) {
                continue;
            }
            let (store, before) = (here.node.store(), there.node.store());
            for (key, copy) in store.own() {
                let old = before.get(key, Replica::own(here.node.id()));
                if old.is_none_or(|old| !Rc::ptr_eq(old, copy)) {
                    (copies, copy_bytes) = (copies + 1, copy_bytes + bytes_of(copy));
                }
            }
            bytes += here.node.bytes_of_past_requests();
        }
        // Replicas usually share a copy, and so do the hints and messages for one write.
        bytes += copy_bytes / usize::from(self.cluster.policy.quorum.n.max(1));
        let each = MESSAGE_BYTES + copy_bytes / copies.max(1) / 2;
        bytes + self.backlog().saturating_sub(other.backlog()) * each
    }
}

fn bytes_of(copy: &Record) -> usize {
    let versions = copy.siblings.iter().map(|version| {
        let row = if version.row.is_some() { ROW_BYTES } else { 0 };
        VERSION_BYTES + row + size_of_val(version.context.entries())
    });
    let taken = copy.taken_count() * size_of::<u32>();
    COPY_BYTES + size_of_val(copy.clock.entries()) + taken + versions.sum::<usize>()
}

fn entries_of(host: &Host, other: &Host) -> usize {
    let (node, store) = (&host.node, host.node.store());
    let waits = host.backlog.iter().filter(|event| matches!(event, Event::Flight(_)));
    // Each active request lists the replicas asked and the copies received.
    let work = node.work().len() * 8;
    // Eight words count as one entry.
    let words = |gossip: &Gossip| gossip.words_beside(other.node.gossip());
    let heard = node.gossip().map_or(0, |gossip| gossip.peers() + words(gossip) / 8);
    let own = size_of::<Node>().div_ceil(narrow(ENTRY_BYTES));
    // Each unacknowledged write lists the nodes that hold it.
    let led = store.unacknowledged().count() * 2 + store.promises() + node.seats().entries();
    let hints = store.hinted().count() + store.hints().len_beside(other.node.store().hints());
    let kept = store.own_count() + hints + led;
    let peers = heard + node.failure_detector().suspicions() + node.unreachable().len();
    own + kept + waits.count() + work + peers
}

//! Invariants for hints and failure detection:
//! - *hints end*: a target never stores an expired hint, going by the shorter of the grace periods at
//!   creation and at delivery. After healing, no node holds hints, except departed nodes that are permanently
//!   off or stranded.
//! - *silence is found*: every member suspects a silent node, even if it has never heard from it, and trusts
//!   it again once it responds.

use super::Harness;
use super::{CheckResult, Violation};
use crate::dynamo::failure_detector::phi::{THRESHOLD, convict_after};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::{Message, Purpose};
use crate::dynamo::node::Node;
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Detector, Policy};
use crate::sim::command::Command;
use crate::sim::trace::TraceKind;
use crate::sim::world::{Health, Host, World};
use crate::time::SimDuration;
use std::collections::BTreeSet;

/// The gossip periods allowed for a heartbeat to reach every node.
const PROPAGATION_PERIODS: u64 = 20;

/// Returns true if a node that is down needn't restart: it has left, it holds no data, and no remaining node counts it as a
/// member. A remaining node must also have a ring at least as new as this node's. Otherwise the others may just never have
/// heard of this node, and its ring would be lost.
pub fn is_off_for_good(world: &World, host: &Host) -> bool {
    let (node, store) = (&host.node, host.node.store());
    let is_empty = store.own().count() == 0 && !store.has_hints();
    let knows = |other: &Host| other.node.view().members.binary_search(&node.id()).is_err();
    let has_ring = |other: &Host| other.node.view().version >= node.view().version;
    let others = || world.hosts().iter().filter(|other| !other.node.has_left());
    let is_known = || others().all(knows) && others().any(has_ring);
    host.health == Health::Down && node.has_left() && is_empty && is_known()
}

/// Returns true if the node is no longer a member and all the peers it knows are permanently off. It can't learn the
/// current membership, so it can't deliver its hints. If it was replaced while down, it can't even learn of its
/// replacement.
pub fn is_stranded(world: &World, node: &Node, retired: &BTreeSet<NodeId>) -> bool {
    let is_off = |host: &Host| retired.contains(&host.node.id()) || is_off_for_good(world, host);
    let peers = node.view().members.iter().filter(|peer| **peer != node.id());
    let mut known = peers.filter_map(|peer| world.hosts().get(usize::from(peer.0)));
    let is_member = world.cluster().view.members.contains(&node.id());
    (node.has_left() || !is_member) && known.all(is_off)
}

impl Harness {
    /// Checks that no event from index `before` on stored an expired hint.
    pub(super) fn check_hint_expiry(&self, before: usize) -> CheckResult {
        let policy = &self.world.cluster().policy;
        let grace = policy.tombstone_grace.filter(|_| !policy.has_leaders());
        let events = self.trace.events();
        for event in &events[before..] {
            let TraceKind::Noted(node, Note::Stored { key, .. }) = &event.kind else { continue };
            let cause = event.cause.and_then(|cause| events.get(cause as usize));
            let Some(TraceKind::Delivered(flight)) = cause.map(|cause| &cause.kind) else {
                continue;
            };
            let Message::ReplicaPut { purpose: Purpose::Replay(incarnation), .. } =
                &flight.envelope.message
            else {
                continue;
            };
            let age = event.at.since(incarnation.kept_at);
            if [incarnation.grace, grace].into_iter().flatten().any(|grace| age >= grace) {
                let detail = format!("{node} stored a {} us old hint for {key}", age.as_us());
                return Err(Violation::new("hints end", detail));
            }
        }
        Ok(())
    }

    pub(super) fn check_no_hints(&self) -> CheckResult {
        for host in self.remaining_hosts() {
            let hints = host.node.store().hints().iter();
            let hints = hints.map(|hint| (hint.target, hint.key.id, &hint.record));
            if let Some((primary, key, record)) = host.node.store().hinted().chain(hints).next() {
                let holder = host.node.id();
                let detail = format!("{holder} still keeps {key} for {primary}: {record}");
                return Err(Violation::new("hints end", detail));
            }
        }
        Ok(())
    }

    /// Turns off tombstone expiry, so that reads see all tombstones and can repair every difference.
    pub(super) fn keep_tombstones(&mut self) -> CheckResult {
        let policy = &self.world.cluster().policy;
        if !policy.tombstones_expire || policy.tombstone_grace.is_none() {
            return Ok(());
        }
        let policy = Policy { tombstone_grace: None, ..policy.clone() };
        self.act(self.world.now(), Command::Set(Box::new(policy)))
    }

    /// Crashes all nodes and restarts all but one, so that the others have no heartbeat from that node.
    /// Checks that they suspect it, and that they trust it again after it restarts.
    pub(super) fn check_silence(&mut self) -> CheckResult {
        let policy = &self.world.cluster().policy;
        let Some(every) = policy.gossip.filter(|_| policy.detector == Detector::Phi) else {
            return Ok(());
        };
        let Some(silent) = self.world.cluster().view.members.last().copied() else { return Ok(()) };
        let up = self.world.hosts().iter().filter(|host| host.health == Health::Up);
        let up: Vec<NodeId> = up.map(|host| host.node.id()).collect();
        self.act(self.world.now(), Command::Crash(up.clone()))?;
        let others: Vec<NodeId> = up.into_iter().filter(|node| *node != silent).collect();
        self.act(self.world.now(), Command::Restart(others))?;
        let news = SimDuration::from_us(every.as_us() * PROPAGATION_PERIODS);
        let patience = convict_after(every + every, THRESHOLD);
        self.run_to(self.world.now() + patience + news)?;
        self.check_belief(silent, false)?;
        self.act(self.world.now(), Command::Restart(vec![silent]))?;
        self.run_to(self.world.now() + news)?;
        self.check_belief(silent, true)
    }

    fn check_belief(&self, of: NodeId, is_up: bool) -> CheckResult {
        let view = &self.world.cluster().view;
        let now = self.world.now();
        for host in self.world.hosts().iter().filter(|host| host.health == Health::Up) {
            let node = host.node.id();
            let is_member = view.members.binary_search(&node).is_ok();
            if node != of && is_member && host.node.failure_detector().trusts(of, now) != is_up {
                let detail =
                    format!("{node} doesn't see {of} as {}", if is_up { "up" } else { "down" });
                return Err(Violation::new("silence is found", detail));
            }
        }
        Ok(())
    }
}

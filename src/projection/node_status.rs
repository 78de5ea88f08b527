//! Picks a node's status. The most severe status wins.

use super::live_versions::LiveVersions;
use super::nodes::{member_status, ring_is_old};
use super::request::Coordinator;
use crate::depiction::{MemberStatus, NodeStatus, RequestOutcome};
use crate::dynamo::ids::{Endpoint, Key, NodeId};
use crate::dynamo::message::Message;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::world::{Health, Host, World};
use std::rc::Rc;

pub struct StatusView<'a> {
    pub world: &'a World,
    pub now: crate::time::SimTime,
    pub key: Key,
    pub live: &'a LiveVersions,
    pub primaries: &'a [NodeId],
    /// Pairs of (observer, suspected node).
    pub suspects: &'a [(NodeId, NodeId)],
}

impl StatusView<'_> {
    pub fn of(
        &self,
        host: &Host,
        coordinator: Option<&Coordinator>,
        unread: usize,
        kept_for: &[Rc<str>],
    ) -> Option<NodeStatus> {
        let id = host.node.id();
        match (member_status(self.world, id), host.health) {
            (MemberStatus::Left, _) => return Some(NodeStatus::Changes(MemberStatus::Left)),
            (_, Health::Down) => return Some(NodeStatus::Down),
            (_, Health::Paused) => return Some(NodeStatus::Paused(unread)),
            (MemberStatus::Member, Health::Up) => {}
            (change, Health::Up) => return Some(NodeStatus::Changes(change)),
        }
        let outcome = coordinator.map(|one| one.gauge.outcome);
        if let Some(one) = coordinator {
            match one.gauge.outcome {
                RequestOutcome::Unavailable => {
                    return Some(NodeStatus::Refused {
                        needed: one.gauge.needed,
                        up: one.seemed_up,
                    });
                }
                RequestOutcome::NotLeader => {
                    return Some(NodeStatus::Refused { needed: 0, up: None });
                }
                RequestOutcome::Pending | RequestOutcome::Unknown => {
                    let client = Rc::clone(self.world.names().client(one.client));
                    return Some(NodeStatus::Handles(client, one.gauge.clone()));
                }
                RequestOutcome::Ok | RequestOutcome::Refused => {}
            }
        }
        if host.node.leadership().is_detached() {
            return Some(NodeStatus::AwaitsFollow);
        }
        if !kept_for.is_empty() {
            let has_log = self.world.cluster().policy.has_leaders();
            let status = if has_log { NodeStatus::LogsFor } else { NodeStatus::KeepsFor };
            return Some(status(kept_for.to_vec()));
        }
        if let Some(lacks) = self.lacks(host) {
            return Some(lacks);
        }
        if ring_is_old(self.world, host) {
            return Some(NodeStatus::OldRing);
        }
        let by = self.suspected_by(id);
        if !by.is_empty() {
            return Some(NodeStatus::Suspected(by));
        }
        let offset_us = host.node.clock().rounded_offset_us(self.now);
        if offset_us != 0 {
            return Some(NodeStatus::ClockOff(offset_us));
        }
        let answered = coordinator.filter(|_| outcome == Some(RequestOutcome::Ok))?;
        Some(NodeStatus::Answered(Rc::clone(self.world.names().client(answered.client))))
    }

    /// Returns the names of the nodes that believe this one is down.
    pub fn suspected_by(&self, id: NodeId) -> Vec<Rc<str>> {
        let by = self.suspects.iter().filter(|(_, peer)| *peer == id);
        by.map(|(by, _)| Rc::clone(self.world.names().node(*by))).collect()
    }

    /// Returns a status that lists the items missing from a replica's copy, and says whether a message is bringing it an
    /// update. Returns `None` if the node isn't a replica of the key or lacks nothing.
    fn lacks(&self, host: &Host) -> Option<NodeStatus> {
        let id = host.node.id();
        if !self.primaries.contains(&id) {
            return None;
        }
        let copy = host.node.store().get(self.key.id, Replica::own(id));
        let items = self.live.missing(copy.map(AsRef::as_ref))?;
        let brings = |message: &Message| matches!(message, Message::ReplicaPut { key, replica, .. } if key.id == self.key.id && replica.primary == id);
        let mut messages = self.world.messages();
        let is_coming = messages.any(|flight| {
            let is_for_node = match &flight.envelope.message {
                Message::Relay(relayed) if relayed.others.contains(&id) => {
                    relayed.put.key() == Some(self.key)
                }
                message => {
                    flight.envelope.to == Endpoint::Node(id) && brings(message.without_relay())
                }
            };
            is_for_node && self.world.loss_ahead(flight).is_none()
        });
        Some(NodeStatus::Lacks { items, is_coming })
    }
}

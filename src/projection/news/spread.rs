//! Follows the latest change of members from node to node. Rounds count gossip periods since it began.

use super::period;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::sim::history::History;
use crate::sim::trace::{TraceKind, find, place};
use crate::sim::world::{Health, Host, LastChange, World};
use crate::time::SimTime;

/// How a membership change reached the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::projection) enum Way {
    Gossip,
    Broadcast,
    /// The nodes don't gossip, so the simulator told all of them at once.
    AtOnce,
}

/// A node that should learn of a membership change, and whether it has.
#[derive(Clone, Copy, Debug)]
pub(in crate::projection) struct Listener {
    pub node: NodeId,
    pub knows: bool,
    /// The round in which the node learned of the change. The trace doesn't record the round if the node learned from a
    /// shopper's request.
    pub round: Option<u64>,
    pub told_by: Option<NodeId>,
}

pub(in crate::projection) struct Spread<'a> {
    pub change: LastChange<'a>,
    /// The nodes that should learn of the change, sorted by ID.
    pub listeners: Vec<Listener>,
    pub way: Way,
    /// The current gossip round. Once all nodes know of the change, the round in which the last one learned.
    pub round: u64,
}

/// Returns the nodes that should learn of a change: the members and the leaving nodes, except those declared dead.
fn listeners<'a>(world: &'a World, change: LastChange<'a>) -> impl Iterator<Item = &'a Host> {
    world.hosts().iter().filter(move |host| {
        let (node, wanted) = (host.node.id(), change.wanted);
        let is_member = world.cluster().view.members.binary_search(&node).is_ok();
        (is_member || wanted.leaves.contains(&node)) && !wanted.dead.contains(&node)
    })
}

/// Returns true if a running member has yet to learn of the latest change.
pub(crate) fn is_spreading(world: &World) -> bool {
    world.last_change().is_some_and(|change| {
        let is_behind =
            |host: &Host| host.health == Health::Up && host.node.view().version < change.version;
        listeners(world, change).any(is_behind)
    })
}

impl<'a> Spread<'a> {
    pub fn of(history: &'a History, now: SimTime) -> Option<Self> {
        let (world, trace) = (history.world(), history.trace());
        let change = world.last_change()?;
        let listener = |host: &Host| Listener {
            node: host.node.id(),
            knows: host.node.view().version >= change.version,
            round: None,
            told_by: None,
        };
        let listeners: Vec<Listener> = listeners(world, change).map(listener).collect();
        let mut spread = Self { change, listeners, way: Way::AtOnce, round: 0 };
        let Some(every) = period(world) else { return Some(spread) };
        let round_at = |at: SimTime| at.since(change.at).as_us().div_ceil(every.as_us().max(1));
        let (mut missing, mut first) = (spread.knowing(), 0);
        spread.way = Way::Gossip;
        for event in &trace[place(trace, change.event)..] {
            match &event.kind {
                _ if missing == 0 && event.at > change.at => break,
                TraceKind::Sent(flight)
                    if event.at == change.at
                        && flight.envelope.message.kind() == MessageKind::Ring =>
                {
                    spread.way = Way::Broadcast;
                }
                TraceKind::Noted(node, Note::LearnsRing { version, .. })
                    if *version >= change.version =>
                {
                    let is_new = |it: &&mut Listener| it.node == *node && it.round.is_none();
                    let Some(listener) = spread.listeners.iter_mut().find(is_new) else { continue };
                    let cause = event.cause.and_then(|cause| find(trace, cause)?.flight());
                    let sender = cause.and_then(|it| super::first_node(&[it.envelope.from]));
                    // The first node hears it from the operator, even if a message ended an earlier change.
                    listener.told_by = sender.filter(|_| event.at > change.at);
                    listener.round = Some(round_at(event.at));
                    spread.round = round_at(event.at);
                    first += usize::from(event.at == change.at);
                    missing = missing.saturating_sub(1);
                }
                _ => {}
            }
        }
        if first > 1 && spread.way == Way::Gossip {
            // Gossip was turned on later.
            spread.way = Way::AtOnce;
        } else if !spread.is_complete() {
            spread.round = round_at(now);
        }
        Some(spread)
    }

    pub fn knowing(&self) -> usize {
        self.known_by(self.round)
    }

    pub fn is_complete(&self) -> bool {
        self.knowing() == self.listeners.len()
    }

    /// Counts the nodes that knew of the membership change at the end of this gossip round.
    pub fn known_by(&self, round: u64) -> usize {
        let knew = |it: &&Listener| it.knows && it.round.unwrap_or(self.round) <= round;
        self.listeners.iter().filter(knew).count()
    }
}

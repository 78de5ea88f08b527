//! Finds out why a message didn't arrive, or was never sent.

use super::candidates::Candidates;
use super::{Cargo, Change, Fact, Obstacle};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::Command;
use crate::sim::faults::{Cut, Faults};
use crate::sim::flight::{Flight, Loss};
use crate::sim::trace::TraceKind;
use std::rc::Rc;

impl Candidates<'_> {
    /// Adds what kept a message from arriving before `until`. Returns false if it did arrive.
    pub fn undelivered(&mut self, flight: &Rc<Flight>, cargo: Cargo, until: u32) -> bool {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        let (peer, place) = if cargo == Cargo::Answer { (to, from) } else { (from, to) };
        let mut events = self.events(flight.event..until).iter();
        let last = events.rfind(|event| event.flight().is_some_and(|one| one.id == flight.id));
        let Some(last) = last else { return false };
        let obstacle = match &last.kind {
            TraceKind::Delivered(_) => return false,
            TraceKind::Lost(_, Loss::Chance | Loss::Dropped) => Obstacle::Lost,
            TraceKind::Lost(..) => {
                return self.fault(peer, place, cargo, flight.event)
                    || self.fault(peer, place, cargo, last.number);
            }
            _ if self.outage(to, until - 1).is_some()
                || flight.drop_reason == Some(Loss::Partition) =>
            {
                return self.fault(peer, place, cargo, flight.event)
                    || self.fault(peer, place, cargo, until - 1);
            }
            _ if last.flight().is_some_and(|flight| flight.ends_at.is_none()) => Obstacle::Held,
            _ if flight.drop_reason.is_some() => Obstacle::Lost,
            _ => Obstacle::Late,
        };
        let test = Change::Deliver(vec![Rc::clone(flight)]);
        self.add(last.number, place, Fact::Unreached { peer, cargo, obstacle }, [test]);
        true
    }

    /// Adds why a coordinator sent nothing to a node at an event. Returns false if nothing explains it.
    pub fn unsent(&mut self, from: NodeId, node: NodeId, cargo: Cargo, event: u32) -> bool {
        if self.fault(from.into(), node.into(), cargo, event) {
            return true;
        }
        let world = self.history.world_with_events(event + 1);
        if world.node(from).is_none_or(|it| it.failure_detector().trusts(node, world.now())) {
            return false;
        }
        let since = self.suspected_at(from, node, event).unwrap_or(event);
        let mut commands = self.run.commands_until(event);
        let told = commands.find(|one| *one.command == Command::Suspect(from, node));
        let test = self.fault_at(from.into(), node.into(), since).map(|(_, test)| test);
        let test = test.or(told.map(|told| Change::Skip(vec![told.event])));
        let fact = Fact::Unreached { peer: from.into(), cargo, obstacle: Obstacle::Suspected };
        self.add(event, node, fact, test);
        true
    }

    /// Adds the fault between two ends at an event. Returns false if there was none.
    pub fn fault(&mut self, peer: Endpoint, place: Endpoint, cargo: Cargo, event: u32) -> bool {
        let Some((obstacle, test)) = self.fault_at(peer, place, event) else { return false };
        self.add(event, place, Fact::Unreached { peer, cargo, obstacle }, [test]);
        true
    }

    pub fn fault_at(&self, peer: Endpoint, place: Endpoint, at: u32) -> Option<(Obstacle, Change)> {
        self.outage(place, at).or_else(|| match self.outage(peer, at) {
            Some((Obstacle::Down, test)) => Some((Obstacle::PeerDown, test)),
            Some((_, test)) => Some((Obstacle::PeerPaused, test)),
            None => {
                let cuts = self.partitions(peer, place, at);
                (!cuts.is_empty()).then_some((Obstacle::Partition, Change::Skip(cuts)))
            }
        })
    }

    /// Returns whether a node was down or paused at an event, and the change that keeps it up.
    fn outage(&self, end: Endpoint, event: u32) -> Option<(Obstacle, Change)> {
        let Endpoint::Node(node) = end else { return None };
        let (mut state, mut causes) = (None, Vec::new());
        for scripted in self.run.script.iter().take_while(|one| one.event <= event) {
            state = match (&*scripted.command, state) {
                (Command::Crash(nodes), _) if nodes.contains(&node) => Some(Obstacle::Down),
                (Command::Pause(nodes), _) if nodes.contains(&node) => {
                    state.or(Some(Obstacle::Paused))
                }
                (Command::Restart(nodes), Some(Obstacle::Down))
                | (Command::Resume(nodes), Some(Obstacle::Paused))
                    if nodes.contains(&node) =>
                {
                    None
                }
                _ => continue,
            };
            match state {
                Some(_) => causes.push((scripted.event, node)),
                None => causes.clear(),
            }
        }
        Some((state?, Change::KeepUp(causes)))
    }

    /// Returns the commands that separate two ends at an event, in either direction.
    pub fn partitions(&self, one: Endpoint, other: Endpoint, event: u32) -> Vec<u32> {
        let mut found = Vec::new();
        for scripted in self.run.commands_until(event) {
            let mut faults = Faults::default();
            match &*scripted.command {
                Command::Heal => break,
                Command::HealEnds(ends) if ends.contains(&one) || ends.contains(&other) => break,
                Command::Partition(groups) => faults.separate(groups),
                Command::Cut(from, to) => {
                    faults.cuts.push(Cut { from: from.clone(), to: to.clone() })
                }
                _ => continue,
            }
            if faults.blocks(one, other) || faults.blocks(other, one) {
                found.push(scripted.event);
            }
        }
        found
    }
}

//! Finds out why a message didn't arrive, or was never sent.

use super::candidates::Candidates;
use super::{Cargo, Change, Fact, Obstacle};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::note::Note;
use crate::sim::command::Command;
use crate::sim::faults::{Cut, Faults};
use crate::sim::flight::{Flight, Loss};
use crate::sim::trace::{TraceEvent, TraceKind, find};
use std::rc::Rc;

/// What kept a message from its place.
pub(super) struct Blockage {
    event: u32,
    place: Endpoint,
    fact: Fact,
    test: Option<Change>,
}

impl<'a> Candidates<'a> {
    pub fn add_blockage(&mut self, Blockage { event, place, fact, test }: Blockage) {
        self.add(event, place, fact, test);
    }

    pub fn add_undelivered(&mut self, flight: &Rc<Flight>, cargo: Cargo, until: u32) {
        self.undelivered(flight, cargo, until).into_iter().for_each(|it| self.add_blockage(it));
    }

    pub fn add_fault(&mut self, peer: Endpoint, place: Endpoint, cargo: Cargo, event: u32) {
        self.fault(peer, place, cargo, event).into_iter().for_each(|it| self.add_blockage(it));
    }

    /// Adds the fault between two ends, unless another step tells it already.
    pub fn add_untold_fault(
        &mut self,
        peer: impl Into<Endpoint>,
        node: NodeId,
        cargo: Cargo,
        event: u32,
    ) {
        let fault = self.fault(peer.into(), node.into(), cargo, event);
        fault.filter(|it| !self.is_told(it)).into_iter().for_each(|it| self.add_blockage(it));
    }

    pub fn is_told(&self, blockage: &Blockage) -> bool {
        let mut known = self.list.iter().flat_map(|known| &known.tests);
        blockage.test.as_ref().is_some_and(|test| known.any(|known| known.contains(test)))
    }

    pub fn explain_suspicion(&mut self, node: NodeId, peer: NodeId) {
        let event = self.suspected_at(node, peer, self.end).unwrap_or(self.end);
        let mut commands = self.run.commands_until(event).take(1);
        if let Some(told) = commands.find(|one| *one.command == Command::Suspect(node, peer)) {
            self.add_command(told, node);
            return;
        }
        let trace = self.history.trace();
        let cause = |event: &&'a TraceEvent| find(trace, *event.further_causes(trace).last()?);
        let silence = std::iter::successors(find(trace, event), cause).find_map(TraceEvent::flight);
        let blockage = self.fault(node.into(), peer.into(), Cargo::Request, event).or_else(|| {
            let is_answer = silence?.envelope.to == node.into();
            self.undelivered(
                silence?,
                if is_answer { Cargo::Answer } else { Cargo::Request },
                event,
            )
        });
        blockage.into_iter().for_each(|it| self.add_blockage(it));
        self.add(event, node, Fact::Suspected(peer), []);
    }

    /// Returns the event at which `node` began to suspect `peer`, unless it trusted it again since.
    fn suspected_at(&self, node: NodeId, peer: NodeId, until: u32) -> Option<u32> {
        let (event, _, note) = self.notes(0..until).rfind(|(_, by, note)| {
            *by == node && matches!(note, Note::Suspects(of) | Note::Trusts(of) if *of == peer)
        })?;
        matches!(note, Note::Suspects(_)).then_some(event)
    }

    /// Returns what kept a message from arriving before `until`, or `None` if it did arrive.
    pub fn undelivered(&self, flight: &Rc<Flight>, cargo: Cargo, until: u32) -> Option<Blockage> {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        let (peer, place) = if cargo == Cargo::Answer { (to, from) } else { (from, to) };
        let mut events = self.events(flight.event..until).iter();
        let last = events.rfind(|event| event.flight().is_some_and(|one| one.id == flight.id))?;
        let fault_until = |end| {
            self.fault(peer, place, cargo, flight.event)
                .or_else(|| self.fault(peer, place, cargo, end))
        };
        if let Some((event, node, finding)) = self.queue_of(flight, until) {
            return Some(Blockage { event, place: node.into(), fact: finding.into(), test: None });
        }
        let obstacle = match &last.kind {
            TraceKind::Delivered(_) => return None,
            TraceKind::Lost(_, Loss::Chance | Loss::Dropped) => Obstacle::Lost,
            TraceKind::Lost(..) => return fault_until(last.number),
            _ if self.outage(to, until - 1).is_some()
                || flight.drop_reason == Some(Loss::Partition) =>
            {
                return fault_until(until - 1);
            }
            _ if last.flight().is_some_and(|flight| flight.ends_at.is_none()) => Obstacle::Held,
            _ if flight.drop_reason.is_some() => Obstacle::Lost,
            _ => Obstacle::Late,
        };
        let test = Some(Change::Deliver(vec![Rc::clone(flight)]));
        Some(Blockage {
            event: last.number,
            place,
            fact: Fact::Unreached { peer, cargo, obstacle },
            test,
        })
    }

    /// Returns why a coordinator sent nothing to a node at an event.
    pub fn unsent(&self, from: NodeId, node: NodeId, cargo: Cargo, event: u32) -> Option<Blockage> {
        if let Some(fault) = self.fault(from.into(), node.into(), cargo, event) {
            return Some(fault);
        }
        let world = self.history.world_with_events(event + 1);
        world.node(from).filter(|it| !it.failure_detector().trusts(node, world.now()))?;
        let since = self.suspected_at(from, node, event).unwrap_or(event);
        let mut commands = self.run.commands_until(event);
        let told = commands.find(|one| *one.command == Command::Suspect(from, node));
        let test = self.fault_at(from.into(), node.into(), since).map(|(_, test)| test);
        let test = test.or(told.map(|told| Change::Skip(vec![told.event])));
        let fact = Fact::Unreached { peer: from.into(), cargo, obstacle: Obstacle::Suspected };
        Some(Blockage { event, place: node.into(), fact, test })
    }

    /// Returns the fault between two ends at an event.
    pub fn fault(
        &self,
        peer: Endpoint,
        place: Endpoint,
        cargo: Cargo,
        event: u32,
    ) -> Option<Blockage> {
        let (obstacle, test) = self.fault_at(peer, place, event)?;
        // The sender's crash belongs in the story where it happened, not where the message was missed.
        let event = match (obstacle, &test) {
            (Obstacle::PeerDown, Change::KeepUp(crashes)) => {
                crashes.last().map_or(event, |it| it.0)
            }
            _ => event,
        };
        Some(Blockage {
            event,
            place,
            fact: Fact::Unreached { peer, cargo, obstacle },
            test: Some(test),
        })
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
    pub fn outage(&self, end: Endpoint, event: u32) -> Option<(Obstacle, Change)> {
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

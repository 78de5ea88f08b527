//! Finds out why a message didn't arrive, or was never sent.

use super::candidates::Candidates;
use super::{Cargo, Change, Fact, Obstacle};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::note::{Note, Reason};
use crate::sim::command::Command;
use crate::sim::faults::{Cut, Faults};
use crate::sim::flight::{Flight, Loss};
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use std::rc::Rc;

/// What kept a message from arriving.
pub(super) struct Blockage {
    event: u32,
    place: Endpoint,
    fact: Fact,
    test: Option<Change>,
}

impl Obstacle {
    /// Turns the obstacle "down" or "paused" into "the peer is down" or "the peer is paused", as seen from a message's
    /// other end.
    fn of_peer(self) -> Self {
        if self == Self::Down { Self::PeerDown } else { Self::PeerPaused }
    }
}

impl<'a> Candidates<'a> {
    pub fn add_blockage(&mut self, Blockage { event, place, fact, test }: Blockage) {
        // A node that has the write from another attempt missed nothing.
        let write = self.followed.and_then(|op| self.ledger.get(op));
        if let (Fact::Unreached { cargo: Cargo::Copy | Cargo::Tombstone, .. }, Endpoint::Node(node)) =
            (&fact, place)
            && write.is_some_and(|write| write.was_stored_on(node, event + 2))
        {
            return;
        }
        self.add(event, place, fact, test);
    }

    pub fn add_undelivered(&mut self, flight: &Rc<Flight>, cargo: Cargo, until: u32) {
        self.undelivered(flight, cargo, until).into_iter().for_each(|it| self.add_blockage(it));
    }

    pub fn add_fault(&mut self, peer: Endpoint, place: Endpoint, cargo: Cargo, event: u32) {
        self.fault(peer, place, cargo, event).into_iter().for_each(|it| self.add_blockage(it));
    }

    /// Adds the fault that kept `peer` from reaching `node` at `event`, unless another step already mentions it.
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

    /// Returns the event at which `node` began to suspect `peer`, or `None` if `node` doesn't suspect `peer` just before
    /// event `until`.
    fn suspected_at(&self, node: NodeId, peer: NodeId, until: u32) -> Option<u32> {
        let (event, _, note) = self.notes(0..until).rfind(|(_, by, note)| {
            *by == node
                && matches!(note, Note::Suspects(of) | Note::Trusts { peer: of, .. } if *of == peer)
        })?;
        matches!(note, Note::Suspects(_)).then_some(event)
    }

    /// Returns what kept a message from arriving before `until`, or `None` if it did arrive.
    pub fn undelivered(&self, flight: &Rc<Flight>, cargo: Cargo, until: u32) -> Option<Blockage> {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        let (peer, place) = if cargo == Cargo::Answer { (to, from) } else { (from, to) };
        let mut events = self.events(flight.event..until).iter();
        let last = events.rfind(|event| event.flight().is_some_and(|one| one.id == flight.id))?;
        if let Some((event, node, fact)) = self.queue_of(flight, until) {
            return Some(Blockage { event, place: node.into(), fact, test: None });
        }
        let (event, flight_now) = (last.number, last.flight()?);
        let blockage = |event, obstacle, test| {
            Some(Blockage { event, place, fact: Fact::Unreached { peer, cargo, obstacle }, test })
        };
        let stopped = |end: Endpoint, event| {
            let (obstacle, keep_up) = self.outage(end, event)?;
            blockage(event, if end == place { obstacle } else { obstacle.of_peer() }, Some(keep_up))
        };
        let deliver = Some(Change::Deliver(vec![Rc::clone(flight)]));
        let loss = match (&last.kind, last.reason.as_deref()) {
            (TraceKind::Delivered(_), _) => return None,
            (_, Some(Reason::Down(node))) => return stopped((*node).into(), event),
            (TraceKind::Lost(_, loss), _) => Some(*loss),
            _ => flight_now.drop_reason,
        };
        match loss {
            Some(Loss::Chance | Loss::Dropped) => blockage(event, Obstacle::Lost, deliver),
            Some(Loss::Partition) => {
                let mut test = Change::Skip(self.cuts(from, to, flight.event));
                test.merge(Change::Skip(self.cuts(from, to, event)));
                blockage(event, Obstacle::Partition, Some(test))
            }
            // These have a reason or a job, and are told above.
            Some(Loss::Down | Loss::Overload) => None,
            None if self.outage(to, until - 1).is_some() => {
                stopped(to, event).or_else(|| stopped(to, until - 1))
            }
            None if flight_now.ends_at.is_none() => blockage(event, Obstacle::Held, deliver),
            None => blockage(event, Obstacle::Late, deliver),
        }
    }

    /// Adds a step saying that the coordinator left `node` out of `request` before event `until`, because it suspected the
    /// node. If a real fault caused the suspicion, adds the fault instead. Returns `None` if the trace has no such
    /// suspicion.
    pub fn add_skipped(
        &mut self,
        request: &OpRecord,
        node: NodeId,
        cargo: Cargo,
        until: u32,
    ) -> Option<()> {
        let (event, by) =
            self.events(request.invoked_event..until).iter().rev().find_map(|event| {
                let (TraceKind::Noted(by, _), Reason::Believed(roll)) =
                    (&event.kind, event.reason.as_deref()?)
                else {
                    return None;
                };
                (roll.op == request.op && roll.absent.contains(&node))
                    .then_some((event.number, *by))
            })?;
        if let Some(fault) = self.fault(by.into(), node.into(), cargo, event) {
            self.add_blockage(fault);
            return Some(());
        }
        let since = self.suspected_at(by, node, event).unwrap_or(event);
        let told =
            self.run.commands_until(event).find(|one| *one.command == Command::Suspect(by, node));
        let fault_at = |event| self.fault_at(by.into(), node.into(), event);
        let test = fault_at(since)
            .map(|(_, test)| test)
            .or(told.map(|told| Change::Skip(vec![told.event])));
        let mut later = self.run.commands_until(event).take_while(|one| one.event > since);
        let recovery = later
            .find(|one| fault_at(one.event - 1).is_some())
            .filter(|_| fault_at(event).is_none());
        let (event, fact) = match recovery.filter(|_| cargo == Cargo::Request) {
            Some(one) => (one.event, Fact::Unnoticed { by, recovery: Rc::clone(&one.command) }),
            None => {
                (event, Fact::Unreached { peer: by.into(), cargo, obstacle: Obstacle::Suspected })
            }
        };
        self.add_blockage(Blockage { event, place: node.into(), fact, test });
        Some(())
    }

    /// Returns the fault that kept `peer` from reaching `place` at `event`, if any. A request needs a working link in both
    /// directions, but a copy needs only the direction toward `place`.
    pub fn fault(
        &self,
        peer: Endpoint,
        place: Endpoint,
        cargo: Cargo,
        event: u32,
    ) -> Option<Blockage> {
        let (obstacle, test) = self.fault_at(peer, place, event)?;
        let is_one_way = matches!(cargo, Cargo::Copy | Cargo::Tombstone | Cargo::Hint);
        if obstacle == Obstacle::Partition && is_one_way && self.cuts(peer, place, event).is_empty()
        {
            return None;
        }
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
            Some((obstacle, test)) => Some((obstacle.of_peer(), test)),
            None => {
                let cuts = self.partitions(peer, place, at);
                (!cuts.is_empty()).then_some((Obstacle::Partition, Change::Skip(cuts)))
            }
        })
    }

    /// Checks if the node `end` was down or paused at `event`. If so, returns `Down` or `Paused`, and the change that would
    /// keep the node running in a replay.
    pub fn outage(&self, end: Endpoint, event: u32) -> Option<(Obstacle, Change)> {
        let Endpoint::Node(node) = end else { return None };
        let (mut state, mut causes) = (None, Vec::new());
        for scripted in self.run.script.iter().take_while(|one| one.event <= event) {
            state = match (&*scripted.command, state) {
                (Command::Crash(nodes) | Command::Kill(nodes), _) if nodes.contains(&node) => {
                    Some(Obstacle::Down)
                }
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

    /// Returns the trace events of the commands that block messages between `one` and `other` at `event`, in either
    /// direction.
    fn partitions(&self, one: Endpoint, other: Endpoint, event: u32) -> Vec<u32> {
        let (mut all, mut back) = (self.cuts(one, other, event), self.cuts(other, one, event));
        back.retain(|cut| !all.contains(cut));
        all.extend(back);
        all
    }

    /// Returns the trace events of the commands that block messages from `one` to `other` at `event`.
    pub fn cuts(&self, one: Endpoint, other: Endpoint, event: u32) -> Vec<u32> {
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
            if faults.blocks(one, other) {
                found.push(scripted.event);
            }
        }
        found
    }
}

//! Possible causes of a write's absence: it never reached a node, or the node lost it again.

use super::candidates::Candidates;
use super::evidence::includes;
use super::{Cargo, Change, Fact, Question, Rule};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::policy::Versioning;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind};
use std::rc::Rc;

impl<'a> Candidates<'a> {
    pub fn lost_write(&mut self, write: &OpRecord) {
        self.acknowledged(write);
        let holders = write.answered.iter().map(|replica| replica.holder);
        for node in by_number(holders.chain(self.replicas(write.place().1)).collect()) {
            self.missing(node, write, self.end);
        }
    }

    /// Adds why a node doesn't have a write at event `until`.
    pub fn missing(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        let stored = self.notes(write.invoked_event..until).rfind(|(_, by, note)| match note {
            Note::Stored { key, record, .. } => {
                (*by, *key) == (node, write.key) && includes(self.ledger, record, write)
            }
            _ => false,
        });
        match stored {
            Some((since, ..)) => _ = self.removed(node, write, since, until),
            None => self.not_delivered(node, write, until),
        }
        for scripted in
            self.run.commands_until(until).take_while(|one| one.event > write.invoked_event)
        {
            match *scripted.command {
                Command::Promote(leader, _) => {
                    self.commanded(scripted, leader).is_essential = false
                }
                Command::Replace(old, _) if old == node => _ = self.commanded(scripted, node),
                _ => {}
            }
        }
        self.without(Rule::ReadRepair, until - 1, node);
    }

    /// Adds the nodes that purged a delete's tombstone, and so can't spread the delete anymore.
    pub fn purges(&mut self, delete: &OpRecord) {
        for (event, node, note) in self.notes(delete.invoked_event..self.end) {
            if delete.is_delete()
                && matches!(note, Note::Purged { key } | Note::Reaped { key, .. } if *key == delete.key)
            {
                self.add(event, node, Fact::Purged, [Change::Rule(Rule::KeepTombstones)]);
            }
        }
        if self.list.iter().any(|known| known.step.fact == Fact::Purged) {
            for node in self.replicas(delete.place().1) {
                if !delete.answered.iter().any(|replica| replica.holder == node) {
                    self.first_copy(node, delete, self.end);
                }
            }
        } else if let Some(node) = delete.coordinator.filter(|_| delete.is_delete()) {
            self.without(Rule::KeepTombstones, self.end - 1, node);
        }
    }

    /// Adds what took a write from a node that had it at `since`. Returns false if nothing did.
    fn removed(&mut self, node: NodeId, write: &OpRecord, since: u32, until: u32) -> bool {
        for event in self.events(since + 1..until) {
            let at = event.number;
            match &event.kind {
                TraceKind::Commanded(command) if self.erases(command, node) => {
                    self.add(
                        at,
                        node,
                        Fact::Commanded(Rc::clone(command)),
                        [Change::Skip(vec![at])],
                    );
                }
                TraceKind::Noted(by, note) if *by == node => match note {
                    Note::Purged { key } | Note::Reaped { key, .. } if *key == write.key => {
                        self.purges(write);
                        self.received(node, at..until);
                    }
                    Note::Expired { key, .. } if *key == write.key => {
                        self.add(at, node, Fact::Expired, []);
                    }
                    Note::Forgot { key, .. } | Note::HintDelivered { key, .. }
                        if *key == write.key =>
                    {
                        self.add(at, node, Fact::NotReplica, []);
                    }
                    Note::Stored { key, record, .. }
                        if *key == write.key && !includes(self.ledger, record, write) =>
                    {
                        self.outranked(node, write, record, at);
                    }
                    _ => continue,
                },
                _ => continue,
            }
            return true;
        }
        false
    }

    fn erases(&self, command: &Command, node: NodeId) -> bool {
        let names = self.run.world.names();
        let covers = |key: &Option<Rc<str>>| {
            key.as_ref().is_none_or(|key| names.find_key(key) == self.run.key)
        };
        match command {
            Command::Wipe(nodes, key) => nodes.contains(&node) && covers(key),
            Command::Restore(disks) => disks.nodes().contains(&node) && covers(&disks.key),
            Command::Follow(follower, _) => *follower == node,
            _ => false,
        }
    }

    /// Adds that a node preferred another copy to a write, and the wrong clocks behind that.
    fn outranked(&mut self, node: NodeId, write: &OpRecord, kept: &Record, event: u32) {
        let Some(winner) = kept.siblings.last().map(|version| version.origin) else { return };
        let skip = self.run.command_of(winner).map(|one| Change::Skip(vec![one.event]));
        self.wrote(winner);
        if self.policy.versioning_of_copies() != Versioning::LastWriteWins {
            self.add(event, node, Fact::Overwritten { write: write.op, winner }, skip);
            return;
        }
        let tests = [Change::Rule(Rule::VectorClocks)].into_iter().chain(skip);
        self.add(event, node, Fact::OlderTimestamp { write: write.op, winner }, tests);
        for writer in self.ledger.get(winner).into_iter().chain([write]) {
            let clocks =
                [Some(Endpoint::Client(writer.client)), writer.coordinator.map(Endpoint::Node)];
            for clock in clocks.into_iter().flatten() {
                let mut commands = self.run.commands_until(writer.place().1);
                let set = commands
                    .find(|one| matches!(*one.command, Command::Skew(of, _) if of == clock));
                if let Some(set) = set.filter(|one| *one.command != Command::Skew(clock, 0)) {
                    self.commanded(set, clock).is_essential = false;
                }
            }
        }
    }

    /// Adds why neither a write's copy nor a hint reached a node.
    pub fn not_delivered(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        self.first_copy(node, write, until);
        self.without(Rule::Hints, until - 1, node);
        let Some((since, holder)) = self.hinted(node, write, until) else { return };
        let dropped = self.notes(since..until).find_map(|(event, by, note)| match *note {
            Note::Hint {
                key,
                target,
                fate: fate @ (HintFate::Expired | HintFate::TooLate),
                ..
            } => ((key, target) == (write.key, node)).then_some((event, by, fate)),
            _ => None,
        });
        if let Some((event, by, fate)) = dropped {
            let test = Change::Rule(Rule::KeepTombstones);
            self.add(event, by, Fact::HintDropped { target: node, fate }, [test]);
            return;
        }
        // A fault that stopped the copy and still stops the hint is told once.
        let fault = self.fault_at(holder.into(), node.into(), until - 1);
        let is_told = fault.is_some_and(|(_, test)| self.is_tested(test));
        let is_hint = |flight: &&Rc<Flight>| flight.envelope.message.kind() == MessageKind::Handoff;
        let last = self.copies(node, write, until).rfind(is_hint);
        let is_explained = self.removed(holder, write, since, until)
            || is_told
            || self.fault(holder.into(), node.into(), Cargo::Hint, until - 1)
            || last.is_some_and(|flight| self.undelivered(flight, Cargo::Hint, until));
        if !is_explained {
            self.add(until - 1, holder, Fact::HintWaits { target: node }, []);
        }
    }

    fn is_tested(&self, test: Change) -> bool {
        self.list.iter().flat_map(|known| &known.tests).any(|known| match (known, &test) {
            (Change::KeepUp(all), Change::KeepUp(some)) => some.iter().all(|one| all.contains(one)),
            _ => *known == test,
        })
    }

    /// Adds the hint that a write left for a node, and returns when and where it was stored.
    pub fn hinted(&mut self, node: NodeId, write: &OpRecord, until: u32) -> Option<(u32, NodeId)> {
        let fate = |note: &Note| match *note {
            Note::Stored { op, replica, .. } if replica.is_stand_in() => {
                ((op, replica.primary) == (Some(write.op), node)).then_some(HintFate::Kept)
            }
            Note::Hint { op, target, fate, .. } => {
                ((op, target) == (Some(write.op), node)).then_some(fate)
            }
            _ => None,
        };
        let mut notes = self.notes(write.invoked_event..until);
        let (event, holder, fate) =
            notes.find_map(|(event, by, note)| Some((event, by, fate(note)?)))?;
        if fate == HintFate::Refused {
            let test = Change::Rule(Rule::NoHintWindow);
            self.add(event, holder, Fact::HintDropped { target: node, fate }, [test]);
            return None;
        }
        // All hints of a write share one step.
        let known = self.list.iter_mut().find_map(|known| match &mut known.step.fact {
            Fact::Hinted { targets } => {
                *targets = by_number([&targets[..], &[node]].concat());
                Some(targets.clone())
            }
            _ => None,
        });
        let test = self.could_switch_on(Rule::Strict).then_some(Change::Rule(Rule::Strict));
        self.add(event, holder, Fact::Hinted { targets: known.unwrap_or(vec![node]) }, test);
        Some((event, holder))
    }

    /// Adds why the coordinator's own copy of a write wasn't stored at a node.
    pub fn first_copy(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        let cargo = if write.is_delete() { Cargo::Tombstone } else { Cargo::Copy };
        let made = write.place().1.min(until - 1);
        let is_put = |flight: &&Rc<Flight>| flight.envelope.message.kind() == MessageKind::Put;
        let sent = self.copies(node, write, until).find(is_put);
        let is_replica = self.replicas(made).contains(&node);
        if sent.is_some_and(|flight| self.undelivered(flight, cargo, until)) {
            return;
        }
        if sent.is_some() || write.answered.iter().any(|replica| replica.holder == node) {
            let is_it =
                |event: &&TraceEvent| event.flight().zip(sent).is_some_and(|(a, b)| a.id == b.id);
            let arrived = self.events(made..until).iter().rfind(is_it).map_or(made, |it| it.number);
            let world = self.history.world_with_events(arrived + 1);
            match world.node(node).and_then(|it| it.store().get(write.key, Replica::own(node))) {
                Some(kept) if includes(self.ledger, kept, write) => {}
                _ if write.place().1 >= until => _ = self.add(made, node, Fact::NotSent, []),
                Some(kept) if !self.policy.has_leaders() => {
                    self.outranked(node, write, kept, arrived)
                }
                _ => _ = self.add(arrived, node, Fact::Ignored, []),
            }
        } else if !is_replica && !self.replicas(until).contains(&node) {
            match self.run.question {
                Question::Reply(_) => {
                    self.add(until - 1, node, Fact::EmptyStandIn, [Change::Rule(Rule::Strict)])
                }
                _ => self.add(made, node, Fact::NotReplica, []),
            };
        } else if !write.coordinator.is_some_and(|from| self.unsent(from, node, cargo, made)) {
            self.add(made, node, Fact::NotSent, []);
        }
    }

    /// Returns the messages that set out to bring a write to a node.
    fn copies(
        &self,
        node: NodeId,
        write: &OpRecord,
        until: u32,
    ) -> impl DoubleEndedIterator<Item = &'a Rc<Flight>> {
        self.events(write.invoked_event..until).iter().filter_map(move |event| {
            let TraceKind::Sent(flight) = &event.kind else { return None };
            let (to, message) = (flight.envelope.to, &flight.envelope.message);
            let is_about = to == node.into() && message.key()?.id == write.key;
            (is_about && includes(self.ledger, message.record()?, write)).then_some(flight)
        })
    }
}

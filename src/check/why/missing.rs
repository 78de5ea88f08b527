//! The facts behind a write's absence: it never reached a node, or the node lost it again.

use super::candidates::Candidates;
use super::evidence::includes;
use super::{Cargo, Change, Fact, Rule};
use crate::check::forecast::REPAIR_TIME;
use crate::dynamo::ids::{NodeId, OpId, by_number};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::ledger::{OpRecord, Store};
use crate::sim::trace::{TraceEvent, TraceKind};
use std::ops::Range;
use std::rc::Rc;

impl<'a> Candidates<'a> {
    pub fn explain_lost_write(&mut self, write: &OpRecord) {
        self.add_acknowledgment(write);
        let holders = write.answered.iter().map(|replica| replica.holder);
        for node in by_number(holders.chain(self.replicas(write.made_event())).collect()) {
            self.explain_absence(node, write, self.end);
        }
    }

    /// Adds steps that explain why a node missed a write, and how the write reached the node later.
    pub fn explain_catch_up(&mut self, node: NodeId, write: &OpRecord) {
        let Some(store) = write.last_store_on(node, self.end) else { return };
        self.add_write(write.op);
        self.add_lateness(node, write, store);
    }

    /// Adds steps that explain how a write reached a node before event `until`. Adds nothing if the write came straight
    /// from its coordinator.
    pub fn add_detour(&mut self, node: NodeId, write: OpId, until: u32) {
        let Some(write) = self.ledger.get(write) else { return self.add_arrival(node, 0..until) };
        if let Some(store) = write.last_store_on(node, until).filter(|store| !store.is_direct) {
            self.add_lateness(node, write, store);
            // The node has the write by now, so being new changed nothing.
            self.list
                .iter_mut()
                .filter(|it| it.step.fact == Fact::NewReplica)
                .for_each(|it| it.mark_as_background());
        }
    }

    fn add_lateness(&mut self, node: NodeId, write: &OpRecord, store: &Store) {
        // A copy that arrives after all was already overdue when the hint was stored.
        let hinted = self.hint_for(node, write, store.event).filter(|_| store.is_direct);
        self.explain_absence(node, write, hinted.map_or(store.event, |(event, ..)| event + 1));
        self.list.retain(|it| {
            !matches!(it.step.fact, Fact::HintWaits { .. } | Fact::Without(_) | Fact::NotSent)
        });
        self.add_arrival(node, store.event..store.event + 1);
    }

    /// Adds steps that explain why a node doesn't have a write at event `until`.
    pub fn explain_absence(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        self.followed = Some(write.op);
        self.add_leaders_without(write, until);
        let stored = self.notes(write.invoked_event..until).rfind(|(_, by, note)| match note {
            Note::Stored { key, record, .. } => {
                (*by, *key) == (node, write.key) && includes(self.ledger, record, write)
            }
            _ => false,
        });
        let removal = stored.map(|(since, ..)| self.removal(node, write, since, until));
        match removal {
            Some(Some(event)) => self.add_removal(node, write, event, until),
            Some(None) => {}
            None => self.explain_non_delivery(node, write, until),
        }
        let has_read_between = self.ledger.iter().any(|op| {
            op.key == write.key
                && !op.is_write()
                && op.op > write.op
                && op.completed_event < Some(until)
                && op.is_acknowledged()
        });
        if has_read_between {
            self.add_missing_rule(Rule::ReadRepair, until - 1, node);
        }
        if self.has_idled(write, until) {
            self.add_missing_rule(self.anti_entropy(), until - 1, node);
        }
    }

    /// Returns true if anti-entropy would have had time to spread a write before event `until`.
    fn has_idled(&self, write: &OpRecord, until: u32) -> bool {
        let end =
            if until < self.run.world.trace_length() { self.time_of(until) } else { self.run.now };
        !self.depends_on_luck() && end.since(write.invoked_at) >= REPAIR_TIME
    }

    /// Adds a step saying that a read returned an older value because the grace period of `write` had ended. `write`
    /// expired on `node` at event `since`.
    fn add_end_of_grace(&mut self, node: NodeId, write: &OpRecord, since: u32, until: u32) {
        let result = self.request().filter(|it| !it.is_write()).and_then(|it| it.record.as_ref());
        if result.is_none_or(|copy| copy.is_deleted())
            || !self.could_switch_on(Rule::KeepTombstones)
        {
            return;
        }
        let purge = self.notes(since..until).find(|(_, by, note)| {
            *by == node
                && matches!(note, Note::Purged { key } | Note::Reaped { key, .. } if *key == write.key)
        });
        let fact = Fact::GraceOver { write: write.op, is_purged: purge.is_some() };
        let event = purge.map_or(until - 1, |(event, ..)| event);
        let added = self.add(event, node, fact, [Change::Rule(Rule::KeepTombstones)]);
        if purge.is_none() {
            added.mark_as_guess();
        }
    }

    /// Adds steps about the nodes that purged a delete's tombstone, and so can't spread the delete anymore.
    pub fn add_purges(&mut self, delete: &OpRecord) {
        for (event, node, note) in self.notes(delete.invoked_event..self.end) {
            if matches!(note, Note::Purged { key } | Note::Reaped { key, .. } if *key == delete.key)
                && delete.was_stored_on(node, event)
            {
                self.add(event, node, Fact::Purged, [Change::Rule(Rule::KeepTombstones)]);
            }
        }
        if self.has(|fact| *fact == Fact::Purged) {
            for node in self.replicas(delete.made_event()) {
                if !delete.was_stored_on(node, self.end) {
                    self.explain_first_copy(node, delete, self.end);
                }
            }
        }
    }

    /// Returns the first event between `since` and `until` at which `node` lost `write`, such as a purge or an
    /// overwrite.
    pub fn removal(
        &self,
        node: NodeId,
        write: &OpRecord,
        since: u32,
        until: u32,
    ) -> Option<&'a TraceEvent> {
        self.events(since + 1..until).iter().find(|event| match &event.kind {
            TraceKind::Commanded(command) => self.erases(command, node),
            TraceKind::Noted(by, note) if *by == node => match note {
                Note::Purged { key }
                | Note::Reaped { key, .. }
                | Note::Forgot { key, .. }
                | Note::HintDelivered { key, .. } => *key == write.key,
                Note::Expired { writes, .. } => writes.contains(&write.op),
                Note::Stored { key, record, .. } => {
                    *key == write.key && !includes(self.ledger, record, write)
                }
                _ => false,
            },
            _ => false,
        })
    }

    pub fn add_removal(&mut self, node: NodeId, write: &OpRecord, event: &TraceEvent, until: u32) {
        let at = event.number;
        match &event.kind {
            TraceKind::Commanded(command) => {
                self.add(at, node, Fact::Commanded(Rc::clone(command)), [Change::Skip(vec![at])]);
                if let Command::Follow(_, leader) = **command
                    && !write.was_stored_on(leader, at)
                {
                    self.add_split_brain(write.made_event().min(at));
                    self.explain_first_copy(leader, write, at);
                }
            }
            TraceKind::Noted(_, Note::Purged { .. } | Note::Reaped { .. }) => {
                self.add(at, node, Fact::Purged, [Change::Rule(Rule::KeepTombstones)]);
                if write.is_delete() {
                    self.add_purges(write);
                }
                self.add_return(node, at..until);
            }
            TraceKind::Noted(_, Note::Expired { record, .. }) => {
                self.add_expiry(write, record);
                self.add_end_of_grace(node, write, at, until);
            }
            TraceKind::Noted(_, Note::Stored { record, .. }) => {
                self.add_outranking(node, write, record, at);
            }
            TraceKind::Noted(_, Note::Forgot { .. } | Note::HintDelivered { .. }) => {
                _ = self.add(at, node, Fact::PassedOn, [])
            }
            _ => {}
        }
    }

    /// Adds explanation steps for how a purged key came back to `node` during the events `span`. If an old hint brought the
    /// key back, one step says so.
    fn add_return(&mut self, node: NodeId, span: Range<u32>) {
        let of = self.run.key.map(|key| key.id);
        let first = self.notes(span.clone()).find_map(|(event, by, note)| match note {
            Note::Stored { key, record, .. } if Some(*key) == of && !record.is_deleted() => {
                Some((event, by, record.siblings.last()?.origin))
            }
            _ => None,
        });
        if let Some((event, by, write)) = first
            && let Some(flight) = self.carrier(event)
            && flight.envelope.message.kind() == MessageKind::Handoff
            && self.ledger.get(write).is_some_and(|write| write.made_event() < span.start)
        {
            let test = self.could_switch_on(Rule::Strict).then_some(Change::Rule(Rule::Strict));
            self.add(event, by, Fact::OldHint { from: flight.envelope.from, write }, test);
            if by == node {
                return;
            }
        }
        self.add_arrival(node, span);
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

    /// Explains why `node` didn't store its first copy of `write` before event `until`. That copy should have come from the
    /// coordinator.
    pub fn explain_first_copy(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        self.followed = Some(write.op);
        let cargo = if write.is_delete() { Cargo::Tombstone } else { Cargo::Copy };
        if self.add_crossing(node, write, cargo, until).is_some() {
            return;
        }
        let made = write.made_event().min(until - 1);
        let is_put = |flight: &&Rc<Flight>| {
            let message = &flight.envelope.message;
            message.kind() == MessageKind::Commit
                || message.kind() == MessageKind::Put && message.op() == Some(write.op)
        };
        let sent = self.copies(node, write, until).find(is_put);
        if let Some(blockage) = sent.and_then(|flight| self.undelivered(flight, cargo, until)) {
            self.add_blockage(blockage);
        } else if write.made_event() >= until {
            self.add(made, node, Fact::NotSent, []);
        } else if sent.is_some()
            || write.coordinator == Some(node)
                && write.answered.iter().any(|replica| replica.holder == node)
        {
            let is_it =
                |event: &&TraceEvent| event.flight().zip(sent).is_some_and(|(a, b)| a.id == b.id);
            let arrived = self.events(made..until).iter().rfind(is_it).map_or(made, |it| it.number);
            self.explain_rejection(node, write, arrived);
        } else if !self.replicas(made).contains(&node) {
            let request = self.run.question.op().and_then(|op| self.ledger.get(op));
            let role = request
                .filter(|it| !it.is_write())
                .and_then(|read| read.told_by.iter().find(|it| it.holder == node));
            let fact = match role {
                Some(role) if role.is_stand_in() => Fact::EmptyStandIn,
                None if !self.replicas(self.end).contains(&node) => Fact::NotReplica,
                _ => Fact::NewReplica,
            };
            let test = (fact == Fact::EmptyStandIn).then_some(Change::Rule(Rule::Strict));
            self.add(if fact == Fact::EmptyStandIn { until - 1 } else { made }, node, fact, test);
        } else if self.add_skipped(write, node, cargo, until).is_none() {
            match write
                .coordinator
                .and_then(|from| self.fault(from.into(), node.into(), cargo, made))
            {
                Some(blockage) => self.add_blockage(blockage),
                // The coordinator's own copy had already discarded the write, so the message didn't carry it.
                None if self.was_sent(node, write) => write
                    .coordinator
                    .into_iter()
                    .for_each(|by| self.explain_rejection(by, write, made)),
                None => _ = self.add(made, node, Fact::NotSent, []),
            }
        }
    }

    fn was_sent(&self, node: NodeId, write: &OpRecord) -> bool {
        self.events(write.invoked_event..self.end).iter().filter_map(TraceEvent::flight).any(
            |flight| {
                let (to, message) = (flight.envelope.to, &flight.envelope.message);
                (to, message.kind(), message.op())
                    == (node.into(), MessageKind::Put, Some(write.op))
            },
        )
    }

    /// Adds a step saying that `node` didn't keep `write`, if `event` is that write's arrival.
    pub fn add_ignored(&mut self, node: NodeId, write: &OpRecord, event: u32) {
        let is_arrival = |it: &TraceEvent| match &it.kind {
            TraceKind::Delivered(flight) => flight.envelope.message.op() == Some(write.op),
            _ => false,
        };
        if self.events(event..event + 1).iter().any(is_arrival)
            && !write.was_stored_on(node, event + 2)
        {
            self.add(event, node, Fact::Ignored, []);
        }
    }

    /// Adds steps that explain why a node didn't keep a write that reached it at `event`.
    fn explain_rejection(&mut self, node: NodeId, write: &OpRecord, event: u32) {
        let world = self.history.world_with_events(event + 1);
        match world.node(node).and_then(|it| it.store().get(write.key, Replica::own(node))) {
            Some(kept) if includes(self.ledger, kept, write) => {}
            Some(kept) if !self.policy.has_leaders() => {
                self.add_outranking(node, write, kept, event)
            }
            _ => {
                let mut notes = self.notes(event..world.trace_length());
                let waits = notes.any(|(.., note)| matches!(note, Note::Defers { .. }));
                match waits {
                    true => _ = self.add(event, node, Fact::Deferred, []),
                    false => self.add_ignored(node, write, event),
                }
            }
        }
    }

    /// Returns the messages with a copy of `write` that were sent to `node` before event `until`, whether or not they
    /// arrived.
    pub fn copies(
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

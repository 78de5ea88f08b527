//! Possible causes of a request's outcome.

use super::candidates::Candidates;
use super::evidence::{basis, includes};
use super::{Cargo, Change, Fact, Rule};
use crate::check::{judge, staleness};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::{MessageRole, Outcome};
use crate::dynamo::note::Note;
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::TraceKind;

impl<'a> Candidates<'a> {
    pub fn reply(&mut self, request: &OpRecord) {
        match (request.outcome, request.kind) {
            (Some(Outcome::Ok), OpKind::Get) => self.read(request),
            (Some(Outcome::Ok), _) => self.stored(request),
            _ => self.failure(request),
        }
    }

    /// Adds a write together with the quorum that acknowledged it.
    pub fn acknowledged(&mut self, write: &OpRecord) {
        let is_ok = write.outcome == Some(Outcome::Ok) && write.completed_event < Some(self.end);
        let Some(needed) = self.needed(write).filter(|_| is_ok) else {
            return self.wrote(write.op);
        };
        self.write = Some(write.op);
        let (fact, tests) = (Fact::Acknowledged { write: write.op, needed }, self.larger(write));
        self.add(write.invoked_event, Endpoint::Client(write.client), fact, tests);
    }

    /// Returns the changes that make a request wait for one more answer, and for all.
    pub fn larger(&self, request: &OpRecord) -> Vec<Change> {
        let (needed, n) = (self.needed(request).unwrap_or(u8::MAX), self.policy.quorum.n);
        let counts =
            (needed.saturating_add(1)..=n).filter(|count| *count == needed + 1 || *count == n);
        counts.map(|count| Change::Quorum(request.op, count)).collect()
    }

    /// Returns the changes that make a request wait for one answer less, and for only one.
    pub fn smaller(&self, request: &OpRecord) -> Vec<Change> {
        let needed = self.needed(request).unwrap_or(0);
        let counts = (1..needed).rev().filter(|count| count + 1 == needed || *count == 1);
        counts.map(|count| Change::Quorum(request.op, count)).collect()
    }

    fn quorum_event(&self, request: &OpRecord) -> u32 {
        let is_met = |note: &Note| matches!(note, Note::QuorumMet { op, .. } if *op == request.op);
        let met = self.notes(request.invoked_event..self.end).find(|(_, _, note)| is_met(note));
        met.map_or(self.end - 1, |(event, ..)| event)
    }

    fn stored(&mut self, write: &OpRecord) {
        self.wrote(write.op);
        let (event, needed) = (self.quorum_event(write), self.needed(write).unwrap_or(1));
        let merged = basis(self.ledger, write).filter(|copy| copy.siblings.len() > 1);
        let siblings = merged.or(write.record.as_ref().filter(|copy| copy.siblings.len() > 1));
        siblings.into_iter().for_each(|copy| self.origins(copy));
        for replica in &write.told_by {
            self.add(event, replica.holder, Fact::Stored { needed }, self.larger(write))
                .is_essential = merged.is_none();
        }
        let stand_ins = write.told_by.iter().filter(|replica| replica.is_stand_in());
        let only_hinted = write.hinted.iter().copied().filter(|_| write.told_by.is_empty());
        for target in stand_ins.map(|replica| replica.primary).chain(only_hinted) {
            self.first_copy(target, write, event);
            self.hinted(target, write, event);
        }
    }

    fn read(&mut self, read: &OpRecord) {
        let (event, needed) = (self.quorum_event(read), self.needed(read).unwrap_or(1));
        let (mut behind, mut tests) = (Vec::new(), self.larger(read));
        if let Some(write) = self.missed_by(read) {
            self.acknowledged(write);
            for replica in &read.told_by {
                self.missing(replica.holder, write, self.read_at(read, replica.holder));
            }
            self.purges(write);
            if write.is_delete() {
                self.survivors(read);
            }
        } else if let Some(copy) = read.record.as_ref().filter(|copy| !copy.siblings.is_empty()) {
            self.origins(copy);
            for (_, _, note) in self.notes(read.invoked_event..event) {
                let Note::Answered { op, replica, record, .. } = note else { continue };
                if *op == read.op && record.as_ref().is_none_or(|own| !own.same_as(copy)) {
                    behind.push(replica.holder);
                }
            }
            behind = crate::dynamo::ids::by_number(behind);
            tests = self.smaller(read);
            if let Some(source) = read
                .told_by
                .iter()
                .find(|it| !behind.contains(&it.holder) && copy.siblings.len() == 1)
            {
                self.received(source.holder, 0..read.invoked_event);
            }
        } else {
            self.nothing(Endpoint::Client(read.client), read.invoked_event);
        }
        // The quorum is told only if it matters, or if the story would be a single step without it.
        let is_essential = self.list.len() < 2 || !behind.is_empty();
        for replica in &read.told_by {
            let fact = Fact::Answered { needed, behind: behind.clone() };
            self.add(event, replica.holder, fact, tests.clone()).is_essential = is_essential;
        }
    }

    /// Adds the nodes that answered a read with a value that had been deleted.
    fn survivors(&mut self, read: &OpRecord) {
        for (event, _, note) in self.notes(read.invoked_event..self.quorum_event(read)) {
            if let Note::Answered { op, replica, record: Some(copy), .. } = note
                && *op == read.op
                && !copy.is_deleted()
            {
                self.add(event, replica.holder, Fact::Survived, []);
            }
        }
    }

    /// Returns the newest write that a read doesn't show, acknowledged or not.
    fn missed_by(&self, read: &OpRecord) -> Option<&'a OpRecord> {
        let initial = judge::initial(self.history.commands(), self.run.world.names().key(read.key));
        if let Some(missed) = staleness::missed_by(self.ledger, read.op, initial.as_ref()) {
            return self.ledger.get(missed.write);
        }
        let newest = self.newest_write(read.invoked_event).filter(|_| !read.is_partial)?;
        let copy = read.record.as_ref().filter(|copy| !copy.siblings.is_empty());
        let is_shown = copy.map_or(newest.is_delete(), |copy| includes(self.ledger, copy, newest));
        (!is_shown).then_some(newest)
    }

    /// Returns the event at which a node looked up its copy for a read.
    fn read_at(&self, read: &OpRecord, node: NodeId) -> u32 {
        let mut events = self.events(read.invoked_event..self.quorum_event(read)).iter();
        let asked = events.rfind(|event| match &event.kind {
            TraceKind::Delivered(flight) => {
                let (to, message) = (flight.envelope.to, &flight.envelope.message);
                (to, message.op(), message.kind().role())
                    == (node.into(), Some(read.op), MessageRole::Request)
            }
            _ => false,
        });
        asked.map_or(self.end, |event| event.number)
    }

    fn failure(&mut self, request: &OpRecord) {
        let span = request.invoked_event..self.end;
        let failed = self.notes(span.clone()).rev().find_map(|(event, node, note)| match *note {
            Note::QuorumFailed { op, filled, needed, shortfall, .. } if op == request.op => {
                Some((event, node, Fact::TooFew { op, filled, needed, shortfall }))
            }
            _ => None,
        });
        let client = Endpoint::Client(request.client);
        match failed.clone() {
            Some((event, node, _)) if request.outcome == Some(Outcome::NotLeader) => {
                let leader = self.history.world_with_events(event).leader_besides(node);
                let test = leader.map(|leader| Change::Via(request.op, leader));
                self.add(event, node, Fact::NotLeader, test);
                return;
            }
            Some((event, node, fact)) => self.add(event, node, fact, self.smaller(request)),
            None => self.add(self.end - 1, client, Fact::NoReply(request.op), []),
        };
        let until = failed.as_ref().map_or(self.end, |(event, ..)| *event);
        let mut contacted = Vec::new();
        for event in self.events(span.start..until) {
            match &event.kind {
                TraceKind::Sent(flight) if flight.envelope.message.op() == Some(request.op) => {
                    let is_answer = flight.envelope.message.kind().role() == MessageRole::Reply;
                    contacted.push(flight.envelope.to);
                    self.undelivered(
                        flight,
                        if is_answer { Cargo::Answer } else { Cargo::Request },
                        until,
                    );
                }
                TraceKind::Connects(link) if link.op == request.op => {
                    contacted.push(link.to.into());
                    self.fault(link.from, link.to.into(), Cargo::Request, event.number);
                }
                _ => {}
            }
        }
        let last = failed.map(|(_, node, _)| node).or(request.coordinator);
        let Some(node) = last.or(request.asked.last().copied().filter(|_| self.list.len() == 1))
        else {
            return;
        };
        if !self.fault(client, node.into(), Cargo::Request, until - 1) {
            for replica in
                self.replicas(until).into_iter().filter(|it| !contacted.contains(&(*it).into()))
            {
                self.unsent(node, replica, Cargo::Request, until - 1);
            }
        }
        self.without(Rule::Sloppy, until - 1, node);
    }
}

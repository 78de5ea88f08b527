//! Possible causes of a value: who wrote it, how it got here, and why it has siblings.

use super::candidates::Candidates;
use super::evidence::{basis, includes, items, removed_items};
use super::{Change, Fact, Question, Rule};
use crate::check::judge::was_refused;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, find};
use std::ops::Range;
use std::rc::Rc;

/// An explanation has room for this many writers.
const WRITERS_MAX: usize = 3;

impl<'a> Candidates<'a> {
    /// Adds the write or the initial value behind a version.
    pub fn wrote(&mut self, op: OpId) {
        let Some(scripted) = self.run.command_of(op) else { return };
        if let Some(write) = self.ledger.get(op) {
            self.write.get_or_insert(op);
            let test = Change::Skip(vec![scripted.event]);
            self.add(write.invoked_event, Endpoint::Client(write.client), Fact::Wrote(op), [test]);
        } else if let Command::Seed(seed) = &*scripted.command {
            for node in seed.on.clone().unwrap_or_else(|| self.replicas(scripted.event)) {
                self.commanded(scripted, node);
            }
        }
    }

    pub fn newest_write(&self, until: u32) -> Option<&'a OpRecord> {
        let key = self.run.key?.id;
        self.ledger.iter().rfind(|op| {
            op.key == key && op.made.is_some() && !was_refused(op) && op.invoked_event < until
        })
    }

    /// Explains an empty answer that missed no client's write.
    pub fn nothing(&mut self, place: Endpoint, event: u32) {
        let names = self.run.world.names();
        let seed = self.run.commands_until(event).find(|one| {
            matches!(&*one.command, Command::Seed(seed) if names.find_key(&seed.key) == self.run.key)
        });
        match self.newest_write(event).map(|write| write.op).or(seed.and_then(|seed| seed.op)) {
            Some(op) => self.wrote(op),
            None => _ = self.add(event, place, Fact::NeverWritten, []),
        }
    }

    pub fn copy(&mut self, node: NodeId, copy: Option<&Rc<Record>>) {
        let is_missed =
            |write: &&OpRecord| copy.is_none_or(|copy| !includes(self.ledger, copy, write));
        match (self.newest_write(self.end).filter(is_missed), copy) {
            (Some(write), _) => {
                self.wrote(write.op);
                self.missing(node, write, self.end);
                copy.into_iter().for_each(|copy| self.origins(copy));
            }
            (None, Some(copy)) => {
                self.origins(copy);
                self.received(node, 0..self.end);
            }
            (None, None) => self.nothing(node.into(), self.end),
        }
    }

    /// Adds the writes that a write's context came from, and the coordinator that extended it.
    pub fn clock(&mut self, write: &OpRecord) {
        let Some((node, version)) = write.coordinator.zip(write.written.as_ref()) else { return };
        let other = self.replicas(write.place().1).into_iter().find(|other| *other != node);
        self.add(
            write.place().1,
            node,
            Fact::Clocked(write.op),
            other.map(|it| Change::Via(write.op, it)),
        );
        self.wrote(write.op);
        let previous = self.newest_write(write.invoked_event).and_then(|it| it.written.as_ref());
        if let Some(unseen) = previous.filter(|it| !version.has_seen(it)) {
            self.wrote(unseen.origin);
            self.conflict(unseen, version);
        }
        let seen = basis(self.ledger, write).into_iter().flat_map(|copy| &copy.siblings);
        seen.filter(|it| version.has_seen(it)).for_each(|it| self.wrote(it.origin));
    }

    /// Adds the message that last changed a node's copy. An ordinary write matters only if the
    /// question is about that copy.
    pub fn received(&mut self, node: NodeId, span: Range<u32>) -> Option<()> {
        let (trace, of) = (self.history.trace(), self.run.key?.id);
        let (event, ..) = self.notes(span).rfind(|(_, by, note)| {
            *by == node && matches!(note, Note::Stored { key, .. } if *key == of)
        })?;
        let flight = find(trace, find(trace, event)?.cause?).and_then(TraceEvent::flight)?;
        let fact =
            Fact::Received { from: flight.envelope.from, kind: flight.envelope.message.kind() };
        let is_routine =
            matches!(flight.envelope.message.kind(), MessageKind::Put | MessageKind::Request);
        if is_routine && !matches!(self.run.question, Question::Copy { .. }) {
            return None;
        }
        self.add(event, node, fact, [Change::Drop(Rc::clone(flight))]);
        Some(())
    }

    /// Adds the writes that a copy consists of. After a merge, adds the conflict behind it too.
    pub fn origins(&mut self, copy: &Record) {
        let writers = copy.siblings.iter().rev().flat_map(|version| version.standing());
        writers.take(WRITERS_MAX).for_each(|op| self.wrote(op));
        match &copy.siblings[..] {
            [.., earlier, later] => self.conflict(earlier, later),
            [only] => {
                self.wrote(only.origin);
                let Some(write) = self.ledger.get(only.origin) else { return };
                if let Some(seen) = basis(self.ledger, write).filter(|it| it.siblings.len() > 1) {
                    self.origins(seen);
                }
                if let Some((_, event)) = write.expired.filter(|_| only.value.is_tombstone()) {
                    for (event, node, _) in self.notes(event..event + 1) {
                        self.add(event, node, Fact::Expired, []);
                    }
                }
            }
            [] => {}
        }
    }

    fn conflict(&mut self, earlier: &Version, later: &Version) {
        let Some(write) = self.ledger.get(later.origin).filter(|it| it.op != earlier.origin) else {
            return;
        };
        let (event, client) = (write.place().1, Endpoint::Client(write.client));
        let seen = basis(self.ledger, write).filter(|_| !write.context.is_empty());
        if later.has_seen(earlier)
            || seen.is_some_and(|it| it.siblings.iter().any(|one| one.same_as(earlier)))
        {
            self.add(event, client, Fact::FalseConflict, [Change::Rule(Rule::VectorClocks)]);
            return;
        }
        let other = self.ledger.get(earlier.origin);
        let mut context = later.context.clone();
        context.merge(&earlier.clock());
        let value = match &later.value {
            Value::Cart(own) => {
                let writes = other.into_iter().chain([write]);
                let removed: Vec<_> =
                    writes.flat_map(|it| removed_items(self.ledger, it)).collect();
                let all = items(&earlier.value).iter().chain(own.iter());
                Value::cart(all.filter(|item| !removed.contains(item)).map(AsRef::as_ref))
            }
            value => value.clone(),
        };
        let test = Change::ReadFirst { write: write.op, other: earlier.origin, context, value };
        self.add(
            event,
            client,
            Fact::Concurrent { write: write.op, other: earlier.origin },
            [test],
        );
        if let Some((here, there)) = write.coordinator.zip(other.and_then(|it| it.coordinator)) {
            let cuts = self.partitions(here.into(), there.into(), event);
            for cut in self.run.script.iter().filter(|one| cuts.contains(&one.event)) {
                self.commanded(cut, here);
                self.commanded(cut, there);
            }
        }
    }
}

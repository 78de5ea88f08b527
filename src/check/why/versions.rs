//! The facts behind a value: who wrote it, and how it got here.

use super::candidates::Candidates;
use super::evidence::{basis, includes};
use super::{Change, Deciding, Fact, Question};
use crate::check::judge::was_refused;
use crate::dynamo::cell::{Cell, Content};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::dynamo::version::{Record, Version};
use crate::sim::command::Command;
use crate::sim::fill;
use crate::sim::ledger::OpRecord;
use crate::time::SimDuration;
use std::ops::Range;
use std::rc::Rc;

/// The most writers that an explanation names.
pub(super) const WRITERS_MAX: usize = 3;

impl<'a> Candidates<'a> {
    /// Adds a step to the explanation for the write, or the initial value, that created a version.
    pub fn add_write(&mut self, op: OpId) {
        let scripted = self.run.command_of(op);
        if let Some(write) = self.ledger.get(op) {
            self.write.get_or_insert(op);
            let test = scripted.map(|it| Change::Skip(vec![it.event]));
            self.add(write.invoked_event, Endpoint::Client(write.client), Fact::Wrote(op), test);
        } else if let Some(scripted) = scripted {
            let on = match &*scripted.command {
                Command::Seed(seed) => seed.on.clone(),
                Command::Fill(_) => None,
                _ => return,
            };
            for node in on.unwrap_or_else(|| self.replicas(scripted.event)) {
                self.add_command(scripted, node);
            }
        }
    }

    /// Removes the step about a write from the explanation, because another step already mentions that write.
    pub fn remove_write(&mut self, op: OpId) {
        self.list.retain(|known| known.step.fact != Fact::Wrote(op));
    }

    pub fn newest_write(&self, until: u32) -> Option<&'a OpRecord> {
        let key = self.run.key?.id;
        self.ledger.iter().rfind(|op| {
            let is_made = op.made.is_some_and(|(_, event)| event < self.end);
            op.key == key && is_made && !was_refused(op) && op.invoked_event < until
        })
    }

    /// Explains why a read or a node has no value, when no client's write was missed: for example, the key was never
    /// written.
    pub fn explain_emptiness(&mut self, place: Endpoint, event: u32) {
        let names = self.run.world.names();
        let seed = self.run.commands_until(event).find(|one| {
            matches!(&*one.command, Command::Seed(seed) if names.find_key(&seed.key) == self.run.key)
        });
        let name = self.run.key.map(|key| names.key(key.id));
        let cart =
            name.filter(|name| self.run.world.filled().has(name)).and_then(|it| fill::number(it));
        let fills = self.run.commands_until(event).filter(|one| {
            matches!(*one.command, Command::Fill(count) if cart.is_some_and(|cart| cart <= count))
        });
        let seed = seed.or_else(|| fills.last());
        match self.newest_write(event).map(|write| write.op).or(seed.and_then(|seed| seed.op)) {
            Some(op) => self.add_write(op),
            // Another step tells how an attempt failed.
            None if self.request().is_some_and(|read| {
                self.ledger.before(read.op).any(|it| it.key == read.key && it.is_write())
            }) => {}
            None => _ = self.add(event, place, Fact::NeverWritten, []),
        }
    }

    pub fn explain_copy(&mut self, node: NodeId, copy: Option<&Rc<Record>>) {
        let is_missed =
            |write: &&OpRecord| copy.is_none_or(|copy| !includes(self.ledger, copy, write));
        match (self.newest_write(self.end).filter(is_missed), copy) {
            (Some(write), _) if copy.is_none_or(|copy| copy.siblings.len() < 2) => {
                self.add_write(write.op);
                self.explain_absence(node, write, self.end);
                let own = copy.into_iter().flat_map(|copy| &copy.siblings);
                own.for_each(|version| self.add_write(version.origin));
            }
            (_, Some(copy)) => {
                self.add_origins(copy);
                if let ([only], None) = (&copy.siblings[..], &copy.crdt) {
                    self.add_detour(node, only.origin, self.end);
                }
                self.add_arrival(node, 0..self.end);
            }
            (_, None) => self.explain_emptiness(node.into(), self.end),
        }
    }

    /// Adds steps that explain a write's clock: the earlier writes that its context came from, and the coordinator that
    /// added its own entry.
    pub fn explain_clock(&mut self, write: &OpRecord) {
        let Some((node, version)) = write.coordinator.zip(write.written.as_ref()) else { return };
        let other = self.replicas(write.made_event()).into_iter().find(|other| *other != node);
        let test = other.map(|it| Change::Via(write.op, it));
        self.add(write.made_event(), node, Fact::Clocked(write.op), test);
        self.add_write(write.op);
        let previous = self.newest_write(write.invoked_event).and_then(|it| it.written.as_ref());
        if let Some(unseen) = previous.filter(|it| !version.has_seen(it) && !it.has_seen(version)) {
            self.add_write(unseen.origin);
            self.add_conflict(unseen, version);
        }
        let seen = basis(self.ledger, write).into_iter().flat_map(|copy| &copy.siblings);
        seen.filter(|it| version.has_seen(it)).for_each(|it| self.add_write(it.origin));
    }

    /// Adds to the explanation the message that last changed the node's copy of the key. If that was a client's write, adds
    /// it only if the question is about that copy.
    pub fn add_arrival(&mut self, node: NodeId, span: Range<u32>) {
        let of = self.run.key.map(|key| key.id);
        let stored = self.notes(span).rev().find_map(|(event, by, note)| match note {
            Note::Stored { op, key, before, record, replica } if (by, Some(*key)) == (node, of) => {
                let is_news = before.as_ref().is_none_or(|before| !before.same_as(record));
                is_news.then_some((event, *op, record.siblings.len(), *replica))
            }
            _ => None,
        });
        let Some((event, op, siblings, replica)) = stored else { return };
        let (flight, request) = (self.carrier(event), op.and_then(|op| self.ledger.get(op)));
        let route = flight.map(|it| (it.envelope.from, it.envelope.message.kind()));
        let is_about_copy =
            matches!(self.run.question, Question::Copy { .. } | Question::CatchUp { .. });
        let fact = match (request, route) {
            (Some(read), Some((_, MessageKind::Repair))) if replica.is_stand_in() => {
                Fact::RepairedStandIn { read: read.op, primary: replica.primary }
            }
            (Some(read), Some((_, MessageKind::Repair))) => Fact::Repaired(read.op),
            (Some(_), _) if siblings > 1 || !is_about_copy => return,
            (Some(_), Some((from, kind @ (MessageKind::Put | MessageKind::Commit)))) => {
                Fact::Received { from, kind }
            }
            (Some(write), _) if write.coordinator == Some(node) => {
                Fact::Received { from: node.into(), kind: MessageKind::Put }
            }
            (None, Some((Endpoint::Node(leader), MessageKind::LeaderAnnounce)))
                if self.was_wiped(node) =>
            {
                Fact::Refilled { leader }
            }
            (None, Some((from, kind))) => Fact::Received { from, kind },
            _ => return,
        };
        self.add(event, node, fact, flight.map(|flight| Change::Drop(Rc::clone(flight))));
    }

    /// Returns true if the explanation already has a step in which the node's disk is wiped.
    fn was_wiped(&self, node: NodeId) -> bool {
        self.has(|fact| {
            matches!(fact, Fact::Commanded(command)
                if matches!(&**command, Command::Wipe(nodes, _) if nodes.contains(&node)))
        })
    }

    /// Adds explanation steps that name the writes in `copy` and say why they survived.
    pub fn add_origins(&mut self, copy: &Record) {
        if let Some(state) = &copy.crdt {
            self.add_updates(state);
            return;
        }
        match &copy.siblings[..] {
            [] => {}
            [only] => self.add_version(copy, only),
            siblings => self.add_siblings(siblings),
        }
    }

    fn add_version(&mut self, copy: &Record, version: &Version) {
        let writers = version.standing();
        self.add_write(version.origin);
        for write in writers.iter().rev().take(WRITERS_MAX) {
            self.add_write(*write);
            self.ledger.get(*write).into_iter().for_each(|write| self.add_expiry(write, copy));
        }
        let Some(write) = self.ledger.get(version.origin) else { return };
        if writers.len() > 1 {
            let client = Endpoint::Client(write.client);
            self.add(write.made_event(), client, Fact::CellsCombined, []);
        }
        if let Some(seen) = basis(self.ledger, write).filter(|it| it.siblings.len() > 1) {
            self.add_merge(write, seen);
        }
        self.add_semi_sync(write);
        if !write.is_acknowledged()
            && !self.has(|fact| *fact == Fact::Decided(Deciding::Finished(write.op)))
        {
            self.add_fate_of_proposal(write);
        }
        self.add_overwrite(write, Some(&writers));
    }

    /// Adds a step to the explanation if the read returned a value whose TTL had already run out.
    fn add_overdue(&mut self, write: &OpRecord, copy: &Record) -> Option<()> {
        let read = self.request().filter(|it| !it.is_write() && !copy.is_deleted())?;
        if self.policy.expiry_delay > SimDuration::ZERO
            && write.made?.0 + write.ttl? < read.invoked_at
        {
            let node = read.told_by.first()?.holder;
            self.add(read.invoked_event, node, Fact::ExpiredButKept(write.op), []);
        }
        Some(())
    }

    /// Adds a step to the explanation if any of the cells that `write` wrote have expired in `copy`.
    pub fn add_expiry(&mut self, write: &OpRecord, copy: &Record) {
        self.add_overdue(write, copy);
        let Some((_, event)) = write.expired.filter(|(_, event)| *event < self.end) else { return };
        let is_over = |cell: &Cell| cell.origin == write.op && cell.content == Content::Tombstone;
        let row = copy.to_row();
        let cells: Vec<Rc<str>> =
            row.cells().iter().filter(|it| is_over(it.1)).map(|it| Rc::clone(it.0)).collect();
        for (_, node, _) in self.notes(event..event + 1).filter(|_| !cells.is_empty()) {
            let mut commands = self.run.commands_until(self.end);
            if copy.is_deleted() && commands.any(|one| one.command.clock_owner().is_some()) {
                // Every replica answers a read as of its coordinator's time.
                let read = self.request().filter(|it| !it.is_write() && !self.policy.has_leaders());
                let judge = read.and_then(|read| {
                    self.notes(read.invoked_event..self.end).find_map(|(event, by, note)| {
                        let Note::Answered { op, record: Some(copy), .. } = note else {
                            return None;
                        };
                        (*op == read.op && copy.lapsed_writes().any(|it| it == write.op))
                            .then_some((event, by))
                    })
                });
                let (event, node) = judge.unwrap_or((event, node));
                self.add(event, node, Fact::ExpiredByClock(write.op), []);
                continue;
            }
            let cells = if copy.is_deleted() { Vec::new() } else { cells.clone() };
            self.add(event, node, Fact::TtlRanOut { write: write.op, cells }, []);
        }
    }
}

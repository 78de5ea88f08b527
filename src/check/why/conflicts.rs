//! The facts behind siblings, and behind the put that merges them.

use super::candidates::{Candidate, Candidates};
use super::evidence::{basis, removed_items, returned_items};
use super::versions::WRITERS_MAX;
use super::{Change, Fact, Question, Rule};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sim::ledger::OpRecord;
use std::rc::Rc;

impl Candidates<'_> {
    pub fn add_siblings(&mut self, siblings: &[Rc<Version>]) {
        let newest = &siblings[siblings.len().saturating_sub(WRITERS_MAX)..];
        newest.iter().rev().for_each(|version| self.add_write(version.origin));
        newest.windows(2).for_each(|pair| self.add_conflict(&pair[0], &pair[1]));
    }

    pub fn explain_merge(&mut self, merge: &OpRecord) {
        let replaced =
            self.notes(merge.invoked_event..self.end).find_map(|(_, _, note)| match note {
                Note::Stored { op, before: Some(before), .. } if *op == Some(merge.op) => {
                    (before.siblings.len() > 1).then_some(before)
                }
                _ => None,
            });
        self.add_write(merge.op);
        let seen = basis(self.ledger, merge).filter(|copy| copy.siblings.len() > 1);
        if let Some(siblings) = seen.or(replaced) {
            self.add_merge(merge, siblings);
        }
    }

    /// Adds facts about the siblings that the write `merge` resolved, and about removed items that it brought back.
    pub fn add_merge(&mut self, merge: &OpRecord, copy: &Record) {
        let Some(version) = merge.written.as_ref() else { return };
        if !copy.siblings.iter().all(|sibling| version.has_seen(sibling)) {
            return;
        }
        let known = self.list.len();
        self.add_siblings(&copy.siblings);
        let returned = returned_items(self.ledger, merge);
        if returned.is_empty() && self.run.question != Question::Merge(merge.op) {
            // The conflict is over, so only a fork can show that its causes still matter.
            self.list.iter_mut().skip(known).for_each(Candidate::mark_as_background);
        }
        for write in copy.siblings.iter().filter_map(|version| self.ledger.get(version.origin)) {
            if removed_items(self.ledger, write).iter().any(|item| returned.contains(item)) {
                self.remove_write(write.op);
                let test = self.run.command_of(write.op).map(|one| Change::Skip(vec![one.event]));
                let client = Endpoint::Client(write.client);
                self.add(write.invoked_event, client, Fact::Removed(write.op), test);
            }
        }
        self.remove_write(merge.op);
        let test = returned.is_empty().then(|| Change::Blind(merge.op, version.value.clone()));
        self.add(merge.invoked_event, Endpoint::Client(merge.client), Fact::Merged(merge.op), test);
    }

    pub fn add_conflict(&mut self, earlier: &Version, later: &Version) {
        let Some(write) = self.ledger.get(later.origin) else { return };
        let (event, client) = (write.made_event(), Endpoint::Client(write.client));
        let other = self.ledger.get(earlier.origin);
        let seen = basis(self.ledger, write);
        let has_seen = seen.is_some_and(|it| it.siblings.iter().any(|one| one.same_as(earlier)));
        let repeated = other.filter(|other| {
            other.dots().nth(1).is_some() && (other.op == write.op || write.covers(other))
        });
        if let Some(twice) = repeated {
            self.add(
                twice.made_event(),
                Endpoint::Client(twice.client),
                Fact::Retried(twice.op),
                [],
            );
        } else if self.policy.has_leaders() {
            let both =
                write.coordinator.zip(other.and_then(|it| it.coordinator)).filter(|(a, b)| a != b);
            for leader in both.into_iter().flat_map(<[_; 2]>::from) {
                self.add(event, leader, Fact::TwoLeaders, []);
            }
        } else if write.is_truncated && has_seen {
            self.remove_write(write.op);
            self.add(event, client, Fact::Truncated { write: write.op, other: earlier.origin }, []);
        } else if later.has_seen(earlier) || earlier.has_seen(later) {
            self.add(event, client, Fact::FalseConflict, [Change::Rule(Rule::VectorClocks)]);
        } else {
            let mut context = later.context.clone();
            context.merge(&earlier.clock());
            if other.is_some_and(|other| other.client == write.client) {
                self.known_versions(write).for_each(|version| context.merge(&version.clock()));
            }
            let read_first = self.read_first(write, earlier, context);
            let dots = Some(Rule::VectorClocks)
                .filter(|it| has_seen && !write.context.is_empty() && self.could_switch_on(*it));
            let tests = dots.map(Change::Rule).into_iter().chain([read_first]);
            self.remove_write(write.op);
            self.add(
                event,
                client,
                Fact::Concurrent { write: write.op, other: earlier.origin },
                tests,
            );
        }
        other.into_iter().for_each(|other| self.add_separation(write, other));
    }

    /// Explains a put that the sibling limit refused. Adds a fact that names the siblings on `node` that are missing from
    /// the put's context.
    pub fn add_unmerged(&mut self, put: &OpRecord, node: NodeId, event: u32) -> Option<()> {
        let RequestBody::Put { context, value, .. } = &self.sent(put)?.ask else { return None };
        let world = self.history.world_with_events(event);
        let store = world.node(node)?.store();
        let mut kept = store.hinted().filter(|(_, key, _)| *key == put.key).map(|(.., copy)| copy);
        let copy = store.get(put.key, Replica::own(node)).or_else(|| kept.next())?;
        let is_left = |it: &&Rc<Version>| it.dot.is_some_and(|dot| !context.contains(dot));
        let left = Vec::from_iter(copy.siblings.iter().filter(is_left));
        let (other, mut merged) = (left.last()?.origin, context.clone());
        merged.merge(&copy.clock);
        let value = match value {
            Value::Cart(own) => {
                let all = left.iter().flat_map(|it| it.value.items()).chain(own.iter());
                Value::cart(all.map(AsRef::as_ref))
            }
            plain => plain.clone(),
        };
        let test = Change::ReadFirst { write: put.op, other, context: merged, value };
        let (siblings, has_context) = (left.len(), !context.is_empty());
        let fact = Fact::Unmerged { put: put.op, siblings, has_context };
        self.add(put.invoked_event, Endpoint::Client(put.client), fact, [test]);
        Some(())
    }

    /// Lists the versions of the key that `write`'s client had written or read before it sent `write`.
    fn known_versions(&self, write: &OpRecord) -> impl Iterator<Item = &Rc<Version>> {
        let own = self.ledger.before(write.op).filter(|op| {
            (op.client, op.key) == (write.client, write.key)
                && op.is_acknowledged()
                && op.completed_event < Some(write.invoked_event)
        });
        own.flat_map(|op| {
            let read = op.record.iter().filter(|_| !op.is_write()).flat_map(|copy| &copy.siblings);
            read.chain(&op.written)
        })
    }

    /// Returns a what-if change: the client of `write` first reads `earlier`, and makes its edit on top of that version.
    pub fn read_first(&self, write: &OpRecord, earlier: &Version, context: VectorClock) -> Change {
        // A client knows its own earlier write, so only the context changes.
        let is_own = self.ledger.get(earlier.origin).is_some_and(|it| it.client == write.client);
        let value = match &write.value {
            Some(Value::Cart(own)) if !is_own => {
                let writes = self.ledger.get(earlier.origin).into_iter().chain([write]);
                let removed: Vec<_> =
                    writes.flat_map(|it| removed_items(self.ledger, it)).collect();
                // A context can't skip a number, so reading `earlier` may mean reading its siblings too.
                let beside = self.ledger.get(earlier.origin).and_then(|it| it.record.as_ref());
                let also_read = beside.iter().flat_map(|copy| &copy.siblings).filter(|it| {
                    it.dot.is_some_and(|dot| context.contains(dot) && !write.context.contains(dot))
                });
                let others = also_read.flat_map(|it| it.value.items());
                let all = earlier.value.items().iter().chain(others).chain(own.iter());
                Value::cart(all.filter(|item| !removed.contains(item)).map(AsRef::as_ref))
            }
            value => value.clone().unwrap_or(Value::Tombstone),
        };
        Change::ReadFirst { write: write.op, other: earlier.origin, context, value }
    }

    /// Adds facts that explain why the client of `write` didn't know about `other`. The cause is a stale read or a
    /// partition. A partition counts if it kept the earlier write from the later write's coordinator.
    pub fn add_separation(&mut self, write: &OpRecord, other: &OpRecord) {
        if self.add_stale_basis(write, other).is_some() {
            return;
        }
        let (first, second) =
            if other.made_event() < write.made_event() { (other, write) } else { (write, other) };
        let Some((here, there)) = second.coordinator.zip(first.coordinator) else { return };
        let mut cuts = self.cuts(there.into(), here.into(), second.made_event());
        cuts.retain(|cut| {
            !first.was_stored_on(here, second.made_event())
                && first.completed_event.is_none_or(|end| *cut < end)
        });
        if let Some(cut) = self.run.script.iter().find(|one| cuts.contains(&one.event)) {
            let fact = Fact::Commanded(Rc::clone(&cut.command));
            for node in [here, there] {
                self.add(cut.event, node, fact.clone(), [Change::Skip(cuts.clone())]);
            }
        }
    }
}

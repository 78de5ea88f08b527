//! Indexes versions in the order they were first stored, with their parents and what they changed.
//!
//! With per-cell last-write-wins, a replica can hold a mixed row that no client wrote. Its parents are the
//! writes that contributed cells, and it has no single author.

use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::depiction::{CardTone, Importance, LandmarkKind, VersionLetter};
use crate::dynamo::cell::{Row, Stamp};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sim::ledger::{OpRecord, Resolution};
use crate::sim::names::Names;
use crate::sim::traffic::shopper_behind;
use crate::text::log;
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct WrittenVersion {
    pub version: Rc<Version>,
    /// The event where it first appeared.
    pub event: u32,
    pub author: Rc<str>,
    /// The indexes of the versions that this one directly supersedes. For a row merged from several writes, the indexes of
    /// those writes.
    pub parents: Vec<usize>,
    /// A short description of what the write changed.
    pub short: Rc<str>,
    /// True for a row merged from several writes.
    pub mixed: bool,
    /// The version's color, which never changes.
    pub letter: VersionLetter,
}

/// How many earlier versions are searched for ancestors.
const ANCESTORS_MAX: usize = 64;
const MERGED_COPIES_MAX: usize = 8;

impl TraceIndex {
    /// Records the version that a coordinator created for a write.
    pub(super) fn on_written(&mut self, op: OpId, record: Option<&Record>) {
        let mut siblings = record.into_iter().flat_map(|record| &record.siblings);
        if let Some(made) = siblings.find(|version| version.origin == op) {
            self.made.insert(op, Rc::clone(made));
        }
    }

    /// Lists an acknowledged write even if no replica kept it, which happens if it loses to a later timestamp
    /// or is mistaken for a duplicate. Skips deletes that found nothing.
    pub(super) fn on_acknowledged(&mut self, context: &EventContext<'_>, op: OpId) {
        let is_write = self.ledger.get(op).is_some_and(|it| it.is_write() && it.update().is_none());
        if is_write
            && !self.written.contains(&op)
            && let Some(operation) = self.operations.get(&op)
            && let RequestBody::Put { value, .. } = &operation.request.ask
        {
            let key = operation.request.key.id;
            let made = self.made.get(&op).cloned();
            let version =
                made.unwrap_or_else(|| Rc::new(placeholder_version(op, value, operation.invoked)));
            self.on_version(context, key, None, &version);
            self.unkept.insert(op);
        }
        let is_whole = |it: &&OpRecord| matches!(it.value, Some(Value::Cart(_) | Value::Text(_)));
        let put = self.ledger.get(op).filter(is_whole);
        if let Some(key) =
            put.filter(|it| it.resolution != Some(Resolution::Siblings)).map(|it| it.key)
        {
            self.log_lost_updates(context, key);
        }
        self.log_skipped_write(context, op);
        self.log_if_lost(context, op);
    }

    /// Logs an acknowledged write as lost once every contacted replica has responded without keeping it.
    pub(super) fn log_if_lost(&mut self, context: &EventContext<'_>, op: OpId) {
        let (Some(write), Some(operation)) = (self.ledger.get(op), self.operations.get(&op)) else {
            return;
        };
        let have_answered = write.answered.len() >= operation.planned && write.hinted.is_empty();
        if have_answered && self.unkept.remove(&op) && self.interprets {
            let text = log::lost_at_once(operation.ask(context.names));
            self.push_landmark(context, Importance::Outcome, LandmarkKind::LostWrite, text);
            self.pin(Subject::LostWrite(op), CardTone::Bad);
        }
    }

    pub(super) fn on_record(
        &mut self,
        context: &EventContext<'_>,
        key: KeyId,
        before: Option<&Rc<Record>>,
        record: &Rc<Record>,
    ) {
        if record.siblings.len() > 1 || record.crdt.is_some() {
            let values = record.siblings.iter().map(|it| it.value.clone()).collect();
            let known = self.merged_copies.entry(key).or_default();
            if !known.contains(&values) {
                known.insert(0, values);
                known.truncate(MERGED_COPIES_MAX);
            }
        }
        // A set or a counter has no history of versions.
        for version in record.siblings.iter().filter(|_| record.crdt.is_none()) {
            for writer in version.writers() {
                self.unkept.remove(&writer);
            }
            let known = self.places.contains_key(&(version.origin, version.dot));
            match &version.row {
                Some(row) => self.on_row(context, key, before, version, row),
                None if !known => self.add_version(context, key, before, version, &record.siblings),
                None => {}
            }
        }
    }

    /// Indexes the writes that contributed to a row. If the row merges several writes, also indexes the row itself.
    fn on_row(
        &mut self,
        context: &EventContext<'_>,
        key: KeyId,
        before: Option<&Rc<Record>>,
        version: &Rc<Version>,
        row: &Row,
    ) {
        if self.written(key, version).is_some() {
            return;
        }
        for stamp in row.stamps() {
            if let Some(whole) = self.whole_write(stamp) {
                let before = before.filter(|_| whole.value == version.value);
                self.on_version(context, key, before, &whole);
            }
        }
        if self.written(key, version).is_none() {
            let mut parents: Vec<usize> = Vec::new();
            for writer in row.writers() {
                parents.extend(self.places.get(&(writer, None)));
            }
            let author = self.author(context.names, key, version);
            let short = Rc::from(log::mixed(&log::value(&version.value)));
            let (event, version) = (context.event, Rc::clone(version));
            let (mixed, letter) = (true, VersionLetter(0));
            let written = WrittenVersion { version, event, author, parents, short, mixed, letter };
            self.versions.entry(key).or_default().push(written);
        }
    }

    /// Returns the full version that an operation wrote, unless it's already indexed.
    fn whole_write(&self, stamp: Stamp) -> Option<Rc<Version>> {
        let known = self.places.contains_key(&(stamp.origin, None));
        self.made.get(&stamp.origin).filter(|_| !known).cloned()
    }

    /// Finds a version's index entry.
    pub fn written(&self, key: KeyId, version: &Version) -> Option<&WrittenVersion> {
        let all = self.versions.get(&key)?;
        let place = self.places.get(&(version.origin, version.dot));
        let whole = place.and_then(|place| all.get(*place));
        let is_same = |written: &&WrittenVersion| {
            let other = &written.version;
            let is_same = other.value == version.value || version.is_left_of(other);
            other.origin == version.origin && is_same
        };
        match &version.row {
            None => whole,
            Some(_) => whole.filter(is_same).or_else(|| all.iter().find(is_same)),
        }
    }

    /// Returns a version's author. For a row merged from several writes, returns all their authors.
    pub fn author(&self, names: &Names, key: KeyId, version: &Version) -> Rc<str> {
        if let Some(written) = self.written(key, version) {
            return Rc::clone(&written.author);
        }
        let mut clients: Vec<Rc<str>> = Vec::new();
        for writer in version.writers() {
            let client = self.client(names, writer);
            if !clients.contains(&client) {
                clients.push(client);
            }
        }
        match (&version.row, clients.as_slice()) {
            (None, [only]) => Rc::clone(only),
            _ => Rc::from(log::nobody(&clients)),
        }
    }

    fn client(&self, names: &Names, origin: OpId) -> Rc<str> {
        let client = self.operations.get(&origin).map(|operation| operation.request.client);
        client
            .or(shopper_behind(origin))
            .map_or_else(|| Rc::from(log::seed_author()), |it| Rc::clone(names.client(it)))
    }

    pub(super) fn on_version(
        &mut self,
        context: &EventContext<'_>,
        key: KeyId,
        before: Option<&Rc<Record>>,
        version: &Rc<Version>,
    ) {
        self.add_version(context, key, before, version, &[]);
    }

    /// Indexes a new version. It first appears in some node's copy, and `beside` lists that copy's versions.
    fn add_version(
        &mut self,
        context: &EventContext<'_>,
        key: KeyId,
        before: Option<&Rc<Record>>,
        version: &Rc<Version>,
        beside: &[Rc<Version>],
    ) {
        let author = self.client(context.names, version.origin);
        let operation = self.operations.get(&version.origin);
        let writer = (operation.map(|one| one.request.client), context.names.clients.len());
        let parents = self.parents(key, before, version);
        let all = self.versions.entry(key).or_default();
        let ancestors: Vec<&Value> = parents
            .iter()
            .filter_map(|place| all.get(*place))
            .map(|written| &written.version.value)
            .collect();
        let short = Rc::from(short(&version.value, &ancestors));
        let version = Rc::clone(version);
        self.places.insert((version.origin, version.dot), all.len());
        self.written.insert(version.origin);
        let (event, mixed) = (context.event, false);
        let versioning = self.policy.versioning_of_copies();
        let letter =
            self.letters.entry(key).or_default().assign(versioning, &version, beside, writer);
        all.push(WrittenVersion { version, event, author, parents, short, mixed, letter });
    }

    /// Returns the versions that this one directly supersedes. Without a dot, falls back to those it
    /// overwrote.
    fn parents(&self, key: KeyId, before: Option<&Rc<Record>>, version: &Version) -> Vec<usize> {
        let all = self.versions.get(&key).map_or(&[][..], Vec::as_slice);
        if version.dot.is_none() {
            let replaced = before.into_iter().flat_map(|record| &record.siblings);
            let is_of = |sibling: &Rc<Version>| {
                let same = |one: &WrittenVersion| {
                    one.version.origin == sibling.origin && one.version.value == sibling.value
                };
                all.iter().position(same)
            };
            return replaced.filter_map(is_of).collect();
        }
        let oldest = all.len().saturating_sub(ANCESTORS_MAX);
        let ancestors: Vec<(usize, &Version)> = (oldest..)
            .zip(&all[oldest..])
            .map(|(place, written)| (place, written.version.as_ref()))
            .filter(|(_, other)| other.dot.is_some_and(|dot| version.context.contains(dot)))
            .collect();
        let is_superseded = |one: &Version| {
            let skip = self.ledger.get(one.origin).and_then(|it| it.skipped);
            // A newer version is the likelier one to have seen it.
            ancestors.iter().rev().any(|(_, other)| {
                other.origin != one.origin && other.has_seen(one)
                    || skip.is_some_and(|it| it.by == other.origin)
            })
        };
        let newest = ancestors.iter().filter(|(_, one)| !is_superseded(one));
        newest.map(|(place, _)| *place).collect()
    }
}

/// Builds a placeholder with no dot or clock, for a write that produced no version.
fn placeholder_version(origin: OpId, value: &Value, written_at: SimTime) -> Version {
    let (dot, context, timestamp_us, row) = (None, VectorClock::new(), 0, None);
    let value = value.clone();
    Version { origin, value, dot, context, timestamp_us, written_at, row }
}

/// Summarizes how a value differs from its ancestors.
fn short(value: &Value, ancestors: &[&Value]) -> String {
    let Value::Cart(items) = value else { return log::value(value) };
    let had = |item: &Rc<str>| {
        ancestors.iter().any(|value| matches!(value, Value::Cart(cart) if cart.contains(item)))
    };
    if ancestors.is_empty() {
        return log::value(value);
    }
    let added: Vec<&Rc<str>> = items.iter().filter(|item| !had(item)).collect();
    let mut removed: Vec<&Rc<str>> = Vec::new();
    for ancestor in ancestors {
        let Value::Cart(cart) = ancestor else { continue };
        for item in cart.iter() {
            if !items.contains(item) && !removed.contains(&item) {
                removed.push(item);
            }
        }
    }
    if added.is_empty() && removed.is_empty() {
        return if ancestors.len() > 1 { log::merged().to_owned() } else { log::value(value) };
    }
    let keeps_nothing = !items.is_empty() && added.len() == items.len() && !removed.is_empty();
    if keeps_nothing { log::value(value) } else { log::change(&added, &removed) }
}

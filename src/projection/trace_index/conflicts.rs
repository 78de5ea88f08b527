//! Logs new siblings, merges, rows combined from several writes, and lost updates.

use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::check::lost_updates::recent_lost_updates;
use crate::check::why::{has_received, returned_items};
use crate::checked::narrow;
use crate::depiction::{CardTone, Importance, LandmarkKind};
use crate::dynamo::clock::Actor;
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::Versioning;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::projection::clocks::clock_entry;
use crate::sim::ledger::{OpRecord, Resolution};
use crate::sim::names::Names;
use crate::text::log::{self, ConflictCause};
use crate::text::page;
use crate::text::terms::noun;
use crate::text::why::Wording;
use std::rc::Rc;

impl TraceIndex {
    /// Returns the color of a write's version, once a coordinator has made it.
    pub(crate) fn color_of(&self, write: OpId) -> Option<crate::depiction::VersionLetter> {
        let request = self.ledger.get(write)?;
        Some(self.written(request.key, request.written.as_ref()?)?.letter)
    }

    /// Returns true if the write replaced siblings.
    pub(crate) fn is_merge(&self, write: OpId) -> bool {
        self.mergers.contains(&write)
    }

    /// Notes that, from this event on, it takes the key's clocks to follow the run.
    pub(super) fn note_clocks(&mut self, key: KeyId, event: u32) {
        self.clocks_matter_from.entry(key).or_insert(event);
    }

    /// Returns true if the key had siblings, or a new epoch, within the first `happened` events.
    pub(crate) fn needs_clocks(&self, key: KeyId, happened: u32) -> bool {
        self.clocks_matter_from.get(&key).is_some_and(|event| *event < happened)
    }

    /// Logs what a node's new copy reveals when compared with its previous one: a mixed row, lost updates, new siblings
    /// or a merge.
    pub(super) fn compare(
        &mut self,
        context: &EventContext<'_>,
        (op, key, node): (Option<OpId>, KeyId, NodeId),
        before: Option<&Record>,
        record: &Record,
    ) {
        let newest = self.versions.get(&key).and_then(|all| all.last());
        if let Some(row) = newest.filter(|newest| newest.mixed && newest.event == context.event) {
            let (key, value) = (context.names.key(key), log::value(&row.version.value));
            let text = log::row_mixed(context.node(node), key, &value, &row.author);
            self.push_line(context, Importance::Outcome, text);
        }
        if Resolution::of_policy(&self.policy) != Resolution::Siblings {
            let is_kept = |item| record.values().any(|value| value.items().contains(item));
            let mut old = before.into_iter().flat_map(Record::values);
            if old.any(|it| matches!(it, Value::Text(_)) || !it.items().iter().all(is_kept)) {
                self.log_lost_updates(context, key);
            }
            return;
        }
        let skipped = before.into_iter().flat_map(|it| &it.siblings);
        if skipped.filter(|it| self.log_skipped_write(context, it.origin)).count() > 0 {
            return;
        }
        let is_new_epoch =
            |it: &Rc<Version>| it.dot.is_some_and(|it| matches!(it.actor, Actor::Node(_, 1..)));
        let (had, has) = (before.map_or(0, |before| before.siblings.len()), record.siblings.len());
        if has > 1 || record.siblings.iter().any(is_new_epoch) {
            self.note_clocks(key, context.event);
        }
        if !self.interprets {
            return;
        }
        // Siblings that some node has held together are no news when they reach another.
        let is_news = has > 1 && self.conflicts.insert((key, fingerprint(record)));
        if is_news && has > had && !record.is_deleted() {
            let text = self.conflict(context, node, key, before, record);
            self.push_landmark(context, Importance::Outcome, LandmarkKind::ConflictBorn, text);
            let subject = Subject::Siblings(node, key);
            match self.pins.repair_at(context.event) {
                Some(_) => self.pin_repair(subject, CardTone::Warning),
                None => self.pin(subject, CardTone::Warning),
            }
        }
        let merge = op.and_then(|op| self.ledger.get(op)).filter(|it| it.is_write());
        let Some(merge) = merge.filter(|it| had > 1 && has == 1 && !self.mergers.contains(&it.op))
        else {
            return;
        };
        let (op, restored) = (merge.op, returned_items(&self.ledger, merge));
        let is_own = |write| self.ledger.get(write).is_some_and(|it| it.client == merge.client);
        let wrote_all = before.is_some_and(|it| it.siblings.iter().all(|it| is_own(it.origin)));
        let previous =
            self.ledger.before(op).rfind(|it| it.client == merge.client && it.key == key);
        let needed_no_get = wrote_all && previous.is_some_and(|it| it.is_write());
        let Some(named) = self.attach_event(context, op) else { return };
        let text = match restored.is_empty() {
            true if needed_no_get => log::own_siblings_replaced(named.ask, had),
            true => log::conflict_merged(context.node(node), named.ask, narrow::<u32>(had)),
            false => log::merged_and_restored(named.ask, had, &restored),
        };
        self.mergers.insert(op);
        self.push_landmark(context, Importance::Outcome, LandmarkKind::ConflictMerged, text);
        self.pin(
            Subject::Merge(op),
            if restored.is_empty() { CardTone::Idle } else { CardTone::Warning },
        );
    }

    fn conflict(
        &self,
        context: &EventContext<'_>,
        node: NodeId,
        key: KeyId,
        before: Option<&Record>,
        record: &Record,
    ) -> String {
        let (node, name, siblings) = (context.node(node), context.names.key(key), &record.siblings);
        let ask = |op: OpId| Some(self.operations.get(&op)?.ask(context.names));
        let is_new = |version: &Version| {
            !before.iter().flat_map(|it| &it.siblings).any(|it| it.same_as(version))
        };
        // The pairs of an earlier and a later version that have just met, the latest first.
        let pairs = || {
            let all = siblings.iter().enumerate().rev();
            all.flat_map(|(at, later)| {
                siblings[..at].iter().rev().map(move |earlier| [earlier, later])
            })
            .filter(|pair| pair.iter().any(|it| is_new(it)))
        };
        let requests = || {
            pairs().filter_map(|[earlier, later]| {
                self.ledger.get(earlier.origin).zip(self.ledger.get(later.origin))
            })
        };
        let own = requests()
            .find(|(earlier, later)| earlier.client == later.client && earlier.op < later.op);
        // A writer that knew another sibling, and didn't replace it.
        let careless = own.map(|(_, later)| later).or_else(|| {
            pairs().find_map(|[earlier, later]| {
                self.ledger
                    .get(later.origin)
                    .filter(|it| has_received(&self.ledger, it, earlier.origin))
            })
        });
        let writes = || siblings.iter().filter_map(|version| self.ledger.get(version.origin));
        let twice = writes().filter(|write| write.dots().nth(1).is_some()).find(|write| {
            writes().filter(|other| other.op == write.op).count() > 1
                || writes().any(|other| other.covers(write))
        });
        let own =
            own.and_then(|(earlier, later)| self.own_conflict(earlier, later, ask(earlier.op)?));
        let mut nouns = siblings.iter().map(|version| noun(&version.value));
        let first = nouns.next().unwrap_or_default();
        let cause = match (
            twice.and_then(|it| ask(it.op)),
            careless.and_then(|it| Some((it, ask(it.op)?))),
            own,
        ) {
            (Some(ask), ..) => ConflictCause::Retry(ask),
            (_, Some((write, _)), _) if write.is_truncated => ConflictCause::Truncated,
            (.., Some(cause)) => cause,
            (_, Some((write, ask)), _) if write.context.is_empty() => ConflictCause::NoContext(ask),
            _ if self.policy.versioning == Versioning::VectorClock => ConflictCause::SharedClock,
            (_, Some((_, ask)), _) => ConflictCause::OldContext(ask),
            _ if siblings.len() == 2 && siblings[1].value.is_tombstone() => {
                return log::conflict_of_delete(node, first);
            }
            _ => {
                let noun = if nouns.all(|noun| noun == first) { first } else { "write" };
                let ordered = pairs()
                    .flat_map(|[one, other]| [[one, other], [other, one]])
                    .find_map(|pair| Some((pair, despite_counters(context.names, pair)?)));
                if let Some((pair, reason)) = ordered
                    && let [Some(older), Some(newer)] = pair.map(|it| ask(it.origin))
                {
                    return log::conflict_despite_counters(
                        [older.client, newer.client],
                        noun,
                        &reason,
                    );
                }
                ConflictCause::Unseen(noun)
            }
        };
        log::conflict(node, name, siblings.len(), cause)
    }

    /// Returns why a client's `later` write lacked the context of its own `earlier` one. `ask` is the log's name for the
    /// earlier write.
    fn own_conflict<'a>(
        &self,
        earlier: &OpRecord,
        later: &OpRecord,
        ask: log::RequestSubject<'a>,
    ) -> Option<ConflictCause<'a>> {
        let has_skipped = earlier.written.as_ref().is_some_and(|it| !it.is_contiguous());
        let is_foreign = |it: &Rc<Version>| {
            self.ledger.get(it.origin).is_none_or(|it| it.client != later.client)
        };
        let has_rival = earlier.record.iter().flat_map(|it| &it.siblings).any(is_foreign);
        let gives_context = self.operations.get(&later.op).is_some_and(|it| it.gives_context);
        if later.covers(earlier) {
            None
        } else if earlier.completed_event.is_none_or(|end| end > later.invoked_event) {
            Some(ConflictCause::Unanswered(ask))
        } else if earlier.outcome == Some(Outcome::Unknown) {
            Some(ConflictCause::Unconfirmed(ask))
        } else {
            (has_skipped && has_rival && !gives_context).then_some(ConflictCause::Skipped(ask))
        }
    }

    /// Logs the updates that a get lost by picking one of several siblings. Such siblings date from before the conflict
    /// rule was changed.
    pub(super) fn log_dropped_siblings(&mut self, context: &EventContext<'_>, get: OpId) {
        let Some(get) = self.ledger.get(get) else { return };
        let chosen = get.record.iter().flat_map(|it| &it.siblings).find(|it| it.row.is_some());
        let rule = chosen.and_then(|it| self.ledger.get(it.origin)?.resolution);
        if rule == Some(Resolution::Siblings) {
            self.log_lost_updates(context, get.key);
        }
    }

    /// Logs a saved write as lost if a version with a higher counter replaced it at this event. Returns true if it logged
    /// the loss.
    pub(super) fn log_skipped_write(&mut self, context: &EventContext<'_>, write: OpId) -> bool {
        let is_now = |it: &&OpRecord| {
            self.interprets && it.loss_by_skip().is_some_and(|it| it.event == context.event)
        };
        let Some(key) = self.ledger.get(write).filter(is_now).map(|it| it.key) else {
            return false;
        };
        let words =
            Wording { names: context.names, centers: context.centers, ledger: &self.ledger };
        let Some(text) = words.lost_by_skip(write) else { return false };
        let now = context.event..context.event + 1;
        let subject = match recent_lost_updates(&self.ledger, key, now).any(|it| it.write == write)
        {
            true => Subject::LostUpdate(write),
            false => Subject::LostWrite(write),
        };
        self.push_landmark(context, Importance::Outcome, LandmarkKind::LostWrite, text);
        self.pin(subject, CardTone::Bad);
        true
    }

    /// Logs the puts that have just dropped acknowledged items.
    pub(super) fn log_lost_updates(&mut self, context: &EventContext<'_>, key: KeyId) {
        if !self.interprets {
            return;
        }
        let words =
            Wording { names: context.names, centers: context.centers, ledger: &self.ledger };
        let now = context.event..context.event + 1;
        let updates =
            recent_lost_updates(&self.ledger, key, now).filter(|it| it.event == context.event);
        let lines: Vec<_> =
            updates.map(|it| (it.write, words.dropped(it.put, it.write, &it.items))).collect();
        for (write, dropped) in lines {
            let text = log::lost_update(&dropped);
            self.unkept.remove(&write);
            self.push_landmark(context, Importance::Outcome, LandmarkKind::LostWrite, text);
            self.pin(Subject::LostUpdate(write), CardTone::Bad);
        }
    }
}

/// Explains why two versions are siblings, if the counters alone would let the second replace the first.
pub(super) fn despite_counters(names: &Names, [older, newer]: [&Rc<Version>; 2]) -> Option<String> {
    let dots = [older.dot?, newer.dot?];
    (newer.clock().dominates(&older.clock()) && !newer.past().contains(dots[0])).then(|| {
        let [lower, higher] =
            dots.map(|it| page::clock_entry(&clock_entry(names, it.actor, it.counter)));
        log::despite_counters([&lower, &higher])
    })
}

/// Hashes a record's set of versions (FNV-1a over their operation IDs).
fn fingerprint(record: &Record) -> u64 {
    record.siblings.iter().fold(0xcbf2_9ce4_8422_2325, |hash, version| {
        (hash ^ u64::from(version.origin.0)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

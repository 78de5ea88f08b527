//! Detects and logs stale reads as they complete.

use super::{EventContext, TraceIndex};
use crate::check::findings::{Finding, check_read};
use crate::check::staleness::{Missed, missed_by};
use crate::depiction::{Importance, LandmarkKind, RequestKind};
use crate::dynamo::ids::{OpId, by_number};
use crate::dynamo::version::Version;
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::text::why::Wording;
use std::rc::Rc;

/// A read that missed an acknowledged write.
#[derive(Clone, Copy, Debug)]
pub struct Stale {
    /// The trace event of the reply to the read.
    pub event: u32,
    pub missed: Missed,
}

impl TraceIndex {
    /// Logs a read's result. If the read was stale, it also marks the read on the timeline.
    pub(super) fn on_read(&mut self, context: &EventContext<'_>, op: OpId, found: String) {
        if !self.interprets {
            return self.push_line(context, Importance::Outcome, found);
        }
        let key = self.ledger.get(op).map(|read| read.key);
        let initial = key.and_then(|key| self.seeds.get(&key)).map(|seed| &seed.value);
        let Some(missed) = missed_by(&self.ledger, op, initial) else {
            if let Some(finding) = self.judge_order(context, op, initial) {
                self.odd_reads.insert(op, finding);
            }
            return self.push_line(context, Importance::Outcome, found);
        };
        let Some((read, write)) = self.ledger.get(op).zip(self.ledger.get(missed.write)) else {
            return;
        };
        let answered = || read.told_by.iter().map(|replica| replica.holder);
        let is_newer = |other: &OpRecord| {
            other.key == read.key
                && other.is_write()
                && other.is_acknowledged()
                && other.op > write.op
        };
        // A node can get a write and still not return it, for example once its tombstone has expired.
        let got_write = |node| {
            write.was_stored_on(node, read.invoked_event)
                || write.told_by.iter().any(|replica| replica.holder == node)
        };
        let is_simple = !answered().any(got_write) && !self.ledger.before(op).any(is_newer);
        let (what, names) =
            (self.missed(context.names, missed), context.nodes(&by_number(answered().collect())));
        let words =
            Wording { names: context.names, centers: context.centers, ledger: &self.ledger };
        let mut returned = read.record.iter().flat_map(|record| &record.siblings);
        let lost_to = |kept: &Rc<Version>| {
            words.lost_tie(write.op, kept.origin).or_else(|| words.lost_as_older(write.op, kept))
        };
        let cause = match returned.find_map(lost_to) {
            Some(lost) => lost,
            None if is_simple => log::lacked_write(&names, &what, missed.before),
            None => log::missed_write(&what, missed.before),
        };
        let versions = read.record.iter().filter(|it| !it.is_deleted()).flat_map(|it| &it.siblings);
        let values = Vec::from_iter(versions.map(|version| &version.value));
        let (client, key) = (context.names.client(read.client), context.names.key(read.key));
        let is_deleted = self.ledger.before(op).any(|it| it.key == read.key && it.is_delete());
        let verdict = (is_deleted && !values.is_empty() && !read.is_partial)
            .then(|| check_read(&self.ledger, key, &self.policy, read, initial));
        let result = match verdict.flatten() {
            Some(Finding::ReturnedKey { .. }) => {
                self.revivals.insert(op);
                log::revived(client, &values)
            }
            _ => log::stale_result(client, key, &values),
        };
        let text = format!("{result} {cause}");
        self.stale.insert(op, Stale { event: context.event, missed });
        self.push_landmark(context, Importance::Outcome, LandmarkKind::StaleRead, text);
    }

    /// Describes a missed write by its author and value.
    pub fn missed(&self, names: &crate::sim::names::Names, missed: Missed) -> String {
        let Some(operation) = self.operations.get(&missed.write) else { return String::new() };
        let client = names.client(operation.request.client);
        if let Some(update) = operation.request.update() {
            return log::whose_update(client, update);
        }
        let value = self.ledger.get(missed.write).and_then(|write| write.value.as_ref());
        match (operation.kind(), value) {
            (RequestKind::Put, Some(value)) => log::whose(client, &log::quoted(value)),
            _ => log::whose(client, log::verb(operation.kind())),
        }
    }
}

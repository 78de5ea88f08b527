//! Logs the reply that a client gets.

use super::conflicts::despite_counters;
use super::lines::Named;
use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::depiction::{CardTone, Importance, RequestKind};
use crate::dynamo::ids::{OpId, by_number};
use crate::dynamo::message::{ClientReply, Outcome};
use crate::dynamo::precedence::remembered;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::version::Record;
use crate::projection::messages::outcome;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, find};
use crate::text::log;
use crate::text::terms::Terms;

impl TraceIndex {
    pub(super) fn on_answered(
        &mut self,
        context: &EventContext<'_>,
        reply: &ClientReply,
        awaited: bool,
    ) {
        let Some(named) = self.attach_event(context, reply.op) else { return };
        if !awaited {
            return self.push_line(context, Importance::Detail, log::too_late(named.ask));
        }
        if self.on_odd_update(context, reply.op).is_some() {
            return;
        }
        if named.ask.kind == RequestKind::Get && reply.outcome == Outcome::Ok {
            let record = reply.record.as_deref();
            let mut found = self.read(named.ask, record);
            if let Some(cause) = self.beyond_clocks(context, reply) {
                found = format!("{found} {cause}");
            }
            self.on_read(context, reply.op, found);
            let is_conflict = record.is_some_and(|it| it.siblings.len() > 1 && !it.is_deleted());
            if let Some(read) = self.ledger.get(reply.op).filter(|_| is_conflict) {
                self.note_clocks(read.key, context.event);
            }
            let is_problem = is_conflict && self.interprets || self.stale.contains_key(&reply.op);
            let tone = if is_problem { CardTone::Warning } else { CardTone::Idle };
            self.pin(Subject::Request(reply.op), tone);
            return self.log_dropped_siblings(context, reply.op);
        }
        let write = self.ledger.get(reply.op).filter(|op| op.is_acknowledged());
        let text = self.decided(context, reply).unwrap_or_else(|| match write {
            Some(write) => self.saved(context, write, &named),
            None => self.failed(context, reply, &named),
        });
        self.push_line(context, Importance::Outcome, text);
        self.pin_result(reply.op, reply.outcome);
        if reply.outcome == Outcome::Ok {
            self.on_acknowledged(context, reply.op);
        }
    }

    /// Returns true if a write's DW is larger than its W.
    fn waits_for_dw(&self, op: OpId) -> bool {
        self.operations
            .get(&op)
            .is_some_and(|it| it.request.needed.is_raised_by_dw(self.policy.quorum))
    }

    fn saved(&self, context: &EventContext<'_>, write: &OpRecord, named: &Named<'_>) -> String {
        let tally =
            self.operations.get(&write.op).and_then(|it| it.met_tally).unwrap_or(named.tally);
        let mut holders = by_number(write.told_by.iter().map(|replica| replica.holder).collect());
        holders.retain(|node| write.was_stored_on(*node, context.event));
        let counting = self.operations.get(&write.op).and_then(|it| it.counting);
        let by_center = counting.filter(|it| it.level.names_data_centers());
        let text = match holders[..] {
            _ if write.found_nothing => log::nothing_to_delete(named.ask),
            _ if tally.filled < tally.needed => log::ended(named.ask, outcome(Outcome::Ok), tally),
            _ if holders.len() < tally.filled.into() => log::confirmed(named.ask, tally),
            [leader, ..]
                if tally.needed == 1
                    && write.coordinator.is_some_and(|it| self.unwaiting.contains(&it)) =>
            {
                log::saved_without_followers(
                    named.ask,
                    context.node(write.coordinator.unwrap_or(leader)),
                )
            }
            _ if self.waits_for_dw(write.op) => log::saved_durably(named.ask, tally),
            _ if write.is_delete() => log::delete_saved(tally, Terms::of_policy(&self.policy)),
            [leader] if self.policy.has_leaders() => {
                log::saved_by_leader(named.ask, context.node(leader))
            }
            _ => match by_center {
                Some(it) => log::saved_by_center(
                    named.ask,
                    it.level,
                    tally.filled,
                    context.center(it.local),
                ),
                None => log::ended(named.ask, outcome(Outcome::Ok), tally),
            },
        };
        let counting_node = write.coordinator.filter(|it| it.client().is_none());
        let text = match counting_node.filter(|_| self.policy.clients_ask_replicas()) {
            Some(node) => log::with_counting_node(&text, context.node(node)),
            None => text,
        };
        write.told_by.iter().filter(|replica| replica.is_stand_in()).fold(text, |text, replica| {
            log::with_stand_in(&text, context.node(replica.holder), context.node(replica.primary))
        })
    }

    fn failed(&self, context: &EventContext<'_>, reply: &ClientReply, named: &Named<'_>) -> String {
        let operation = self.operations.get(&reply.op);
        let tally = operation.and_then(|operation| operation.final_tally).unwrap_or(named.tally);
        let has_no_leader = operation.is_some_and(|operation| operation.found_no_leader);
        match (reply.leader, reply.outcome, operation.and_then(|operation| operation.shortfall)) {
            (Some(leader), ..) => log::not_leader(named.ask, context.node(leader)),
            (_, Outcome::Unknown, _) if has_no_leader => log::no_leader(named.ask),
            (_, Outcome::Unknown, Some(Shortfall::Answers)) if self.lacks_confirmation(tally) => {
                let leader = operation.and_then(|it| it.coordinator).unwrap_or_default();
                log::term_unconfirmed(context.node(leader), named.ask)
            }
            (_, Outcome::Unknown, Some(Shortfall::Primaries { .. })) => {
                log::ended_without_primaries(named.ask, tally.filled)
            }
            (_, Outcome::Unavailable, Some(Shortfall::Primaries { .. })) => {
                log::refused_without_primaries(named.ask)
            }
            (_, Outcome::Unknown, Some(Shortfall::DataCenter { center, filled, needed })) => {
                let tally = log::Tally { filled, needed, ..tally };
                log::timed_out_in_center(named.ask, tally, context.center(center))
            }
            (_, Outcome::Unavailable, Some(Shortfall::DataCenter { center, .. })) => {
                log::refused_for_center(named.ask, context.center(center))
            }
            (_, Outcome::Unavailable, Some(Shortfall::Siblings { most })) => {
                log::refused_for_siblings(named.ask, most)
            }
            (_, Outcome::Unavailable, Some(Shortfall::MoreThanN { n, asked })) => {
                log::refused_above_n(named.ask, n, asked)
            }
            (_, Outcome::Unknown, _)
                if self.policy.has_leaders() && named.ask.kind != RequestKind::Get =>
            {
                log::uncommitted(named.ask, tally)
            }
            (_, Outcome::Unknown, Some(Shortfall::Answers)) if self.lacks_values(named) => {
                log::ended_without_values(named.ask, tally)
            }
            _ => log::ended(named.ask, outcome(reply.outcome), tally),
        }
    }

    /// Returns true if a read has fewer than R counted answers, under a policy that doesn't count "not found" as an
    /// answer.
    pub(super) fn lacks_values(&self, named: &Named<'_>) -> bool {
        let log::Tally { filled, needed, mends, .. } = named.tally;
        !self.policy.notfound_ok && named.ask.kind == RequestKind::Get && !mends && filled < needed
    }

    /// Returns true if a failed request had enough answers for its quorum, in a system with leaders. It must then have
    /// failed because the leader also needed a majority.
    pub(super) fn lacks_confirmation(&self, tally: log::Tally) -> bool {
        self.policy.has_leaders() && tally.filled >= tally.needed
    }

    /// Says what decided a read's result, if the clocks of the versions that it met would give another.
    fn beyond_clocks(&self, context: &EventContext<'_>, reply: &ClientReply) -> Option<String> {
        if self.policy.has_leaders() || !self.interprets {
            return None;
        }
        let read = self.ledger.get(reply.op)?;
        let events = self.operations.get(&reply.op)?.events.iter();
        let notes = events.filter_map(|event| match &find(context.read, *event)?.kind {
            TraceKind::Noted(_, note) => Some(note),
            _ => None,
        });
        let answers = read.answers_among(notes);
        let result = reply.record.as_ref()?;
        let Some(left_out) = remembered(self.policy.versioning, &answers, result) else {
            let siblings = || result.siblings.iter();
            let mut pairs = siblings().flat_map(|one| siblings().map(move |other| [one, other]));
            return pairs.find_map(|pair| despite_counters(context.names, pair));
        };
        Some(log::remembered_write(&log::value(&left_out.version.value), context.node(left_out.by)))
    }

    /// Describes a read's result.
    fn read(&self, ask: log::RequestSubject<'_>, record: Option<&Record>) -> String {
        let siblings = record.map_or(&[][..], |record| &record.siblings);
        let values: Vec<String> =
            siblings.iter().map(|version| log::value(&version.value)).collect();
        let mut writes = siblings.iter().filter_map(|version| self.ledger.get(version.origin));
        let found = match values.as_slice() {
            [] => log::ReadResult::Nothing,
            _ if record.is_some_and(Record::is_deleted) => match writes.any(|it| !it.is_delete()) {
                true => return log::read_expired(ask),
                false => log::ReadResult::Deleted,
            },
            [only] => log::ReadResult::One(only),
            many if !self.interprets => log::ReadResult::Several(many),
            many if self.policy.has_leaders() => return log::diverged(ask, many),
            many => log::ReadResult::Siblings(many),
        };
        log::read(ask, found)
    }
}

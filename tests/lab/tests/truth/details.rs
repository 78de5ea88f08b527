//! The longer checks of facts: copies, commands, waits, conditions, sets and counters.

use super::witness::Witness;
use crate::check::why::{Answer, Deciding, MergingFact, QueueEffect, Rule, Wait};
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{MessageKind, RequestBody};
use crate::dynamo::note::{DecisionStep, HintFate, Note, Restart};
use crate::dynamo::paxos::{Phase, writer_of};
use crate::dynamo::policy::ReadRepair;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::sim::job::JobStep;
use crate::sim::trace::TraceKind;
use crate::sim::world::Health;
use crate::time::SimDuration;

impl<'a> Witness<'a> {
    pub(super) fn value(self, write: OpId) -> Option<&'a Value> {
        if let RequestBody::Put { value, .. } = &self.run.request(write)?.ask {
            Some(value)
        } else {
            None
        }
    }

    /// Returns true if this node's answer to the read being explained differed from the read's result.
    pub(super) fn was_behind(self) -> Option<bool> {
        let (read, result) = (self.asked()?, self.run.result(self.asked()?)?);
        let mut answers = self
            .run
            .delivered(read, self.event)
            .filter(|it| it.from == self.place && it.message.kind() == MessageKind::GetReply);
        Some(answers.any(|it| it.message.record().is_none_or(|copy| !copy.same_as(result))))
    }

    pub(super) fn stands_in_later(self) -> bool {
        self.run.notes.iter().filter(|it| it.0 > self.event).any(|it| match it.2 {
            Note::Answered { replica, .. } | Note::HeardDigest { replica, .. } => {
                replica.is_stand_in() && self.place == replica.holder.into()
            }
            _ => false,
        })
    }

    pub(super) fn lacks_full_copy(self, read: OpId) -> bool {
        let asked = self
            .run
            .sent(read, self.event)
            .filter(|it| it.from == self.place && it.message.kind() == MessageKind::Get);
        let got = self
            .run
            .delivered(read, self.event)
            .filter(|it| it.to == self.place && it.message.kind() == MessageKind::GetReply);
        let has_digest =
            self.notes().any(|it| matches!(it, Note::HeardDigest { op, .. } if *op == read));
        has_digest && asked.count() > got.count()
    }

    pub(super) fn is_affected(self, command: &Command) -> Option<bool> {
        let node = self.node();
        Some(match command {
            Command::Seed(_) | Command::Fill(_) => self.copy().is_some(),
            Command::Wipe(nodes, _) | Command::Leave(nodes) => nodes.contains(&node?),
            Command::Restore(disks) => disks.nodes().contains(&node?),
            Command::Partition(_) | Command::Cut(..) => {
                let world = self.world();
                self.step.places.iter().any(|it| {
                    world.faults().blocks(*it, self.place) || world.faults().blocks(self.place, *it)
                })
            }
            Command::Skew(end, _) | Command::Drift(end, _) => *end == self.place,
            Command::Suspect(of, _) | Command::Follow(of, _) | Command::Replace(of, _) => {
                *of == node?
            }
            Command::Join(names) => names.contains(self.world().names().node(node?)),
            _ => false,
        })
    }

    pub(super) fn is_off(self, rule: Rule) -> bool {
        let world = self.world();
        let policy = &world.cluster().policy;
        match rule {
            Rule::Sloppy => !policy.uses_stand_ins(),
            Rule::Hints => !policy.hinted_handoff,
            Rule::ReadRepair => policy.read_repair == ReadRepair::None,
            Rule::AntiEntropy(_) => policy.anti_entropy.is_none(),
            Rule::KeepTombstones => policy.tombstone_grace.is_some(),
            _ => false,
        }
    }

    pub(super) fn has_received(self, from: Endpoint, kind: MessageKind) -> Option<bool> {
        if let Some(Note::Moved { to, .. }) = self.on(from).note() {
            return Some(kind == MessageKind::Transfer && self.place == (*to).into());
        }
        let is_carried =
            || self.carrier().is_some_and(|it| (it.from, it.message.kind()) == (from, kind));
        Some(
            matches!(self.note()?, Note::Stored { key, .. } if Some(*key) == self.key())
                && (from == self.place || is_carried()),
        )
    }

    /// Returns the replica for which this node kept `write`, as a stand-in or as a hint.
    pub(super) fn hint(self, write: OpId) -> Option<NodeId> {
        match *self.note()? {
            Note::Stored { op, replica, .. } if op == Some(write) && replica.is_stand_in() => {
                Some(replica.primary)
            }
            Note::Hint { op, target, fate: HintFate::Kept, .. } if op == Some(write) => {
                Some(target)
            }
            _ => None,
        }
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn confirms_deciding(self, deciding: &Deciding) -> Option<bool> {
        let (asked, step) = (self.asked(), self.note().and_then(decision).map(|it| it.1));
        let expected = || Some(self.run.request(asked?)?.condition()?.expected());
        let replied = || self.run.result(asked?)?.values().next();
        Some(match *deciding {
            Deciding::Held(ref found) => {
                self.found()? == found.as_ref() && expected()? == found.as_ref()
            }
            Deciding::Failed { expected: ref wanted, ref found } => {
                expected()? == wanted.as_ref() && self.found()? == found.as_ref() && wanted != found
            }
            Deciding::FailedOnItself => {
                matches!(step?, DecisionStep::Checks { found: Some(copy), .. } if self.run.holds(copy, asked?))
            }
            Deciding::Read(ref found) => {
                self.found()? == found.as_ref() && replied() == found.as_ref()
            }
            Deciding::BackedOff => {
                let op = self.failure()?.0;
                let mut own = self
                    .notes()
                    .filter_map(decision)
                    .filter(|it| it.0 == op && !matches!(it.1, DecisionStep::Accepts { .. }));
                matches!(own.next_back()?.1, DecisionStep::StartsOver(Restart::Overtaken(_)))
            }
            Deciding::Queued => matches!(step?, DecisionStep::Queues { .. }),
            Deciding::LeftQueue => *step? == DecisionStep::LeavesQueue,
            Deciding::RoundTrips(count) => self.rounds(asked?).count() == count,
            Deciding::OvertakenBy(other) => {
                matches!(*step?, DecisionStep::Rejected { rival, .. } if rival == other)
            }
            Deciding::Finished(put) => *step? == DecisionStep::StartsOver(Restart::Finished(put)),
            Deciding::Stopped { phase, needed } => {
                let op = self
                    .failure()
                    .map(|it| it.0)
                    .or(self.note().and_then(decision).map(|it| it.0))?;
                self.rounds(op).next_back()? == (phase, needed)
            }
            Deciding::Accepted(put) => {
                matches!(step?, DecisionStep::Accepts { update: Some(it) } if writer_of(it) == Some(put))
            }
            Deciding::FinishedBy { put, by } => self.run.sent(by, u32::MAX).any(|it| {
                it.from == self.place
                    && it.message.kind() == MessageKind::Commit
                    && it.message.record().is_some_and(|copy| writer_of(copy) == Some(put))
            }),
            Deciding::FarVote { needed, one_way } => {
                self.is_far(one_way)?
                    && self.on(self.record()?.flight()?.envelope.to).rounds(asked?).next_back()?.1
                        == needed
            }
        })
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn confirms_merging(self, fact: &MergingFact) -> Option<bool> {
        let run = self.run;
        let context = |op| {
            if let RequestBody::Put { context, .. } = &run.request(op)?.ask {
                Some(context)
            } else {
                None
            }
        };
        let knew = |op, tags: &[Dot]| {
            context(op).is_some_and(|it| !it.is_empty() && tags.iter().all(|tag| it.contains(*tag)))
        };
        Some(match *fact {
            MergingFact::Tagged { add, tag } => run
                .runs(add)
                .any(|(by, it)| self.place == by.into() && it.effect.dot() == Some(tag)),
            MergingFact::RemoveMissedTag { remove, ref seen, unseen } => {
                knew(remove, seen) && !knew(remove, &[unseen])
            }
            MergingFact::RemoveSawTags { remove, ref seen } => knew(remove, seen),
            MergingFact::BlindRemove { remove, ref seen, unseen } => {
                let Note::Applied(it) = self.note()? else { return None };
                context(remove)?.is_empty()
                    && seen.iter().all(|tag| it.effect.covers(*tag))
                    && unseen.is_none_or(|tag| !it.effect.covers(tag))
            }
            MergingFact::NothingToRemove(op) => {
                context(op)?.is_empty() && self.notes().any(|it| *it == Note::NoItem { op })
            }
            MergingFact::RanAgain { update, ref nodes, .. } => {
                nodes.len() > 1
                    && Vec::from_iter(run.runs(update).map(|it| it.0)).starts_with(nodes)
            }
            MergingFact::Amounts { earlier, ref last, total } => {
                let is_right = |&(op, amount): &(OpId, i64)| {
                    run.request(op)
                        .and_then(|it| it.update())
                        .is_some_and(|it| it.amount() == amount)
                };
                last.iter().all(is_right)
                    && last.iter().map(|it| it.1).chain(earlier).sum::<i64>() == total
                    && self.is_answer(total)
            }
            MergingFact::Sum(ref state) => {
                self.is_answer(state.counter()?.columns().map(|it| it.1.subtotal()).sum())
            }
        })
    }

    pub(super) fn is_answer(self, total: i64) -> bool {
        *self.inquiry.answer() == Answer::Values(vec![Value::Text(total.to_string().into())])
    }

    /// Returns the value that this node found when it checked a condition at this event. `Some(None)` means that the
    /// key had no value.
    pub(super) fn found(self) -> Option<Option<&'a Value>> {
        let DecisionStep::Checks { found, .. } = decision(self.note()?)?.1 else { return None };
        Some(found.as_ref().and_then(|copy| copy.values().next()))
    }

    /// Lists the round trips that this node has begun for a request.
    pub(super) fn rounds(self, request: OpId) -> impl DoubleEndedIterator<Item = (Phase, u8)> {
        self.notes().filter_map(decision).filter_map(move |(op, step)| match *step {
            DecisionStep::Begins { phase, needed: needed @ 1.., .. } if op == request => {
                Some((phase, needed))
            }
            _ => None,
        })
    }

    pub(super) fn took_extra_rounds(
        self,
        digests_differed: bool,
        repaired: &[NodeId],
    ) -> Option<bool> {
        let (Note::DigestsDiffer { op } | Note::Repairs { op, .. }) = *self.note()? else {
            return None;
        };
        let sent = |kind| self.run.sent(op, u32::MAX).filter(move |it| it.message.kind() == kind);
        Some(
            (!digests_differed || sent(MessageKind::DigestReply).next().is_some())
                && repaired
                    .iter()
                    .all(|node| sent(MessageKind::Repair).any(|it| it.to == (*node).into())),
        )
    }

    pub(super) fn has_waited(self, wait: &Wait, length: SimDuration) -> Option<bool> {
        let (record, start) =
            (self.record()?, self.at(self.run.requests[&self.asked()?].0).record()?.at);
        let began = self.at(record.cause?).record()?.at.max(start);
        let fits = match (wait, &record.kind) {
            (Wait::Message { from, kind }, TraceKind::Delivered(it)) => {
                (it.envelope.from, it.envelope.to, it.envelope.message.kind())
                    == (*from, self.place, *kind)
            }
            (Wait::Connection(to), TraceKind::NoConnection(it)) => {
                (it.from, it.to) == (self.place, *to)
            }
            (Wait::TimeOut(_), TraceKind::Fired(node, _)) => self.place == (*node).into(),
            (Wait::TimeOut(_), TraceKind::AsksAnother(it, _)) => self.has_invoked(it.op)?,
            _ => false,
        };
        Some(fits && record.at.since(began) == length)
    }

    pub(super) fn has_queued(
        self,
        waiting: u32,
        kind: MessageKind,
        effect: QueueEffect,
    ) -> Option<bool> {
        let TraceKind::Job(job, step) = &self.record()?.kind else { return None };
        let fits = match effect {
            QueueEffect::Dropped => *step == JobStep::Dropped,
            QueueEffect::Unserved => *step == JobStep::Queued,
            QueueEffect::Took(time) => self.run.history.trace().iter().any(|it| match &it.kind {
                TraceKind::Job(done, JobStep::Served) => {
                    (done.event, it.at) == (job.event, job.arrived + time)
                }
                _ => false,
            }),
        };
        Some(fits && (job.node, job.waiting, job.message_kind()) == (self.node()?, waiting, kind))
    }

    /// Returns true if this event delivers a message from this sender to another data center, exactly `one_way` after the
    /// message was sent.
    pub fn is_far(self, one_way: SimDuration) -> Option<bool> {
        let TraceKind::Delivered(flight) = &self.record()?.kind else { return None };
        Some(
            flight.envelope.from == self.place
                && self.inquiry.world().are_apart(self.place, flight.envelope.to)
                && self.step.at.since(flight.sent_at) == one_way,
        )
    }

    /// Returns true if a write's TTL has run out by this node's clock.
    pub fn has_expired(self, write: OpId) -> Option<bool> {
        let RequestBody::Put { ttl: Some(_), .. } = self.run.request(write)?.ask else {
            return None;
        };
        Some(self.notes().any(|note| match note {
            Note::Expired { writes, .. } => writes.contains(&write),
            Note::Answered { record: Some(copy), .. } => copy.lapsed_writes().any(|it| it == write),
            _ => false,
        }))
    }

    /// Returns the replica whose copy was changed at this event by the read repair of `read`, if any.
    pub fn repaired(self, read: OpId) -> Option<Replica> {
        let (Note::Stored { replica, .. }, message) = (self.note()?, &self.carrier()?.message)
        else {
            return None;
        };
        (message.kind() == MessageKind::Repair && message.op() == Some(read)).then_some(*replica)
    }

    pub fn holds_up_change(self) -> Option<bool> {
        Some(
            self.is(Health::Down)
                && self.world().cluster().view.change.as_ref()?.awaited.contains(&self.node()?),
        )
    }
}

fn decision(note: &Note) -> Option<(OpId, &DecisionStep)> {
    if let Note::Decides(op, decision) = note { Some((*op, &decision.0)) } else { None }
}

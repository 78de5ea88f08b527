//! One check for each kind of finding: waits, conditions, sets and counters.

use super::witness::Witness;
use crate::check::why::{Answer, Deciding, Finding, MergingFact, QueueEffect, Wait};
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::{MessageKind, Outcome, RequestBody};
use crate::dynamo::note::{DecisionStep, Note, Restart};
use crate::dynamo::paxos::{Phase, writer_of};
use crate::dynamo::quorum::level::Level;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::sim::job::JobStep;
use crate::sim::trace::TraceKind;
use crate::sim::world::Health;
use crate::time::SimDuration;

impl<'a> Witness<'a> {
    #[deny(clippy::wildcard_enum_match_arm)]
    #[expect(clippy::too_many_lines, reason = "a table with one arm for each kind")]
    pub fn confirms_finding(self, finding: &Finding) -> Option<bool> {
        let run = self.run;
        Some(match *finding {
            Finding::Action(ref action, ref fork_result) => {
                self.has_happened(action) && self.ends(fork_result)?
            }
            Finding::Actions(ref all) => all.iter().all(|it| self.has_happened(it)),
            Finding::OverlappingFaults(ref all) => {
                all.iter().all(|it| self.has_happened(it))
                    && self.fork()?.0 != *self.inquiry.answer()
            }
            Finding::Decided(ref deciding) => self.confirms_deciding(deciding)?,
            Finding::Merging(ref fact) => self.confirms_merging(fact)?,
            Finding::Waited { ref wait, length } => self.has_waited(wait, length)?,
            Finding::Queue { waiting, kind, effect } => self.has_queued(waiting, kind, effect)?,
            Finding::ExtraRounds { digests_differed, ref repaired } => {
                self.took_extra_rounds(digests_differed, repaired)?
            }
            Finding::ReusedCount(write) => {
                let dot = run.versions(write).next()?.dot?;
                self.stored_anywhere().any(|copy| copy.clock.contains(dot))
            }
            Finding::Drifted { write, offset_us, wait } => {
                let has_passed = |length| {
                    (0..self.step.event).any(|it| {
                        self.at(it).record().is_some_and(|it| it.kind == TraceKind::Waited(length))
                    })
                };
                self.world().clock(self.place)?.offset_us(self.step.at).abs_diff(offset_us) <= 500
                    && self.has_invoked(write).is_some()
                    && wait.is_none_or(has_passed)
            }
            Finding::Leftover => *self.note()? == Note::ServesLeftover { key: self.key()? },
            Finding::ExpiredByClock(write) => self.has_expired(write)?,
            Finding::ExpiredButKept(write) => {
                let RequestBody::Put { ttl, .. } = run.request(write)?.ask else { return None };
                self.at(run.requests[&write].0).record()?.at + ttl? < self.step.at
                    && run.holds(run.result(self.asked()?)?, write)
            }
            Finding::Detached(leader) => {
                let world = self.world();
                let [own, other] = [world.node(self.node()?)?, world.node(leader)?];
                own.leadership().is_detached()
                    && matches!(*self.note()?, Note::Detaches { leader: of, writes } if of == other.id() && writes > 0)
            }
            Finding::HiddenByExpired { older, expired } => {
                let RequestBody::Put { ttl, .. } = run.request(expired)?.ask else { return None };
                let answer = self.carrier()?;
                ttl.is_some()
                    && answer.from == self.place
                    && answer.message.record()?.to_row().standing().contains(&older)
                    && run.result(self.asked()?)?.to_row().standing().contains(&expired)
            }
            Finding::GraceOver { write, is_purged } => {
                let RequestBody::Put { ttl, .. } = run.request(write)?.ask else { return None };
                let grace = self.world().cluster().policy.tombstone_grace?;
                let has_purged =
                    matches!(self.note(), Some(Note::Purged { .. } | Note::Reaped { .. }));
                let written = self.at(run.requests[&write].0).record()?.at;
                written + ttl?.max(grace) <= self.step.at && (has_purged || !is_purged)
            }
            Finding::Unmerged { put, siblings, has_context } => {
                let RequestBody::Put { context, .. } = &run.request(put)?.ask else { return None };
                let is_left = |dot: Option<Dot>| dot.is_some_and(|it| !context.contains(it));
                let mut copies = self.at(u32::MAX).stored_anywhere();
                context.is_empty() != has_context
                    && run.outcome(put)? != Outcome::Ok
                    && copies.any(|copy| {
                        copy.siblings.iter().filter(|it| is_left(it.dot)).count() == siblings
                    })
            }
            Finding::CellsOutranked { write, winner, ref lost, ref kept } => {
                let row = run.result(self.asked()?)?.to_row();
                let own = run.versions(write).next()?.timestamp_us;
                let mut lost = lost.iter().map(|name| &row.cells()[name]);
                lost.all(|cell| cell.origin == winner && cell.timestamp_us > own)
                    && kept.iter().all(|name| row.cells()[name].origin == write)
            }
            Finding::Uncounted { needed, is_early } => {
                let world = self.world();
                let policy = &world.cluster().policy;
                let mut answers = run
                    .delivered(self.asked()?, self.event)
                    .filter(|it| it.message.kind() == MessageKind::GetReply);
                !policy.notfound_ok
                    && (policy.basic_quorum || !is_early)
                    && self.quorum(self.asked()?)? == needed
                    && answers.any(|it| it.from == self.place && it.message.record().is_none())
            }
            Finding::HintCounted => {
                run.request(self.asked()?)?.level(&self.world().cluster().policy) == Level::Any
                    && matches!(self.note()?, Note::QuorumMet { filled: 0, .. })
            }
            Finding::NothingToDelete => {
                let Note::HasRead { op, record } = self.note()? else { return None };
                *op == self.asked()? && record.as_ref().is_none_or(|it| it.is_deleted())
            }
            Finding::NotAsked => {
                self.is_replica()?
                    && !run.sent(self.asked()?, self.event).any(|it| it.to == self.place)
            }
            Finding::Unrepaired { filled, needed } => {
                let (op, had, wanted, _) = self.failure()?;
                (had, wanted) == (filled, needed)
                    && filled < needed
                    && run.sent(op, self.event).any(|it| it.message.kind() == MessageKind::Repair)
            }
            Finding::PendingReplica(needed) => {
                !self.world().node(self.node()?)?.view().is_settled()
                    && matches!(*self.note()?, Note::Coordinates { needed: own, .. } if own == needed)
            }
            Finding::FromFollower => {
                self.has_answered()? && !self.world().node(self.node()?)?.leads()
            }
            Finding::Truncated { write, other } => {
                self.seen().any(|it| run.holds(it.1, other))
                    && self.has_invoked(write)?
                    && run.policies().any(|it| it.clock_limit.is_some())
            }
            Finding::Remembered(write) => {
                let (read, result) = (self.asked()?, run.result(self.asked()?)?);
                let answers = run.sent(read, u32::MAX).filter(|it| it.from == self.place);
                let own = self.copy();
                let mut copies = answers.filter_map(|it| it.message.record()).chain(&own);
                let dots = Vec::from_iter(run.versions(write).filter_map(|it| it.dot));
                copies.any(|copy| dots.iter().any(|dot| copy.clock.contains(*dot)))
                    && run.versions(write).any(|version| {
                        !result.siblings.iter().any(|it| it.clock().descends(&version.clock()))
                    })
            }
            Finding::AheadOfLeader(leader) => {
                self.has_answered()?
                    && self.on(leader).leads()?
                    && self.on(leader).lacks(run.result(self.asked()?)?.siblings.last()?.origin)
            }
            Finding::ElectedWithout(write) => {
                matches!(self.note()?, Note::LeadsKey { .. }) && self.lacks(write)
            }
            Finding::ReadMissed { read, write } => {
                self.has_invoked(read)?
                    && run.outcome(read)? == Outcome::Ok
                    && write < read
                    && run.result(read).is_none_or(|copy| !run.holds(copy, write))
            }
            Finding::RepairedStandIn { read, primary } => {
                self.repaired(read)? == Replica { holder: self.node()?, primary }
                    && self.node()? != primary
            }
            Finding::Unnoticed { by, ref recovery } => {
                **recovery == *self.command()?
                    && self.world().can_reach(by, self.node()?)
                    && self.on(by).suspects(self.node()?)?
            }
            Finding::NotServing { has_copy, ref down } => {
                !self.is_replica()?
                    && self.copy().is_some() == has_copy
                    && down.iter().all(|it| self.on(*it).holds_up_change() == Some(true))
            }
        })
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn confirms_deciding(self, deciding: &Deciding) -> Option<bool> {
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
    fn confirms_merging(self, fact: &MergingFact) -> Option<bool> {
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

    fn is_answer(self, total: i64) -> bool {
        *self.inquiry.answer() == Answer::Values(vec![Value::Text(total.to_string().into())])
    }

    /// Returns the value that this node found when it checked a condition at this event. `Some(None)` means that the
    /// key had no value.
    fn found(self) -> Option<Option<&'a Value>> {
        let DecisionStep::Checks { found, .. } = decision(self.note()?)?.1 else { return None };
        Some(found.as_ref().and_then(|copy| copy.values().next()))
    }

    /// Lists the round trips that this node has begun for a request.
    fn rounds(self, request: OpId) -> impl DoubleEndedIterator<Item = (Phase, u8)> {
        self.notes().filter_map(decision).filter_map(move |(op, step)| match *step {
            DecisionStep::Begins { phase, needed: needed @ 1.., .. } if op == request => {
                Some((phase, needed))
            }
            _ => None,
        })
    }

    fn took_extra_rounds(self, digests_differed: bool, repaired: &[NodeId]) -> Option<bool> {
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

    fn has_waited(self, wait: &Wait, length: SimDuration) -> Option<bool> {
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

    fn has_queued(self, waiting: u32, kind: MessageKind, effect: QueueEffect) -> Option<bool> {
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
                && self.inquiry.world().names().are_apart(self.place, flight.envelope.to)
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

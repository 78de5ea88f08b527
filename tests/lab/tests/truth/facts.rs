//! One check for each kind of fact.

use super::witness::Witness;
use crate::check::why::{Fact, Obstacle};
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::{Message, MessageKind, Outcome, RequestBody};
use crate::dynamo::note::{Note, Reason};
use crate::dynamo::quorum::level::{Level, Shortfall};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::sim::trace::TraceKind;
use crate::sim::world::Health;

impl<'a> Witness<'a> {
    /// Checks the fact in one step of an explanation against the run. Returns whether it's true, or `None` if the run lacks
    /// the evidence.
    #[expect(clippy::too_many_lines, reason = "a table with one arm for each kind of fact")]
    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn confirms(self) -> Option<bool> {
        let (run, write, ever) = (self.run, self.step.write, self.at(u32::MAX));
        Some(match self.step.fact {
            Fact::Commanded(ref command) => {
                **command == *self.command()? && self.is_affected(command)?
            }
            Fact::Without(rule) => self.is_off(rule),
            Fact::OverlappingFaults => {
                self.step.proof.is_none() && self.step.is_background()
                    || self.fork()?.0 != *self.inquiry.answer()
            }

            Fact::Wrote(op) => self.has_invoked(op)? && self.value(op).is_some(),
            Fact::NeverWritten => self.stored_anywhere().next().is_none(),
            Fact::Removed(op) => {
                let kept = self.value(op)?.items();
                self.seen()
                    .flat_map(|it| it.1.values())
                    .flat_map(Value::items)
                    .any(|item| !kept.contains(item))
            }
            Fact::Merged(op) => self.seen().any(|(_, copy)| {
                copy.siblings.len() > 1
                    && run.versions(op).any(|it| copy.siblings.iter().all(|old| it.has_seen(old)))
            }),
            Fact::Clocked(op) => ever.coordinated().any(|it| it.op == op),
            Fact::Concurrent { write, other } => {
                self.has_invoked(write)?
                    && run.versions(write).any(|it| {
                        run.request(other).is_none()
                            || run.versions(other).any(|old| !it.has_seen(old))
                    })
            }
            Fact::FalseConflict => {
                let mut copies =
                    ever.stored_anywhere().chain(self.asked().and_then(|op| run.result(op)));
                copies
                    .any(|it| it.siblings.iter().any(|a| it.siblings.iter().any(|b| a.has_seen(b))))
            }
            Fact::Unseen { put, write, ref items } => {
                let [own, other] = [self.value(put)?, self.value(write)?].map(|it| match it {
                    Value::Text(text) => std::slice::from_ref(text),
                    Value::Tombstone | Value::Cart(_) | Value::Row(_) => it.items(),
                });
                let mut reads = self.seen().filter(|(op, _)| self.value(*op).is_none());
                self.has_invoked(put)?
                    && items.iter().all(|it| other.contains(it) && !own.contains(it))
                    && !reads.any(|(_, copy)| copy.siblings.iter().any(|it| it.origin == write))
            }
            Fact::OlderTimestamp { write, winner } => {
                let stamps = |op| run.versions(op).map(|it| it.timestamp_us);
                let is_counter = run.request(write)?.update().is_some();
                (is_counter
                    || stamps(winner).max().is_none_or(|high| stamps(write).any(|low| low <= high)))
                    && self.has_kept(winner)
            }
            Fact::Overwritten { write, winner } => write != winner && self.has_kept(winner),
            Fact::OwnTimestamp(op) => {
                self.has_invoked(op)?
                    && matches!(
                        run.request(op)?.ask,
                        RequestBody::Put { timestamp_us: Some(_), .. }
                    )
            }
            Fact::TtlRanOut { write, .. } => self.has_expired(write)?,
            Fact::CellsCombined => {
                let shown = self.asked().and_then(|op| run.result(op)).into_iter();
                shown
                    .chain(ever.stored_anywhere())
                    .flat_map(|it| &it.siblings)
                    .any(|it| it.standing().len() > 1 && self.has_invoked(it.origin) == Some(true))
            }
            Fact::Retried(op) => run.versions(op).any(|a| run.versions(op).any(|b| a.dot != b.dot)),
            Fact::Unacknowledged(op) => self.has_invoked(op)? && run.outcome(op)? != Outcome::Ok,

            Fact::Acknowledged { write, needed } => {
                let (decider, named) =
                    (self.decider(write)?, &self.inquiry.ledger().get(write)?.told_by);
                run.outcome(write)? == Outcome::Ok
                    && self.quorum(write)? == needed
                    && named.iter().all(|it| decider.has_heard(write, it.holder.into()))
            }
            Fact::Stored { needed } => {
                self.has_answered()?
                    && self.has_stored(self.asked()?)
                    && self.quorum(self.asked()?)? == needed
            }
            Fact::Confirmed { needed } => {
                self.has_answered()? && self.quorum(self.asked()?)? == needed
            }
            Fact::Answered { needed, ref behind } => {
                self.has_answered()?
                    && self.quorum(self.asked()?)? == needed
                    && behind.iter().all(|node| self.on(*node).was_behind() == Some(true))
            }
            Fact::NoOverlap { r, w, n } => {
                let is_missed = |(op, _): (&OpId, _)| {
                    self.value(*op).is_some()
                        && self.quorum(*op) == Some(w)
                        && self.inquiry.write() == Some(*op)
                };
                self.has_answered()?
                    && self.quorum(self.asked()?)? == r
                    && run.policies().any(|it| it.quorum.n == n)
                    && run.requests.iter().any(is_missed)
            }
            Fact::TooFew { op, filled, needed, shortfall } => {
                self.failure()? == (op, filled, needed, shortfall)
                    && (shortfall != Shortfall::Answers
                        || filled < needed
                        || self.lacks_full_copy(op))
            }
            Fact::TooFewStandIns { op, needed } => {
                self.failure()? == (op, 0, needed, Shortfall::Answers)
                    && self.world().cluster().policy.uses_stand_ins()
            }
            Fact::NoReply(op) => {
                self.has_invoked(op)? && run.endings.get(&op).is_none_or(|it| it.2.is_none())
            }
            Fact::ReadBefore(op) => {
                self.has_invoked(op)?
                    && run.outcome(op)? == Outcome::Ok
                    && run.endings[&op].0 < run.requests[&self.asked()?].0
            }
            Fact::KeptAnyway => self.has_stored(write?) && run.outcome(write?)? == Outcome::Unknown,
            Fact::LateHints => {
                let request = self.coordinated().find(|it| Some(it.op) == write)?;
                request.level(&self.world().cluster().policy) == Level::Any
                    && self.hint(write?).is_some()
            }
            Fact::Distant { op, one_way } => {
                self.is_far(one_way)? && self.record()?.flight()?.envelope.message.op() == Some(op)
            }
            Fact::Relayed { relay, .. } => {
                let sent = &self.at(self.event + 1).record()?.flight()?.envelope;
                sent.to == relay && relay == self.place && matches!(sent.message, Message::Relay(_))
            }

            Fact::Unreached { peer, cargo, obstacle } => {
                self.is_unreached(peer, cargo, obstacle)?
            }
            Fact::Received { from, kind } => self.has_received(from, kind)?,
            Fact::Suspected(peer) => self.suspects(peer)?,
            Fact::NotSent => {
                self.lacks(write?)
                    && !run
                        .sent(write?, self.world().trace_length() - 1)
                        .any(|it| it.to == self.place && it.message.kind() == MessageKind::Put)
            }
            Fact::PassedOn => {
                let (Note::Forgot { key, .. } | Note::HintDelivered { key, .. }) = self.note()?
                else {
                    return None;
                };
                *key == self.key()?
            }
            Fact::Ignored => {
                self.lacks(write?)
                    && run.delivered(write?, self.event).any(|it| it.to == self.place)
            }
            Fact::Hinted { ref targets } => {
                self.hint(write?).is_some_and(|target| targets.contains(&target))
            }
            Fact::HintDropped { target, fate } => {
                let Note::Hint { target: of, fate: how, key, .. } = *self.note()? else {
                    return None;
                };
                (of, how, key) == (target, fate, self.key()?)
            }
            Fact::HintWaits { target } => {
                self.world().node(self.node()?)?.store().kept_for().any(|it| it == target)
            }
            Fact::OldHint { from, write } => {
                self.has_received(from, MessageKind::Handoff)? && !self.lacks(write)
            }
            Fact::Repaired(read) => !self.repaired(read)?.is_stand_in(),
            Fact::Purged => {
                let (Note::Purged { key } | Note::Reaped { key, .. }) = self.note()? else {
                    return None;
                };
                *key == self.key()?
            }
            Fact::Survived => {
                self.carrier()?.from == self.place
                    && !self.carrier()?.message.record()?.has_tombstone()
            }

            Fact::FewerThanN(n) => self.is_replica()? && self.replicas()?.len() < n.into(),
            Fact::NotReplica => !self.is_replica()?,
            Fact::NewReplica => !self.is_replica()? && self.event > run.requests[&write?].0,
            Fact::EmptyStandIn => !self.has_stored(write?) && self.stands_in_later(),
            Fact::Placement => {
                ever.is_replica()?
                    && !ever.world().cluster().view.ring.is_fixed(self.inquiry.key()?)
            }
            Fact::FixedList => {
                ever.is_replica()? && ever.world().cluster().view.ring.is_fixed(self.inquiry.key()?)
            }
            Fact::FullCopies => ever.world().cluster().view.ring.has_full_replicas(),
            Fact::Unmoved => {
                let change = run.history.trace().iter().rfind(|it| {
                    self.at(it.number).command().is_some_and(Command::changes_members)
                })?;
                self.is_replica()?
                    && self.at(change.number.saturating_sub(1)).replicas()? == self.replicas()?
            }
            Fact::ChangeUnderWay => self.is_replica()? && !self.world().cluster().view.is_settled(),
            Fact::ChangeWaits => self.holds_up_change()?,

            Fact::NotLeader => {
                self.failure().is_some()
                    && !self.leads()?
                    && self.world().cluster().policy.has_leaders()
            }
            Fact::LeaderOut(obstacle) => {
                self.is(if obstacle == Obstacle::Paused { Health::Paused } else { Health::Down })
                    && self.leads()?
            }
            Fact::FromLeader { .. } => {
                // It may have stepped down while its answer traveled.
                let mut open = run.requests[&self.asked()?].0..=self.event;
                self.has_answered()?
                    && (self.has_led() || open.any(|event| self.at(event).has_led()))
            }
            Fact::FromFollower { leader } => {
                self.has_answered()? && self.place != leader.into() && self.on(leader).has_led()
            }
            Fact::Elected { old } => {
                matches!(self.note()?, Note::LeadsKey { .. }) && self.on(old).has_led()
            }
            Fact::Unconfirmed => run
                .sent(self.failure()?.0, self.event)
                .any(|it| it.from == self.place && it.message.kind() == MessageKind::Confirm),
            Fact::Withheld => {
                self.world().node(self.node()?)?.store().unacknowledged().withholds(self.key()?)
            }
            Fact::PromotedWithout(write) => {
                matches!(self.command()?, Command::Promote(..))
                    && self.leads()?
                    && self.lacks(write)
            }
            Fact::Unfenced { old } => {
                *self.command()? == Command::Promote(self.node()?, false) && self.on(old).leads()?
            }
            Fact::StoppedWaiting => {
                let is_short = match self.step.reason() {
                    Some(Reason::Heard(roll)) => roll.present.len() < roll.needed.into(),
                    _ => true,
                };
                *self.note()? == Note::SemiSync { is_on: false }
                    && is_short
                    && (self.event != self.step.event || self.reason_holds())
            }
            Fact::WaitedInVain(write) => self
                .decider(write)?
                .notes()
                .any(|it| *it == Note::SettlesFor { op: write, needed: 1 }),
            Fact::Refilled { leader } => {
                self.has_received(leader.into(), MessageKind::LeaderAnnounce)?
            }
            Fact::TwoLeaders => {
                self.step.places.len() > 1
                    && ever.coordinated().any(|it| Some(it.key.id) == self.key())
            }
            Fact::Deferred => {
                self.lacks(write?)
                    && ever.notes().any(|it| matches!(it, Note::Defers { op, .. } if *op == write))
            }

            Fact::Action(ref action, ref fork_result) => {
                self.has_happened(action) && self.ends(fork_result)?
            }
            Fact::Actions(ref all) => all.iter().all(|it| self.has_happened(it)),
            Fact::OverlappingActions(ref all) => {
                all.iter().all(|it| self.has_happened(it))
                    && self.fork()?.0 != *self.inquiry.answer()
            }
            Fact::Decided(ref deciding) => self.confirms_deciding(deciding)?,
            Fact::Merging(ref fact) => self.confirms_merging(fact)?,
            Fact::Waited { ref wait, length } => self.has_waited(wait, length)?,
            Fact::Queue { waiting, kind, effect } => self.has_queued(waiting, kind, effect)?,
            Fact::ExtraRounds { digests_differed, ref repaired } => {
                self.took_extra_rounds(digests_differed, repaired)?
            }
            Fact::ReusedCount(write) => {
                let dot = run.versions(write).next()?.dot?;
                self.stored_anywhere().any(|copy| copy.clock.contains(dot))
            }
            Fact::Drifted { write, offset_us, wait } => {
                let has_passed = |length| {
                    (0..self.step.event).any(|it| {
                        self.at(it).record().is_some_and(|it| it.kind == TraceKind::Waited(length))
                    })
                };
                self.world().clock(self.place)?.offset_us(self.step.at).abs_diff(offset_us) <= 500
                    && self.has_invoked(write).is_some()
                    && wait.is_none_or(has_passed)
            }
            Fact::Leftover => *self.note()? == Note::ServesLeftover { key: self.key()? },
            Fact::ExpiredByClock(write) => self.has_expired(write)?,
            Fact::ExpiredButKept(write) => {
                let RequestBody::Put { ttl, .. } = run.request(write)?.ask else { return None };
                self.at(run.requests[&write].0).record()?.at + ttl? < self.step.at
                    && run.holds(run.result(self.asked()?)?, write)
            }
            Fact::Detached(leader) => {
                let world = self.world();
                let [own, other] = [world.node(self.node()?)?, world.node(leader)?];
                own.leadership().is_detached()
                    && matches!(*self.note()?, Note::Detaches { leader: of, writes } if of == other.id() && writes > 0)
            }
            Fact::HiddenByExpired { older, expired } => {
                let RequestBody::Put { ttl, .. } = run.request(expired)?.ask else { return None };
                let answer = self.carrier()?;
                ttl.is_some()
                    && answer.from == self.place
                    && answer.message.record()?.to_row().standing().contains(&older)
                    && run.result(self.asked()?)?.to_row().standing().contains(&expired)
            }
            Fact::GraceOver { write, is_purged } => {
                let RequestBody::Put { ttl, .. } = run.request(write)?.ask else { return None };
                let grace = self.world().cluster().policy.tombstone_grace?;
                let has_purged =
                    matches!(self.note(), Some(Note::Purged { .. } | Note::Reaped { .. }));
                let written = self.at(run.requests[&write].0).record()?.at;
                written + ttl?.max(grace) <= self.step.at && (has_purged || !is_purged)
            }
            Fact::Unmerged { put, siblings, has_context } => {
                let RequestBody::Put { context, .. } = &run.request(put)?.ask else { return None };
                let is_left = |dot: Option<Dot>| dot.is_some_and(|it| !context.contains(it));
                let mut copies = self.at(u32::MAX).stored_anywhere();
                context.is_empty() != has_context
                    && run.outcome(put)? != Outcome::Ok
                    && copies.any(|copy| {
                        copy.siblings.iter().filter(|it| is_left(it.dot)).count() == siblings
                    })
            }
            Fact::CellsOutranked { write, winner, ref lost, ref kept } => {
                let row = run.result(self.asked()?)?.to_row();
                let own = run.versions(write).next()?.timestamp_us;
                let mut lost = lost.iter().map(|name| &row.cells()[name]);
                lost.all(|cell| cell.origin == winner && cell.timestamp_us > own)
                    && kept.iter().all(|name| row.cells()[name].origin == write)
            }
            Fact::Uncounted { needed, is_early } => {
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
            Fact::HintCounted => {
                run.request(self.asked()?)?.level(&self.world().cluster().policy) == Level::Any
                    && matches!(self.note()?, Note::QuorumMet { filled: 0, .. })
            }
            Fact::NothingToDelete => {
                let Note::HasRead { op, record } = self.note()? else { return None };
                *op == self.asked()? && record.as_ref().is_none_or(|it| it.is_deleted())
            }
            Fact::NotAsked => {
                self.is_replica()?
                    && !run.sent(self.asked()?, self.event).any(|it| it.to == self.place)
            }
            Fact::Unrepaired { filled, needed } => {
                let (op, had, wanted, _) = self.failure()?;
                (had, wanted) == (filled, needed)
                    && filled < needed
                    && run.sent(op, self.event).any(|it| it.message.kind() == MessageKind::Repair)
            }
            Fact::PendingReplica(needed) => {
                !self.world().node(self.node()?)?.view().is_settled()
                    && matches!(*self.note()?, Note::Coordinates { needed: own, .. } if own == needed)
            }
            Fact::FromCurrentFollower => {
                self.has_answered()? && !self.world().node(self.node()?)?.leads()
            }
            Fact::Truncated { write, other } => {
                self.seen().any(|it| run.holds(it.1, other))
                    && self.has_invoked(write)?
                    && run.policies().any(|it| it.clock_limit.is_some())
            }
            Fact::Remembered(write) => {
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
            Fact::AheadOfLeader(leader) => {
                self.has_answered()?
                    && self.on(leader).leads()?
                    && self.on(leader).lacks(run.result(self.asked()?)?.siblings.last()?.origin)
            }
            Fact::ElectedWithout(write) => {
                matches!(self.note()?, Note::LeadsKey { .. }) && self.lacks(write)
            }
            Fact::ReadMissed { read, write } => {
                self.has_invoked(read)?
                    && run.outcome(read)? == Outcome::Ok
                    && write < read
                    && run.result(read).is_none_or(|copy| !run.holds(copy, write))
            }
            Fact::RepairedStandIn { read, primary } => {
                self.repaired(read)? == Replica { holder: self.node()?, primary }
                    && self.node()? != primary
            }
            Fact::Unnoticed { by, ref recovery } => {
                **recovery == *self.command()?
                    && self.world().can_reach(by, self.node()?)
                    && self.on(by).suspects(self.node()?)?
            }
            Fact::NotServing { has_copy, ref down } => {
                !self.is_replica()?
                    && self.copy().is_some() == has_copy
                    && down.iter().all(|it| self.on(*it).holds_up_change() == Some(true))
            }
        })
    }
}

//! A request's quorum as its coordinator reported it: what it needs, and which nodes have counted.

use super::{Coordinated, RequestView};
use crate::check::findings::Finding;
use crate::depiction::{CardTone, QuorumResult, ReplicaAnswer, RequestKind, RequestOutcome};
use crate::dynamo::ids::{ClientId, KeyId, NodeId, OpId};
use crate::dynamo::message::Part;
use crate::dynamo::note::Note;
use crate::dynamo::paxos::Phase;
use crate::dynamo::quorum::plan::Replica;
use crate::projection::pieces::slots;
use crate::projection::trace_index::TraceIndex;
use crate::sim::world::World;
use crate::text::page::pieces as words;
use crate::time::SimTime;
use std::ops::Range;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QuorumProgress {
    pub op: OpId,
    pub key: KeyId,
    pub client: ClientId,
    /// The kind of request. A delete that reads first counts as a get until it writes.
    pub kind: RequestKind,
    pub phase: Option<Phase>,
    pub coordinator: Option<NodeId>,
    pub needed: u8,
    /// Whether `needed` equals the R or W setting. DW or a change of members can make it higher.
    pub is_setting: bool,
    pub filled: u8,
    pub counted: Vec<Replica>,
    pub conditions: Vec<Condition>,
    pub result: QuorumResult,
    /// The anomaly found in a finished read, other than staleness.
    pub verdict: Option<Finding>,
    /// The stand-ins that were asked, without those that stayed silent.
    pub stand_ins: Vec<Replica>,
    /// The period from the coordinator's start to its time-out. Set only while it's waiting.
    pub wait: Option<Range<SimTime>>,
}

impl QuorumProgress {
    pub(crate) const fn tone(&self) -> CardTone {
        if self.verdict.is_some() { CardTone::Warning } else { slots::tone(self.result) }
    }
}

/// One condition that the quorum must meet, drawn as one row of slots.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Condition {
    /// The condition's label. Set only if the quorum has several conditions.
    pub name: Option<Rc<str>>,
    pub needed: u8,
    /// The nodes that counted, in order of arrival. A Riak node with two of the key's partitions can be here twice.
    pub counted: Vec<NodeId>,
}

impl Coordinated {
    /// Updates the list of replicas counted toward the quorum, based on the coordinator's `note`. Call this before `filled`
    /// changes.
    pub(super) fn follow_count(&mut self, note: &Note) {
        if self.met != RequestOutcome::Pending {
            return;
        }
        match note {
            Note::Answered { replica, filled, .. }
            | Note::HeardDigest { replica, filled, .. }
            | Note::Mended { replica, filled, .. }
                if *filled > self.filled =>
            {
                self.in_quorum.push(*replica);
            }
            Note::GoesOn { kept, .. } => self.in_quorum.retain(|it| kept.contains(it)),
            Note::DigestsDiffer { .. } => self.in_quorum.clear(),
            Note::Repairs { replicas, current: Some(_), .. } => {
                self.in_quorum.retain(|it| !replicas.contains(it));
            }
            _ => {}
        }
    }
}

impl RequestView<'_> {
    pub(crate) fn quorum(&self, index: &TraceIndex, world: &World) -> QuorumProgress {
        let policy = &world.cluster().policy;
        let attempt = self.deciding_attempt();
        let request = attempt.and_then(|it| it.request.as_ref()).unwrap_or(&self.operation.request);
        let required = request.required(policy);
        let needed = match attempt {
            Some(attempt) => attempt.needed,
            None if self.ended == RequestOutcome::Pending => required.answers,
            None => 0,
        };
        let kind = attempt.map_or(self.operation.kind(), |it| it.kind(self.operation.kind()));
        let counted = attempt.map_or(&[][..], |it| &it.in_quorum);
        let phase = attempt.and_then(|it| it.phase);
        let mut conditions = self.by_data_center(world, counted);
        if conditions.len() < 2 || phase.is_some() {
            conditions = vec![Condition::of(None, needed, counted, &|_| true)];
        }
        if required.primaries > 0 && needed > 0 {
            let [all, own] = words::condition_names(kind);
            conditions[0].name = Some(all.into());
            let is_primary = |it: &Replica| !it.is_stand_in();
            conditions.push(Condition::of(Some(own), required.primaries, counted, &is_primary));
        }
        let asked = attempt.iter().flat_map(|it| &it.asked);
        let heard = asked.filter(|it| it.answer != ReplicaAnswer::Silent).map(|it| it.replica);
        QuorumProgress {
            op: request.op,
            key: request.key.id,
            client: request.client,
            kind,
            phase,
            coordinator: attempt.map(|it| it.node),
            needed,
            is_setting: !index.is_transaction(request.op)
                && needed == request.counts_by(policy).count(request.level(policy)),
            filled: attempt.map_or(0, |it| it.filled.min(needed)),
            counted: counted.to_vec(),
            conditions,
            result: self.result(index, attempt),
            verdict: index
                .odd_read(request.op)
                .filter(|_| self.ended == RequestOutcome::Ok)
                .cloned(),
            stand_ins: heard.filter(|it| it.is_stand_in()).collect(),
            wait: attempt.and_then(|it| self.wait(world, it)),
        }
    }

    /// Returns the first of the request's attempts that met its quorum, or the latest attempt if none did.
    fn deciding_attempt(&self) -> Option<&Coordinated> {
        let mut attempts = self.coordinations.iter().filter(|it| it.part != Part::ReadsBack);
        let is_final =
            |it: &&Coordinated| it.met == RequestOutcome::Ok && it.part != Part::ReadsFirst;
        attempts.clone().find(is_final).or_else(|| attempts.next_back())
    }

    fn by_data_center(&self, world: &World, counted: &[Replica]) -> Vec<Condition> {
        let Some((counting, all)) =
            self.operation.counting.zip(world.cluster().data_centers.as_ref())
        else {
            return Vec::new();
        };
        let condition = |center| {
            let needed = counting.needed_in(center).filter(|needed| *needed > 0)?;
            let is_there = |it: &Replica| all.center_of(it.holder) == center;
            Some(Condition::of(Some(all.name(center)), needed, counted, &is_there))
        };
        (0..=all.last()).filter_map(condition).collect()
    }

    fn wait(&self, world: &World, attempt: &Coordinated) -> Option<Range<SimTime>> {
        if attempt.met != RequestOutcome::Pending || world.cluster().manual {
            return None;
        }
        let work = world.node(attempt.node)?.work().get(&self.operation.request.op)?;
        Some(attempt.began..work.deadline)
    }

    fn result(&self, index: &TraceIndex, attempt: Option<&Coordinated>) -> QuorumResult {
        let reported = attempt.map_or(RequestOutcome::Pending, |it| it.met);
        match (self.ended, reported) {
            (RequestOutcome::Pending, RequestOutcome::Ok) => QuorumResult::Met,
            (RequestOutcome::Unknown, RequestOutcome::Ok) => QuorumResult::NoReply,
            (RequestOutcome::Unavailable, _) if self.gave_up => QuorumResult::NoConnection,
            (RequestOutcome::Pending, outcome) | (outcome, _) => match outcome {
                RequestOutcome::Pending => QuorumResult::Waiting,
                RequestOutcome::Ok => self.success(index, attempt),
                RequestOutcome::Unknown => QuorumResult::TimedOut,
                RequestOutcome::Unavailable => QuorumResult::Refused,
                RequestOutcome::NotLeader => QuorumResult::NotLeader,
                RequestOutcome::Refused => QuorumResult::ConditionFailed,
            },
        }
    }

    fn success(&self, index: &TraceIndex, attempt: Option<&Coordinated>) -> QuorumResult {
        let op = self.operation.request.op;
        let record = index.ledger.get(op);
        let is_hinted = record.is_some_and(|it| !it.hinted.is_empty());
        match self.operation.kind() {
            RequestKind::Get if index.stale.contains_key(&op) => QuorumResult::Stale,
            RequestKind::Get => {
                let copy = record.and_then(|it| it.record.as_ref()).filter(|it| !it.is_deleted());
                let count = copy.map_or(0, |it| it.siblings.len());
                QuorumResult::Found(if index.interprets { count } else { count.min(1) })
            }
            _ if is_hinted && attempt.is_some_and(|it| it.in_quorum.is_empty()) => {
                QuorumResult::OnlyHinted
            }
            RequestKind::Delete => QuorumResult::Deleted,
            RequestKind::Put | RequestKind::Add | RequestKind::Remove | RequestKind::Increment => {
                QuorumResult::Saved
            }
        }
    }
}

impl Condition {
    fn of(
        name: Option<&str>,
        needed: u8,
        counted: &[Replica],
        takes: &dyn Fn(&Replica) -> bool,
    ) -> Self {
        let taken = counted.iter().filter(|it| takes(it)).take(needed.into());
        Self { name: name.map(Rc::from), needed, counted: taken.map(|it| it.holder).collect() }
    }
}

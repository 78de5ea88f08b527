//! The request inspector. Reconstructs a request's path, replica responses and quorum progress from the trace
//! up to the cursor.

mod announcement;
mod copies;
mod decisions;
mod quorum;

pub(super) use quorum::{Condition, QuorumProgress};

use super::messages::outcome;
use super::path::RequestPath;
use super::ring::color;
use super::trace_index::{RequestRecord, TraceIndex};
use super::waits;
use crate::checked::{narrow, saturate};
use crate::depiction::conditions::Undecided;
use crate::depiction::{
    AskedPart, CoordinationPanel, Counted, Gauge, ReplicaAnswer, ReplicaProgress, RequestEnding,
    RequestKind, RequestOutcome, RequestPanel, Unheard,
};
use crate::dynamo::ids::{ClientId, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Part};
use crate::dynamo::note::{Note, Reason};
use crate::dynamo::paxos::Phase;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// A replica that the coordinator contacted.
struct AskedNode {
    replica: Replica,
    /// One-based position in the preference list, on the ring that the request uses.
    place: Option<usize>,
    at: SimTime,
    answer: ReplicaAnswer,
    counts: bool,
    is_late: bool,
}

/// One coordinator's progress on a request. All counts are as the node reported them.
struct Coordinated {
    node: NodeId,
    part: Part,
    primaries: Rc<[NodeId]>,
    needed: u8,
    filled: u8,
    counted: Counted,
    /// The outcome as the coordinator sees it.
    met: RequestOutcome,
    asked: Vec<AskedNode>,
    phase: Option<Phase>,
    /// Whether a put only reads, because its condition failed.
    only_reads: bool,
    /// The request, with the settings that the coordinator fixed for it at the start. `None` if the coordinator refused
    /// it.
    request: Option<Rc<ClientRequest>>,
    began: SimTime,
    /// The replicas that `filled` counts. The list stops changing once the outcome is known.
    in_quorum: Vec<Replica>,
    seemed_up: Option<u8>,
    /// The replicas that the coordinator suspected when it began. `None` once the ring has changed.
    suspected: Option<Vec<NodeId>>,
}

/// A request's current or past coordinator.
#[derive(Clone, Debug)]
pub struct Coordinator {
    pub op: OpId,
    pub node: NodeId,
    pub client: ClientId,
    pub gauge: Gauge,
    /// How many nodes the coordinator believed were up. Set only if it refused the request because too few were.
    pub seemed_up: Option<u8>,
}

impl Coordinator {
    /// Returns the request's latest coordinator.
    pub fn of(index: &TraceIndex, trace: &[TraceEvent], op: OpId) -> Option<Self> {
        let request_view = RequestView::of(index, trace, Some(op.0))?;
        let is_it = request_view.operation.request.op == op;
        request_view.coordinators().into_iter().next().filter(|_| is_it)
    }
}

/// A request's state at the cursor.
pub struct RequestView<'a> {
    operation: &'a RequestRecord,
    path: RequestPath,
    coordinations: Vec<Coordinated>,
    /// Replicas whose versions the request changed.
    stored: Vec<Replica>,
    /// The outcome as the client sees it.
    ended: RequestOutcome,
    gave_up: bool,
    found_no_leader: bool,
    undecided: Option<Undecided>,
    completed: Option<SimTime>,
}

impl<'a> RequestView<'a> {
    /// Reconstructs the chosen request, falling back to the newest one.
    pub fn of(index: &'a TraceIndex, trace: &[TraceEvent], chosen: Option<u32>) -> Option<Self> {
        let happened = |operation: &&RequestRecord| find(trace, operation.event).is_some();
        let chosen = chosen.and_then(|op| index.operations.get(&OpId(op))).filter(happened);
        let operation = chosen.or_else(|| index.operations.values().rev().find(happened))?;
        let mut request_view = Self {
            operation,
            path: RequestPath::default(),
            coordinations: Vec::new(),
            stored: Vec::new(),
            ended: RequestOutcome::Pending,
            gave_up: false,
            found_no_leader: false,
            undecided: None,
            completed: None,
        };
        for event in &operation.events {
            let Some(event) = find(trace, *event) else { break };
            request_view.take(event);
        }
        if request_view
            .coordinations
            .last()
            .is_some_and(|last| last.phase.is_some() && last.counted == Counted::Answers)
        {
            let is_outvoted = operation.is_outvoted(trace);
            request_view.undecided = Some(match operation.shortfall {
                Some(Shortfall::Commit) => Undecided::Uncommitted,
                _ if is_outvoted => Undecided::Outvoted,
                _ => Undecided::NoMajority,
            });
        }
        Some(request_view)
    }

    /// Returns the coordinators of the request `shown`, even if it has finished. Also lists every other node that is
    /// coordinating a request, with its newest one.
    pub fn all_coordinators(
        index: &TraceIndex,
        world: &World,
        trace: &[TraceEvent],
        shown: Option<&RequestView<'_>>,
    ) -> Vec<Coordinator> {
        let mut found = shown.map_or_else(Vec::new, RequestView::coordinators);
        for host in world.hosts() {
            let node = host.node.id();
            if found.iter().any(|other| other.node == node) {
                continue;
            }
            let open = host.node.work().keys().copied().chain(host.node.undecided());
            let newest = open.filter(|op| index.operations.contains_key(op)).max();
            let request_view = newest.and_then(|op| RequestView::of(index, trace, Some(op.0)));
            let own = request_view.iter().flat_map(RequestView::coordinators);
            found.extend(own.filter(|other| other.node == node));
        }
        found
    }

    /// Returns true if the request ended unacknowledged, and the user has given another command since.
    pub(super) fn is_old_failure(&self, index: &TraceIndex, trace: &[TraceEvent]) -> bool {
        let failure =
            index.ledger.get(self.operation.request.op).filter(|it| !it.is_acknowledged());
        let Some(end) = failure.and_then(|it| it.completed_event) else { return false };
        let mut later = trace.iter().rev().take_while(|event| event.number > end);
        later.any(|event| matches!(event.kind, TraceKind::Commanded(_)))
    }

    /// Returns this request's coordinators, newest first.
    fn coordinators(&self) -> Vec<Coordinator> {
        let newest_first = self.coordinations.iter().rev();
        let coordinator = |one: &Coordinated| {
            let kind = one.kind(self.operation.kind());
            let Coordinated { node, needed, filled, met, phase, .. } = *one;
            let gauge = Gauge { kind, needed, filled, outcome: met, phase };
            Coordinator {
                op: self.operation.request.op,
                node,
                client: self.operation.request.client,
                gauge,
                seemed_up: one.seemed_up,
            }
        };
        newest_first.map(coordinator).collect()
    }

    fn take(&mut self, event: &TraceEvent) {
        self.path.take(event);
        match &event.kind {
            TraceKind::Noted(node, note) => self.take_note(event, *node, note),
            TraceKind::Answered(_, reply, true) => {
                self.ended = outcome(reply.outcome);
                self.completed = Some(event.at);
            }
            TraceKind::GaveUp(_, _, how) => {
                self.ended = outcome(*how);
                self.gave_up = true;
                self.completed = Some(event.at);
            }
            _ => {}
        }
    }

    fn take_note(&mut self, event: &TraceEvent, node: NodeId, note: &Note) {
        let at = event.at;
        match note {
            Note::Decides(_, decision) => self.take_decision(at, node, &decision.0),
            Note::Coordinates { part, plan, primaries, needed, writes, request } => {
                self.coordinations.retain(|one| one.node != node || one.phase.is_none());
                let mut begun = Coordinated::new(node, *part, *needed);
                begun.request = Some(Rc::clone(request));
                begun.began = at;
                begun.only_reads = writes.is_none();
                begun.primaries = Rc::clone(primaries);
                begun.suspected = Some(copies::suspected(event));
                begun.ask(plan, at);
                self.coordinations.push(begun);
            }
            Note::QuorumFailed { outcome: how, filled, needed, shortfall, .. } => {
                if self.by(node).is_none_or(|one| one.met != RequestOutcome::Pending) {
                    self.coordinations.push(Coordinated::new(node, Part::Request, *needed));
                }
                if let Some(one) = self.by(node) {
                    (one.met, one.filled, one.needed) = (outcome(*how), *filled, *needed);
                    one.in_quorum.truncate((*filled).into());
                    if let Some(Reason::Believed(call)) = event.reason.as_deref() {
                        one.seemed_up = Some(saturate(call.present.len()))
                            .filter(|up| call.needed == *needed && up < needed);
                    }
                    if *shortfall == Shortfall::Commit {
                        one.phase = Some(Phase::Commit);
                    }
                }
            }
            Note::NoTerm { .. } => self.found_no_leader = true,
            Note::Stored { replica, before, record, .. } => {
                if !before.as_ref().is_some_and(|it| copies::only_clock_differs(it, record)) {
                    self.stored.push(*replica);
                }
            }
            _ => {
                let kind = self.operation.kind();
                let Self { coordinations, stored, .. } = self;
                let own = coordinations.iter_mut().rev().find(|one| one.node == node);
                if let Some(one) = own {
                    let is_read = one.kind(kind) == RequestKind::Get;
                    one.follow_count(note);
                    one.take(at, note, is_read, stored);
                }
            }
        }
    }

    /// Returns this node's latest attempt to coordinate the request.
    fn by(&mut self, node: NodeId) -> Option<&mut Coordinated> {
        self.coordinations.iter_mut().rev().find(|one| one.node == node)
    }

    pub fn panel(&self, world: &World) -> RequestPanel {
        let names = world.names();
        let request = &self.operation.request;
        RequestPanel {
            op: request.op.0,
            kind: self.operation.kind(),
            client: Rc::clone(names.client(request.client)),
            key: Rc::clone(names.key(request.key.id)),
            path: self.path.chains(world),
            coordinations: self
                .coordinations
                .iter()
                .map(|one| one.panel(world, self.operation, &self.stored))
                .collect(),
            outcome: self.ended,
            ending: self.ending(),
            waits: waits::of_request(world, request.op),
            invoked: self.operation.invoked,
            completed: self.completed,
            stale: None,
        }
    }

    fn ending(&self) -> RequestEnding {
        let last = self.coordinations.last();
        let is_met = self.coordinations.iter().any(|one| one.met == RequestOutcome::Ok);
        match (self.ended, self.gave_up) {
            (RequestOutcome::Unavailable, true) => RequestEnding::NoConnection,
            (RequestOutcome::Unknown, true) if is_met => RequestEnding::AnswerMissed,
            (RequestOutcome::Unknown, true) => RequestEnding::NoAnswer,
            (RequestOutcome::Unknown, false) if self.found_no_leader => RequestEnding::NoLeader,
            (RequestOutcome::Unknown, false) if self.undecided.is_some() => {
                self.undecided.map_or(RequestEnding::TooFew, RequestEnding::Undecided)
            }
            (RequestOutcome::Unknown, false) => match last.map(|one| (one.part, one.counted)) {
                Some((Part::ReadsFirst, _)) => RequestEnding::NotRead,
                Some((_, Counted::Holders)) => RequestEnding::NotMended,
                _ => RequestEnding::TooFew,
            },
            _ => RequestEnding::Plain,
        }
    }
}

impl Coordinated {
    fn new(node: NodeId, part: Part, needed: u8) -> Self {
        Self {
            node,
            part,
            primaries: Rc::default(),
            needed,
            filled: 0,
            counted: Counted::Answers,
            met: RequestOutcome::Pending,
            asked: Vec::new(),
            phase: None,
            only_reads: false,
            request: None,
            began: SimTime::ZERO,
            in_quorum: Vec::new(),
            seemed_up: None,
            suspected: None,
        }
    }

    /// Returns the request kind of this phase, given the kind of the `whole` request. For example, a delete's read phases
    /// count as gets.
    fn kind(&self, whole: RequestKind) -> RequestKind {
        if self.part.is_read_of_delete() || self.only_reads { RequestKind::Get } else { whole }
    }

    fn ask(&mut self, replicas: &[Replica], at: SimTime) {
        for replica in replicas {
            self.asked.push(AskedNode {
                replica: *replica,
                place: place(&self.primaries, *replica),
                at,
                answer: ReplicaAnswer::Awaited,
                counts: true,
                is_late: false,
            });
        }
    }

    fn take(&mut self, at: SimTime, note: &Note, is_read: bool, stored: &[Replica]) {
        match note {
            Note::GoesOn { asked, primaries, kept, filled, needed, .. } => {
                (self.filled, self.needed) = (*filled, *needed);
                self.counted = Counted::Answers;
                (self.primaries, self.suspected) = (Rc::clone(primaries), None);
                self.asked.retain(|one| kept.contains(&one.replica));
                for one in &mut self.asked {
                    one.place = place(primaries, one.replica);
                }
                self.ask(asked, at);
            }
            Note::SettlesFor { needed, .. } => self.needed = *needed,
            Note::AsksStandIn { replica, .. } => self.ask(&[*replica], at),
            Note::Answered { replica, record, counts, filled, .. } => {
                self.filled = *filled;
                let siblings = record.as_ref().map_or(0, |record| record.siblings.len());
                let siblings = narrow::<u32>(siblings);
                self.answer(*replica, *counts, |asked| {
                    let after = at.since(asked).as_us();
                    if is_read {
                        ReplicaAnswer::Sent(siblings, after)
                    } else if stored.contains(replica) {
                        ReplicaAnswer::Stored(after)
                    } else {
                        ReplicaAnswer::KeptItsOwn(after)
                    }
                });
            }
            Note::HeardDigest { replica, counts, filled, .. } => {
                self.filled = *filled;
                self.answer(*replica, *counts, |asked| {
                    ReplicaAnswer::Digest(at.since(asked).as_us())
                });
            }
            Note::DigestsDiffer { .. } => {
                self.filled = 0;
                for asked in
                    self.asked.iter_mut().filter(|asked| asked.answer != ReplicaAnswer::Silent)
                {
                    (asked.at, asked.answer, asked.counts) = (at, ReplicaAnswer::Awaited, true);
                }
            }
            Note::Refused { replica, .. } => {
                self.answer(*replica, true, |_| ReplicaAnswer::Refused)
            }
            Note::WaitsNoMore { replicas, .. } => {
                for replica in replicas.iter() {
                    self.answer(*replica, true, |_| ReplicaAnswer::Silent);
                }
            }
            Note::Silent { replica, .. } => self.answer(*replica, true, |_| ReplicaAnswer::Silent),
            Note::Repairs { current: Some(current), .. } => {
                (self.filled, self.counted) = (*current, Counted::Holders);
            }
            Note::Mended { filled, .. } => self.filled = *filled,
            Note::QuorumMet { filled, .. } => {
                (self.met, self.filled) = (RequestOutcome::Ok, *filled)
            }
            Note::HasRead { .. } | Note::HasReadBack { .. } => self.met = RequestOutcome::Ok,
            _ => {}
        }
    }

    fn answer(
        &mut self,
        replica: Replica,
        counts: bool,
        answer: impl Fn(SimTime) -> ReplicaAnswer,
    ) {
        let is_open = |one: &&mut AskedNode| {
            one.replica == replica
                && matches!(one.answer, ReplicaAnswer::Awaited | ReplicaAnswer::Silent)
        };
        if let Some(asked) = self.asked.iter_mut().find(is_open) {
            asked.answer = answer(asked.at);
            asked.counts = counts;
            asked.is_late = self.met == RequestOutcome::Ok
                && !matches!(asked.answer, ReplicaAnswer::Silent | ReplicaAnswer::Refused);
        }
    }

    fn panel(
        &self,
        world: &World,
        operation: &RequestRecord,
        stored: &[Replica],
    ) -> CoordinationPanel {
        let names = world.names();
        let (op, key) = (operation.request.op, operation.request.key);
        let n = world.cluster().policy.quorum.n;
        let now = world.cluster().view.ring.primaries(key, n);
        let work = world.node(self.node).and_then(|node| node.work().get(&op));
        let decides = world.node(self.node).is_some_and(|node| node.transaction(op).is_some());
        let works = decides || work.is_some_and(|work| work.part == self.part);
        let forgotten = self.met == RequestOutcome::Pending && !works;
        let row = |asked: &AskedNode| {
            let Replica { holder, primary } = asked.replica;
            // A transaction's notes don't list the primaries.
            let listed = asked.place.or_else(|| self.phase.and(place(&now, asked.replica)));
            let part = match listed {
                _ if holder != primary => AskedPart::StandsInFor(Rc::clone(names.node(primary))),
                _ if holder == self.node => AskedPart::OwnCopy,
                Some(place) => AskedPart::Replica {
                    place: saturate(place),
                    still: now.get(place - 1) == Some(&holder),
                },
                None => AskedPart::Change,
            };
            let node = Rc::clone(names.node(holder));
            let AskedNode { answer, counts, is_late, .. } = *asked;
            // A transaction that times out stops listening, without a note for each replica.
            let has_given_up = self.phase.is_some() && self.met == RequestOutcome::Unknown;
            let done =
                if stored.contains(&asked.replica) { Unheard::Stored } else { Unheard::Unchanged };
            let answer = match answer {
                ReplicaAnswer::Awaited if has_given_up => ReplicaAnswer::Silent,
                ReplicaAnswer::Awaited if forgotten => ReplicaAnswer::Unheard(done),
                other => other,
            };
            ReplicaProgress {
                id: holder.0,
                node,
                color: color(holder),
                part,
                answer,
                counts,
                is_late,
            }
        };
        let named =
            |(node, why): (NodeId, _)| (node.0, Rc::clone(names.node(node)), color(node), why);
        CoordinationPanel {
            node: Rc::clone(names.node(self.node)),
            color: color(self.node),
            part: self.part,
            kind: self.kind(operation.kind()),
            needed: self.needed,
            filled: self.filled,
            counted: self.counted,
            outcome: self.met,
            forgotten,
            replicas: self.asked.iter().map(row).collect(),
            skipped: self.skipped().map(named).collect(),
            phase: self.phase,
        }
    }
}

/// Returns a replica's one-based position in the preference list.
fn place(primaries: &[NodeId], replica: Replica) -> Option<usize> {
    primaries.iter().position(|node| *node == replica.primary).map(|place| place + 1)
}

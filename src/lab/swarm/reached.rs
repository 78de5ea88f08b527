//! Availability invariants, which compare each outcome with what the cluster could have done:
//!
//! - *reached*: a request doesn't end as unknown under good conditions. That means its entry node and
//!   coordinators stay up, W (or R) planned replicas stay reachable, no message between them is lost or late,
//!   membership is stable, and the client waits out all time-outs. A request for a leader also needs a
//!   reachable majority and no competing term.
//! - *refused*: a request reported as unavailable is never stored.
//! - *connected*: a client that picks its own coordinator tries every node before giving up with nothing
//!   sent. For a write in a single-leader cluster, it tries every leader.

use super::observer::{CheckResult, Violation};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::message::{
    ClientRequest, Envelope, Message, MessageKind, Outcome, Part, RequestBody,
};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{HintHolder, Policy, ReadContacts, ReadRepair, Topology};
use crate::dynamo::quorum::level::{Needed, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::job::{Job, JobStep};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::{Health, World};
use crate::time::{SimDuration, SimTime};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A coordinator's target replicas, its required reply count, and whether it is still in the read phase.
#[derive(Clone, Debug)]
struct Plan {
    replicas: Vec<Replica>,
    needed: u8,
    reads: bool,
}

/// A request awaiting a reply.
#[derive(Clone, Debug)]
struct Open {
    request: Rc<ClientRequest>,
    asked: Vec<NodeId>,
    /// Whether the command named the coordinator.
    is_named: bool,
    /// Whether a node refused the request because too many replicas were suspected.
    is_refused: bool,
    /// Whether a replica timed out during a read phase.
    has_read_slowly: bool,
    /// Whether a coordinator's queue dropped or delayed its own write.
    is_stored_late: bool,
    /// Each coordinator's plan.
    plans: BTreeMap<NodeId, Plan>,
    /// The nodes that accepted the forwarded request. They may still be waiting for a term.
    takers: BTreeSet<NodeId>,
    /// How many times the request was forwarded.
    forwards: u64,
    /// Each relay, with a replica that gets the write only through it.
    relays: Vec<(NodeId, NodeId)>,
    /// The nodes that were down or paused at any point during the request.
    failed: BTreeSet<NodeId>,
    /// Endpoint pairs that were partitioned at any point, in either direction.
    cut: BTreeSet<(Endpoint, Endpoint)>,
    /// Endpoint pairs where one of the request's messages was lost, held or slow.
    troubled: BTreeSet<(Endpoint, Endpoint)>,
    /// The number of terms started for its key during the request.
    terms: u32,
    is_deposed: bool,
}

/// The checker's state.
#[derive(Clone, Debug, Default)]
pub struct Reached {
    open: BTreeMap<OpId, Open>,
    refused: BTreeSet<OpId>,
    stored: BTreeSet<OpId>,
    /// Whether the latest invocation named its coordinator.
    is_named: bool,
    /// Whether the membership or N has changed.
    changed: bool,
    /// The initial N. Changing it changes each key's replicas.
    n: u8,
    /// Whether messages may be duplicated, so that one request can get two replies.
    duplicates: bool,
}

impl Reached {
    pub fn new(duplicates: bool, n: u8) -> Self {
        Self { duplicates, n, ..Self::default() }
    }

    pub const fn first_n(&self) -> u8 {
        self.n
    }

    /// Returns true if a duplicated request was both refused and stored.
    pub fn stored_refused_write(&self) -> bool {
        self.duplicates && !self.refused.is_disjoint(&self.stored)
    }

    /// Checks the events since the last call.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> CheckResult {
        for event in news {
            match &event.kind {
                TraceKind::Commanded(command) => {
                    if let Command::Invoke(invocation) = command.as_ref() {
                        self.is_named = invocation.via.is_some();
                    }
                    self.duplicates |= doubles(command);
                }
                TraceKind::Invoked(request, node) => {
                    let open = Open::new(request, *node, self.is_named);
                    self.open.insert(request.op, open);
                }
                _ => {}
            }
        }
        // Faults only change at a step, so sampling after each step catches them all.
        for open in self.open.values_mut() {
            open.look_at(world);
        }
        for event in news {
            self.read_event(event, world)?;
        }
        Ok(())
    }

    fn read_event(&mut self, event: &TraceEvent, world: &World) -> CheckResult {
        match &event.kind {
            TraceKind::Commanded(command) => {
                self.changed |= matches!(
                    **command,
                    Command::Join(_) | Command::Leave(_) | Command::Replace(..)
                );
                self.changed |= world.cluster().policy.quorum.n != self.n;
            }
            TraceKind::AsksAnother(request, node) => {
                if let Some(open) = self.open.get_mut(&request.op) {
                    open.asked.push(*node);
                }
            }
            TraceKind::Sent(flight) => {
                let soon = quick(&world.cluster().policy);
                let is_quick = |ends: SimTime| ends.since(flight.sent_at) <= soon;
                if flight.drop_reason.is_some() || !flight.ends_at.is_some_and(is_quick) {
                    self.trouble(&flight.envelope);
                }
                let Envelope { from, message, .. } = &flight.envelope;
                if let (Endpoint::Node(taker), Message::ForwardAck { op, .. }) = (from, message)
                    && let Some(open) = self.open.get_mut(op)
                {
                    open.takers.insert(*taker);
                }
            }
            TraceKind::Lost(flight, _) | TraceKind::Handled(flight, _) => {
                self.trouble(&flight.envelope);
            }
            TraceKind::Job(job, step) => self.read_job(job, *step == JobStep::Dropped, world),
            TraceKind::Noted(node, note) => return self.read_note(*node, note),
            TraceKind::Answered(client, reply, true) => {
                return self.ended(*client, reply.op, reply.outcome, event.at, world);
            }
            TraceKind::GaveUp(client, op, outcome) => {
                let view = &world.cluster().view;
                let serving = world.hosts().iter().map(|host| host.node.as_ref());
                let serving = serving.filter(|node| view.serves(node.id()));
                // Writes go to the single leader, if there is one.
                let (leaders, others): (Vec<_>, Vec<_>) = serving.partition(|node| node.leads());
                let is_early = |open: &Open| {
                    let meant = match open.writes() && !leaders.is_empty() {
                        true => leaders,
                        false => [leaders, others].concat(),
                    };
                    let is_near = |node: NodeId| {
                        !world.names().are_apart(Endpoint::Client(*client), node.into())
                    };
                    let is_left = |node: NodeId| is_near(node) && !open.asked.contains(&node);
                    !open.is_named && meant.iter().any(|node| is_left(node.id()))
                };
                let is_unsent = *outcome == Outcome::Unavailable && !self.changed;
                if is_unsent && self.open.get(op).is_some_and(is_early) {
                    let detail = format!("{op} gave up before trying every node");
                    return Err(Violation::new("connected", detail));
                }
                return self.ended(*client, *op, *outcome, event.at, world);
            }
            _ => {}
        }
        Ok(())
    }

    /// Counts the time in a queue toward a message's latency.
    fn read_job(&mut self, job: &Job, is_dropped: bool, world: &World) {
        let sent_at = job.flight().map_or(job.arrived, |flight| flight.sent_at);
        if is_dropped || world.now().since(sent_at) > quick(&world.cluster().policy) {
            match (job.flight(), job.op().and_then(|op| self.open.get_mut(&op))) {
                (Some(flight), _) => self.trouble(&flight.envelope),
                (None, open) => open.into_iter().for_each(|it| it.is_stored_late = true),
            }
        }
    }

    /// Records a lost or late message against its request. Leadership messages count against all requests for
    /// the key.
    fn trouble(&mut self, envelope: &Envelope) {
        let message = &envelope.message;
        let is_of_lead = matches!(
            message.kind(),
            MessageKind::TakeOver
                | MessageKind::Promise
                | MessageKind::CatchUp
                | MessageKind::CatchUpAck
        );
        for (op, open) in &mut self.open {
            if message.op() == Some(*op) || (is_of_lead && message.key() == Some(open.request.key))
            {
                open.trouble(envelope.from, envelope.to);
            }
        }
    }

    fn read_note(&mut self, node: NodeId, note: &Note) -> CheckResult {
        match note {
            Note::TakesOver { key, .. } | Note::Deposed { key, .. } | Note::BeginsAnew { key } => {
                let began = matches!(note, Note::TakesOver { .. });
                for open in self.open.values_mut().filter(|open| open.request.key.id == *key) {
                    open.terms += u32::from(began);
                    open.is_deposed |= !began;
                }
            }
            // The client doesn't wait for a delete's read-back.
            Note::Coordinates { part: Part::ReadsBack, .. } => {}
            Note::Coordinates { request, part, plan, needed, .. } => {
                if let Some(open) = self.open.get_mut(&request.op) {
                    let is_get = matches!(request.ask, RequestBody::Get { .. });
                    let reads = is_get || *part == Part::ReadsFirst;
                    let plan = Plan { replicas: plan.to_vec(), needed: *needed, reads };
                    open.plans.insert(node, plan);
                    // A request keeps the quorum that it began with, even if the cluster's changes.
                    Rc::make_mut(&mut open.request).quorum = request.quorum;
                }
            }
            Note::Relays { op, relay, others } if *relay != node => {
                if let Some(open) = self.open.get_mut(op) {
                    open.relays.extend(others.iter().map(|other| (*relay, *other)));
                }
            }
            Note::Forwards { op, .. } => {
                if let Some(open) = self.open.get_mut(op) {
                    open.forwards += 1;
                }
            }
            Note::QuorumFailed { op, .. } | Note::NoTerm { op } => {
                if let Some(open) = self.open.get_mut(op) {
                    open.is_refused |= !open.is_begun();
                }
            }
            Note::Silent { op, .. } => {
                if let Some(open) = self.open.get_mut(op) {
                    open.has_read_slowly |= open.plans.get(&node).is_some_and(|plan| plan.reads);
                }
            }
            Note::Stored { record, .. } => {
                for op in record.siblings.iter().map(|version| version.origin) {
                    self.stored.insert(op);
                    if self.refused.contains(&op) && !self.duplicates {
                        return Err(Violation::new("refused", format!("{op} is stored on {node}")));
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn ended(
        &mut self,
        client: ClientId,
        op: OpId,
        outcome: Outcome,
        at: SimTime,
        world: &World,
    ) -> CheckResult {
        let waiting = world.hosts().iter().flat_map(|host| host.jobs.iter());
        waiting.for_each(|job| self.read_job(job, false, world));
        let Some(open) = self.open.remove(&op) else { return Ok(()) };
        let policy = &world.cluster().policy;
        match outcome {
            Outcome::Unknown if !self.changed && !self.duplicates => {
                let could = open.could_be_done(client, at, world, policy);
                could.map_or(Ok(()), |why| Err(Violation::new("reached", format!("{op}: {why}"))))
            }
            Outcome::Unavailable | Outcome::NotLeader => {
                self.refused.insert(op);
                if self.stored.contains(&op) && !self.duplicates {
                    return Err(Violation::new("refused", format!("{op} was stored before")));
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

impl Open {
    fn new(request: &Rc<ClientRequest>, asked: NodeId, is_named: bool) -> Self {
        Self {
            request: Rc::clone(request),
            asked: vec![asked],
            is_named,
            is_refused: false,
            has_read_slowly: false,
            is_stored_late: false,
            plans: BTreeMap::new(),
            takers: BTreeSet::new(),
            forwards: 0,
            relays: Vec::new(),
            failed: BTreeSet::new(),
            cut: BTreeSet::new(),
            troubled: BTreeSet::new(),
            terms: 0,
            is_deposed: false,
        }
    }

    fn trouble(&mut self, from: Endpoint, to: Endpoint) {
        self.troubled.insert((from.min(to), from.max(to)));
    }

    /// Returns true if a coordinator has started the operation. A delete that was forwarded after its initial
    /// read hasn't started yet.
    fn is_begun(&self) -> bool {
        let only_reads = self.plans.values().all(|plan| plan.reads);
        let is_between = self.writes() && self.forwards > 0 && only_reads;
        !self.plans.is_empty() && !is_between
    }

    fn writes(&self) -> bool {
        matches!(self.request.ask, RequestBody::Put { .. })
    }

    fn look_at(&mut self, world: &World) {
        let down = world.hosts().iter().filter(|host| host.health != Health::Up);
        self.failed.extend(down.map(|host| host.node.id()));
        for cut in &world.faults().cuts {
            let pairs = cut.from.iter().flat_map(|from| cut.to.iter().map(move |to| (*from, *to)));
            self.cut.extend(pairs.map(|(from, to)| (from.min(to), from.max(to))));
        }
    }

    /// Returns true if both endpoints stayed up and connected, and their messages arrived on time.
    fn is_good(&self, one: Endpoint, other: Endpoint) -> bool {
        let is_up = |end: Endpoint| match end {
            Endpoint::Node(node) => !self.failed.contains(&node),
            Endpoint::Client(_) => true,
        };
        let pair = (one.min(other), one.max(other));
        is_up(one) && is_up(other) && !self.cut.contains(&pair) && !self.troubled.contains(&pair)
    }

    /// Returns true if a coordinator and a replica could talk, and any relay between them worked.
    fn reaches(&self, by: Endpoint, replica: NodeId) -> bool {
        let mut relays = self.relays.iter().filter(|(_, to)| *to == replica);
        self.is_good(by, replica.into())
            && relays.all(|(relay, _)| {
                self.is_good(by, (*relay).into()) && self.is_good((*relay).into(), replica.into())
            })
    }

    /// Returns false if a digest read can't get its full copy. Once it has asked all replicas, none is left to
    /// replace the one that should send it.
    fn gets_copy(&self, by: Endpoint, plan: &Plan, policy: &Policy) -> bool {
        let needs_first =
            plan.reads && policy.digest_reads && policy.read_contacts == ReadContacts::All;
        !needs_first || plan.replicas.first().is_some_and(|first| self.reaches(by, first.holder))
    }

    /// Returns an explanation if the request should have succeeded.
    fn could_be_done(
        &self,
        client: ClientId,
        at: SimTime,
        world: &World,
        policy: &Policy,
    ) -> Option<String> {
        // Skip single-leader clusters: there may be no leader, and followers may ignore writes.
        let has_one_leader = policy.topology == Topology::SingleLeader;
        if has_one_leader || self.is_refused || self.is_stored_late || self.asked.len() > 1 {
            return None;
        }
        let entry = self.asked[0];
        let (client, entry_end) = (Endpoint::Client(client), Endpoint::Node(entry));
        if !self.is_good(client, entry_end) || !outwaits(policy, self.forwards) {
            return None;
        }
        let is_get = !self.writes();
        // A time-out in a delete's read phase uses up time that its write needs.
        let leaves_time = policy.request_timeout.as_us() >= 2 * policy.replica_timeout.as_us();
        if !is_get && self.has_read_slowly && !leaves_time {
            return None;
        }
        let n = policy.quorum.n;
        let required = self.request.required(policy);
        // A delete's initial read uses the cluster's R, regardless of the request's level.
        let reading = if is_get { required } else { Required::of_read(Needed::default(), policy) };
        let primaries = world.cluster().view.ring.primaries(self.request.key, n);
        let is_led =
            policy.topology == Topology::LeaderPerPartition && self.request.is_for_leader(policy);
        // If the request needs a leader, this node must reach a majority.
        let is_backed = |by: Endpoint| {
            let good = |node: &&NodeId| self.is_good(by, Endpoint::Node(**node));
            !is_led || primaries.iter().filter(good).count() > primaries.len() / 2
        };
        // A node waiting for its term owns the request even before it coordinates.
        let is_lost = self.takers.iter().any(|taker| self.failed.contains(taker));
        if is_led && (is_lost || self.is_deposed || self.terms > 1) {
            return None;
        }
        let reads = is_get || self.plans.values().any(|plan| plan.reads);
        if reads && !policy.notfound_ok {
            // "Not found" doesn't count as an answer under this policy.
            return None;
        }
        if self.plans.is_empty() {
            // No node coordinated it. That is a violation if enough primaries were reachable.
            let good =
                primaries.iter().filter(|node| self.is_good(entry_end, Endpoint::Node(**node)));
            let all_talk = primaries.iter().all(|one| {
                let others = primaries.iter().filter(|other| *other != one);
                others.clone().all(|other| {
                    let bad = self.failed.contains(one) || self.failed.contains(other);
                    bad || self.is_good(Endpoint::Node(*one), Endpoint::Node(*other))
                })
            });
            let least = required.answers.max(required.primaries).max(reading.primaries);
            let enough = good.count() >= usize::from(least) && is_backed(entry_end);
            return (enough && all_talk)
                .then(|| format!("timed out at {at:?}: sent to {entry} but never coordinated"));
        }
        let needs_all = is_get && policy.read_repair == ReadRepair::Blocking
            || self.request.level(policy).names_data_centers();
        let counts = |plan: &Plan, replica: &Replica| {
            plan.reads
                || policy.hints_count
                || policy.hint_holder == HintHolder::Coordinator
                || !replica.is_stand_in()
        };
        let all_could = self.plans.iter().all(|(node, plan)| {
            let by = Endpoint::Node(*node);
            let is_good = |replica: &&Replica| self.reaches(by, replica.holder);
            let replicas = &plan.replicas;
            let good = replicas.iter().filter(|it| counts(plan, it)).filter(is_good).count();
            let whole = !needs_all || replicas.iter().filter(is_good).count() == replicas.len();
            let told = self.is_good(client, by) && self.is_good(entry_end, by);
            let primaries = replicas.iter().filter(|replica| !replica.is_stand_in());
            let least_primaries = if plan.reads { reading } else { required }.primaries;
            let has_primaries = primaries.filter(is_good).count() >= usize::from(least_primaries);
            let has_enough = good >= usize::from(plan.needed) && self.gets_copy(by, plan, policy);
            told && whole && has_primaries && has_enough && is_backed(by)
        });
        all_could.then(|| format!("timed out at {at:?} despite a viable plan: {:?}", self.plans))
    }
}

/// Returns true if the command can cause duplicate messages.
fn doubles(command: &Command) -> bool {
    match command {
        Command::Network(network) => network.duplicate.of > 0,
        Command::Link(LinkRule { effect: LinkEffect::Travel(travel), .. }) => {
            travel.duplicate.is_some_and(|share| share.of > 0)
        }
        Command::Handle(_, Handling::Duplicate) => true,
        _ => false,
    }
}

/// Returns the highest latency that can't cause a time-out. A read may take three round trips (digests, full
/// copies, repair), and each must fit in the replica time-out.
fn quick(policy: &Policy) -> SimDuration {
    let request = policy.request_timeout.as_us() / 8;
    SimDuration::from_us(request.min(policy.replica_timeout.as_us() / 2))
}

/// Returns true if the forwarding hops fit within the client time-out, which is twice the request time-out.
fn outwaits(policy: &Policy, forwards: u64) -> bool {
    let each = policy.connect_timeout().max(policy.replica_timeout).as_us();
    forwards * each <= policy.request_timeout.as_us() / 2
}

//! Availability invariants, which compare each outcome with what the cluster could have done:
//!
//! - *reached*: a request doesn't end as unknown under good conditions. That means its entry node and
//!   coordinators stay up, W (or R) planned replicas stay reachable, no message between them is lost or late,
//!   membership is stable, and the client waits out all time-outs. A request for a leader also needs a
//!   reachable majority and no competing term. Paxos needs a reachable majority in each phase, and no rival.
//! - *refused*: a request reported as unavailable is never stored.
//! - *connected*: a client that picks its own coordinator tries every node before giving up with nothing
//!   sent. For a write in a single-leader cluster, it tries every leader.

mod open;

use super::{CheckResult, Violation};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::message::{Envelope, Message, MessageKind, Outcome, Part, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::job::{Job, JobStep};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use open::{Open, Plan};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The state of the availability checker, which compares each request's outcome with what the cluster could have done.
#[derive(Clone, Debug, Default)]
pub struct Reached {
    open: BTreeMap<OpId, Open>,
    refused: BTreeSet<OpId>,
    stored: BTreeSet<OpId>,
    /// Whether the latest request's command chose its coordinator explicitly.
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
                // A leader's term is on its disk.
                if let Command::Wipe(nodes, _) = &**command {
                    for open in self.open.values_mut() {
                        open.is_deposed |= nodes.iter().any(|node| open.plans.contains_key(node));
                    }
                }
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
            TraceKind::Job(job, step) => {
                self.read_job(job, matches!(step, JobStep::Dropped | JobStep::Wiped), world)
            }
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
                    let is_near =
                        |node: NodeId| !world.are_apart(Endpoint::Client(*client), node.into());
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

    /// Records a problem with the job's request if a node's queue dropped the job or made it late. Time in the queue counts
    /// toward a message's latency.
    fn read_job(&mut self, job: &Job, is_dropped: bool, world: &World) {
        let sent_at = job.flight().map_or(job.arrived, |flight| flight.sent_at);
        if is_dropped || world.now().since(sent_at) > quick(&world.cluster().policy) {
            match (job.flight(), job.op().and_then(|op| self.open.get_mut(&op))) {
                (Some(flight), _) => self.trouble(&flight.envelope),
                (None, open) => open.into_iter().for_each(|it| it.is_stored_late = true),
            }
        }
    }

    /// Records that a request had a lost or late message. A lost or late leadership message counts for every open request
    /// on that key.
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
            // This node answers by itself.
            Note::NoItem { op } => {
                if let Some(open) = self.open.get_mut(op) {
                    open.plans.insert(node, Plan { replicas: Vec::new(), needed: 0, reads: false });
                }
            }
            Note::Forwards { op, .. } => {
                if let Some(open) = self.open.get_mut(op) {
                    open.forwards += 1;
                }
            }
            Note::Decides(op, decision) => {
                self.open.entry(*op).and_modify(|open| open.decide(node, &decision.0));
            }
            Note::Repairs { op, current: Some(_), .. } => {
                self.open
                    .entry(*op)
                    .and_modify(|open| open.is_contended |= !open.phases.is_empty());
            }
            Note::QuorumFailed { op, shortfall: Shortfall::Commit, .. } => {
                self.open.entry(*op).and_modify(|open| open.is_refused = true);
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

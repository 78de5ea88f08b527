//! Checks safety invariants against a run's trace. It independently tracks what each client has read, the
//! state of every message, and each node's last known copies.
//!
//! - *events*: no two writes share a dot, and a clock covers only versions that its record holds or really
//!   supersedes.
//! - *kept*: every stored version is still held, is superseded by one that is, or was reaped as a tombstone
//!   (Dynamo section 2.3: an "add to cart" is never lost).
//! - *found*: a strict quorum read returns every earlier acknowledged write whose strict quorum overlaps it
//!   (section 4.5).
//! - *siblings*: with dotted version vectors, no copy or reply holds two versions if one's writer had seen
//!   the other.
//! - *growing*: a copy's clock never goes backward, and every change to a copy appears in the trace.
//! - *messages*: each message is exactly one of delivered, lost, held or in flight.

use super::past::{Past, Versions};
use super::{CheckResult, Violation};
use crate::dynamo::ids::{ClientId, Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Outcome, Part, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Policy, Versioning};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::{Record, Version};
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::{Health, World};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Operation {
    key: KeyId,
    /// The versions that the client had read before this write.
    past: Versions,
    invoked: u32,
    needed: u8,
    /// The largest N in effect during the operation.
    n: u8,
    /// How many answers must come from primaries.
    primaries: u8,
    /// True if only primaries were asked.
    strict: bool,
    /// How many answers counted toward the operation's quorum. For a duplicated request, the lowest count.
    filled: u8,
}

/// A write acknowledged to its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Acknowledged {
    op: OpId,
    version: Versions,
    completed: u32,
}

/// Identifies a copy, as (the node that holds it, the primary that it's held for, its key).
type Place = (NodeId, NodeId, KeyId);

/// Checks safety invariants incrementally as a run advances.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observer {
    read: u32,
    operations: BTreeMap<OpId, Operation>,
    pasts: BTreeMap<KeyId, Past>,
    stored: BTreeMap<KeyId, Versions>,
    reaped: BTreeMap<KeyId, Versions>,
    acknowledged: BTreeMap<KeyId, Vec<Acknowledged>>,
    /// The versions covered by each client's last reply, per key.
    shown: BTreeMap<(ClientId, KeyId), Versions>,
    copies: BTreeMap<Place, Rc<Record>>,
    open: BTreeMap<FlightId, Rc<Flight>>,
    changed: BTreeSet<KeyId>,
    wiped: bool,
    /// Whether copies were restored. If so, counters may repeat and dots are no longer unique.
    restored: bool,
    /// Whether a write's only copy may be unreachable, because a crashed node was replaced or N was lowered.
    thinned: bool,
    n: u8,
}

impl Observer {
    /// Checks the safety invariants against `news`, the trace events since the last call, and against the `world` after
    /// them.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> CheckResult {
        let policy = &world.cluster().policy;
        let has_clocks = policy.has_clocks() && !policy.has_leaders();
        for event in news {
            if let TraceKind::Commanded(command) = &event.kind {
                self.thinned |= policy.quorum.n < self.n || replaces_crashed_node(command, world);
                self.n = policy.quorum.n;
                if self.n == 1 && replaces_crashed_node(command, world) {
                    // If the only replica is dead, nothing is streamed, even if copies remain from an
                    // earlier, larger N.
                    for key in self.pasts.keys().copied().collect::<Vec<_>>() {
                        self.leave_copies(key, 1);
                    }
                }
            }
            if has_clocks || is_about_messages(event) {
                self.read_event(event, policy)?;
            }
            self.read += 1;
        }
        while let Some(key) = self.changed.pop_first() {
            self.check_kept(key, world)?;
        }
        Ok(())
    }

    fn read_event(&mut self, event: &TraceEvent, policy: &Policy) -> CheckResult {
        let require = |holds: bool, flight: &Flight, otherwise: &str| match holds {
            true => Ok(()),
            false => Err(Violation::new("messages", format!("{flight:?} {otherwise}"))),
        };
        match &event.kind {
            TraceKind::Commanded(command) => self.read_command(command),
            TraceKind::Invoked(request, _) => self.invoked(request),
            TraceKind::Sent(flight) => {
                let was_open = self.open.insert(flight.id, Rc::clone(flight)).is_some();
                return require(!was_open, flight, "was sent twice");
            }
            TraceKind::Delivered(flight) | TraceKind::Lost(flight, _) => {
                return require(self.open.remove(&flight.id).is_some(), flight, "ended twice");
            }
            TraceKind::Handled(flight, _) => {
                let was_open = self.open.insert(flight.id, Rc::clone(flight)).is_some();
                return require(was_open, flight, "had ended");
            }
            TraceKind::Noted(node, note) => return self.read_note(*node, note, policy),
            TraceKind::Answered(client, reply, true) if reply.outcome == Outcome::Ok => {
                return self.answered(*client, reply, policy);
            }
            _ => {}
        }
        Ok(())
    }

    fn read_command(&mut self, command: &Command) {
        if let Command::Wipe(nodes, _) = command {
            self.wiped = true;
            self.copies.retain(|(holder, _, _), _| !nodes.contains(holder));
        }
        if let Command::Restore(disks) = command {
            // A restored node will reuse counters.
            (self.wiped, self.restored) = (true, true);
            let nodes = disks.nodes();
            self.copies.retain(|(holder, _, _), _| !nodes.contains(holder));
        }
        if let Command::Seed(_) = command {
            (self.wiped, self.restored) = (true, true);
        }
    }

    fn invoked(&mut self, request: &ClientRequest) {
        let key = request.key.id;
        let shown = self.shown.get(&(request.client, key)).copied().unwrap_or_default();
        let past = match &request.ask {
            RequestBody::Put { context, .. } if !context.is_empty() => shown,
            RequestBody::Put { .. } | RequestBody::Get { .. } => Versions::NONE,
        };
        let operation = Operation {
            key,
            past,
            invoked: self.read,
            needed: 0,
            n: 0,
            primaries: 0,
            strict: true,
            filled: u8::MAX,
        };
        self.operations.insert(request.op, operation);
    }

    fn read_note(&mut self, node: NodeId, note: &Note, policy: &Policy) -> CheckResult {
        match note {
            // A delete's read-back has no guarantees to check.
            Note::Coordinates { part: Part::ReadsBack, .. } => {}
            Note::Coordinates { request, part, plan, needed, .. } => {
                if let Some(operation) = self.operations.get_mut(&request.op) {
                    // During a membership change, a write needs extra answers for the same guarantee.
                    let (quorum, required) = (request.counts_by(policy), request.required(policy));
                    let usual = match part {
                        Part::ReadsFirst => quorum.reads(),
                        _ => required.answers,
                    };
                    operation.needed = usual.min(*needed);
                    operation.n = operation.n.max(quorum.n);
                    operation.primaries = match part {
                        Part::Request if operation.primaries == 0 => required.primaries,
                        _ => operation.primaries.min(required.primaries),
                    };
                    operation.strict &= !plan.iter().any(|replica| replica.is_stand_in());
                }
            }
            Note::GoesOn { op, asked, needed, .. } => {
                if let Some(operation) = self.operations.get_mut(op) {
                    operation.needed = operation.needed.min(*needed);
                    operation.strict &= !asked.iter().any(|replica| replica.is_stand_in());
                }
            }
            Note::AsksStandIn { op, replica } => {
                if let Some(operation) = self.operations.get_mut(op) {
                    operation.strict &= !replica.is_stand_in();
                }
            }
            Note::QuorumMet { op, filled } => {
                if let Some(operation) = self.operations.get_mut(op) {
                    operation.filled = operation.filled.min(*filled);
                }
            }
            Note::Stored { key, replica, before, record, .. } => {
                let before = before.as_deref();
                return self.stored((node, *key, *replica), before, record, policy);
            }
            Note::HintDelivered { key, replica } | Note::Forgot { key, replica } => {
                if matches!(note, Note::Forgot { .. }) {
                    self.leave_copies(*key, policy.quorum.n);
                }
                self.copies.remove(&(node, replica.primary, *key));
                self.changed.insert(*key);
            }
            Note::HasRead { op, record } => {
                // A delete replaces the versions from its initial read.
                if let Some(operation) = self.operations.get_mut(op) {
                    let past = self.pasts.entry(operation.key).or_default();
                    let found = record.iter().map(|record| past.accounted(record));
                    operation.past = found.fold(operation.past, Versions::and);
                    if record.is_none() && !policy.notfound_ok {
                        // Like a get, the read may end on "not found" replies without a quorum.
                        operation.filled = 0;
                    }
                }
            }
            Note::Reaped { key, replica } => self.was_reaped(node, *key, *replica),
            _ => {}
        }
        Ok(())
    }

    /// Updates the key's recorded operations after copies were dropped. It caps their quorum sizes at `n`, because a write
    /// made under a larger N may have only `n` copies left. It also raises their N to at least `n`, because a copy may have
    /// moved to a replica that a smaller N leaves out.
    fn leave_copies(&mut self, key: KeyId, n: u8) {
        for operation in self.operations.values_mut().filter(|operation| operation.key == key) {
            operation.needed = operation.needed.min(n);
            operation.primaries = operation.primaries.min(n);
            operation.n = operation.n.max(n);
        }
    }

    fn stored(
        &mut self,
        (node, key, replica): (NodeId, KeyId, Replica),
        before: Option<&Record>,
        record: &Rc<Record>,
        policy: &Policy,
    ) -> CheckResult {
        self.number(key, record)?;
        self.check_claims(key, record)?;
        check_siblings(key, record, policy)?;
        let place = (node, replica.primary, key);
        let seen = self.copies.insert(place, Rc::clone(record));
        let as_seen = match (&seen, before) {
            (Some(seen), Some(before)) => seen.same_as(before),
            (seen, before) => seen.is_none() == before.is_none(),
        };
        if !as_seen && !self.wiped {
            let detail = format!("untraced change to {key} on {node} for {}", replica.primary);
            return Err(Violation::new("growing", detail));
        }
        if before.is_some_and(|before| !record.clock.descends(&before.clock)) {
            let detail = format!("{key} on {node} for {} went back to {record}", replica.primary);
            return Err(Violation::new("growing", detail));
        }
        let versions = self.pasts.entry(key).or_default().siblings(record);
        let all = self.stored.entry(key).or_default();
        *all = all.and(versions);
        self.changed.insert(key);
        Ok(())
    }

    /// Registers a record's new versions in the key's `Past`, which numbers them.
    fn number(&mut self, key: KeyId, record: &Record) -> CheckResult {
        if self.restored {
            return Ok(());
        }
        let past = self.pasts.entry(key).or_default();
        for version in &record.siblings {
            let Some(dot) = version.dot else { continue };
            let Some(operation) = self.operations.get(&version.origin) else {
                return Err(Violation::new("events", format!("no request wrote {record}")));
            };
            past.make(dot, version.origin, operation.past)
                .map_err(|detail| Violation::new("events", format!("{key}: {detail}")))?;
        }
        Ok(())
    }

    fn check_claims(&self, key: KeyId, record: &Record) -> CheckResult {
        let Some(past) = self.pasts.get(&key).filter(|_| !self.restored) else { return Ok(()) };
        let unaccounted = past.claimed(record).without(past.accounted(record));
        if unaccounted.is_empty() {
            return Ok(());
        }
        let missing = past.name(unaccounted);
        let detail = format!("{key}: {record} claims {missing}, which nothing in it superseded");
        Err(Violation::new("events", detail))
    }

    fn was_reaped(&mut self, node: NodeId, key: KeyId, replica: Replica) {
        if let Some(record) = self.copies.remove(&(node, replica.primary, key)) {
            let accounted = self.pasts.entry(key).or_default().accounted(&record);
            let all = self.reaped.entry(key).or_default();
            *all = all.and(accounted);
        }
        self.changed.insert(key);
    }

    fn answered(&mut self, client: ClientId, reply: &ClientReply, policy: &Policy) -> CheckResult {
        let (op, key) = (reply.op, reply.key.id);
        let Some(operation) = self.operations.get(&op).copied() else {
            return Err(Violation::new("messages", format!("{op} was answered but never sent")));
        };
        let mut accounted = Versions::NONE;
        if let Some(record) = &reply.record {
            self.check_claims(key, record)?;
            check_siblings(key, record, policy)?;
            let past = self.pasts.entry(key).or_default();
            accounted = past.accounted(record);
            let own = record.siblings.iter().find(|version| version.origin == op);
            if let Some(dot) = own.and_then(|version| version.dot) {
                let written = Acknowledged { op, version: past.version(dot), completed: self.read };
                self.acknowledged.entry(key).or_default().push(written);
            }
        }
        self.shown.insert((client, key), accounted);
        self.check_found(op, operation, accounted, policy)
    }

    /// Checks that a read saw every earlier acknowledged write whose quorum overlaps the read's. Does nothing if `op` is a
    /// write, because a write's reply contains only the coordinator's copy.
    fn check_found(
        &self,
        op: OpId,
        read: Operation,
        shown: Versions,
        policy: &Policy,
    ) -> CheckResult {
        let key = read.key;
        let acknowledged = self.acknowledged.get(&key).map_or(&[][..], Vec::as_slice);
        let is_write = acknowledged.iter().any(|written| written.op == op);
        // Without `notfound_ok`, a read may end on "not found" replies without reaching a quorum (see
        // `riak_kv_get_core`).
        let by_quorum = read.filled >= read.needed;
        if self.wiped || is_write || !by_quorum {
            return Ok(());
        }
        let Some(past) = self.pasts.get(&key) else { return Ok(()) };
        let reaped = self.reaped.get(&key).copied().unwrap_or_default();
        for written in acknowledged {
            let Some(write) = self.operations.get(&written.op) else { continue };
            let overlaps = write.meets(&read, policy) && !(self.thinned && write.needed < 2);
            let is_before = written.completed < read.invoked;
            let missing = written.version.without(shown).without(reaped);
            if overlaps && is_before && !missing.is_empty() {
                let missing = past.name(missing);
                let detail = format!("the read {op} of {key} missed the acknowledged {missing}");
                return Err(Violation::new("found", detail));
            }
        }
        Ok(())
    }

    fn check_kept(&self, key: KeyId, world: &World) -> CheckResult {
        let Some(past) = self.pasts.get(&key) else { return Ok(()) };
        if self.wiped || self.thinned {
            return Ok(());
        }
        let of_key = |set: &BTreeMap<KeyId, Versions>| set.get(&key).copied().unwrap_or_default();
        let held =
            held(world, key).fold(Versions::NONE, |sum, record| sum.and(past.accounted(record)));
        let lost = of_key(&self.stored).without(held).without(of_key(&self.reaped));
        if lost.is_empty() {
            return Ok(());
        }
        let detail = format!("{key}: nothing holds or supersedes {}", past.name(lost));
        Err(Violation::new("kept", detail))
    }

    /// Checks that every outstanding message is in the network, at a paused node, or behind an earlier log entry.
    pub fn check_messages(&self, world: &World) -> CheckResult {
        let mut there: BTreeSet<FlightId> = BTreeSet::new();
        for flight in world.flights().chain(world.held()).chain(world.queued()) {
            let is_open = self.open.contains_key(&flight.id);
            if !there.insert(flight.id) || !is_open {
                let detail =
                    format!("{flight:?} is in the network more than once or after its end");
                return Err(Violation::new("messages", detail));
            }
        }
        let stalls = |node: NodeId| {
            let host = world.hosts().get(usize::from(node.0));
            host.is_some_and(|host| host.health == Health::Paused)
        };
        let link = |flight: &Flight| (flight.envelope.from, flight.envelope.to);
        let waits = |flight: &Flight| {
            let mut earlier = self.open.range(..flight.id).map(|(_, it)| link(it));
            matches!(flight.envelope.to, Endpoint::Node(to) if stalls(to))
                || (world.waits_in_stream(flight.id) && earlier.any(|it| it == link(flight)))
        };
        match self.open.values().find(|flight| !there.contains(&flight.id) && !waits(flight)) {
            Some(flight) => Err(Violation::new("messages", format!("{flight:?} is missing"))),
            None => Ok(()),
        }
    }

    /// Checks that the key's converged `record` contains or supersedes every stored version that wasn't purged.
    pub fn check_whole(&self, key: KeyId, record: Option<&Record>) -> CheckResult {
        let Some(past) = self.pasts.get(&key) else { return Ok(()) };
        let here = record.map_or(Versions::NONE, |record| past.accounted(record));
        let of_key = |set: &BTreeMap<KeyId, Versions>| set.get(&key).copied().unwrap_or_default();
        let missing = of_key(&self.stored).without(of_key(&self.reaped)).without(here);
        if self.wiped || self.thinned || missing.is_empty() {
            return Ok(());
        }
        let detail = format!("{key}: the replicas converged but lost {}", past.name(missing));
        Err(Violation::new("kept", detail))
    }

    /// Counts the outstanding messages, except gossip, which never stops.
    pub fn open(&self) -> usize {
        let ends = |flight: &&Rc<Flight>| !flight.envelope.message.kind().is_background();
        self.open.values().filter(ends).count()
    }
}

impl Operation {
    /// Returns true if this write's quorum must overlap the quorum of `read`: R + W > N with no stand-ins, or PR + PW > N.
    fn meets(&self, read: &Self, policy: &Policy) -> bool {
        let n = u16::from(self.n.max(read.n));
        let sum = |one: u8, other: u8| u16::from(one) + u16::from(other);
        let by_answers = self.strict && read.strict && sum(self.needed, read.needed) > n;
        by_answers || policy.notfound_ok && sum(self.primaries, read.primaries) > n
    }
}

/// Returns true if the command replaces a crashed node.
fn replaces_crashed_node(command: &Command, world: &World) -> bool {
    let Command::Replace(node, _) = command else { return false };
    world.hosts().get(usize::from(node.0)).is_some_and(|host| host.health == Health::Down)
}

/// Checks that no sibling's context covers another sibling. Applies only to dotted version vectors.
fn check_siblings(key: KeyId, record: &Record, policy: &Policy) -> CheckResult {
    if policy.versioning != Versioning::DottedVersionVector {
        return Ok(());
    }
    let has_seen =
        |one: &Version, other: &Version| other.dot.is_some_and(|dot| one.context.contains(dot));
    for older in &record.siblings {
        // Two versions can cover each other only if a counter was reused.
        let is_over = |newer: &Version| has_seen(newer, older) && !has_seen(older, newer);
        if record.siblings.iter().any(|newer| is_over(newer)) {
            let detail = format!("{key}: superseded write {} is still in {record}", older.origin);
            return Err(Violation::new("siblings", detail));
        }
    }
    Ok(())
}

/// Returns true if the event is a message being sent, delivered or lost. In a cluster with leaders or without vector
/// clocks, the observer checks only these events.
fn is_about_messages(event: &TraceEvent) -> bool {
    matches!(event.kind, TraceKind::Sent(_) | TraceKind::Delivered(_) | TraceKind::Lost(..))
}

/// Returns every copy of a key, including those on stand-ins and crashed nodes.
fn held(world: &World, key: KeyId) -> impl Iterator<Item = &Rc<Record>> {
    world.hosts().iter().flat_map(move |host| {
        let store = host.node.store();
        let own = store.own().filter(move |(held, _)| *held == key).map(|(_, record)| record);
        let hinted = store.hinted().filter(move |(_, held, _)| *held == key);
        own.chain(hinted.map(|(_, _, record)| record))
    })
}

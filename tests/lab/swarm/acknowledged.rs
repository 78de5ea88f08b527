//! Invariants for acknowledged writes under any versioning scheme:
//!
//! - *acknowledged*: the required numbers of replicas and primaries have held the write or a successor. A
//!   hint is enough if the consistency level allows it. A duplicated request can create two versions at one
//!   coordinator. Either counts, since they differ only in timestamp or counter.
//! - *found by time*: with last write wins and no leader, a read returns every earlier acknowledged write
//!   whose quorum overlaps its own, or a successor.
//! - *found locally*: a LOCAL_QUORUM read returns every earlier LOCAL_QUORUM write from its own data center.
//! - *found everywhere*: a LOCAL_QUORUM read returns every earlier EACH_QUORUM write.

use super::one_rule::quorum_after_ring_change;
use super::{CheckResult, Violation};
use crate::checked::ExpectOrDefault;
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Outcome};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{HintHolder, Policy, Quorum, Versioning};
use crate::dynamo::quorum::level::{Level, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::sim::command::Command;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::{Health, World};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A write in progress at one coordinator.
struct Written {
    request: Rc<ClientRequest>,
    /// The records the coordinator created, one per delivery of the request.
    records: Vec<Rc<Record>>,
    required: Required,
    n: u8,
    /// The replicas that have held this write or a successor.
    held_by: BTreeSet<Replica>,
}

/// A write acknowledged to its client.
struct Acknowledged {
    records: Vec<Rc<Record>>,
    answers: u8,
    n: u8,
    event: u32,
    /// The write's level and its coordinator's data center. `None` if several coordinators disagreed on them.
    asked: Option<LevelAt>,
}

/// A request's consistency level, and its coordinator's data center.
type LevelAt = (Level, CenterId);

/// A read in progress.
struct Read {
    invoked: u32,
    answers: u8,
    n: u8,
    asked: Option<LevelAt>,
}

/// The state of the randomized tests' check on acknowledged writes. It has the requests in progress, and the writes that
/// later reads must see.
#[derive(Default)]
pub struct Acknowledgements {
    written: BTreeMap<(OpId, NodeId), Written>,
    reads: BTreeMap<OpId, Read>,
    /// The invocation event of each operation that hasn't succeeded yet. Duplicates that arrive after success
    /// aren't checked.
    invoked: BTreeMap<OpId, u32>,
    acknowledged: BTreeMap<KeyId, Vec<Acknowledged>>,
    /// Whether copies may have been wiped, restored or purged. If so, a read may legitimately miss an acknowledged write.
    has_lost: bool,
    /// Whether a crashed node was replaced, losing any data that only it held.
    replaced_crashed_node: bool,
    /// Whether the single leader was restored and now reuses write numbers. Like MySQL replicas, its
    /// followers mistake the new writes for old ones and acknowledge them.
    reuses_numbers: bool,
    centers: Option<Rc<DataCenters>>,
    /// How many pairs of a read and a write were checked against the guarantees of `LOCAL_QUORUM` and `EACH_QUORUM`.
    pub checked_by_center: u32,
}

impl Acknowledgements {
    /// Checks the guarantees for acknowledged writes against `news`, the trace events since the last call.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> CheckResult {
        let policy = &world.cluster().policy;
        self.has_lost |= policy.tombstones_expire && policy.tombstone_grace.is_some();
        self.centers.clone_from(&world.cluster().data_centers);
        for event in news {
            match &event.kind {
                TraceKind::Commanded(command) => self.read_command(command, world),
                TraceKind::Invoked(request, _) => {
                    self.invoked.insert(request.op, event.number);
                }
                TraceKind::Noted(node, note) => self.read_note(*node, note, world)?,
                TraceKind::Answered(_, reply, true) if reply.outcome == Outcome::Ok => {
                    self.answered(reply, event.number, policy)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn read_command(&mut self, command: &Command, world: &World) {
        let is_down = |node: NodeId| {
            world.hosts().get(usize::from(node.0)).is_none_or(|host| host.health == Health::Down)
        };
        if let Command::Restore(disks) = command {
            let leads = |node: &NodeId| world.node(*node).is_some_and(|node| node.leads());
            self.reuses_numbers |= disks.nodes().iter().any(leads);
        }
        match command {
            Command::Wipe(..) | Command::Restore(_) | Command::Seed(_) => self.has_lost = true,
            Command::Replace(node, _) => self.replaced_crashed_node |= is_down(*node),
            _ => {}
        }
    }

    fn read_note(&mut self, node: NodeId, note: &Note, world: &World) -> CheckResult {
        let policy = &world.cluster().policy;
        match note {
            Note::Coordinates { request, .. } if !self.invoked.contains_key(&request.op) => {}
            Note::Coordinates { request, writes: Some(record), .. } => {
                let written = self.written.entry((request.op, node));
                let written = written.or_insert_with(|| Written::new(request, policy));
                written.ask(request.counts_by(policy));
                written.held_by.extend(holders(world, request.key.id, record, policy));
                written.records.push(Rc::clone(record));
            }
            Note::GoesOn { op, needed, .. } => {
                if let Some(written) = self.written.get_mut(&(*op, node)) {
                    written
                        .ask(quorum_after_ring_change(written.request.counts_by(policy), policy));
                } else if let Some(read) = self.reads.get_mut(op) {
                    read.answers = read.answers.min(*needed);
                }
            }
            // A single leader's waiting writes follow the cluster's W.
            Note::SettlesFor { op, .. } => {
                self.written.entry((*op, node)).and_modify(|written| written.ask(policy.quorum));
            }
            Note::Coordinates { request, needed, .. } => {
                let invoked = self.invoked[&request.op];
                let (answers, n) = (*needed, request.counts_by(policy).n);
                let asked = self.level_at(request, node, policy);
                let read =
                    self.reads.entry(request.op).or_insert(Read { invoked, answers, n, asked });
                read.asked = read.asked.filter(|_| read.asked == asked);
                (read.answers, read.n) = (read.answers.min(answers), read.n.max(n));
            }
            Note::Stored { key, replica, record, .. } => self.hold(*key, *replica, record, policy),
            // An expired value is a tombstone, which wins over a retry with the same timestamp.
            Note::Expired { key, record, .. } => {
                self.hold(*key, Replica::own(node), record, policy)
            }
            // A write made under a larger N may now have only N copies left.
            Note::Forgot { key, .. } | Note::KeepsLeftover { key } => {
                for written in self.acknowledged.get_mut(key).into_iter().flatten() {
                    written.answers = written.answers.min(policy.quorum.n);
                }
            }
            Note::QuorumMet { op, .. } => {
                if let Some(written) = self.written.get(&(*op, node))
                    && !self.reuses_numbers
                {
                    written.check(*op, policy)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks which writes in progress `copy` contains or supersedes, and records `replica` as holding those writes.
    fn hold(&mut self, key: KeyId, replica: Replica, copy: &Rc<Record>, policy: &Policy) {
        let versioning = policy.versioning_of_copies();
        for written in self.written.values_mut().filter(|written| written.request.key.id == key) {
            if written.records.iter().any(|made| has(versioning, copy, made)) {
                written.held_by.insert(replica);
            }
        }
    }

    fn answered(&mut self, reply: &ClientReply, event: u32, policy: &Policy) -> CheckResult {
        let by_time = policy.versioning == Versioning::LastWriteWins && !policy.has_leaders();
        let (op, key) = (reply.op, reply.key.id);
        let of_op = (op, NodeId(0))..=(op, NodeId(u16::MAX));
        let written: Vec<&Written> = self.written.range(of_op.clone()).map(|(_, it)| it).collect();
        let has_copies = written.iter().all(|written| !written.required.hint_is_enough);
        if by_time && !written.is_empty() && has_copies {
            let answers = written.iter().map(|written| written.required.answers).min();
            let n = written.iter().map(|written| written.n).max();
            let records = written.iter().flat_map(|written| &written.records).cloned().collect();
            let (answers, n) = (answers.expect_or_default(), n.expect_or_default());
            let coordinators = self.written.range(of_op.clone());
            let each =
                coordinators.map(|((_, node), it)| self.level_at(&it.request, *node, policy));
            let asked = each.reduce(|one, other| one.filter(|_| one == other)).flatten();
            let acknowledged = Acknowledged { records, answers, n, event, asked };
            self.acknowledged.entry(key).or_default().push(acknowledged);
        }
        let ended: Vec<(OpId, NodeId)> = self.written.range(of_op).map(|(name, _)| *name).collect();
        ended.iter().for_each(|name| drop(self.written.remove(name)));
        self.invoked.remove(&op);
        match self.reads.remove(&op) {
            Some(read) if by_time && !self.has_lost => self.check_found(reply, &read),
            _ => Ok(()),
        }
    }

    fn level_at(&self, request: &ClientRequest, node: NodeId, policy: &Policy) -> Option<LevelAt> {
        Some((request.level(policy), self.centers.as_ref()?.center_of(node)))
    }

    /// Returns the name of the guarantee by which a `LOCAL_QUORUM` read must see the write, if one applies.
    fn rule_by_center(&self, write: &Acknowledged, read: &Read) -> Option<&'static str> {
        let (Level::LocalQuorum, center) = read.asked? else { return None };
        // If a dead node was a data center's only replica, the write may be gone there.
        let n = self.centers.as_ref()?.centers[usize::from(center)].n;
        match write.asked.filter(|_| n > 1 || !self.replaced_crashed_node)? {
            (Level::LocalQuorum, writer) if writer == center => Some("found locally"),
            (Level::EachQuorum, _) => Some("found everywhere"),
            _ => None,
        }
    }

    fn check_found(&mut self, reply: &ClientReply, read: &Read) -> CheckResult {
        let fewest = if self.replaced_crashed_node { 2 } else { 1 };
        for write in self.acknowledged.get(&reply.key.id).into_iter().flatten() {
            let n = write.n.max(read.n);
            let overlaps = write.answers + read.answers > n && write.answers >= fewest;
            let shows = |written: &Rc<Record>| {
                let record = reply.record.as_ref();
                record.is_some_and(|record| has(Versioning::LastWriteWins, record, written))
            };
            let (by_center, is_before) =
                (self.rule_by_center(write, read), write.event < read.invoked);
            self.checked_by_center += u32::from(by_center.is_some() && is_before);
            if (overlaps || by_center.is_some()) && is_before && !write.records.iter().any(shows) {
                let (op, missed) = (reply.op, &write.records[0]);
                let detail = format!("{op} returned {:?} and missed {missed}", reply.record);
                return Err(Violation::new(by_center.unwrap_or("found by time"), detail));
            }
        }
        Ok(())
    }
}

impl Written {
    fn new(request: &Rc<ClientRequest>, policy: &Policy) -> Self {
        Self {
            request: Rc::clone(request),
            records: Vec::new(),
            required: request.required(policy),
            n: 0,
            held_by: BTreeSet::new(),
        }
    }

    /// Sets the write's N, R and W to `quorum`, and recomputes the answers that it needs.
    fn ask(&mut self, quorum: Quorum) {
        Rc::make_mut(&mut self.request).quorum = Some(quorum);
        self.required = Required::of_write(self.request.needed, quorum);
        self.n = self.n.max(quorum.n);
    }

    fn check(&self, op: OpId, policy: &Policy) -> CheckResult {
        let Required { answers, primaries, hint_is_enough } = self.required;
        let all_count = policy.hints_count || policy.hint_holder == HintHolder::Coordinator;
        let own = self.held_by.iter().filter(|replica| !replica.is_stand_in()).count();
        let count = if all_count { self.held_by.len() } else { own };
        let is_held = count >= usize::from(answers) && own >= usize::from(primaries);
        if is_held || hint_is_enough {
            return Ok(());
        }
        let detail = format!("{op} is held by {:?} but needs {:?}", self.held_by, self.required);
        Err(Violation::new("acknowledged", detail))
    }
}

/// Returns true if `copy` contains the write `written`, or a version that supersedes it.
fn has(versioning: Versioning, copy: &Rc<Record>, written: &Rc<Record>) -> bool {
    reconcile::absorb(versioning, copy, written).same_as(copy)
}

fn holders(world: &World, key: KeyId, record: &Rc<Record>, policy: &Policy) -> BTreeSet<Replica> {
    let versioning = policy.versioning_of_copies();
    let copies = world.hosts().iter().flat_map(|host| {
        let (holder, store) = (host.node.id(), host.node.store());
        let own = store.own().map(move |(of, copy)| (Replica::own(holder), of, copy));
        let hinted = store.hinted();
        own.chain(hinted.map(move |(primary, of, copy)| (Replica { holder, primary }, of, copy)))
    });
    let copies = copies.filter(|(_, of, copy)| *of == key && has(versioning, copy, record));
    copies.map(|(replica, ..)| replica).collect()
}

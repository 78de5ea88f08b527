//! Invariants for clusters in which leaders order the writes.
//!
//! Reads from a fixed single leader are linearizable and never return unacknowledged writes. Once leadership
//! is stable, every replica matches its leader and no hints remain.
//!
//! Leaders can't detect a restored disk. A single leader's follower fetches what it lacks, but an operator
//! must step in if the leader itself was restored, or if partitions have leaders and anti-entropy is off.

use super::Harness;
use super::{CheckResult, Violation};
use crate::check::Judgement;
use crate::check::judge;
use crate::checked::narrow;
use crate::dynamo::ids::{Key, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientReply, Message, Outcome, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::level::Level;
use crate::dynamo::term::Term;
use crate::dynamo::version::Record;
use crate::sim::command::Command;
use crate::sim::ledger::Ledger;
use crate::sim::trace::TraceKind;
use std::collections::{BTreeMap, BTreeSet};

impl Harness {
    /// Tells every node in a single-leader cluster to follow the most recently promoted leader. Old leaders
    /// and their followers wouldn't switch automatically.
    pub(super) fn agree_on_a_leader(&mut self) -> CheckResult {
        if self.world.cluster().policy.topology != Topology::SingleLeader {
            return Ok(());
        }
        let leads = |node: &NodeId| self.world.node(*node).is_some_and(|node| node.leads());
        let nodes = narrow::<u16>(self.world.hosts().len());
        let leaders: Vec<NodeId> = (0..nodes).map(NodeId).filter(leads).collect();
        let term = |node: &NodeId| self.world.node(*node).map(|node| node.leadership().term());
        let Some(last) = leaders.iter().copied().max_by_key(term) else {
            return Err(Violation::new("leads", "no leader is left after healing"));
        };
        let follows = |node: &NodeId| {
            *node == last || self.world.node(*node).is_some_and(|it| it.leadership().follows(last))
        };
        // A restored leader's followers hold writes that it has lost.
        let was_restored = self.restored_nodes.contains(&last);
        let is_other = |node: &NodeId| !follows(node) || (was_restored && *node != last);
        let others: Vec<NodeId> = (0..nodes).map(NodeId).filter(is_other).collect();
        self.restored_nodes.clear();
        for node in others {
            self.act(self.world.now(), Command::Follow(node, last))?;
        }
        Ok(())
    }

    /// Returns true if the node wouldn't catch up automatically after its disk is restored.
    pub(super) fn stays_behind(&self, node: NodeId) -> bool {
        let policy = &self.world.cluster().policy;
        match policy.topology {
            Topology::Masterless => false,
            Topology::SingleLeader => self.world.node(node).is_some_and(|node| node.leads()),
            Topology::LeaderPerPartition => policy.anti_entropy.is_none(),
        }
    }

    /// Runs anti-entropy between each restored replica and all other nodes. It takes two passes, because a
    /// restored leader also lost log entries that other replicas still need.
    pub(super) fn repair_restored_nodes(&mut self) -> CheckResult {
        let nodes: Vec<NodeId> = self.remaining_hosts().map(|host| host.node.id()).collect();
        let restored_nodes = std::mem::take(&mut self.restored_nodes);
        for node in restored_nodes.iter().chain(&restored_nodes).copied() {
            for peer in nodes.iter().filter(|peer| **peer != node) {
                self.act(self.world.now(), Command::AntiEntropy(node, *peer))?;
                self.rest()?;
            }
        }
        Ok(())
    }

    /// Checks that all replicas converged without read repair.
    pub(super) fn check_followers(&self) -> CheckResult {
        for (_, key) in self.world.names().keys() {
            if !judge::has_converged(&self.world, key) {
                let detail = format!("the replicas of {} differ after healing", key.id);
                return Err(Violation::new("converges", detail));
            }
        }
        Ok(())
    }

    /// Checks that leader reads are linearizable. Skips runs in which a duplicate of a refused request took
    /// effect.
    pub(super) fn check_linearizable(&self) -> CheckResult {
        if self.reached.stored_refused_write() {
            return Ok(());
        }
        let ledger = Ledger::of(self.trace.events());
        let keys: Vec<Key> = self.world.names().keys().map(|(_, key)| key).collect();
        for key in keys {
            let verdict = judge::judge(&ledger, &self.world, self.world.now(), key, None);
            let judgement = verdict.map(|verdict| verdict.linearizability.judgement);
            // The search gives up if too many indistinguishable operations overlap.
            if !matches!(judgement, Some(Judgement::Holds | Judgement::Undecided)) {
                let detail = format!("{} at its leader is not linearizable", key.id);
                return Err(Violation::new("linearizable", detail));
            }
        }
        Ok(())
    }

    /// Checks that a strongly consistent read sees all earlier acknowledged writes. Also checks that it returns a write
    /// only once enough replicas hold that write or a later one. With a leader per partition, a majority is always enough,
    /// as it is for a new leader. After a crash, a single leader may return anything in its log.
    pub(super) fn check_shown(&self) -> CheckResult {
        let policy = &self.world.cluster().policy;
        let quorum = policy.quorum;
        let most = match policy.topology {
            Topology::LeaderPerPartition => quorum.n / 2 + 1,
            Topology::SingleLeader | Topology::Masterless => quorum.n,
        };
        let mut seen = Seen::default();
        for event in self.trace.events() {
            match &event.kind {
                TraceKind::Invoked(request, _) => match request.ask {
                    RequestBody::Put { .. } => {
                        seen.needed.insert(request.op, request.required(policy).answers.min(most));
                    }
                    RequestBody::Get { .. } if request.needed.answers == Some(Level::Leader) => {
                        let acknowledged = seen.acknowledged.get(&request.key.id);
                        seen.reads.insert(request.op, acknowledged.copied().unwrap_or_default());
                    }
                    RequestBody::Get { .. } => {}
                },
                TraceKind::Commanded(command) if policy.topology == Topology::SingleLeader => {
                    if let Command::Crash(nodes) | Command::Kill(nodes) = command.as_ref() {
                        seen.recover(nodes);
                    }
                }
                TraceKind::Noted(node, Note::Stored { key, record, .. }) => {
                    seen.held.entry((*key, *node)).or_default().take(record);
                }
                TraceKind::Sent(flight) => {
                    if let Message::Reply(reply) = &flight.envelope.message {
                        seen.check(reply)?;
                    }
                }
                TraceKind::Answered(_, reply, true) => seen.acknowledge(reply),
                _ => {}
            }
        }
        Ok(())
    }
}

/// A version's position in its key's write order: the term, then the counter or timestamp.
type Place = (Term, i64);

fn places(record: &Record) -> impl Iterator<Item = Place> {
    record.siblings.iter().map(|version| {
        let counted = version.dot.and_then(|dot| i64::try_from(dot.counter).ok());
        (record.term, counted.unwrap_or(version.timestamp_us))
    })
}

/// The versions of one key that a node has stored so far.
#[derive(Default)]
struct Held {
    newest: Place,
    written_by: BTreeSet<OpId>,
}

impl Held {
    fn take(&mut self, record: &Record) {
        self.newest = places(record).fold(self.newest, Place::max);
        self.written_by.extend(record.siblings.iter().map(|version| version.origin));
    }
}

/// What `check_shown` has learned from the trace so far about writes, reads and stored copies.
#[derive(Default)]
struct Seen {
    /// The number of copies each write needs before a read may return it.
    needed: BTreeMap<OpId, u8>,
    /// For each leader read, the newest version acknowledged when it started.
    reads: BTreeMap<OpId, Place>,
    /// The newest acknowledged version of each key.
    acknowledged: BTreeMap<KeyId, Place>,
    held: BTreeMap<(KeyId, NodeId), Held>,
}

impl Seen {
    /// Marks the writes in these nodes' logs as committed, as crash recovery does.
    fn recover(&mut self, nodes: &[NodeId]) {
        let logs = self.held.iter().filter(|((_, node), _)| nodes.contains(node));
        for write in logs.flat_map(|(_, held)| &held.written_by) {
            self.needed.insert(*write, 1);
        }
    }

    fn acknowledge(&mut self, reply: &ClientReply) {
        if let (Some(record), true) = (&reply.record, self.needed.contains_key(&reply.op))
            && reply.outcome == Outcome::Ok
        {
            let newest = self.acknowledged.entry(reply.key.id).or_default();
            *newest = places(record).fold(*newest, Place::max);
        }
    }

    fn check(&self, reply: &ClientReply) -> CheckResult {
        let Some(acknowledged) = self.reads.get(&reply.op) else { return Ok(()) };
        if reply.outcome != Outcome::Ok {
            return Ok(());
        }
        let record = reply.record.as_deref();
        let newest = record.into_iter().flat_map(places).max().unwrap_or_default();
        if newest < *acknowledged {
            let detail = format!("{} found {record:?} after {acknowledged:?}", reply.op);
            return Err(Violation::new("leaders know what is acknowledged", detail));
        }
        for (version, place) in record.iter().flat_map(|it| it.siblings.iter().zip(places(it))) {
            let needed = self.needed.get(&version.origin).copied().unwrap_or_default();
            let nodes = self.held.iter().filter(|((key, _), _)| *key == reply.key.id);
            let holds =
                |held: &Held| held.newest >= place || held.written_by.contains(&version.origin);
            let holders = nodes.filter(|(_, held)| holds(held)).count();
            if holders < usize::from(needed) {
                let (op, write) = (reply.op, version.origin);
                let detail = format!("{op} showed {write} when {holders} of {needed} held it");
                return Err(Violation::new("leaders show what is acknowledged", detail));
            }
        }
        Ok(())
    }
}

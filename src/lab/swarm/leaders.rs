//! Clusters whose writes are told apart by time or by a leader: no clock says what came before
//! what, so other promises hold. With one leader that never changes, reads that ask it are
//! linearizable (semantics 1.15), and none shows what is not acknowledged.
//! Whatever the leaders did, once there is one again, or one a
//! partition, what it holds is what every replica holds, and nobody keeps a hint. A disk that was set
//! back is no fault that a leader knows of: a follower of one leader asks it for what it lacks, but where
//! the leader itself was set back, or keys have leaders and nobody compares copies, an operator has to act.

use super::Universe;
use super::observer::{Kept, Violation};
use crate::check::Judgement;
use crate::check::judge;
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

impl Universe {
    /// Where one node is to lead all keys, whoever follows another than the last promoted, itself
    /// perhaps, is told to follow that: nobody would take up who followed a leader that was.
    pub(super) fn agree_on_a_leader(&mut self) -> Kept {
        if self.world.cluster().policy.topology != Topology::SingleLeader {
            return Ok(());
        }
        let leads = |node: &NodeId| self.world.node(*node).is_some_and(|node| node.leads());
        let nodes = u16::try_from(self.world.hosts().len()).unwrap_or(u16::MAX);
        let leaders: Vec<NodeId> = (0..nodes).map(NodeId).filter(leads).collect();
        let term = |node: &NodeId| self.world.node(*node).map(|node| node.leadership().term());
        let Some(last) = leaders.iter().copied().max_by_key(term) else {
            return Err(Violation::new("leads", "nobody leads, and nobody stopped the leader"));
        };
        let follows = |node: &NodeId| {
            *node == last || self.world.node(*node).is_some_and(|it| it.leadership().follows(last))
        };
        // Followers of a leader that was set back hold what it has lost.
        let was_set_back = self.set_back.contains(&last);
        let is_other = |node: &NodeId| !follows(node) || (was_set_back && *node != last);
        let others: Vec<NodeId> = (0..nodes).map(NodeId).filter(is_other).collect();
        self.set_back.clear();
        for node in others {
            self.act(self.world.now(), Command::Follow(node, last))?;
        }
        Ok(())
    }

    /// True if a node that is given an older disk lacks for good what came since, unless it is written
    /// again or an operator sees to it.
    pub(super) fn stays_behind(&self, node: NodeId) -> bool {
        let policy = &self.world.cluster().policy;
        match policy.topology {
            Topology::Masterless => false,
            Topology::SingleLeader => self.world.node(node).is_some_and(|node| node.leads()),
            Topology::LeaderPerPartition => policy.anti_entropy.is_none(),
        }
    }

    /// Where keys have leaders, an operator has replicas that were set back compare with all others, and
    /// then once more: with its disk a leader has lost its log too, and others lack what was in it.
    pub(super) fn compare_what_was_set_back(&mut self) -> Kept {
        let nodes: Vec<NodeId> = self.lasting().map(|host| host.node.id()).collect();
        let set_back = std::mem::take(&mut self.set_back);
        for node in set_back.iter().chain(&set_back).copied() {
            for peer in nodes.iter().filter(|peer| **peer != node) {
                self.act(self.world.now(), Command::AntiEntropy(node, *peer))?;
                self.rest()?;
            }
        }
        Ok(())
    }

    /// Every replica holds the same, and nobody had to read for it.
    pub(super) fn check_followers(&self) -> Kept {
        for (_, key) in self.world.names().keys() {
            if !judge::has_converged(&self.world, key) {
                let detail = format!("the replicas of {} differ after all is mended", key.id);
                return Err(Violation::new("converges", detail));
            }
        }
        Ok(())
    }

    /// Reads that asked the leader of their key saw one order of writes. A request that the network
    /// brings a second time is a new one to the node that refused it: what was said not to be done may
    /// then be done.
    pub(super) fn check_linearizable(&self) -> Kept {
        if self.reached.has_done_what_was_refused() {
            return Ok(());
        }
        let ledger = Ledger::of(self.trace.events());
        let keys: Vec<Key> = self.world.names().keys().map(|(_, key)| key).collect();
        for key in keys {
            let verdict = judge::judge(&ledger, &self.world, self.world.now(), key, None);
            let judgement = verdict.map(|verdict| verdict.linearizability.judgement);
            // Where too many overlap that cannot be told apart, the search gives up.
            if !matches!(judgement, Some(Judgement::Holds | Judgement::Undecided)) {
                let detail = format!("{} at its leader is not linearizable", key.id);
                return Err(Violation::new("linearizable", detail));
            }
        }
        Ok(())
    }

    /// A strongly consistent read misses nothing that was acknowledged before it was asked for, and
    /// shows a write only once so many hold it, or what came after it, as its client had asked for. A
    /// new leader shows what a majority holds. One that leads all keys and has crashed shows all that
    /// stood in its log.
    pub(super) fn check_shown(&self) -> Kept {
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
                    if let Command::Crash(nodes) = command.as_ref() {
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

/// A version's place in the order of its key's leaders and their writes.
type Place = (Term, i64);

fn places(record: &Record) -> impl Iterator<Item = Place> {
    record.siblings.iter().map(|version| {
        let counted = version.dot.and_then(|dot| i64::try_from(dot.counter).ok());
        (record.term, counted.unwrap_or(version.timestamp_us))
    })
}

/// What a node has held of a key.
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

/// What was seen of a run up to some event.
#[derive(Default)]
struct Seen {
    /// How many have to hold each write before it is shown.
    needed: BTreeMap<OpId, u8>,
    /// The reads of a leader, each with the newest that was acknowledged when it was asked for.
    reads: BTreeMap<OpId, Place>,
    /// The newest of each key that was acknowledged.
    acknowledged: BTreeMap<KeyId, Place>,
    held: BTreeMap<(KeyId, NodeId), Held>,
}

impl Seen {
    /// What these nodes have in their logs is committed when they come back.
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

    fn check(&self, reply: &ClientReply) -> Kept {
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

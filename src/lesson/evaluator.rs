//! Measures the terms that lessons and stories share, such as what a node holds.
//!
//! The two read a few terms differently, and stored marks depend on both readings. [`Conventions`] names each difference.

use super::Answer;
use crate::check::judge;
use crate::dynamo::clock::{Relation, VectorClock};
use crate::dynamo::ids::{Key, KeyId, NodeId};
use crate::dynamo::policy::Quorum;
use crate::dynamo::version::Record;
use crate::scenario::format::{Clock, OutcomeWord, QuorumWord, Value};
use crate::sim::ledger::OpRecord;
use crate::sim::world::World;
use crate::sort::Gather;
use std::rc::Rc;

/// How an evaluator reads the terms that have two meanings. Changing a constant changes stored marks.
#[derive(Clone, Copy)]
pub(crate) struct Conventions {
    held: HeldCopies,
    failures: FailedGets,
    siblings: CountedSiblings,
    order: OrderBy,
    sums: QuorumSums,
}

impl Conventions {
    pub const LESSON: Self = Self {
        held: HeldCopies::Own,
        failures: FailedGets::ByOutcome,
        siblings: CountedSiblings::ValuesAndTombstones,
        order: OrderBy::Versioning,
        sums: QuorumSums::Always,
    };
    pub const STORY: Self = Self {
        held: HeldCopies::OwnAndHinted,
        failures: FailedGets::Alike,
        siblings: CountedSiblings::Values,
        order: OrderBy::PlainVectors,
        sums: QuorumSums::OnlyIfTrue,
    };
}

/// The copies that count as what a node holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HeldCopies {
    Own,
    OwnAndHinted,
}

/// Whether an answer tells a time-out from a refusal.
#[derive(Clone, Copy)]
enum FailedGets {
    ByOutcome,
    Alike,
}

#[derive(Clone, Copy)]
enum CountedSiblings {
    Values,
    ValuesAndTombstones,
}

/// What decides the order of two writes.
#[derive(Clone, Copy)]
enum OrderBy {
    /// The cluster's own rule, which may use dots.
    Versioning,
    PlainVectors,
}

/// When the textbook's sums of N, R and W are an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum QuorumSums {
    Always,
    /// Only if the cluster behaves as they say. Under a sloppy quorum, for example, more nodes may be down.
    OnlyIfTrue,
}

/// Why the textbook's sums of N, R and W don't describe a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WrongSum {
    Leader,
    /// The cluster has data centers, or a hint is enough for a put.
    NotPlainCounts,
    /// Stand-ins let more nodes be down.
    MoreMayBeDown,
    /// Stand-ins can form a quorum without the replicas.
    MayNotOverlap,
}

#[derive(Clone, Copy)]
pub(crate) struct Evaluator<'a> {
    pub world: &'a World,
    pub conventions: Conventions,
}

impl<'a> Evaluator<'a> {
    /// Returns the values that a request found, or else how it failed.
    pub fn read(self, request: &OpRecord) -> Answer {
        match self.conventions.failures {
            _ if request.is_acknowledged() => values(request.record.iter()),
            FailedGets::ByOutcome => Answer::Outcome(request.outcome.into()),
            FailedGets::Alike => Answer::Outcome(OutcomeWord::Unavailable),
        }
    }

    /// Lists the copies of `key` that `node` holds, its own first.
    pub fn copies(self, node: NodeId, key: KeyId) -> Vec<&'a Rc<Record>> {
        let Some(store) = self.world.node(node).map(|it| it.store()) else { return Vec::new() };
        let hinted = store.hinted().filter(|_| self.conventions.held == HeldCopies::OwnAndHinted);
        let copies = store.own().chain(hinted.map(|(_, key, copy)| (key, copy)));
        copies.filter(|it| it.0 == key).map(|it| it.1).collect()
    }

    pub fn held(self, node: NodeId, key: &str) -> Answer {
        values(self.copies(node, self.key(key).id).into_iter())
    }

    /// Lists a key's replicas in the order of the ring.
    pub fn replicas(self, key: &str) -> Vec<NodeId> {
        let cluster = self.world.cluster();
        cluster.view.ring.primaries(self.key(key), cluster.policy.quorum.n)
    }

    /// Lists the nodes that have answered `request`, including those that came too late to count.
    pub fn answerers(self, request: &OpRecord) -> Vec<NodeId> {
        let nodes = self.world.hosts().iter().map(|it| it.node.id());
        nodes.filter(|node| request.answered.iter().any(|it| it.holder == *node)).collect()
    }

    /// Counts a key's siblings on the nodes that are up.
    pub fn siblings(self, key: &str) -> u64 {
        let Some(whole) = judge::whole(self.world, self.key(key)) else { return 0 };
        match self.conventions.siblings {
            CountedSiblings::Values => whole.values().count() as u64,
            CountedSiblings::ValuesAndTombstones => whole.siblings.len() as u64,
        }
    }

    /// Returns the order of two writes, if both made a version that has one.
    pub fn order(self, one: &OpRecord, other: &OpRecord) -> Option<Relation> {
        match self.conventions.order {
            OrderBy::Versioning => one
                .acknowledged_version()?
                .relation(other.acknowledged_version()?, self.world.cluster().policy.versioning),
            OrderBy::PlainVectors => {
                Some(one.written.as_ref()?.clock().relation(&other.written.as_ref()?.clock()))
            }
        }
    }

    pub fn quorum(self, word: QuorumWord) -> Result<u8, WrongSum> {
        let quorum = self.plain_quorum()?;
        let is_about_failures = !matches!(word, QuorumWord::SmallestR | QuorumWord::SmallestW);
        self.refuse_stand_ins(is_about_failures, WrongSum::MoreMayBeDown)?;
        Ok(word.of(quorum))
    }

    /// Returns true if every read quorum shares a replica with every write quorum.
    pub fn quorums_overlap(self) -> Result<bool, WrongSum> {
        let quorum = self.plain_quorum()?;
        let has_spare_nodes = self.world.cluster().view.members.len() > quorum.n.into();
        self.refuse_stand_ins(quorum.overlap() > 0 && has_spare_nodes, WrongSum::MayNotOverlap)?;
        Ok(quorum.overlap() > 0)
    }

    fn plain_quorum(self) -> Result<Quorum, WrongSum> {
        let policy = &self.world.cluster().policy;
        let quorum = policy.quorum;
        match self.conventions.sums {
            QuorumSums::OnlyIfTrue if policy.has_leaders() => Err(WrongSum::Leader),
            QuorumSums::OnlyIfTrue if quorum.centers.ids().count() > 1 || quorum.stored() == 0 => {
                Err(WrongSum::NotPlainCounts)
            }
            QuorumSums::OnlyIfTrue | QuorumSums::Always => Ok(quorum),
        }
    }

    fn refuse_stand_ins(self, they_matter: bool, why: WrongSum) -> Result<(), WrongSum> {
        let is_wrong = they_matter && self.world.cluster().policy.uses_stand_ins();
        if is_wrong && self.conventions.sums == QuorumSums::OnlyIfTrue { Err(why) } else { Ok(()) }
    }

    /// Returns `nodes` as an answer.
    pub fn nodes(self, nodes: &[NodeId]) -> Answer {
        Answer::Nodes(nodes.iter().map(|it| self.world.names().node(*it).to_string()).gather())
    }

    /// Returns `clock` as an answer. Without one, the answer is the empty clock.
    pub fn clock(self, clock: Option<&VectorClock>) -> Answer {
        let entries = clock.into_iter().flat_map(|it| self.world.names().clock(it));
        let named: Clock = entries.map(|(actor, counter)| (actor.to_string(), counter)).gather();
        Answer::Clock(named)
    }

    pub fn key(self, name: &str) -> Key {
        self.world.names().key_or_unused(name)
    }
}

fn values<'a>(copies: impl Iterator<Item = &'a Rc<Record>>) -> Answer {
    let values = copies.flat_map(|it| it.values()).filter_map(Value::of);
    Answer::Values(values.map(Value::sorted).gather())
}

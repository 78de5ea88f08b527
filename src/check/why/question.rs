//! What people can ask about, and the answer that a run gives.

use super::evidence::{includes, key_of};
use crate::check::durability::lost_writes;
use crate::check::judge::was_refused;
use crate::check::lost_updates::lost_updates_of;
use crate::dynamo::ids::{Key, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::sim::client::OpKind;
use crate::sim::ledger::Ledger;
use crate::sim::traffic::visit_of;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::time::SimTime;
use std::rc::Rc;

/// What an [`Inquiry`](super::Inquiry) can explain. New features add variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[non_exhaustive]
pub enum Question {
    /// Why did this request end as it did?
    Reply(OpId),
    /// Why is this acknowledged write gone?
    LostWrite(OpId),
    /// Why does this node hold this value, or these siblings?
    Copy { node: NodeId, key: Key },
    /// Why doesn't this node have this write?
    Missing { node: NodeId, write: OpId },
    /// Why does this node keep a hint for this replica?
    Hint { holder: NodeId, target: NodeId, key: Key },
    /// Why does this node think that its peer is down?
    Suspicion { node: NodeId, peer: NodeId },
    /// Why did this write get this clock?
    Clock(OpId),
    /// Why are these nodes the replicas of this key?
    Replicas(Key),
    /// Why did a put drop items of this acknowledged write?
    LostUpdate(OpId),
    /// Why did this write replace siblings, or bring back items that one of them had removed?
    Merge(OpId),
    /// Why did this node get this write late?
    CatchUp { node: NodeId, write: OpId },
    /// Why is this node a replica of this key after the last change of members, or why isn't it?
    Replica { node: NodeId, key: Key },
    /// Why did this request take so long? [`Self::Reply`] also explains delays, but only if it has few other causes to
    /// list.
    Delay(OpId),
}

/// The fact that a [`Question`] asks about, as it turned out in one run, such as the values that a read returned.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Answer {
    /// The values that a read returned or a node holds, sorted. A tombstone is listed only if one of its siblings is a
    /// value.
    Values(Vec<Value>),
    /// How a request ended, or `None` while it's waiting.
    Outcome(Option<Outcome>),
    /// The answer to a yes-or-no question: whether the write is lost, missing or late, the hint is kept, or the peer is
    /// suspected.
    Holds(bool),
    Clock(Vec<(Rc<str>, u64)>),
    Nodes(Vec<NodeId>),
    /// The request or the node doesn't exist in this run.
    Absent,
}

impl Question {
    /// Lists what can be asked about a node, the most surprising first.
    pub(crate) fn about(
        node: NodeId,
        key: Key,
        ledger: &Ledger,
        world: &World,
        now: SimTime,
    ) -> Vec<Self> {
        let Some(state) = world.node(node) else { return Vec::new() };
        let newest = ledger.iter().rev().find(|op| {
            op.key == key.id
                && !was_refused(op)
                && op.made.is_some_and(|(_, event)| event < world.trace_length())
        });
        let missing = newest.map(|write| Self::Missing { node, write: write.op });
        // The trace lacks the shoppers' puts, unless one of their visits is being watched.
        let is_traced = |copy: &Record| {
            let mut writes = copy.siblings.iter().map(|version| version.origin);
            writes.all(|write| visit_of(write).is_none() || ledger.get(write).is_some())
        };
        let copy = own_copy(world, node, key).filter(|copy| is_traced(copy));
        let copy = copy.map(|_| Self::Copy { node, key });
        let peers = world.hosts().iter().map(|host| host.node.id());
        let peers =
            peers.filter(|peer| hint(world, node, *peer, key).is_some_and(|it| is_traced(it)));
        let hints = peers.map(|target| Self::Hint { holder: node, target, key });
        let suspects = state.failure_detector().suspected(now);
        let suspicions = suspects.map(|peer| Self::Suspicion { node, peer });
        let all = missing.into_iter().chain(hints).chain(copy).chain(suspicions);
        all.filter(|question| question.answer(ledger, world, now) != Answer::Holds(false)).collect()
    }

    /// Picks what to ask about a request: why its write was lost if it was, or else why it ended as it did.
    pub(crate) fn about_request(op: OpId, ledger: &Ledger, world: &World) -> Self {
        let Some(request) = ledger.get(op).filter(|it| it.is_write()) else {
            return Self::Reply(op);
        };
        let key = key_of(world, request.key);
        match lost_updates_of(ledger, request, world.trace_length()).next() {
            Some(update) => Self::LostUpdate(update.write),
            None if key
                .is_some_and(|key| lost_writes(ledger, world, world.now(), key).contains(&op)) =>
            {
                Self::LostWrite(op)
            }
            None => Self::Reply(op),
        }
    }

    pub fn op(self) -> Option<OpId> {
        match self {
            Self::Reply(op)
            | Self::Delay(op)
            | Self::Clock(op)
            | Self::LostWrite(op)
            | Self::LostUpdate(op)
            | Self::Merge(op)
            | Self::CatchUp { write: op, .. }
            | Self::Missing { write: op, .. } => Some(op),
            Self::Copy { .. }
            | Self::Hint { .. }
            | Self::Replicas(_)
            | Self::Replica { .. }
            | Self::Suspicion { .. } => None,
        }
    }

    pub(super) fn key(self, ledger: &Ledger, world: &World) -> Option<Key> {
        match self {
            Self::Copy { key, .. }
            | Self::Replicas(key)
            | Self::Replica { key, .. }
            | Self::Hint { key, .. } => Some(key),
            _ => key_of(world, ledger.get(self.op()?)?.key),
        }
    }

    /// Translates the question for a fork, which may number requests and keys differently. `op` is the request's ID in the
    /// fork.
    pub(super) fn in_fork(mut self, world: &World, op: Option<OpId>) -> Option<Self> {
        match &mut self {
            Self::Reply(own)
            | Self::Delay(own)
            | Self::Clock(own)
            | Self::LostWrite(own)
            | Self::LostUpdate(own)
            | Self::Merge(own)
            | Self::CatchUp { write: own, .. }
            | Self::Missing { write: own, .. } => *own = op?,
            Self::Copy { key, .. } | Self::Hint { key, .. } => {
                *key = world.names().keys().find(|(_, known)| known.position == key.position)?.1;
            }
            Self::Replicas(_) | Self::Replica { .. } | Self::Suspicion { .. } => {}
        }
        Some(self)
    }

    pub(crate) fn answer(self, ledger: &Ledger, world: &World, now: SimTime) -> Answer {
        self.try_answer(ledger, world, now).unwrap_or(Answer::Absent)
    }

    fn try_answer(self, ledger: &Ledger, world: &World, now: SimTime) -> Option<Answer> {
        let request = self.op().and_then(|op| ledger.get(op));
        let is_ok = request.is_some_and(|request| request.outcome == Some(Outcome::Ok));
        Some(match self {
            Self::Reply(_) | Self::Delay(_) if is_ok && request?.kind == OpKind::Get => {
                values(request?.record.as_ref())
            }
            Self::LostWrite(write) if is_ok => {
                let lost = lost_writes(ledger, world, now, self.key(ledger, world)?);
                Answer::Holds(lost.contains(&write))
            }
            Self::LostUpdate(write) if is_ok => {
                let mut lost = lost_updates_of(ledger, request?, world.trace_length());
                Answer::Holds(lost.any(|update| update.write == write))
            }
            Self::Merge(_) if request?.made.is_some() && request?.record.is_some() => {
                values(request?.record.as_ref())
            }
            Self::Reply(_)
            | Self::Delay(_)
            | Self::LostWrite(_)
            | Self::LostUpdate(_)
            | Self::Merge(_) => Answer::Outcome(request?.outcome),
            Self::Missing { .. } if request?.made.is_none() => Answer::Outcome(request?.outcome),
            Self::CatchUp { node, .. } => {
                // After a rewind, the page's ledger also knows what comes later.
                let (write, until) = (request?, world.trace_length());
                let store = write.last_store_on(node, until)?;
                Answer::Holds(!store.is_direct || write.was_hinted_for(node, until))
            }
            Self::Clock(_) => {
                Answer::Clock(world.names().clock(&request?.written.as_ref()?.clock()))
            }
            Self::Replicas(key) | Self::Replica { key, .. } => Answer::Nodes(
                world.cluster().view.ring.primaries(key, world.cluster().policy.quorum.n),
            ),
            Self::Copy { node, key } => values(held_copy(world, node, key)),
            Self::Missing { node, .. } => {
                let (store, write) = (world.node(node)?.store(), request?);
                let hinted = store.hinted().filter(|(_, key, _)| *key == write.key);
                let own = store.get(write.key, Replica::own(node));
                let mut copies = hinted.map(|(_, _, copy)| copy).chain(own);
                Answer::Holds(!copies.any(|copy| includes(ledger, copy, write)))
            }
            Self::Hint { holder, target, key } => {
                Answer::Holds(hint(world, holder, target, key).is_some())
            }
            Self::Suspicion { node, peer } => {
                Answer::Holds(!world.node(node)?.failure_detector().trusts(peer, now))
            }
        })
    }
}

fn values(record: Option<&Rc<Record>>) -> Answer {
    let versions = record.filter(|copy| !copy.is_deleted()).into_iter().flat_map(|it| &it.siblings);
    let mut values: Vec<Value> = versions.map(|version| version.value.clone()).collect();
    values.order();
    Answer::Values(values)
}

fn own_copy(world: &World, node: NodeId, key: Key) -> Option<&Rc<Record>> {
    world.node(node)?.store().get(key.id, Replica::own(node))
}

/// Returns a node's own copy, or else one that it holds as a stand-in.
pub(super) fn held_copy(world: &World, node: NodeId, key: Key) -> Option<&Rc<Record>> {
    let mut hinted = world.node(node)?.store().hinted().filter(|(_, of, _)| *of == key.id);
    own_copy(world, node, key).or(hinted.next().map(|(.., copy)| copy))
}

/// Returns the copy that `holder` keeps for `target`, as a stand-in or as a coordinator.
pub(super) fn hint(world: &World, holder: NodeId, target: NodeId, key: Key) -> Option<&Rc<Record>> {
    let store = world.node(holder)?.store();
    let copies = store.hinted_for(target).filter(|(of, _)| *of == key).map(|(_, copy)| copy);
    let hints = store.hints().iter().filter(|hint| (hint.target, hint.key) == (target, key));
    copies.chain(hints.map(|hint| &hint.record)).last()
}

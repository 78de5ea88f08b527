//! Translates a story's steps for the run that plays them, one at a time. A translation depends on that run's system,
//! and on what it has done so far: on the replies its clients hold, its messages and its disks.

mod command_feed;
mod requests;
mod rules;

pub(crate) use command_feed::{CommandFeed, Remark};
pub(in crate::sim) use requests::has_unfit_contact;
pub(crate) use rules::{Rules, carry_changes, carry_network};

use super::command::{Command, Restoration};
use super::flight::{Flight, MessageName};
use super::history::History;
use super::ledger::Ledger;
use super::story::{Basis, RecordedStep, StepId, Target};
use super::traffic::visit_of;
use super::world::World;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::{Knob, KnobValue, Policy, QuorumCount, Topology};
use crate::dynamo::quorum::level::Level;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Why a step, or a part of it, can't be replayed in another run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Incompatibility {
    Rule(Knob, KnobValue),
    Replicas(u8),
    MoreReplicasThanNodes(u8),
    Count(QuorumCount, Level),
    /// The step promotes or rebuilds a node, but the other run has no single leader.
    NoSingleLeader,
    /// The step is a write that names a follower as its coordinator.
    NotLeader,
    NoSiblings,
    /// The sibling that a merge kept isn't among those that were read.
    NoSuchSibling,
    Context,
    Timestamp,
    SeedClock,
    SeedTimestamp,
    Ttl,
    Cells,
    Contact,
    Condition,
    Serial {
        has_leader: bool,
    },
    NoSets,
    NoCounters,
    NoMessage,
    NoRequest,
    NoHint,
    NoAntiEntropy,
    TooFewNodes,
    /// The step starts shopper traffic, which can't run if clients contact the replicas directly.
    NoTraffic,
}

#[derive(Debug)]
pub(crate) struct Translator {
    preset: &'static str,
    /// For each step translated so far: (when it began in the replay, the ID of its request there, if any).
    done: BTreeMap<StepId, (SimTime, Option<OpId>)>,
    ledger: Ledger,
    /// The nodes that were told to leave, or were replaced.
    left: Vec<NodeId>,
}

impl Translator {
    pub fn new(preset: &'static str) -> Self {
        Self { preset, done: BTreeMap::new(), ledger: Ledger::default(), left: Vec::new() }
    }

    pub fn note(&mut self, step: StepId, at: SimTime, op: Option<OpId>) {
        self.done.insert(step, (at, op));
    }

    pub fn op(&self, step: StepId) -> Option<OpId> {
        self.done.get(&step)?.1
    }

    /// Returns the rules that convert the step's settings to the target preset, such as from Dynamo to Riak. Returns `None`
    /// if the step was recorded with the same preset, where every setting fits.
    fn rules(&self, step: &RecordedStep) -> Option<Rules> {
        (step.origin.preset != self.preset).then(|| Rules::new(step.origin.preset, self.preset))
    }

    pub fn has_same_rules(&self, step: &RecordedStep, now: &Policy) -> bool {
        let then = &*step.origin.policy;
        let shape = |it: &Policy| (it.versioning, it.topology, it.coordinator, it.quorum.n);
        step.origin.preset == self.preset && shape(then) == shape(now)
    }

    /// Adapts the step's `command` for replay in the run `other`. That run must have processed all events due by `now`.
    /// Returns an error if the whole step doesn't apply, and adds to `incompatibilities` if parts don't.
    pub fn translate(
        &mut self,
        step: &RecordedStep,
        mut command: Command,
        (other, now): (&History, SimTime),
        incompatibilities: &mut Vec<Incompatibility>,
    ) -> Result<Command, Incompatibility> {
        let world = other.world();
        let policy = &world.cluster().policy;
        match &mut command {
            Command::Invoke(asked) => self.request(asked, step, other, incompatibilities)?,
            Command::Seed(seed) if !self.has_same_rules(step, policy) => {
                incompatibilities.extend(requests::seed(seed, step, world));
            }
            Command::Set(after) => {
                **after = self.settings(step, after, world, incompatibilities)?
            }
            Command::Network(after) => {
                if let (Basis::Network(before), Some(now)) = (&step.origin.basis, world.network()) {
                    **after = carry_network(before, after, now);
                }
            }
            Command::Promote(..) | Command::Follow(..)
                if policy.topology != Topology::SingleLeader =>
            {
                return Err(Incompatibility::NoSingleLeader);
            }
            Command::Traffic(_) if policy.clients_ask_replicas() => {
                return Err(Incompatibility::NoTraffic);
            }
            Command::AntiEntropy(..) if !policy.compares_copies() => {
                return Err(Incompatibility::NoAntiEntropy);
            }
            Command::HandOff(from, to) if !self.has_same_rules(step, policy) => {
                let holder = world.node(*from).ok_or(Incompatibility::NoHint)?;
                holder.store().kept_for().find(|node| node == to).ok_or(Incompatibility::NoHint)?;
            }
            Command::Restore(disks) => {
                let source = step.origin.source.and_then(|it| self.done.get(&it));
                let as_of = match (source, &step.origin.basis) {
                    (Some((began, _)), Basis::Backup(later)) => *began + *later,
                    _ => disks.as_of,
                };
                let as_of = as_of.min(now);
                *disks = Restoration::of(
                    &other.world_as_of(as_of),
                    &disks.nodes(),
                    as_of,
                    disks.key.clone(),
                );
            }
            Command::Leave(nodes) => self.leave(nodes, world)?,
            Command::Replace(node, _) => self.left.push(*node),
            Command::TimeOut(op) | Command::Finish(op) => {
                *op = self.request_of(*op, step.origin.source).ok_or(Incompatibility::NoRequest)?;
            }
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                *id = step
                    .target()
                    .and_then(|it| self.message(it, world))
                    .ok_or(Incompatibility::NoMessage)?
                    .id;
            }
            _ => {}
        }
        Ok(command)
    }

    /// Returns the policy of `world` with the changes that `step` made in its original run. `after` is the policy that the
    /// step set in that run.
    fn settings(
        &self,
        step: &RecordedStep,
        after: &Policy,
        world: &World,
        incompatibilities: &mut Vec<Incompatibility>,
    ) -> Result<Policy, Incompatibility> {
        let (before, now) = (&*step.origin.policy, &world.cluster().policy);
        let (nodes, known) = (world.cluster().view.members.len(), incompatibilities.len());
        let mut policy = match self.rules(step) {
            Some(rules) => rules.carry(before, after, now.clone(), nodes, incompatibilities),
            None => carry_changes((before, step.origin.members), after, world.cluster()),
        };
        incompatibilities.extend(
            policy.conflict_with_clients().map(|it| Incompatibility::Rule(it, it.value(&policy))),
        );
        policy.fit_to_clients();
        match incompatibilities.get(known) {
            Some(incompatibility) if policy == *now => Err(*incompatibility),
            _ => Ok(policy),
        }
    }

    /// Returns the ID that the request `op` has in the run being replayed. `step` is the step that made the request. A
    /// shopper's request has the same ID in every run.
    fn request_of(&self, op: OpId, step: Option<StepId>) -> Option<OpId> {
        visit_of(op).map(|_| op).or_else(|| self.op(step?))
    }

    /// Finds the message in `world` with the target's sender, receiver and request. Its kind may differ, as a digest
    /// does from a copy.
    fn message<'a>(&self, target: &Target, world: &'a World) -> Option<&'a Rc<Flight>> {
        let MessageName { from, to, kind } = target.name;
        let op = match target.op {
            Some(op) => Some(self.request_of(op, target.request)?),
            None => None,
        };
        let mut found = world.held().chain(world.flights()).filter(|flight| {
            let it = &flight.envelope;
            (it.from, it.to, it.message.op()) == (from, to, op)
        });
        let mut similar = None;
        let same = found.find(|flight| {
            let other = flight.envelope.message.kind();
            similar =
                similar.or(Some(*flight).filter(|_| op.is_some() && other.role() == kind.role()));
            other == kind
        });
        same.or(similar)
    }

    fn leave(&mut self, nodes: &[NodeId], world: &World) -> Result<(), Incompatibility> {
        let stays = |node: NodeId| !self.left.contains(&node) && !nodes.contains(&node);
        let staying = world.hosts().iter().filter(|host| stays(host.node.id())).count();
        if staying < usize::from(world.cluster().policy.members_min()) {
            return Err(Incompatibility::TooFewNodes);
        }
        self.left.extend(nodes);
        Ok(())
    }
}

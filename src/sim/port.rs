//! Translates a run's commands for another system, one at a time. A translation depends on what that system
//! has done so far: on the replies its clients hold, its messages and its disks.

mod requests;
mod rules;

pub(crate) use rules::Rules;

use super::command::{Command, Restoration};
use super::flight::Flight;
use super::history::{History, Logged};
use super::ledger::Ledger;
use super::traffic::visit_of;
use super::world::World;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::{Knob, KnobValue, Policy, QuorumCount, Topology, Versioning};
use crate::dynamo::quorum::level::Level;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Why a step, or a part of it, doesn't apply to the other system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Misfit {
    Rule(Knob, KnobValue),
    Replicas(u8),
    MoreReplicasThanNodes(u8),
    Count(QuorumCount, Level),
    /// A promotion or a rebuild, without a single leader.
    NoSingleLeader,
    /// A write that names a follower as its coordinator.
    NotLeader,
    NoSiblings,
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
}

/// A step that the other system skips or does differently.
#[derive(Clone, Debug)]
pub(crate) struct Remark {
    /// `None` for the settings that the run starts with.
    pub step: Option<Logged>,
    /// The message that the step is about.
    pub flight: Option<Rc<Flight>>,
    pub misfit: Misfit,
}

#[derive(Debug)]
pub(crate) struct Port {
    /// `None` if the other run is a branch of the original, where every setting fits.
    rules: Option<Rules>,
    /// Replaces the original's way of resolving conflicts.
    versioning: Option<Versioning>,
    /// The original run's policy before its next command.
    policy: Policy,
    /// The number of commands translated so far.
    done: usize,
    /// The ID that the original run gave its next operation.
    next_op: OpId,
    /// The other system's ID for each operation that it has too.
    pub ops: BTreeMap<OpId, OpId>,
    /// The original run's requests, then the other system's.
    ledgers: [Ledger; 2],
    /// The nodes that were told to leave, or were replaced.
    left: Vec<NodeId>,
    pub remarks: Vec<Remark>,
}

impl Port {
    /// `misfits` are those of [`Rules::start`].
    pub fn new(run: &History, rules: Rules, misfits: &[Misfit]) -> Self {
        let remark = |misfit: &Misfit| Remark { step: None, flight: None, misfit: *misfit };
        Self {
            rules: Some(rules),
            remarks: misfits.iter().map(remark).collect(),
            ..Self::at_start(run)
        }
    }

    /// Translates the rest of `run` for a branch that has just forked from it.
    pub fn within(run: &History, branch: &History) -> Self {
        let next_op = branch.world().next_op();
        let mut port = Self { done: branch.commands().len(), next_op, ..Self::at_start(run) };
        port.ops.extend((0..next_op.0).map(|op| (OpId(op), OpId(op))));
        port
    }

    /// Translates all of `run` for a branch that resolves conflicts by `versioning`.
    pub fn under(run: &History, versioning: Versioning) -> Self {
        Self { versioning: Some(versioning), ..Self::at_start(run) }
    }

    fn has_same_rules(&self) -> bool {
        self.rules.is_none() && self.versioning.is_none_or(|it| it == self.policy.versioning)
    }

    fn at_start(run: &History) -> Self {
        Self {
            rules: None,
            versioning: None,
            policy: run.beginning().cluster().policy.clone(),
            done: 0,
            next_op: OpId(0),
            ops: BTreeMap::new(),
            ledgers: Default::default(),
            left: Vec::new(),
            remarks: Vec::new(),
        }
    }

    /// Passes over the next command, which must be neither an operation nor a change of rules.
    pub fn skip(&mut self) {
        self.done += 1;
    }

    /// Translates the next command of `run`, or returns `None` to skip it. `other` must have run all events
    /// that are due by the command's time.
    pub fn translate(&mut self, run: &History, other: &History) -> Option<Command> {
        let step = run.commands().get(self.done)?;
        self.done += 1;
        let flight = match *step.command {
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                run.world_at(step.after).in_hand(id).cloned()
            }
            _ => None,
        };
        let mut misfits = Vec::new();
        let command = self.command(step, flight.as_deref(), [run, other], &mut misfits);
        let command = command.map_err(|misfit| misfits = vec![misfit]).ok();
        if matches!(*step.command, Command::Invoke(_) | Command::Seed(_) | Command::Fill(_)) {
            self.ops.extend(command.as_ref().map(|_| (self.next_op, other.world().next_op())));
            self.next_op.0 += 1;
        }
        for misfit in misfits {
            self.remarks.push(Remark { step: Some(step.clone()), flight: flight.clone(), misfit });
        }
        let now = &other.world().cluster().policy;
        command.filter(|command| !matches!(command, Command::Set(policy) if **policy == *now))
    }

    /// Returns an error if the whole step doesn't apply, and adds to `misfits` if parts don't.
    fn command(
        &mut self,
        step: &Logged,
        flight: Option<&Flight>,
        [run, other]: [&History; 2],
        misfits: &mut Vec<Misfit>,
    ) -> Result<Command, Misfit> {
        let (world, mut command) = (other.world(), Command::clone(&step.command));
        let policy = &world.cluster().policy;
        match &mut command {
            Command::Invoke(asked) => self.request(asked, step, [run, other], misfits)?,
            Command::Seed(seed) if !self.has_same_rules() => {
                misfits.extend(self.seed(seed, run, world))
            }
            Command::Set(after) => {
                let before = std::mem::replace(&mut self.policy, Policy::clone(after));
                let cluster = (policy.clone(), world.cluster().view.members.len());
                if let Some(rules) = &self.rules {
                    **after = rules.carry(&before, after, cluster, misfits);
                }
                after.versioning = self.versioning.unwrap_or(after.versioning);
            }
            Command::Promote(..) | Command::Follow(..)
                if policy.topology != Topology::SingleLeader =>
            {
                return Err(Misfit::NoSingleLeader);
            }
            Command::AntiEntropy(..) if !policy.compares_copies() => {
                return Err(Misfit::NoAntiEntropy);
            }
            Command::HandOff(from, to) => {
                let holder = world.node(*from).ok_or(Misfit::NoHint)?;
                holder.store().kept_for().find(|node| node == to).ok_or(Misfit::NoHint)?;
            }
            Command::Restore(disks) => {
                let then = other.world_as_of(disks.as_of);
                *disks = Restoration::of(&then, &disks.nodes(), disks.as_of, disks.key.clone());
            }
            Command::Leave(nodes) => self.leave(nodes, world)?,
            Command::Replace(node, _) => self.left.push(*node),
            Command::TimeOut(op) | Command::Finish(op) => {
                *op = self.op(*op).ok_or(Misfit::NoRequest)?;
            }
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                *id = flight.and_then(|it| self.message(it, world)).ok_or(Misfit::NoMessage)?.id;
            }
            _ => {}
        }
        Ok(command)
    }

    /// Returns when the next command is due.
    pub fn next_at(&self, run: &History) -> Option<SimTime> {
        Some(run.commands().get(self.done)?.at)
    }

    pub fn op(&self, op: OpId) -> Option<OpId> {
        visit_of(op).map(|_| op).or_else(|| self.ops.get(&op).copied())
    }

    /// Finds the message with the same ends and request. Its kind may differ, as a digest does from a copy.
    fn message<'a>(&self, original: &Flight, world: &'a World) -> Option<&'a Rc<Flight>> {
        let (envelope, kind) = (&original.envelope, original.envelope.message.kind());
        let op = match envelope.message.op() {
            Some(op) => Some(self.op(op)?),
            None => None,
        };
        let mut found = world.held().chain(world.flights()).filter(|flight| {
            let it = &flight.envelope;
            (it.from, it.to, it.message.op()) == (envelope.from, envelope.to, op)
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

    fn leave(&mut self, nodes: &[NodeId], world: &World) -> Result<(), Misfit> {
        let stays = |node: NodeId| !self.left.contains(&node) && !nodes.contains(&node);
        let staying = world.hosts().iter().filter(|host| stays(host.node.id())).count();
        if staying < usize::from(world.cluster().policy.members_min()) {
            return Err(Misfit::TooFewNodes);
        }
        self.left.extend(nodes);
        Ok(())
    }
}

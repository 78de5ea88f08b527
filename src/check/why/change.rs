//! The ways in which a fork can differ from its run.

use super::Undo;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::{Policy, QuorumMode, ReadRepair, Versioning};
use crate::dynamo::quorum::level::Level;
use crate::dynamo::value::Value;
use crate::sim::command::{Area, ClientOp, Command, WriteContext};
use crate::sim::flight::Flight;
use crate::time::SimDuration;
use std::rc::Rc;

/// One what-if change to a run. It identifies a command by the number of its trace event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    Skip(Vec<u32>),
    /// Keeps nodes up. Each pair is the trace event of a crash or pause, and a node that this fault now spares. The fault's
    /// consequences don't happen either.
    KeepUp(Vec<(u32, NodeId)>),
    /// Delivers these messages. A lost message arrives after its usual latency, and a late or held one arrives at once.
    Deliver(Vec<Rc<Flight>>),
    Drop(Rc<Flight>),
    /// Gives one request this R or W. Commands that originally came after the request's reply still wait for that reply.
    Quorum(OpId, u8),
    Via(OpId, NodeId),
    /// The client reads the version from the write `other` first, and then makes `write` as an edit of that version.
    ReadFirst {
        write: OpId,
        other: OpId,
        context: VectorClock,
        value: Value,
    },
    CorrectClocks,
    /// No crashes, pauses, partitions, link rules or message loss.
    NoFaults,
    /// Applies this protocol setting from the start of the run.
    Rule(Rule),
    /// This read goes to this leader instead of any replica.
    AskLeader(OpId, NodeId),
    /// This write sends this value without a context.
    Blind(OpId, Value),
    /// An operator promotes this node just before this request.
    Promote(OpId, NodeId),
    /// Changes the promotion at this trace event, so that it picks this node and fences the old leader.
    PromoteInstead(u32, NodeId),
    /// Gives one request this consistency level. Commands that originally came after the request's reply still wait for
    /// that reply.
    Level(OpId, Level),
    /// Takes back some of the user's actions or settings.
    Undo(Undo),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rule {
    Strict,
    Sloppy,
    ReadRepair,
    BlockingRepair,
    Hints,
    NoHintWindow,
    /// Replicas compare their copies this often.
    AntiEntropy(SimDuration),
    KeepTombstones,
    VectorClocks,
}

impl Rule {
    pub(super) fn applied_to(self, policy: &Policy) -> Policy {
        let mut policy = policy.clone();
        match self {
            Self::Strict => policy.quorum_mode = QuorumMode::Strict,
            Self::Sloppy => policy.quorum_mode = QuorumMode::Sloppy,
            Self::ReadRepair => policy.read_repair = ReadRepair::Async,
            Self::BlockingRepair => policy.read_repair = ReadRepair::Blocking,
            Self::Hints => policy.hinted_handoff = true,
            Self::NoHintWindow => policy.max_hint_window = None,
            Self::AntiEntropy(every) => policy.anti_entropy = Some(every),
            Self::KeepTombstones => policy.tombstone_grace = None,
            Self::VectorClocks => {
                (policy.versioning, policy.clock_limit) = (Versioning::DottedVersionVector, None);
            }
        }
        policy
    }
}

impl Change {
    /// Merges `other` into this change if both are of the same kind. One step of an explanation may cover several nodes,
    /// and each node has its own change.
    pub(super) fn merge(&mut self, other: Self) {
        fn add<T: PartialEq>(all: &mut Vec<T>, mut more: Vec<T>) {
            more.retain(|one| !all.contains(one));
            all.extend(more);
        }
        match (self, other) {
            (Self::Skip(all), Self::Skip(more)) => add(all, more),
            (Self::KeepUp(all), Self::KeepUp(more)) => add(all, more),
            (Self::Deliver(all), Self::Deliver(more)) => add(all, more),
            _ => {}
        }
    }

    /// Returns true if this change does all that `other` does.
    pub(super) fn contains(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::KeepUp(all), Self::KeepUp(some)) => some.iter().all(|one| all.contains(one)),
            (Self::Undo(undo), Self::KeepUp(some)) => {
                some.iter().all(|(event, _)| undo.commands().any(|one| one.event == *event))
            }
            (Self::Undo(undo), Self::Skip(some)) => {
                !some.is_empty()
                    && some.iter().all(|event| undo.commands().any(|one| one.event == *event))
            }
            _ => self == other,
        }
    }

    /// Narrows a change that keeps several nodes up to just the node with the lowest ID. Returns `None` for any other
    /// change.
    pub(super) fn for_one_node(&self) -> Option<Self> {
        let Self::KeepUp(spared) = self else { return None };
        let first = spared.iter().map(|(_, node)| *node).min()?;
        let own: Vec<_> = spared.iter().copied().filter(|(_, node)| *node == first).collect();
        (own.len() < spared.len()).then_some(Self::KeepUp(own))
    }

    /// Returns true if the crash or pause at `event` no longer hits `node`.
    pub(super) fn spares(&self, event: u32, node: NodeId) -> bool {
        matches!(self, Self::KeepUp(spared) if spared.contains(&(event, node)))
            || *self == Self::NoFaults
    }

    pub(super) fn undo(&self) -> Option<&Undo> {
        if let Self::Undo(undo) = self { Some(undo) } else { None }
    }

    /// Returns true if the replay with this change rebuilds each put's cart from what its client has seen in that replay. A
    /// replay that tests a cause keeps the original carts. Otherwise every earlier put would count as a cause of the items
    /// in a later one.
    pub(super) fn adapts_carts(&self) -> bool {
        !matches!(self, Self::Skip(_)) && self.undo().is_none_or(|it| !it.keeps_draws)
    }

    /// Returns the request that this change makes slower, if any. Commands that came after its reply still wait for that
    /// reply in the replay.
    pub(super) fn slowed_request(&self) -> Option<OpId> {
        if let Self::Quorum(op, _) | Self::Level(op, _) | Self::AskLeader(op, _) = self {
            Some(*op)
        } else {
            None
        }
    }

    /// Applies this change to `command`, which was issued at trace event `event`. Returns the command to replay, or `None`
    /// if the change removes it.
    pub(super) fn edit(&self, event: u32, op: Option<OpId>, command: &Command) -> Option<Command> {
        let mut command = command.clone();
        match (self, &mut command) {
            (Self::Undo(undo), _) => return undo.edit(event, command),
            (Self::Skip(events), _) if events.contains(&event) => return None,
            (Self::CorrectClocks, command) if command.area() == Area::Clock => return None,
            (Self::NoFaults, command) if begins_outage(command) => return None,
            (Self::NoFaults, Command::Drop(id)) => return Some(Command::Deliver(*id)),
            (Self::CorrectClocks, Command::Invoke(request)) => {
                if let ClientOp::Put { timestamp_us, .. } = &mut request.operation {
                    *timestamp_us = None;
                }
            }
            (
                Self::KeepUp(spared),
                Command::Crash(nodes) | Command::Kill(nodes) | Command::Pause(nodes),
            ) => {
                nodes.retain(|node| !spared.contains(&(event, *node)));
                nodes.first()?;
            }
            (Self::Quorum(of, count), Command::Invoke(request)) if op == Some(*of) => {
                request.needed.answers = Some(Level::Count(*count));
                if let ClientOp::Get { contact, .. } = &mut request.operation {
                    contact.take_if(|nodes| nodes.len() < usize::from(*count));
                }
            }
            (Self::Level(of, level), Command::Invoke(request)) if op == Some(*of) => {
                request.needed.answers = Some(*level);
                if let ClientOp::Get { contact, .. } = &mut request.operation {
                    *contact = None;
                }
            }
            (Self::AskLeader(of, leader), Command::Invoke(request)) if op == Some(*of) => {
                request.via = Some(*leader);
                request.needed.answers = Some(Level::Leader);
                if let ClientOp::Get { contact, .. } = &mut request.operation {
                    *contact = None;
                }
            }
            (Self::Blind(of, value), Command::Invoke(request)) if op == Some(*of) => {
                let (value, context) = (value.clone(), WriteContext::Given(VectorClock::new()));
                request.operation = ClientOp::put(value, context);
            }
            (Self::Via(of, node) | Self::Promote(of, node), Command::Invoke(request))
                if op == Some(*of) =>
            {
                request.via = Some(*node);
            }
            (Self::ReadFirst { write, context, value, .. }, Command::Invoke(request))
                if op == Some(*write) =>
            {
                let (value, context) = (value.clone(), WriteContext::Given(context.clone()));
                request.operation = ClientOp::put(value, context);
            }
            (Self::PromoteInstead(at, node), Command::Promote(..)) if *at == event => {
                return Some(Command::Promote(*node, true));
            }
            (Self::Rule(rule), Command::Set(policy)) => **policy = rule.applied_to(policy),
            _ => {}
        }
        Some(command)
    }
}

/// Returns true if the command makes a node or the network fail, or slows it down.
const fn begins_outage(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash(_)
            | Command::Kill(_)
            | Command::Pause(_)
            | Command::Partition(_)
            | Command::Cut(..)
            | Command::Link(_)
            | Command::Lag(..)
            | Command::Suspect(..)
            | Command::Network(_)
    )
}

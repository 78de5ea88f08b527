//! Reads from a run what its nodes know about the latest change of members or the latest failure.

mod silence;
mod spread;
#[cfg(test)]
mod tests;

use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::policy::Detector;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::world::{Health, World};
use crate::time::SimDuration;
pub(crate) use silence::awaits_verdict;
pub(super) use silence::{Silence, Watcher};
pub(crate) use spread::is_spreading;
pub(super) use spread::{Spread, Way};

/// What the Gossip view is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Nothing,
    /// The latest membership change.
    Change,
    /// What the other nodes believe about this node: whether it's up or down.
    Failure(NodeId),
}

impl Topic {
    /// Returns the Gossip view's topic, taken from the latest command that has one. A membership change stays the topic
    /// while it's still spreading.
    pub(crate) fn of(history: &History) -> Self {
        let world = history.world();
        if is_spreading(world) {
            return Self::Change;
        }
        let is_member = |node: &NodeId| world.cluster().view.members.binary_search(node).is_ok();
        let mut cut_off = None;
        for logged in history.done().iter().rev() {
            let named = match &*logged.command {
                Command::Crash(nodes) | Command::Kill(nodes) | Command::Pause(nodes) => {
                    nodes.first().copied()
                }
                Command::Suspect(_, peer) | Command::Trust(_, peer) => Some(*peer),
                // A partition has nodes on both sides, so it's news about an earlier subject too.
                Command::Partition(groups) => {
                    let sides = groups.iter().filter(|side| first_node(side).is_some());
                    let smallest = sides.min_by_key(|side| side.len());
                    cut_off = cut_off.or(smallest.and_then(|side| first_node(side)));
                    None
                }
                Command::Cut(from, _) => first_node(from),
                Command::Lag(node, _) => Some(*node),
                Command::Link(rule) => first_node(&[rule.from]),
                command if command.changes_members() && world.last_change().is_some() => {
                    return cut_off.filter(is_member).map_or(Self::Change, Self::Failure);
                }
                _ => None,
            };
            if let Some(node) = named.filter(is_member) {
                return Self::Failure(node);
            }
        }
        // A slow or lossy network causes suspicions without any command.
        let suspected = || {
            let mut up = world.hosts().iter().filter(|host| host.health == Health::Up);
            up.find_map(|host| host.node.failure_detector().suspected(world.now()).next())
        };
        cut_off.or_else(suspected).filter(is_member).map_or(Self::Nothing, Self::Failure)
    }
}

fn first_node(ends: &[Endpoint]) -> Option<NodeId> {
    ends.iter().find_map(|end| match end {
        Endpoint::Node(node) => Some(*node),
        Endpoint::Client(_) => None,
    })
}

/// Returns the time between gossip rounds, or `None` if the nodes don't gossip.
pub(crate) fn period(world: &World) -> Option<SimDuration> {
    world.cluster().policy.gossip.filter(|_| !world.cluster().manual)
}

/// Returns the failure detector that is in force, or `None` if a script delivers each message.
pub(crate) fn detector(world: &World) -> Option<Detector> {
    let policy = &world.cluster().policy;
    match policy.detector {
        _ if world.cluster().manual => None,
        Detector::Phi if !policy.judges_by_heartbeats() => Some(Detector::Lazy),
        detector => Some(detector),
    }
}

//! What keeps a step from being done as written.

use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{Command, Invocation};
use crate::sim::translator::Incompatibility;
use crate::sim::world::{Health, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Blocker {
    /// The request went to another coordinator. This is the only variant in which the step wasn't skipped.
    Rerouted {
        from: NodeId,
        to: NodeId,
    },
    /// The run has no such node or client. The ID refers to the names that the step was recorded with.
    Absent(Endpoint),
    NotRunning(NodeId),
    NotDown(NodeId),
    /// The step would change nothing, because the cluster is already in the state that it asks for.
    Done,
    Incompatible(Incompatibility),
    /// The run has reached a limit.
    Full,
}

fn is(world: &World, node: NodeId, health: Health) -> bool {
    world.hosts().get(usize::from(node.0)).is_some_and(|it| it.health == health)
}

fn stopped(world: &World, node: NodeId) -> Option<Blocker> {
    let is_running = is(world, node, Health::Up) && world.cluster().view.members.contains(&node);
    (!is_running).then_some(Blocker::NotRunning(node))
}

fn reroute(request: &Invocation, world: &World) -> Option<Blocker> {
    let from = request.via.filter(|node| !request.fails_over && stopped(world, *node).is_some())?;
    let center = |node| world.several_centers().map(|all| all.center_of(node));
    let can_serve = |node: &&NodeId| {
        is(world, **node, Health::Up)
            && center(**node) == center(from)
            && !world.faults().blocks(Endpoint::Client(request.client), (**node).into())
    };
    let to = *world.cluster().view.members.iter().find(can_serve)?;
    Some(Blocker::Rerouted { from, to })
}

impl Blocker {
    pub fn of(command: &Command, world: &World) -> Option<Self> {
        let members = &world.cluster().view.members;
        let not_down = |node| (!is(world, node, Health::Down)).then_some(Self::NotDown(node));
        let none_is = |nodes: &[NodeId], health| !nodes.iter().any(|it| is(world, *it, health));
        let is_done = match command {
            Command::Invoke(request) => return reroute(request, world),
            Command::Promote(node, _) => return stopped(world, *node),
            Command::AntiEntropy(one, other) | Command::Follow(one, other) => {
                return stopped(world, *one).or(stopped(world, *other));
            }
            Command::Pause(nodes) if none_is(nodes, Health::Up) => {
                return stopped(world, *nodes.first()?);
            }
            Command::Restore(backup) => return backup.nodes().into_iter().find_map(not_down),
            Command::Restart(nodes) if none_is(nodes, Health::Down) => {
                return not_down(*nodes.first()?);
            }
            Command::Replace(node, _) if members.contains(node) => return not_down(*node),
            Command::Replace(..) => true,
            Command::Crash(nodes) | Command::Kill(nodes) => {
                nodes.iter().all(|node| is(world, *node, Health::Down))
            }
            Command::Resume(nodes) => none_is(nodes, Health::Paused),
            Command::Join(names) => names.iter().all(|name| world.names().nodes.contains(name)),
            Command::Heal | Command::HealEnds(_) => world.faults().cuts.is_empty(),
            Command::Lag(node, lag) => world.faults().lags.get(node) == lag.as_ref(),
            Command::Set(policy) => **policy == world.cluster().policy,
            _ => false,
        };
        is_done.then_some(Self::Done)
    }
}

//! Tells whether a command would do anything. A press that wouldn't adds no step.

use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{Command, Named};
use crate::sim::world::{Health, World};
use crate::time::SimTime;

/// Removes the nodes and clients that `world` lacks from the command's lists. Returns false if it can't do without them.
pub(super) fn keep_existing(command: &mut Command, world: &World) -> bool {
    let has_end = |end: &Endpoint| world.clock(*end).is_some();
    let has_node = |node: &NodeId| has_end(&Endpoint::Node(*node));
    let keep_ends = |ends: &mut Vec<Endpoint>| {
        ends.retain(has_end);
        !ends.is_empty()
    };
    match command.named_mut() {
        Named::Nobody => true,
        Named::Request(request) => {
            has_end(&Endpoint::Client(request.client)) && request.via.iter().all(has_node)
        }
        Named::Seed(seed) => seed.on.iter().flatten().all(has_node),
        Named::Node(node) => has_node(node),
        Named::Nodes(nodes) => {
            nodes.retain(has_node);
            !nodes.is_empty()
        }
        Named::Disks(backups) => backups.nodes().iter().all(has_node),
        Named::Pair(node, peer) => has_node(node) && has_node(peer),
        Named::End(end) => has_end(end),
        Named::Ends(ends) => keep_ends(ends),
        Named::Link(from, to) => has_end(from) && has_end(to),
        Named::Sides(sides) => {
            sides.retain_mut(keep_ends);
            sides.len() > 1
        }
        Named::OneWay(from, to) => keep_ends(from) && keep_ends(to),
    }
}

/// Returns false if `world` is already as the command would leave it at `now`, or its nodes can't obey.
pub(super) fn has_effect(command: &Command, world: &World, now: SimTime) -> bool {
    let faults = world.faults();
    let is = |node: &NodeId, health: Health| {
        world.hosts().get(usize::from(node.0)).is_some_and(|it| it.health == health)
    };
    match command {
        Command::Kill(nodes) | Command::Crash(nodes) => {
            nodes.iter().any(|it| !is(it, Health::Down))
        }
        Command::Restart(nodes) => nodes.iter().any(|it| is(it, Health::Down)),
        Command::Pause(nodes) | Command::Cleanup(nodes) => {
            nodes.iter().any(|it| is(it, Health::Up))
        }
        Command::Resume(nodes) => nodes.iter().any(|it| is(it, Health::Paused)),
        Command::Heal => !faults.cuts.is_empty(),
        Command::HealEnds(ends) => faults
            .cuts
            .iter()
            .any(|cut| ends.iter().any(|it| cut.from.contains(it) || cut.to.contains(it))),
        Command::ClearLink(from, to) => {
            faults.rules.iter().any(|it| (it.from, it.to) == (*from, *to))
        }
        Command::Lag(node, lag) => faults.lags.get(node) != lag.as_ref(),
        Command::HoldAll => !faults.holds_all && !world.is_manual(),
        Command::ReleaseAll => faults.holds_all && !world.is_manual(),
        other => other.clock_owner().and_then(|it| world.clock(it)).is_none_or(|before| {
            let after = other.applied_to(before, now);
            after.offset_us(now) != before.offset_us(now)
                || after.drift.us_per_day != before.drift.us_per_day
        }),
    }
}

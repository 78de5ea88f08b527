//! The shop's default traffic, on the cluster and network of the quorum writes.

use std::rc::Rc;

use crate::puts;
use quorumscope::sim::command::Command;
use quorumscope::sim::history::History;
use quorumscope::sim::trace::Trace;
use quorumscope::sim::traffic::Traffic;
use quorumscope::sim::world::World;
use quorumscope::time::SimTime;

/// A thousand visits.
const END: SimTime = SimTime(20_000_000);

fn open() -> Command {
    Command::Traffic(Some(Traffic::default()))
}

/// Returns a world whose shop has just opened.
pub fn world(latency_ms: u64) -> World {
    let mut world = World::new(&puts::setup(5, latency_ms));
    world.apply(SimTime::ZERO, &Rc::new(open()), &mut Trace::new());
    world
}

pub fn run(world: &mut World) {
    let mut trace = Trace::new();
    while world.now() < END && world.step(&mut trace).is_some() {}
}

/// Counts the messages that [`run`] sends.
pub fn messages(latency_ms: u64) -> u64 {
    let mut history = History::new(&puts::setup(5, latency_ms));
    history.act(SimTime::ZERO, open());
    while history.world().now() < END && history.step() {}
    history.summary().sent().values().sum()
}

//! The shop's traffic, on the network of the quorum writes.

use std::rc::Rc;

use crate::puts;
use quorumscope::sim::command::Command;
use quorumscope::sim::history::History;
use quorumscope::sim::setup::Setup;
use quorumscope::sim::trace::Trace;
use quorumscope::sim::traffic::Traffic;
use quorumscope::sim::world::World;
use quorumscope::time::{SimDuration, SimTime};

const END: SimTime = SimTime(20_000_000);

/// A traffic benchmark: a cluster's setup, and the settings of the traffic that runs on it.
pub struct Shop {
    pub name: &'static str,
    setup: Setup,
    traffic: Traffic,
}

impl Shop {
    /// Returns a benchmark with five infinitely fast nodes. It runs a thousand visits (a get, a put and a reload).
    pub fn usual(latency_ms: u64) -> Self {
        Self { name: "traffic", setup: puts::setup(5, latency_ms), traffic: Traffic::default() }
    }

    /// Returns a benchmark that overflows the queues of twelve nodes. It sends 150 visits (a get, a put and a reload) a
    /// second.
    pub fn overloaded(latency_ms: u64) -> Self {
        let mut setup = puts::setup(12, latency_ms);
        setup.policy.capacity = Some(100);
        setup.policy.replica_timeout = SimDuration::from_ms(400);
        setup.policy.request_timeout = SimDuration::from_s(1);
        let traffic = Traffic { visits_per_second: 150, keys: 1_000, ..Traffic::default() };
        Self { name: "overload", setup, traffic }
    }

    /// Returns a simulation whose shop (a steady stream of client traffic) has just started.
    pub fn world(&self) -> World {
        let mut world = World::new(&self.setup);
        world.apply(
            SimTime::ZERO,
            &Rc::new(Command::Traffic(Some(self.traffic))),
            &mut Trace::new(),
        );
        world
    }

    /// Counts the messages that [`run`] sends.
    pub fn messages(&self) -> u64 {
        let mut history = History::new(&self.setup);
        history.act(SimTime::ZERO, Command::Traffic(Some(self.traffic)));
        while history.world().now() < END && history.step() {}
        history.summary().sent().values().sum()
    }
}

pub fn run(world: &mut World) {
    let mut trace = Trace::new();
    while world.now() < END && world.step(&mut trace).is_some() {}
}

//! The shop's traffic, on the network of the quorum writes.

use std::rc::Rc;

use super::puts;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::sim::trace::Trace;
use crate::sim::traffic::Traffic;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};

const END: SimTime = SimTime(20_000_000);

/// A traffic benchmark: a cluster's setup, and the settings of the traffic that runs on it.
pub struct Shop {
    pub name: &'static str,
    setup: Setup,
    traffic: Traffic,
}

impl Shop {
    /// Returns a benchmark with five infinitely fast nodes. It runs a thousand visits.
    pub fn usual(latency_ms: u64) -> Self {
        Self { name: "traffic", setup: puts::setup(5, latency_ms), traffic: Traffic::default() }
    }

    /// Returns a benchmark that overflows the queues of twelve nodes. It sends 150 visits a second.
    pub fn overloaded(latency_ms: u64) -> Self {
        let mut setup = puts::setup(12, latency_ms);
        setup.policy.capacity = Some(100);
        setup.policy.replica_timeout = SimDuration::from_ms(400);
        setup.policy.request_timeout = SimDuration::from_s(1);
        let traffic = Traffic { visits_per_second: 150, keys: 1_000, ..Traffic::default() };
        Self { name: "overload", setup, traffic }
    }

    /// Returns a simulation whose shop has just started.
    pub fn open(&self) -> OpenShop {
        let mut world = World::new(&self.setup);
        world.apply(
            SimTime::ZERO,
            &Rc::new(Command::Traffic(Some(self.traffic))),
            &mut Trace::new(),
        );
        OpenShop(world)
    }

    /// Counts the messages that [`OpenShop::run`] sends.
    pub fn messages(&self) -> u64 {
        let mut history = History::new(&self.setup);
        history.act(SimTime::ZERO, Command::Traffic(Some(self.traffic)));
        while history.world().now() < END && history.step() {}
        history.summary().sent().values().sum()
    }
}

/// A simulation with traffic.
pub struct OpenShop(World);

impl OpenShop {
    pub fn run(&mut self) {
        let (world, mut trace) = (&mut self.0, Trace::new());
        while world.now() < END && world.step(&mut trace).is_some() {}
    }
}

//! Reads and sets the wall clocks of nodes and clients.

use super::{Health, World};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::node::Input;
use crate::dynamo::wall_clock::WallClock;
use crate::sim::command::Command;
use crate::sim::trace::Trace;
use crate::time::SimTime;
use std::rc::Rc;

impl Command {
    /// Returns the node or client whose clock this command changes, by skew or by drift.
    pub(crate) const fn clock_owner(&self) -> Option<Endpoint> {
        if let Self::Skew(of, _) | Self::Drift(of, _) = self { Some(*of) } else { None }
    }

    /// Returns `clock` as this command leaves it: with a new skew or drift, or else unchanged.
    pub(crate) fn applied_to(&self, clock: WallClock, now: SimTime) -> WallClock {
        match *self {
            Self::Skew(_, offset_us) => clock.with_offset(now, offset_us),
            Self::Drift(_, us_per_day) => clock.with_rate(now, us_per_day),
            _ => clock,
        }
    }
}

impl World {
    pub(crate) fn clock(&self, of: Endpoint) -> Option<WallClock> {
        match of {
            Endpoint::Node(node) => self.node(node).map(|it| it.clock()),
            Endpoint::Client(client) => {
                self.clients.get(usize::from(client.0)).map(|it| it.clock())
            }
        }
    }

    /// Lists the clients' clocks, and then the members'.
    pub(crate) fn clocks(&self) -> impl Iterator<Item = (Endpoint, WallClock)> {
        let clients = self.clients.iter().map(|it| Endpoint::Client(it.id));
        let all = clients.chain(self.cluster.view.members.iter().map(|it| Endpoint::Node(*it)));
        all.filter_map(|of| Some((of, self.clock(of)?)))
    }

    pub(super) fn set_clock(&mut self, command: &Command, cause: u32, trace: &mut Trace) {
        let Some(of) = command.clock_owner() else { return };
        let Some(clock) = self.clock(of).map(|it| command.applied_to(it, self.now)) else { return };
        match of {
            Endpoint::Node(node) => {
                let host = &mut self.hosts[usize::from(node.0)];
                Rc::make_mut(&mut host.node).set_clock(clock);
                if host.health == Health::Up {
                    self.run_node(node, Input::ClockSet, cause, trace);
                }
            }
            Endpoint::Client(client) => {
                Rc::make_mut(&mut self.clients[usize::from(client.0)]).set_clock(clock);
            }
        }
    }
}

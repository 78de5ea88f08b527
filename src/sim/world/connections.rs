//! Tells nodes which of their connections are broken, if they detect failures by net ticks. Only commands
//! break or repair a connection.

use super::{Health, World};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::node::Input;
use crate::dynamo::policy::Detector;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::trace::Trace;

impl World {
    /// Tells each running node which peers it can't reach, if that set has changed.
    pub(super) fn report_connections(&mut self, cause: u32, trace: &mut Trace) {
        // With manual delivery, nodes know immediately which peers they can reach.
        let is_watched = self.cluster.policy.detector == Detector::NetTick && !self.is_manual();
        for at in 0..self.hosts.len() {
            let host = &self.hosts[at];
            if host.health != Health::Up {
                continue;
            }
            let node = host.node.id();
            let peers = if is_watched { self.unreachable_from(node) } else { Vec::new() };
            if !host.node.unreachable().eq(peers.iter().copied()) {
                self.run_node(node, Input::Unreachable(&peers), cause, trace);
            }
        }
    }

    /// Returns the peers that are down, paused or cut off in either direction, sorted by id.
    fn unreachable_from(&self, node: NodeId) -> Vec<NodeId> {
        let own = Endpoint::Node(node);
        let stopped = self.hosts.iter().filter(|host| host.health != Health::Up);
        let mut ends: Vec<Endpoint> = stopped.map(|host| host.node.id().into()).collect();
        for cut in &self.faults.cuts {
            for (near, far) in [(&cut.from, &cut.to), (&cut.to, &cut.from)] {
                if near.contains(&own) {
                    ends.extend(far);
                }
            }
        }
        for rule in self.faults.rules.iter().filter(|rule| loses_everything(rule)) {
            if rule.from == own || rule.to == own {
                ends.extend([rule.from, rule.to]);
            }
        }
        let peers = ends.into_iter().filter_map(|end| match end {
            Endpoint::Node(peer) if peer != node => Some(peer),
            _ => None,
        });
        by_number(peers.collect())
    }
}

/// Returns true if no message of any kind gets through the link.
fn loses_everything(rule: &LinkRule) -> bool {
    rule.kind.is_none()
        && match &rule.effect {
            LinkEffect::Drop => true,
            LinkEffect::Travel(link) => link.loss.is_some_and(|loss| loss.of >= loss.out_of),
            LinkEffect::Delay(_) | LinkEffect::Hold | LinkEffect::Usual => false,
        }
}

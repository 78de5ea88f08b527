//! Checks that anti-entropy alone, with no reads, makes a healed cluster's Merkle trees equal and keeps them
//! equal.

use super::Harness;
use super::{CheckResult, Violation};
use crate::dynamo::ids::NodeId;
use crate::time::SimDuration;

/// The maximum number of sweeps to converge. In a sweep, each node compares trees with every other node. One
/// sweep is enough unless an exchange is abandoned, or is skipped because a slow one is still running.
const SWEEPS_MAX: u32 = 8;

impl Harness {
    /// Runs until all nodes' Merkle trees are equal, then long enough for every pair to compare trees once more. Fails if
    /// the trees still differ after `SWEEPS_MAX` such sweeps.
    pub(super) fn compare_trees(&mut self, every: SimDuration) -> CheckResult {
        let nodes = self.world.hosts().len() as u64;
        let sweep = SimDuration::from_us(every.as_us() * nodes);
        for _ in 0..SWEEPS_MAX {
            if self.unequal_trees().is_none() {
                break;
            }
            self.run_to(self.world.now() + sweep)?;
        }
        self.run_to(self.world.now() + sweep)?;
        let unequal = self.unequal_trees();
        self.rest()?;
        match unequal.or_else(|| self.unequal_trees()) {
            None => Ok(()),
            Some((one, other)) => {
                let detail = format!("{one} and {other} still differ after {SWEEPS_MAX} sweeps");
                Err(Violation::new("trees agree", detail))
            }
        }
    }

    /// Finds two nodes with different Merkle roots for the ranges they share.
    fn unequal_trees(&self) -> Option<(NodeId, NodeId)> {
        let (now, cluster) = (self.world.now(), self.world.cluster());
        let nodes: Vec<_> = self.remaining_hosts().map(|host| &host.node).collect();
        let pairs = nodes.iter().enumerate();
        let pairs = pairs.flat_map(|(at, one)| {
            nodes[at + 1..].iter().map(move |other| (one.as_ref(), other.as_ref()))
        });
        let root = |node: &crate::dynamo::node::Node, peer: NodeId| {
            node.tree_with(now, cluster, peer).root()
        };
        pairs
            .map(|(one, other)| {
                (one.id(), other.id(), root(one, other.id()), root(other, one.id()))
            })
            .find(|(_, _, mine, theirs)| mine != theirs)
            .map(|(one, other, _, _)| (one, other))
    }
}

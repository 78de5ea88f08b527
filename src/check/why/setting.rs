//! Collects the background for an explanation: the key's replicas, their leader, and which of them had faults.

use super::candidates::Candidates;
use super::{Fact, Obstacle, Question, Step};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, by_number};
use crate::sim::world::Health;

/// The state of a key's replicas at the moment that decided the outcome being explained.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub key: KeyId,
    pub replicas: Vec<NodeId>,
    pub leaders: Vec<NodeId>,
    pub down: Vec<NodeId>,
    pub paused: Vec<NodeId>,
    /// The running replicas that a partition separated from `viewpoint`.
    pub cut_off: Vec<NodeId>,
    /// The coordinator, or the node that the question is about.
    pub viewpoint: Option<NodeId>,
}

impl Setting {
    pub(super) fn besides(&self, steps: &[Step]) -> Self {
        let untold = |nodes: &[NodeId], fault: Obstacle| {
            let tells = |step: &Step, node: Endpoint| match step.fact {
                Fact::Unreached { obstacle, peer, .. } if obstacle == fault => {
                    step.places.contains(&node) || fault == Obstacle::Partition && peer == node
                }
                Fact::LeaderOut(obstacle) => obstacle == fault && step.places.contains(&node),
                _ => false,
            };
            nodes
                .iter()
                .copied()
                .filter(|node| !steps.iter().any(|step| tells(step, (*node).into())))
                .collect()
        };
        Self {
            down: untold(&self.down, Obstacle::Down),
            paused: untold(&self.paused, Obstacle::Paused),
            cut_off: untold(&self.cut_off, Obstacle::Partition),
            ..self.clone()
        }
    }
}

impl Candidates<'_> {
    pub fn setting(&self) -> Option<Setting> {
        let (until, viewpoint) = match self.run.question {
            Question::Replicas(_) | Question::Replica { .. } | Question::Suspicion { .. } => {
                return None;
            }
            Question::Reply(op) => {
                let request = self.ledger.get(op)?;
                let node = request.coordinator.or(request.asked.last().copied());
                (self.decided_at(request) + 1, node)
            }
            Question::Copy { node, .. } | Question::Missing { node, .. } => (self.end, Some(node)),
            _ => (self.end, None),
        };
        let (world, replicas) =
            (self.history.world_with_events(until), by_number(self.replicas(until)));
        let with = |health: Health| -> Vec<NodeId> {
            let is_so = |node: &NodeId| world.hosts()[usize::from(node.0)].health == health;
            replicas.iter().copied().filter(is_so).collect()
        };
        let mut cut_off = with(Health::Up);
        cut_off.retain(|node| {
            let ends =
                viewpoint.filter(|from| from != node).map(|from| (from.into(), (*node).into()));
            ends.is_some_and(|(a, b)| world.faults().blocks(a, b) || world.faults().blocks(b, a))
        });
        Some(Setting {
            key: self
                .run
                .key
                .filter(|key| self.run.world.names().keys().any(|it| it.1 == *key))?
                .id,
            leaders: self.leaders(until - 1),
            down: with(Health::Down),
            paused: with(Health::Paused),
            replicas,
            cut_off,
            viewpoint,
        })
    }
}

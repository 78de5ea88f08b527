//! The facts behind a key's replicas: the ring, and the last change of members.

use super::candidates::Candidates;
use super::evidence::Scripted;
use super::joins::added_by;
use super::{Fact, Question};
use crate::dynamo::ids::NodeId;
use crate::dynamo::membership::ChangePhase;
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::sim::command::Command;
use crate::sim::world::Health;

impl Candidates<'_> {
    pub fn explain_placement(&mut self) {
        let ring = &self.run.world.cluster().view.ring;
        let fact = match self.policy.topology {
            Topology::SingleLeader => Fact::FullCopies,
            _ if self.run.key.is_some_and(|key| ring.is_fixed(key)) => Fact::FixedList,
            _ => Fact::Placement,
        };
        let is_about_change = matches!(self.run.question, Question::Replica { .. });
        let mut changes = self.run.commands_until(self.end).filter(|_| is_about_change);
        let subject = changes.find_map(|one| {
            let nodes = self.changed_members(one);
            nodes.iter().for_each(|node| _ = self.add_command(one, *node));
            nodes.first().map(|_| one.event)
        });
        for node in self.replicas(self.end) {
            self.add(subject.unwrap_or(self.end.saturating_sub(1)), node, fact.clone(), []);
        }
        if let Some(event) = subject {
            self.add_progress(event);
        }
    }

    fn changed_members(&self, scripted: &Scripted) -> Vec<NodeId> {
        match &*scripted.command {
            Command::Leave(nodes) => nodes.clone(),
            Command::Replace(old, _) => vec![*old],
            Command::Join(_) => added_by(self.history, scripted).map(NodeId).collect(),
            _ => Vec::new(),
        }
    }

    /// Adds facts on how far a membership change has moved the key so far. The change began at trace event `since`.
    fn add_progress(&mut self, since: u32) {
        let (world, last) = (&self.run.world, self.end - 1);
        for (event, from, note) in self.notes(since..self.end) {
            if let Note::Moved { key, to } = *note
                && self.run.key.is_some_and(|of| of.id == key)
                && !self.has(|fact| matches!(fact, Fact::Received { .. }))
            {
                self.add(
                    event,
                    to,
                    Fact::Received { from: from.into(), kind: MessageKind::Transfer },
                    [],
                );
            }
        }
        let replicas = self.replicas(self.end);
        let change = world.cluster().view.change.as_ref();
        match change.filter(|change| change.stage == ChangePhase::Transferring) {
            Some(change) => {
                let is_down =
                    |node: &&NodeId| world.hosts()[usize::from(node.0)].health == Health::Down;
                let down: Vec<_> = change.awaited.iter().filter(is_down).collect();
                let fact = if down.is_empty() { Fact::ChangeUnderWay } else { Fact::ChangeWaits };
                for node in if down.is_empty() { replicas.iter().collect() } else { down } {
                    self.add(last, *node, fact.clone(), []);
                }
            }
            None if replicas == self.replicas(since) && world.waiting().is_empty() => {
                replicas.into_iter().for_each(|node| _ = self.add(last, node, Fact::Unmoved, []));
            }
            None => {}
        }
    }
}

//! Renumbers the nodes in a fork that leaves out a join or a replacement.

use super::evidence::Scripted;
use super::{Answer, Change, Question};
use crate::checked::narrow;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{ClientOp, Command, Named};
use crate::sim::history::History;
use std::collections::BTreeSet;
use std::ops::Range;

/// Returns the IDs of the nodes that a command added to the cluster.
pub(super) fn added_by(history: &History, one: &Scripted) -> Range<u16> {
    let count = |event| narrow::<u16>(history.world_with_events(event).hosts().len());
    count(one.event)..count(one.event + 1)
}

/// The IDs of the nodes that join in the original run, but not in a fork. In the fork, nodes that join after them get lower
/// IDs.
#[derive(Debug, Default)]
pub(super) struct Absentees(BTreeSet<u16>);

impl Absentees {
    /// Finds the nodes that never join once `change` is applied to the run. That includes a node that would have replaced
    /// one of them.
    pub fn of(history: &History, script: &[Scripted], change: &Change) -> Self {
        let mut absent = BTreeSet::new();
        for one in script {
            let is_left_out = match *one.command {
                Command::Replace(old, _) if absent.contains(&old.0) => true,
                Command::Join(_) | Command::Replace(..) => {
                    change.edit(one.event, one.op, &one.command).is_none()
                }
                _ => false,
            };
            if is_left_out {
                absent.extend(added_by(history, one));
            }
        }
        Self(absent)
    }

    /// Changes `node` to its ID in the fork. Returns false if the node never joins there.
    fn keeps(&self, node: &mut NodeId) -> bool {
        let is_absent = self.0.contains(&node.0);
        node.0 -= narrow::<u16>(self.0.range(..node.0).count());
        !is_absent
    }

    fn keeps_end(&self, end: &mut Endpoint) -> bool {
        if let Endpoint::Node(node) = end { self.keeps(node) } else { true }
    }

    /// Converts the node IDs in a command to those of the fork. Returns `None` if the command is only about nodes that
    /// never join there.
    pub fn edit(&self, mut command: Command) -> Option<Command> {
        if self.0.is_empty() {
            return Some(command);
        }
        let nodes = |all: &mut Vec<NodeId>| {
            all.retain_mut(|it| self.keeps(it));
            !all.is_empty()
        };
        let ends = |all: &mut Vec<Endpoint>| {
            all.retain_mut(|it| self.keeps_end(it));
            !all.is_empty()
        };
        let stays = match command.named_mut() {
            Named::Nobody => true,
            Named::Request(request) => {
                request.via.take_if(|node| !self.keeps(node));
                if let ClientOp::Get { contact, .. } = &mut request.operation {
                    contact.take_if(|all| !all.iter_mut().all(|it| self.keeps(it)));
                }
                true
            }
            Named::Seed(seed) => seed.on.as_mut().is_none_or(nodes),
            Named::Node(node) => self.keeps(node),
            Named::Nodes(all) => nodes(all),
            Named::Disks(backups) => {
                backups.disks.retain_mut(|(node, _)| self.keeps(node));
                true
            }
            Named::Pair(node, peer) => self.keeps(node) && self.keeps(peer),
            Named::End(end) => self.keeps_end(end),
            Named::Ends(all) => ends(all),
            Named::Link(from, to) => self.keeps_end(from) && self.keeps_end(to),
            Named::Sides(groups) => {
                groups.retain_mut(ends);
                true
            }
            Named::OneWay(from, to) => ends(from) && ends(to),
        };
        stays.then_some(command)
    }

    /// Converts the node IDs in a question to those of the fork. Returns `None` if the question is about a node that never
    /// joins there.
    pub fn question(&self, mut question: Question) -> Option<Question> {
        let stays = match &mut question {
            Question::Copy { node, .. }
            | Question::Missing { node, .. }
            | Question::CatchUp { node, .. } => self.keeps(node),
            Question::Hint { holder: a, target: b, .. }
            | Question::Suspicion { node: a, peer: b } => self.keeps(a) && self.keeps(b),
            _ => true,
        };
        stays.then_some(question)
    }

    /// Converts the node IDs in an answer from a fork back to the original run's IDs.
    pub fn answer(&self, mut answer: Answer) -> Answer {
        if let Answer::Nodes(nodes) = &mut answer {
            for absent in &self.0 {
                nodes.iter_mut().filter(|node| node.0 >= *absent).for_each(|node| node.0 += 1);
            }
        }
        answer
    }
}

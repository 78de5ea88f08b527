//! The commands that only happened because a node was down. A fork that keeps the node up leaves them out.

use super::Change;
use super::evidence::{Evidence, Scripted};
use crate::dynamo::ids::NodeId;
use crate::sim::command::{ClientOp, Command};
use crate::sim::history::History;
use std::collections::BTreeSet;

/// Commands are named by their trace events.
#[derive(Debug, Default)]
pub(super) struct Aftermath {
    skipped: BTreeSet<u32>,
    /// Writes that named another node because the leader was gone.
    detours: BTreeSet<u32>,
}

impl Aftermath {
    pub fn of(history: &History, run: &Evidence, change: &Change) -> Self {
        let mut aftermath = Self::default();
        for one in &run.script {
            let (Command::Crash(nodes) | Command::Pause(nodes)) = &*one.command else { continue };
            for &node in nodes.iter().filter(|node| change.spares(one.event, **node)) {
                let was_leader =
                    history.world_with_events(one.event).node(node).is_some_and(|it| it.leads());
                let later = run.script.iter().filter(|later| later.event > one.event);
                aftermath.add_outage(node, was_leader, later);
            }
        }
        aftermath
    }

    fn add_outage<'a>(
        &mut self,
        node: NodeId,
        was_leader: bool,
        later: impl Iterator<Item = &'a Scripted>,
    ) {
        let (mut is_out, mut has_successor) = (true, false);
        for one in later {
            let is_skipped = match &*one.command {
                Command::Restart(nodes) | Command::Resume(nodes) => {
                    is_out &= !nodes.contains(&node);
                    false
                }
                Command::Suspect(_, of) | Command::Replace(of, _) => is_out && *of == node,
                Command::Leave(nodes) => is_out && *nodes == [node],
                Command::Restore(disks) => is_out && disks.nodes() == [node],
                Command::Promote(..) => {
                    has_successor |= is_out && was_leader;
                    is_out && was_leader
                }
                Command::Follow(..) => has_successor,
                Command::Invoke(request) if !matches!(request.operation, ClientOp::Get { .. }) => {
                    let has_no_old_leader = was_leader && (is_out || has_successor);
                    self.detours.extend(has_no_old_leader.then_some(one.event));
                    false
                }
                _ => false,
            };
            self.skipped.extend(is_skipped.then_some(one.event));
        }
    }

    /// Returns the fork's version of the command at `event`, or `None` to leave it out.
    pub fn edit(&self, event: u32, mut command: Command) -> Option<Command> {
        if let Command::Invoke(request) = &mut command {
            request.via.take_if(|_| self.detours.contains(&event));
        }
        (!self.skipped.contains(&event)).then_some(command)
    }
}

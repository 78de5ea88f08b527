//! Finds commands that depend on earlier events in the original run, such as a promotion after a crash. A fork adapts
//! them or leaves them out.

use super::Change;
use super::evidence::{Evidence, Scripted};
use crate::dynamo::ids::NodeId;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::history::History;
use crate::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The commands to skip or reroute in a fork, because they depended on what was changed. Each is identified by its trace
/// event.
#[derive(Debug, Default)]
pub(super) struct Aftermath {
    skipped: BTreeSet<u32>,
    /// Redirects requests to the node that leads in the fork. Each key is the trace event of a request meant for the
    /// leader. If the value is `None`, the client finds the leader itself.
    detours: BTreeMap<u32, Option<NodeId>>,
}

impl Aftermath {
    pub fn of(history: &History, run: &Evidence, change: &Change) -> Self {
        let mut aftermath = Self::default();
        for one in &run.script {
            let (Command::Crash(nodes) | Command::Kill(nodes) | Command::Pause(nodes)) =
                &*one.command
            else {
                continue;
            };
            for &node in nodes.iter().filter(|node| change.spares(one.event, **node)) {
                let was_leader =
                    history.world_with_events(one.event).node(node).is_some_and(|it| it.leads());
                let later = run.script.iter().filter(|later| later.event > one.event);
                aftermath.add_outage(node, was_leader, later);
            }
        }
        let promotion = match change {
            Change::PromoteInstead(event, heir) => Some((*event, Some(*heir))),
            Change::Skip(events) => events.first().map(|event| (*event, None)),
            _ => None,
        };
        if let Some((event, heir)) = promotion {
            let script = &run.script[run.script.partition_point(|one| one.event < event)..];
            aftermath.add_promotion(script, || {
                heir.or_else(|| history.world_with_events(event).newest_leader())
            });
        }
        aftermath
    }

    /// Reroutes requests in a fork whose leader differs from the original run's. It applies if the first command of
    /// `script` promotes some other node. Until the next promotion, requests to that node go to the fork's leader.
    fn add_promotion(&mut self, script: &[Scripted], leader: impl FnOnce() -> Option<NodeId>) {
        let Some(&Command::Promote(promoted, _)) = script.first().map(|one| &*one.command) else {
            return;
        };
        let Some(leader) = leader().filter(|leader| *leader != promoted) else { return };
        for one in
            script[1..].iter().take_while(|one| !matches!(*one.command, Command::Promote(..)))
        {
            if matches!(&*one.command, Command::Invoke(request) if request.via == Some(promoted)) {
                self.detours.insert(one.event, Some(leader));
            }
        }
    }

    fn add_outage<'a>(
        &mut self,
        node: NodeId,
        was_leader: bool,
        later: impl Iterator<Item = &'a Scripted>,
    ) {
        let (mut is_out, mut successor) = (true, None);
        for one in later {
            let is_skipped = match &*one.command {
                Command::Restart(nodes) | Command::Resume(nodes) => {
                    is_out &= !nodes.contains(&node);
                    false
                }
                Command::Suspect(_, of) | Command::Replace(of, _) => is_out && *of == node,
                Command::Leave(nodes) => is_out && *nodes == [node],
                Command::Restore(disks) => is_out && disks.nodes() == [node],
                Command::Promote(heir, _) => {
                    successor = (is_out && was_leader).then_some(*heir).or(successor);
                    is_out && was_leader
                }
                Command::Follow(..) => successor.is_some(),
                Command::Invoke(request) if !request.operation.is_read() => {
                    let has_no_old_leader = was_leader && (is_out || successor.is_some());
                    self.detours.extend(has_no_old_leader.then_some((one.event, None)));
                    false
                }
                Command::Invoke(read) if successor.is_some() && read.via == successor => {
                    self.detours.insert(one.event, Some(node));
                    false
                }
                _ => false,
            };
            self.skipped.extend(is_skipped.then_some(one.event));
        }
    }

    /// Returns true if the fork sends the request at `event` to its own leader, not to the original node.
    pub fn has_detour(&self, event: u32) -> bool {
        self.detours.contains_key(&event)
    }

    /// Returns the command at `event` as it should be in the fork. Returns `None` to leave it out.
    pub fn edit(&self, event: u32, mut command: Command) -> Option<Command> {
        if let (Command::Invoke(request), Some(leader)) = (&mut command, self.detours.get(&event)) {
            request.via = *leader;
            if let ClientOp::Get { contact, .. } = &mut request.operation {
                *contact = None;
            }
        }
        (!self.skipped.contains(&event)).then_some(command)
    }
}

/// Clears a read's list of replicas to contact if that list is invalid in the fork. A different N, R or ring can make it
/// invalid. The read may then ask any replicas.
pub(super) fn fit_contact(read: &mut Invocation, world: &World) {
    let ClientOp::Get { contact, .. } = &mut read.operation else { return };
    let (cluster, key) = (world.cluster(), world.names().key_or_unused(&read.key));
    let quorum = cluster.policy.quorum;
    contact.take_if(|nodes| {
        let replicas = cluster.view.ring.primaries(key, quorum.n);
        nodes.len() < quorum.count(read.needed.answers.unwrap_or(quorum.r)).into()
            || !nodes.iter().all(|node| replicas.contains(node))
    });
}

//! Adapts a candidate for clients that ask the replicas directly. A candidate normally picks a get's coordinator to
//! control which replicas answer first. Without a coordinator node, it delays the other replicas' answers instead.

use super::roles::Roles;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::MessageKind;
use crate::sim::command::{Command, Invocation};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::story::Pace;
use crate::time::SimDuration;

/// Returns the replicas whose answers to `get` must be delayed. `insiders` are the nodes that have the put. If the get's
/// `via` node is an insider, the delays force an insider into the quorum. Otherwise they keep all insiders out of it.
fn unheard(get: &Invocation, insiders: &[NodeId], roles: &Roles) -> Vec<NodeId> {
    let (inside, outside): (Vec<NodeId>, _) =
        roles.replicas().iter().partition(|it| insiders.contains(it));
    match get.via.is_some_and(|it| insiders.contains(&it)) {
        // The others alone must not fill the quorum.
        true => outside
            .into_iter()
            .skip(usize::from(roles.policy().quorum.reads()).saturating_sub(1))
            .collect(),
        false => inside,
    }
}

/// Returns `steps` with link delays added before each get, to control which replicas the get hears from. Delays are added
/// only if clients ask the replicas directly. `insiders` are the nodes that have stored the put.
pub(super) fn steered(
    steps: &[(Command, Pace)],
    insiders: &[NodeId],
    delay: SimDuration,
    roles: &Roles,
) -> Vec<(Command, Pace)> {
    let (mut all, mut slow) = (Vec::new(), Vec::<(Endpoint, Endpoint)>::new());
    for (mut command, mut pace) in steps.iter().cloned() {
        let mut before = Vec::new();
        if let Command::Invoke(request) = &mut command {
            if roles.policy().clients_ask_replicas()
                && request.operation.is_read()
                && !insiders.is_empty()
            {
                let to = Endpoint::Client(request.client);
                before.extend(slow.drain(..).map(|(from, to)| Command::ClearLink(from, to)));
                slow.extend(
                    unheard(request, insiders, roles).into_iter().map(|it| (it.into(), to)),
                );
                before.extend(slow.iter().map(|&(from, to)| {
                    let (kind, effect) = (Some(MessageKind::GetReply), LinkEffect::Delay(delay));
                    Command::Link(LinkRule { from, to, kind, effect })
                }));
            }
            request.drop_unused_via(roles.policy());
        }
        for command in before.into_iter().chain([command]) {
            all.push((command, pace));
            pace = match pace {
                Pace::DuringPut(_) => Pace::DuringPut(SimDuration::ZERO),
                _ => Pace::RightAfter,
            };
        }
    }
    all
}

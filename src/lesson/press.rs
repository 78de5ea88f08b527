//! The button with which a learner starts a step's script.

use crate::dynamo::ids::NodeId;
use crate::scenario::{Place, Scope, Script};
use crate::sim::command::{Command, Invocation};

#[derive(Clone, Debug)]
pub(crate) enum Press {
    Request(Box<Invocation>),
    Kill(NodeId),
    Restart(NodeId),
}

impl Press {
    pub(super) fn compile(
        scope: &mut Scope<'_>,
        script: Option<&Script>,
        place: &Place<'_>,
    ) -> Option<Self> {
        let commands = script.map(Script::commands).unwrap_or_default();
        let press = commands.into_iter().find_map(|command| match command {
            Command::Invoke(request) => Some(Self::Request(Box::new(request))),
            Command::Crash(nodes) | Command::Kill(nodes) if nodes.len() == 1 => {
                Some(Self::Kill(nodes[0]))
            }
            Command::Restart(nodes) if nodes.len() == 1 => Some(Self::Restart(nodes[0])),
            _ => None,
        });
        if press.is_none() {
            scope.error(place, "there's nothing to press; give \"do\" a request, or a crash or restart of one node");
        }
        press
    }
}

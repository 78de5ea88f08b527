//! Compiles steps that inject or repair node, link and clock faults.

use super::scope::Scope;
use super::step::within_a_run;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::MessageKind;
use crate::limits::GROUPS_MAX;
use crate::scenario::compiled::Task;
use crate::scenario::format::{
    Belief, Drift, Heal, Lag, Link, OneWay, Partition, Restore, Skew, Wipe,
};
use crate::scenario::place::Place;
use crate::scenario::wording::unknown_word;
use crate::sim::command::Command;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::time::SimTime;

pub(super) fn wipe(scope: &mut Scope<'_>, wipe: &Wipe, place: &Place<'_>) -> Option<Command> {
    let Some(nodes) = &wipe.nodes else {
        scope.error(
            &place.field("nodes"),
            "this field is missing; add a list of nodes, such as [\"A\"]",
        );
        return None;
    };
    let nodes = scope.nodes(nodes, &place.field("nodes"));
    let key = wipe.key.as_deref().map(|key| scope.key(Some(key), place));
    Some(Command::Wipe(nodes, key))
}

pub(super) fn restore(scope: &mut Scope<'_>, restore: &Restore, place: &Place<'_>) -> Task {
    let nodes = scope.nodes(&restore.nodes, &place.field("nodes"));
    let as_of = within_a_run(scope, restore.as_of, &place.field("as_of"));
    let key = restore.key.as_deref().map(|key| scope.key(Some(key), place));
    Task::Restore { nodes, as_of: SimTime(as_of.as_us()), key }
}

pub(super) fn partition(
    scope: &mut Scope<'_>,
    partition: &Partition,
    place: &Place<'_>,
) -> Command {
    let groups = match partition {
        Partition::OneWay(OneWay { from, to }) => {
            let from = scope.endpoints(from, &place.field("from"));
            return Command::Cut(from, scope.endpoints(to, &place.field("to")));
        }
        Partition::Groups(groups) => groups,
    };
    if groups.len() > GROUPS_MAX as usize {
        scope.problems.too_many(place, groups.len(), "groups", GROUPS_MAX);
    }
    if groups.len() == 1 {
        let sentence = "a single group partitions nothing; list the other nodes as a second group";
        scope.problems.warn(place, sentence);
    }
    let groups = groups.iter().enumerate();
    let groups = groups.map(|(at, group)| scope.endpoints(group, &place.item(at)));
    Command::Partition(groups.collect())
}

pub(super) fn heal(scope: &mut Scope<'_>, heal: &Heal, place: &Place<'_>) -> Command {
    match heal {
        Heal::All(_) => Command::Heal,
        Heal::Ends(names) => Command::HealEnds(scope.endpoints(names, place)),
    }
}

pub(super) fn belief(
    scope: &mut Scope<'_>,
    belief: &Belief,
    command: fn(NodeId, NodeId) -> Command,
    place: &Place<'_>,
) -> Command {
    let node = scope.node(&belief.node, &place.field("node"));
    command(node, scope.node(&belief.peer, &place.field("peer")))
}

pub(super) fn skew(scope: &mut Scope<'_>, skew: &Skew, place: &Place<'_>) -> Option<Command> {
    let of = clock_owner(scope, skew.node.as_ref(), skew.client.as_ref(), place)?;
    Some(Command::Skew(of, skew.offset.us))
}

pub(super) fn drift(scope: &mut Scope<'_>, drift: &Drift, place: &Place<'_>) -> Option<Command> {
    let of = clock_owner(scope, drift.node.as_ref(), drift.client.as_ref(), place)?;
    Some(Command::Drift(of, drift.rate.us_per_day))
}

fn clock_owner(
    scope: &mut Scope<'_>,
    node: Option<&String>,
    client: Option<&String>,
    place: &Place<'_>,
) -> Option<Endpoint> {
    match (node, client) {
        (Some(node), None) => Some(Endpoint::Node(scope.node(node, &place.field("node")))),
        (None, Some(client)) => Some(Endpoint::Client(scope.client(Some(client), place))),
        _ => {
            scope.error(place, "use exactly one of \"node\" and \"client\"");
            None
        }
    }
}

pub(super) fn lag(scope: &mut Scope<'_>, lag: &Lag, place: &Place<'_>) -> Command {
    if scope.is_manual {
        scope.cluster_error(place, "a manual network has no delays; deliver the messages later");
    }
    let by = lag.by.0.map(|by| within_a_run(scope, by, &place.field("by")));
    Command::Lag(scope.node(&lag.node, &place.field("node")), by)
}

pub(super) fn link(scope: &mut Scope<'_>, link: &Link, place: &Place<'_>) -> Option<Command> {
    let from = scope.endpoint(&link.from, &place.field("from"));
    let to = scope.endpoint(&link.to, &place.field("to"));
    let kind =
        link.kind.as_deref().and_then(|name| message_kind(scope, name, &place.field("kind")));
    let delay = link.delay.map(|delay| within_a_run(scope, delay, &place.field("delay")));
    let effects = [
        delay.map(LinkEffect::Delay),
        (link.drop == Some(true)).then_some(LinkEffect::Drop),
        (link.hold == Some(true)).then_some(LinkEffect::Hold),
        conditions(scope, link, place).map(LinkEffect::Travel),
    ];
    let mut effects = effects.into_iter().flatten();
    match (effects.next(), effects.next(), link.clear == Some(true)) {
        (None, _, true) if kind.is_none() => Some(Command::ClearLink(from, to)),
        (None, _, true) => {
            Some(Command::Link(LinkRule { from, to, kind, effect: LinkEffect::Usual }))
        }
        (Some(effect), None, false) => {
            check_link_ends(scope, (from, to), &effect, place);
            Some(Command::Link(LinkRule { from, to, kind, effect }))
        }
        _ => {
            scope.error(
                place,
                "use exactly one of delay, drop, hold and clear, or any mix of latency, loss and \
                 duplicate",
            );
            None
        }
    }
}

/// Flags rules on links that carry no messages. A node's messages to itself can only be held.
fn check_link_ends(
    scope: &mut Scope<'_>,
    (from, to): (Endpoint, Endpoint),
    effect: &LinkEffect,
    place: &Place<'_>,
) {
    let is_client = |end: Endpoint| matches!(end, Endpoint::Client(_));
    let place = &place.field("to");
    let itself = "\"from\" and \"to\" are the same, so no messages cross this link; change one";
    match effect {
        LinkEffect::Travel(_) if from == to => scope.error(place, itself),
        LinkEffect::Hold if !is_client(from) => {}
        _ if from == to => scope.problems.warn(place, itself),
        _ if is_client(from) && is_client(to) => {
            scope.problems.warn(place, "clients don't talk to each other; name a node at one end");
        }
        _ => {}
    }
}

/// Compiles a link's latency, loss and duplication overrides, if any.
fn conditions(scope: &mut Scope<'_>, link: &Link, place: &Place<'_>) -> Option<LinkConditions> {
    let Link { latency, loss, duplicate, .. } = link;
    if latency.is_none() && loss.is_none() && duplicate.is_none() {
        return None;
    }
    if scope.is_manual {
        scope.cluster_error(
            place,
            "a manual network has no latency, loss or duplication; remove this step",
        );
    }
    let latency = latency.as_ref().map(|distribution| {
        super::network::latency(distribution, &place.field("latency"), scope.problems)
    });
    Some(LinkConditions { latency, loss: *loss, duplicate: *duplicate })
}

pub(super) fn message_kind(
    scope: &mut Scope<'_>,
    name: &str,
    place: &Place<'_>,
) -> Option<MessageKind> {
    let kind = MessageKind::ALL.into_iter().find(|kind| kind.name() == name);
    if kind.is_none() {
        scope.error(place, unknown_word("kind", name, &MessageKind::ALL.map(MessageKind::name)));
    }
    kind
}

//! Compiles `messages`, `members`, `quorum` and `knows`.

use super::amount;
use crate::scenario::compile::fault::message_kind;
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::Expected;
use crate::scenario::format::{Knows, Messages, QuorumInForce};
use crate::scenario::place::Place;

pub(super) fn messages(
    scope: &mut Scope<'_>,
    given: &Messages,
    place: &Place<'_>,
) -> Option<Expected> {
    let count = amount(scope, Some(given.count), &place.field("count"))?;
    let kind = match &given.kind {
        Some(name) => Some(message_kind(scope, name, &place.field("kind"))?),
        None => None,
    };
    Some(Expected::Messages { kind, count })
}

pub(super) fn members(
    scope: &mut Scope<'_>,
    given: &[String],
    place: &Place<'_>,
) -> Option<Expected> {
    if given.is_empty() {
        scope.error(place, "a ring is never empty; name its members");
        return None;
    }
    Some(Expected::Members(scope.nodes(given, place)))
}

pub(super) fn quorum(
    scope: &mut Scope<'_>,
    given: &QuorumInForce,
    place: &Place<'_>,
) -> Option<Expected> {
    let QuorumInForce { n, r, w, overlap } = *given;
    if overlap.is_none() && n.or(r).or(w).is_none() {
        scope.error(place, "this checks nothing; add at least one of n, r, w, overlap");
        return None;
    }
    for (name, count) in [("n", n), ("r", r), ("w", w)] {
        amount(scope, count, &place.field(name));
    }
    Some(Expected::Quorum(given.clone()))
}

pub(super) fn knows(scope: &mut Scope<'_>, given: &Knows, place: &Place<'_>) -> Option<Expected> {
    let node = scope.node(&given.node, &place.field("node"));
    let peer = scope.node(&given.peer, &place.field("peer"));
    if given.node == given.peer {
        scope.error(&place.field("peer"), "a node can't suspect itself; name another node");
        return None;
    }
    Some(Expected::Knows { node, peer, is: given.is })
}

//! Compiles expectations about operations and the versions they write.

use super::judged::any_key;
use super::{amount, at_least_one};
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::{Expected, OperationFilter};
use crate::scenario::format::{LiveVersions, Order, SomeOperations, Stored, Value, Written};
use crate::scenario::place::Place;

pub(super) fn some(
    scope: &mut Scope<'_>,
    given: &SomeOperations,
    place: &Place<'_>,
) -> Option<Expected> {
    let count = amount(scope, given.count, &place.field("count"));
    if let Some(name) = &given.name {
        let place = &place.field("as");
        if !scope.is_bound(name) {
            let sentence = "nothing can refer to this name here; put it in an \"all\" with the \
                expectations that use it";
            scope.error(place, sentence);
        }
        if count.is_some() {
            scope.error(place, "use either \"as\" or \"count\", not both");
        }
    }
    let filter = filter(scope, given, place);
    Some(Expected::Some { filter, count: count.unwrap_or(at_least_one()) })
}

pub(super) fn filter(
    scope: &mut Scope<'_>,
    given: &SomeOperations,
    place: &Place<'_>,
) -> OperationFilter {
    let client = given.client.as_deref().map(|name| scope.client(Some(name), place));
    let key = any_key(scope, given.key.as_deref(), place);
    let values = given.values.as_ref();
    let values = values.map(|values| values.iter().cloned().map(Value::sorted).collect());
    OperationFilter { kind: given.kind, client, key, outcome: given.outcome, values }
}

pub(super) fn live_versions(
    scope: &mut Scope<'_>,
    given: &LiveVersions,
    place: &Place<'_>,
) -> Option<Expected> {
    let key = scope.used_key(given.key.as_deref(), place);
    let is = amount(scope, Some(given.is), &place.field("is"))?;
    Some(Expected::LiveVersions { key, is })
}

pub(super) fn stored(scope: &mut Scope<'_>, given: &Stored, place: &Place<'_>) -> Option<Expected> {
    let op = scope.subject(&given.op, &place.field("op"));
    let place = &place.field("nodes");
    if given.nodes.is_empty() {
        scope.error(
            place,
            "an empty list checks nothing; list the nodes that should store the write",
        );
        return None;
    }
    Some(Expected::Stored { op, nodes: scope.nodes(&given.nodes, place) })
}

pub(super) fn written(
    scope: &mut Scope<'_>,
    given: &Written,
    place: &Place<'_>,
) -> Option<Expected> {
    let op = scope.subject(&given.op, &place.field("op"));
    Some(Expected::Written { op, clock: given.clock.clone() })
}

pub(super) fn order(scope: &mut Scope<'_>, given: &Order, place: &Place<'_>) -> Option<Expected> {
    let first = scope.subject(&given.first, &place.field("first"));
    let second = scope.subject(&given.second, &place.field("second"));
    if given.first == given.second {
        scope.error(place, "an operation can't precede itself; name two different operations");
        return None;
    }
    Some(Expected::Order { first, second })
}

//! Compiles `add`, `remove` and `increment`, and keeps each key to one type.

use super::count;
use super::scope::Scope;
use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::crdt::{DataType, Update};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::limits::{INCREMENT_MAX, ITEMS_MAX};
use crate::scenario::compiled::{ContextSource, Task};
use crate::scenario::format::{Increment, ItemUpdate};
use crate::scenario::place::Place;
use crate::sim::command::{ClientOp, Invocation};
use crate::sim::key_types::TypeError;
use std::rc::Rc;

/// Compiles an `add` or a `remove` step. `update` is [`Update::Add`] or [`Update::Remove`].
pub(super) fn item(
    scope: &mut Scope<'_>,
    (given, update): (&ItemUpdate, fn(Rc<str>) -> Update),
    place: &Place<'_>,
) -> Task {
    let update = update(scope.name(&given.item, &place.field("item")));
    let needed = count::of_write(scope, given.w, (given.pw, given.dw), place);
    let names = [&given.id, &given.client, &given.key, &given.via];
    invoke(scope, update, names, given.fail_over, needed, place)
}

pub(super) fn increment(scope: &mut Scope<'_>, given: &Increment, place: &Place<'_>) -> Task {
    let by = given.by.unwrap_or(1);
    if !(-INCREMENT_MAX..=INCREMENT_MAX).contains(&by) {
        let sentence = format!(
            "{by} is out of range; write a number from -{INCREMENT_MAX} to {INCREMENT_MAX}"
        );
        scope.error(&place.field("by"), sentence);
    }
    let needed = count::of_write(scope, given.w, (given.pw, given.dw), place);
    if needed.answers == Some(Level::Any) {
        let sentence = "a replica has to apply an increment, so a hint isn't enough; use \"w\": 1";
        scope.error(&place.field("w"), sentence);
    }
    let names = [&given.id, &given.client, &given.key, &given.via];
    invoke(scope, Update::Increment(by), names, given.fail_over, needed, place)
}

fn invoke(
    scope: &mut Scope<'_>,
    update: Update,
    [id, client, key, via]: [&Option<String>; 4],
    fail_over: Option<bool>,
    needed: Needed,
    place: &Place<'_>,
) -> Task {
    if !scope.policy.offers_type(update.data_type()) {
        scope.cluster_error(place, not_offered(&scope.policy, update.data_type()));
    }
    let client = scope.client(client.as_deref(), place);
    let key = scope.key(key.as_deref(), place);
    let (via, fails_over) = super::request::coordinator(scope, via.as_deref(), fail_over, place);
    scope.begin_op(id.as_deref(), place);
    let operation = ClientOp::Update(update);
    let invocation = Box::new(Invocation { client, key, via, fails_over, operation, needed });
    Task::Invoke { invocation, context: ContextSource::Command }
}

/// Returns an error saying that the cluster doesn't support the data type `wanted`, and what the scenario should use
/// instead.
fn not_offered(policy: &Policy, wanted: DataType) -> String {
    let (what, presets) = match wanted {
        DataType::Counter => ("counters", "\"riak\", \"cassandra\" or \"dynamodb\""),
        DataType::Set | DataType::Plain => ("sets that merge themselves", "\"riak\""),
    };
    if policy.clients_ask_replicas() {
        return format!(
            "a client can't coordinate {what}; let nodes coordinate, and use the preset {presets}"
        );
    }
    let advice = match (wanted, policy.topology, policy.counter_rule()) {
        (DataType::Counter, Topology::SingleLeader, _) => {
            "n = n + 1 isn't simulated, so get the value and put the next one with \"if\""
        }
        (DataType::Set, _, Some(CounterRule::HigherVersion)) => {
            "Cassandra's sets go by timestamp and aren't simulated, so put the whole cart with \"if\""
        }
        (DataType::Set, _, Some(CounterRule::Leader)) => {
            "DynamoDB's sets aren't simulated, so put the whole cart with \"if\""
        }
        _ if policy.checks_conditions() => "put the whole value with \"if\"",
        _ if policy.has_clocks() => "put the whole value, get the siblings and use \"merge\"",
        _ => "put the whole value",
    };
    format!("this cluster has no {what}; {advice}, or use the preset {presets}")
}

/// Reports an error if a step uses a key as another type than an earlier step did.
pub(super) fn check_type(scope: &mut Scope<'_>, task: &Task, place: &Place<'_>) {
    let checked = match task {
        Task::Invoke { invocation, .. } => {
            scope.types.request(&invocation.key, &invocation.operation)
        }
        Task::Command(command) => scope.types.follow(command),
        _ => Ok(()),
    };
    let sentence = match checked {
        Ok(()) => return,
        Err(TypeError::TooManyItems(key)) => format!(
            "the set \"{key}\" has had {ITEMS_MAX} different items, which is the limit; use another key"
        ),
        Err(TypeError::Delete(key)) => format!(
            "deleting a set or a counter isn't simulated; empty \"{key}\" with \"remove\" or a negative \"increment\", or use another key"
        ),
        Err(TypeError::Mixed { key, is, .. }) => {
            let (noun, steps) = match is {
                DataType::Plain => ("holds a plain value", "\"put\""),
                DataType::Set => ("is a set", "\"add\" and \"remove\""),
                DataType::Counter => ("is a counter", "\"increment\""),
            };
            format!(
                "\"{key}\" {noun}, and a key has one type; use another key, or change this one with {steps}"
            )
        }
    };
    scope.error(place, sentence);
}

//! Compiles `put`, `delete`, `get`, `merge` and `seed`.

use super::condition;
use super::count;
use super::scope::Scope;
use super::step::within_a_run;
use super::timestamp;
use super::value::{clock, value};
use crate::dynamo::clock::{Dot, VectorClock};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::CellNames;
use crate::dynamo::policy::{Replacing, Versioning};
use crate::dynamo::quorum::level::{Needed, Required};
use crate::dynamo::value::Value;
use crate::limits::ITEMS_MAX;
use crate::limits::KEYS_MAX;
use crate::scenario::compiled::{ContextSource, Task};
use crate::scenario::format::{self, Get, Merge, MergeWord, Put};
use crate::scenario::place::Place;
use crate::scenario::words::known_word;
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::time::SimDuration;
use std::rc::Rc;

pub(super) fn put(scope: &mut Scope<'_>, put: &Put, place: &Place<'_>) -> Task {
    let value = given_value(scope, put.value.as_ref(), "a put needs a value", place);
    write(scope, put, value, place)
}

pub(super) fn delete(scope: &mut Scope<'_>, put: &Put, place: &Place<'_>) -> Task {
    if put.value.is_some() {
        scope.error(&place.field("value"), "a delete takes no value; remove it");
    }
    if put.condition.is_some() {
        scope.error(&place.field("if"), "conditional deletes aren't simulated; remove \"if\"");
    }
    write(scope, &Put { condition: None, ..put.clone() }, Value::Tombstone, place)
}

fn given_value(
    scope: &mut Scope<'_>,
    given: Option<&format::Value>,
    missing: &str,
    place: &Place<'_>,
) -> Value {
    let place = &place.field("value");
    let Some(given) = given else {
        scope.error(place, missing);
        return Value::Tombstone;
    };
    value(given, place, scope.problems)
}

fn write(scope: &mut Scope<'_>, put: &Put, value: Value, place: &Place<'_>) -> Task {
    let client = scope.client(put.client.as_deref(), place);
    let key = scope.key(put.key.as_deref(), place);
    text_over_row(scope, &key, &value, place);
    let (via, fails_over) = coordinator(scope, put.via.as_deref(), put.fail_over, place);
    scope.asked_for.insert((client, Rc::clone(&key)));
    let (source, context) = context(scope, put.context.as_ref(), &place.field("context"));
    let ttl = ttl(scope, put, &value, &place.field("ttl"));
    timestamp::check(scope, put.timestamp, place);
    let condition = condition::of_put(scope, put, place);
    // A conditional put ignores the file's context.
    let context = if condition.is_some() { WriteContext::Last } else { context };
    let operation = ClientOp::Put { value, context, timestamp_us: put.timestamp, ttl, condition };
    let needed = count::of_write(scope, put.w, (put.pw, put.dw), place);
    scope.begin_op(put.id.as_deref(), place);
    let invocation = Box::new(Invocation { client, key, via, fails_over, operation, needed });
    Task::Invoke { invocation, context: source }
}

/// Returns the coordinator that `via` names, if any, and whether the client may fail over to another node.
pub(super) fn coordinator(
    scope: &mut Scope<'_>,
    via: Option<&str>,
    fail_over: Option<bool>,
    place: &Place<'_>,
) -> (Option<NodeId>, bool) {
    let via = via.map(|name| scope.node(name, &place.field("via")));
    if via.is_none() && fail_over == Some(false) {
        let sentence =
            "a client that picks its node always tries another; name the node with \"via\"";
        scope.error(&place.field("fail_over"), sentence);
    }
    (via, via.is_some() && fail_over == Some(true))
}

/// Validates a write's optional time to live.
fn ttl(scope: &mut Scope<'_>, put: &Put, value: &Value, place: &Place<'_>) -> Option<SimDuration> {
    let ttl = put.ttl?;
    if *value == Value::Tombstone && put.value.is_none() {
        scope.error(place, "a delete takes no ttl; remove it");
    } else if scope.policy.versioning != Versioning::LastWriteWins {
        let sentence = "ttl only works under last-write-wins; remove it, or add \"versioning\": \
            \"last-write-wins\" to the cluster";
        scope.cluster_error(place, sentence);
    } else if ttl == SimDuration::ZERO {
        scope.error(
            place,
            "ttl must be greater than zero; for a value that never expires, leave it out",
        );
    }
    Some(within_a_run(scope, ttl, place))
}

pub(super) fn get(scope: &mut Scope<'_>, get: &Get, place: &Place<'_>) -> Task {
    let client = scope.client(get.client.as_deref(), place);
    let key = scope.key(get.key.as_deref(), place);
    scope.asked_for.insert((client, Rc::clone(&key)));
    let (via, fails_over) = coordinator(scope, get.via.as_deref(), get.fail_over, place);
    let only = get.contact.as_ref();
    let contact = only.map(|names| scope.nodes(names, &place.field("contact")));
    let cells = get.cells.as_ref().and_then(|names| cells(scope, names, &place.field("cells")));
    let needed = count::of_read(scope, get.r, get.pr, place);
    if let Some(names) = only {
        contacts_suffice(scope, names, needed, &key, &place.field("contact"));
    }
    scope.begin_read(get.id.as_deref(), place);
    let is_serial = condition::is_serial(scope, get, place);
    let operation = ClientOp::Get { contact, cells, is_serial };
    let invocation = Box::new(Invocation { client, key, via, fails_over, operation, needed });
    Task::Invoke { invocation, context: ContextSource::Command }
}

pub(super) fn merge(scope: &mut Scope<'_>, merge: &Merge, place: &Place<'_>) -> Option<Task> {
    let client = scope.client(merge.client.as_deref(), place);
    let key = scope.key(merge.key.as_deref(), place);
    if scope.asked_for.insert((client, Rc::clone(&key))) {
        let name = scope.names.client(client);
        let sentence =
            format!("{name} has no versions of \"{key}\" to merge; have {name} get it first");
        scope.problems.warn(place, sentence);
    }
    let (via, fails_over) = coordinator(scope, merge.via.as_deref(), merge.fail_over, place);
    scope.begin_op(merge.id.as_deref(), place);
    let rule = match (merge.rule, &merge.value) {
        (Some(MergeWord::Union), None) => MergeRule::Union,
        (Some(MergeWord::Keep), Some(kept)) => {
            let kept = value(kept, &place.field("value"), scope.problems);
            text_over_row(scope, &key, &kept, place);
            MergeRule::Keep(kept)
        }
        _ => {
            let sentence = "the rule must be \"union\", or \"keep\" with a value";
            scope.error(&place.field("rule"), sentence);
            return None;
        }
    };
    let needed = count::of_write(scope, merge.w, (merge.pw, merge.dw), place);
    let operation = ClientOp::Merge(rule);
    let invocation = Box::new(Invocation { client, key, via, fails_over, operation, needed });
    Some(Task::Invoke { invocation, context: ContextSource::Command })
}

pub(super) fn seed(scope: &mut Scope<'_>, seed: &format::Seed, place: &Place<'_>) -> Command {
    let key = scope.key(seed.key.as_deref(), place);
    let value = given_value(scope, seed.value.as_ref(), "a seed needs a value", place);
    text_over_row(scope, &key, &value, place);
    let on = seed.on.as_ref().map(|names| scope.nodes(names, &place.field("on")));
    let (mut known, mut dot) = (VectorClock::new(), None);
    if scope.policy.has_clocks() {
        let default = || format::Clock::from([(Seed::WRITER.to_owned(), 1)]);
        let given = seed.clock.clone().unwrap_or_else(default);
        let last = given.iter().rev().find(|(_, counter)| **counter > 0);
        dot = last.map(|(name, counter)| Dot { actor: scope.actor(name), counter: *counter });
        known = clock(scope, &given, &place.field("clock"));
    }
    timestamp::check(scope, seed.timestamp, place);
    let timestamp_us = seed.timestamp.unwrap_or(Seed::OLDEST_US);
    Command::Seed(Seed { key, value, on, clock: known, dot, timestamp_us })
}

pub(super) fn fill(scope: &mut Scope<'_>, count: u32, place: &Place<'_>) -> Option<Command> {
    let carts = u16::try_from(count).ok().filter(|_| (1..=KEYS_MAX).contains(&count));
    if carts.is_none() {
        scope.error(
            place,
            format!("can't store {count} carts; write a number from 1 to {KEYS_MAX}"),
        );
    }
    carts.map(Command::Fill)
}

/// Compiles a write's context, or a reference to the operation that supplies it at run time.
fn context(
    scope: &mut Scope<'_>,
    given: Option<&format::Context>,
    place: &Place<'_>,
) -> (ContextSource, WriteContext) {
    let word = match given {
        Some(format::Context::Word(word)) if scope.find_op(word).is_none() => {
            known_word(word, &["last", "none"])
        }
        _ => None,
    };
    let context = match given {
        None => WriteContext::Last,
        Some(_) if word == Some("last") => WriteContext::Last,
        Some(_) if word.is_some() => WriteContext::Given(VectorClock::new()),
        Some(format::Context::Word(op)) => {
            return (ContextSource::Operation(scope.op(op, place)), WriteContext::Last);
        }
        Some(format::Context::Clock(known)) => WriteContext::Given(clock(scope, known, place)),
    };
    (ContextSource::Command, context)
}

/// Validates the cells that a read selects. Only last-write-wins stores cells separately.
fn cells(scope: &mut Scope<'_>, names: &[String], place: &Place<'_>) -> Option<CellNames> {
    if scope.policy.versioning != Versioning::LastWriteWins {
        scope.cluster_error(
            place,
            "reading individual cells needs \"versioning\": \"last-write-wins\"",
        );
        return None;
    }
    if names.is_empty() || names.len() > ITEMS_MAX as usize {
        scope.error(place, format!("found {} cells; list 1 to {ITEMS_MAX}", names.len()));
        return None;
    }
    Some(Rc::new(scope.new_names(names, place)))
}

/// Checks that `contact` lists enough distinct replicas to satisfy the read.
fn contacts_suffice(
    scope: &mut Scope<'_>,
    names: &[String],
    needed: Needed,
    key: &str,
    place: &Place<'_>,
) {
    let required = Required::of_read(needed, &scope.policy);
    let (r, pr) = (required.answers, required.primaries);
    if names.len() < usize::from(r.max(pr)) {
        let (name, count) = if r >= pr { ("r", r) } else { ("pr", pr) };
        let sentence = format!(
            "too few nodes for {name} = {count}: the list has {}; add nodes or lower {name}",
            names.len()
        );
        scope.cluster_error(place, sentence);
    }
    let primaries = scope.primaries(key);
    for (at, name) in names.iter().enumerate() {
        let place = &place.item(at);
        if names.iter().take(at).any(|other| other == name) {
            scope.error(place, format!("the node \"{name}\" is listed twice; remove one"));
        }
        let Some(primaries) = &primaries else { continue };
        let node = scope.find_endpoint(name);
        let is_one = |primary: &NodeId| node == Some(Endpoint::Node(*primary));
        if matches!(node, Some(Endpoint::Node(_))) && !primaries.iter().any(is_one) {
            let names = primaries.iter().map(|node| scope.names.node(*node).as_ref());
            let names = names.collect::<Vec<&str>>().join(", ");
            let sentence = format!(
                "\"{name}\" isn't a replica of the key \"{key}\"; the replicas are {names}"
            );
            scope.error(place, sentence);
        }
    }
}

/// Warns about writing a string or cart to a key that holds a row. Under last-write-wins, the value becomes one more cell
/// and replaces none of the row's cells, unless a leader writes it.
fn text_over_row(scope: &mut Scope<'_>, key: &Rc<str>, value: &Value, place: &Place<'_>) {
    if scope.policy.replacing() != Replacing::Older {
        return;
    }
    match value {
        Value::Row(_) => {
            scope.rows.insert(Rc::clone(key));
        }
        Value::Tombstone => {
            scope.rows.remove(key);
        }
        Value::Text(_) | Value::Cart(_) if scope.rows.contains(key) => {
            let sentence = format!(
                "the key \"{key}\" holds a row of cells; writing a string or a cart won't replace \
                 them"
            );
            scope.problems.warn(&place.field("value"), sentence);
        }
        Value::Text(_) | Value::Cart(_) => {}
    }
}

//! Compiles and validates expectations.

mod cluster;
mod judged;
mod keys;
mod nested;
mod operations;
mod ring;
mod traffic;
mod trial;
mod watched;

pub(super) use nested::{BindingScope, all};
pub(super) use trial::{steps_of, trial_of};

use super::scope::Scope;
use super::value::value;
use crate::dynamo::quorum::plan::Replica;
use crate::scenario::expect::{Expected, ExpectedRecord, VerdictClaim};
use crate::scenario::format::{
    Amount, Bounds, Expect, Form, Nullable, Plan, PreferenceList, Relation, Value, Verdict,
    field_names,
};
use crate::scenario::json;
use crate::scenario::place::Place;

/// Compiles one expectation and reports any errors in it. Returns `None` if it can't be compiled.
pub(super) fn claim(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<Expected> {
    let head = one_form(scope, given, place)?;
    watched::check_nesting(scope, head, place)?;
    let field = &place.field(head);
    match head {
        "op" => operation(scope, given, place),
        "node" => node(scope, given, place),
        "plan" => plan(scope, given.plan.as_ref()?, field),
        "preference_list" => preference_list(scope, given.preference_list.as_ref()?, field),
        "converged" => Some(agreement(scope, given.converged.as_ref()?, true, field)),
        "diverged" => Some(agreement(scope, given.diverged.as_ref()?, false, field)),
        "relation" => relation(scope, given.relation.as_ref()?, field),
        "verdict" => verdict(scope, given.verdict.as_ref()?, field),
        "live_versions" => operations::live_versions(scope, given.live_versions.as_ref()?, field),
        "most_siblings" => watched::most_siblings(scope, given.most_siblings.as_ref()?, field),
        "some" => operations::some(scope, given.some.as_ref()?, field),
        "stored" => operations::stored(scope, given.stored.as_ref()?, field),
        "written" => operations::written(scope, given.written.as_ref()?, field),
        "order" => operations::order(scope, given.order.as_ref()?, field),
        "messages" => cluster::messages(scope, given.messages.as_ref()?, field),
        "members" => cluster::members(scope, given.members.as_ref()?, field),
        "quorum" => cluster::quorum(scope, given.quorum.as_ref()?, field),
        "knows" => cluster::knows(scope, given.knows.as_ref()?, field),
        "session" => judged::session(scope, given.session.as_ref()?, field),
        "resurrected" => judged::resurrected(scope, given.resurrected.as_ref()?, field),
        "once" => watched::once(scope, given.once.as_ref()?, field),
        "always" => watched::always(scope, given.always.as_ref()?, field),
        "trial" => trial::trial(scope, given.trial.as_ref()?, field),
        "ring" => ring::load(scope, given.ring.as_ref()?, field),
        "moved" => ring::moved(scope, given.moved.as_ref()?, field),
        "keys" => keys::counts(scope, given.keys?, field),
        "traffic" => traffic::counts(scope, given.traffic.as_ref()?, field),
        "nodes_down" => amount(scope, given.nodes_down, field).map(Expected::NodesDown),
        _ => nested::claim_of_forms(scope, given, field),
    }
}

/// Checks that the fields describe exactly one kind of expectation and assert something. Returns the field
/// that identifies the kind.
fn one_form(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<&'static str> {
    let fields = field_names(given);
    if fields.is_empty() && json::compact(given).is_ok_and(|written| written != "{}") {
        // Expanding shorthand, such as a single item instead of a list, can add levels of nesting.
        scope.error(place, "lists and objects are nested too deeply");
        return None;
    }
    let is_given = |name: &str| fields.iter().any(|field| field == name);
    let mut heads = Expect::FORMS.iter().filter(|form| is_given(form.head));
    let (first, second) = (heads.next(), heads.next());
    let Some(Form { head, about, claims }) = first else {
        let heads: Vec<&str> = Expect::FORMS.iter().map(|form| form.head).collect();
        let (last, others) = heads.split_last()?;
        scope.error(place, format!("an expectation needs one of {} or {last}", others.join(", ")));
        return None;
    };
    if let Some(second) = second {
        let second = second.head;
        let sentence =
            format!("an expectation checks one thing; put {head} and {second} in separate steps");
        scope.error(place, sentence);
        return None;
    }
    let belongs = |name: &str| name == *head || about.contains(&name) || claims.contains(&name);
    if let Some(other) = fields.iter().find(|field| !belongs(field)) {
        let rest = [*about, *claims].concat().join(", ");
        let takes = if rest.is_empty() { "no other fields".to_owned() } else { rest };
        let sentence = format!("this field doesn't go with \"{head}\", which takes {takes}");
        scope.error(&place.field(other), sentence);
        return None;
    }
    if !claims.is_empty() && !claims.iter().any(|claim| is_given(claim)) {
        let sentence = format!("this checks nothing; add at least one of {}", claims.join(", "));
        scope.error(place, sentence);
        return None;
    }
    Some(head)
}

fn operation(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<Expected> {
    let op = scope.subject(given.op.as_ref()?, &place.field("op"));
    let acks = given.acks.as_ref().map(|names| scope.nodes(names, &place.field("acks")));
    Some(Expected::Operation { op, outcome: given.outcome, record: record(given), acks })
}

fn node(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<Expected> {
    let node = scope.node(given.node.as_ref()?, &place.field("node"));
    let hint_for = given.hint_for.as_deref();
    let hint_for = hint_for.map(|name| scope.node(name, &place.field("hint_for")));
    let hints = given.hints.as_ref().map(|names| scope.nodes(names, &place.field("hints")));
    let record = record(given);
    let Expect { absent, tombstone, .. } = *given;
    let is_about_key = given.key.is_some()
        || absent.is_some()
        || tombstone.is_some()
        || record.values.is_some()
        || record.clock.is_some();
    let key = is_about_key.then(|| scope.used_key(given.key.as_deref(), place));
    Some(Expected::Node { node, key, hint_for, record, absent, tombstone, hints })
}

fn record(given: &Expect) -> ExpectedRecord {
    let values = given.values.clone();
    let values = values.map(|values| values.into_iter().map(Value::sorted).collect());
    let clock = given.clock.clone().map(|mut clock| {
        clock.retain(|_, counter| *counter > 0);
        clock
    });
    ExpectedRecord { values, clock }
}

fn plan(scope: &mut Scope<'_>, plan: &Plan, place: &Place<'_>) -> Option<Expected> {
    let via = scope.node(&plan.via, &place.field("via"));
    let key = scope.key(plan.key.as_deref(), place);
    let pairs = plan.serves.iter().enumerate();
    let serves = pairs.map(|(at, (holder, primary))| {
        let serves = place.field("serves");
        let pair = serves.item(at);
        let holder = scope.node(holder, &pair.item(0));
        Replica { holder, primary: scope.node(primary, &pair.item(1)) }
    });
    Some(Expected::Plan { via, key, serves: serves.collect() })
}

fn preference_list(
    scope: &mut Scope<'_>,
    given: &PreferenceList,
    place: &Place<'_>,
) -> Option<Expected> {
    let key = scope.key(given.key.as_deref(), place);
    let nodes = scope.nodes(&given.nodes, &place.field("nodes"));
    Some(Expected::PreferenceList { key, nodes })
}

fn agreement(scope: &mut Scope<'_>, key: &str, converged: bool, place: &Place<'_>) -> Expected {
    Expected::Agreement { key: scope.used_named_key(key, place), converged }
}

fn relation(scope: &mut Scope<'_>, given: &Relation, place: &Place<'_>) -> Option<Expected> {
    let a = scope.subject(&given.a, &place.field("a"));
    let b = scope.subject(&given.b, &place.field("b"));
    Some(Expected::Relation { a, b, is: given.is })
}

/// Returns `given` unchanged, and reports an error if it's a range that matches every count or none.
fn amount(scope: &mut Scope<'_>, given: Option<Amount>, place: &Place<'_>) -> Option<Amount> {
    if let Some(fault) = given.and_then(Amount::fault) {
        scope.error(place, fault);
    }
    given
}

const fn at_least_one() -> Amount {
    Amount::Within(Bounds { at_least: Some(1), at_most: None })
}

fn verdict(scope: &mut Scope<'_>, given: &Verdict, place: &Place<'_>) -> Option<Expected> {
    let key = scope.used_key(given.key.as_deref(), place);
    let initial = given.initial.as_ref().map(|Nullable(initial)| {
        let initial = initial.as_ref();
        initial.map(|given| value(given, &place.field("initial"), scope.problems))
    });
    if given.sequential.is_some() && given.initial.is_some() {
        scope.error(place, "\"sequential\" starts from the seeded value; remove \"initial\"");
    }
    let lost = given.lost_acknowledged_writes;
    let verdict = VerdictClaim {
        initial,
        linearizable: given.linearizable,
        sequential: given.sequential,
        regular: given.regular,
        stale_reads: amount(scope, given.stale_reads, &place.field("stale_reads")),
        lost_acknowledged_writes: amount(scope, lost, &place.field("lost_acknowledged_writes")),
        lost_updates: amount(scope, given.lost_updates, &place.field("lost_updates")),
    };
    if !verdict.can_fail() {
        let sentence = "this checks nothing; add at least one of linearizable, sequential, regular, \
            stale_reads, lost_acknowledged_writes, lost_updates";
        scope.error(place, sentence);
        return None;
    }
    Some(Expected::Verdict { key, verdict })
}

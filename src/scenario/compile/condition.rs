//! Compiles a put's `if` and a get's `serial`.

use super::scope::Scope;
use super::value::value;
use crate::dynamo::intent::Condition;
use crate::dynamo::policy::Policy;
use crate::scenario::format::{Get, Put};
use crate::scenario::place::Place;

pub(super) fn of_put(scope: &mut Scope<'_>, put: &Put, place: &Place<'_>) -> Option<Condition> {
    let (given, here) = (put.condition.as_ref()?, &place.field("if"));
    if !scope.policy.checks_conditions() {
        let advice = instead_of_paxos(&scope.policy);
        scope.cluster_error(here, format!("this cluster has no conditional puts; {advice}"));
    }
    if put.timestamp.is_some() {
        let sentence = "a conditional put gets its timestamp from the cluster; remove \"timestamp\" \
            or \"if\"";
        scope.error(&place.field("timestamp"), sentence);
    }
    match (given.absent, &given.equals) {
        (Some(true), None) => return Some(Condition::Absent),
        (None, Some(expected)) => {
            return Some(Condition::Equals(value(expected, &here.field("equals"), scope.problems)));
        }
        (Some(false), None) => {
            let sentence =
                "\"absent\" can only be true; to require a value, name it with \"equals\"";
            scope.error(&here.field("absent"), sentence);
        }
        _ => scope.error(here, "use exactly one of \"absent\": true and \"equals\" with a value"),
    }
    None
}

pub(super) fn is_serial(scope: &mut Scope<'_>, get: &Get, place: &Place<'_>) -> bool {
    if get.serial != Some(true) {
        return false;
    }
    if !scope.policy.runs_paxos() {
        let advice = match scope.policy.has_leaders() {
            true => "use \"r\": \"leader\"",
            false => instead_of_paxos(&scope.policy),
        };
        let sentence = format!("this cluster has no serial reads; {advice}");
        scope.cluster_error(&place.field("serial"), sentence);
        return true;
    }
    let given =
        [("r", get.r.is_some()), ("pr", get.pr.is_some()), ("contact", get.contact.is_some())];
    for (name, _) in given.into_iter().filter(|(_, is_given)| *is_given) {
        let sentence = format!(
            "a serial read always needs a majority of the replicas; remove \"{name}\" or \"serial\""
        );
        scope.error(&place.field(name), sentence);
    }
    true
}

/// Returns advice on what to use instead of a conditional put, in a cluster that has neither leaders nor Paxos.
fn instead_of_paxos(policy: &Policy) -> &'static str {
    if policy.offers.paxos {
        "Paxos needs \"versioning\": \"last-write-wins\" and no stand-ins"
    } else if policy.offers.sets {
        "Riak's conditional headers can pass for two writers, so use \"add\", \"remove\" or \"increment\", or siblings and \"merge\""
    } else if policy.has_clocks() {
        "it keeps concurrent puts as siblings, so get them and use \"merge\""
    } else {
        "use vector clocks, siblings and \"merge\", or the preset \"cassandra\", \"dynamodb\" or \"mysql\""
    }
}

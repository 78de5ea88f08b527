//! Rejects the settings and steps that don't work when clients ask the replicas directly.

use super::scope::Scope;
use crate::dynamo::policy::{Knob, Policy, System};
use crate::scenario::compiled::Task;
use crate::scenario::error::Problems;
use crate::scenario::format::Cluster;
use crate::scenario::place::Place;
use crate::sim::command::Command;

/// Says why one of the policy's rules can't work when clients ask the replicas directly. Returns `None` if they all
/// can.
pub(crate) fn why_clients_conflict(policy: &Policy) -> Option<&'static str> {
    Some(match policy.conflict_with_clients()? {
        Knob::QuorumMode => {
            "clients that ask the replicas use no stand-ins, so the quorum must be strict"
        }
        Knob::Detector => {
            "clients that ask the replicas hear no heartbeats, so the detector must be lazy"
        }
        Knob::ClientRetry => {
            "clients that ask the replicas have no other coordinator to try, so retries must be off"
        }
        _ => "clients that ask the replicas keep no hints, so hinted handoff must be off",
    })
}

pub(crate) const NO_TRAFFIC: &str =
    "shoppers always ask a node; to open the shop, let nodes coordinate";

pub(super) fn check_system(
    cluster: &Cluster,
    policy: &Policy,
    place: &Place<'_>,
    problems: &mut Problems,
) {
    let is_dynamo =
        cluster.preset.as_deref().is_none_or(|it| System::named(it) == Some(System::Dynamo));
    if policy.clients_ask_replicas() && !is_dynamo {
        let sentence =
            "only Dynamo lets clients ask the replicas; choose Dynamo, or let nodes coordinate";
        problems.error(&place.field("topology"), sentence);
    }
}

pub(super) fn check_rules(policy: &Policy, place: &Place<'_>, problems: &mut Problems) {
    if let Some((knob, why)) = policy.conflict_with_clients().zip(why_clients_conflict(policy)) {
        problems.error(&place.field(knob.name()), why);
    }
}

pub(super) fn check_step(scope: &mut Scope<'_>, task: &mut Task, place: &Place<'_>) {
    if matches!(task, Task::Command(Command::Traffic(Some(_))))
        && scope.policy.clients_ask_replicas()
    {
        scope.cluster_error(place, NO_TRAFFIC);
    }
    if let Task::Invoke { invocation, .. } = task
        && invocation.drop_unused_via(&scope.policy)
    {
        let sentence = "this client asks the replicas itself, so \"via\" is ignored; remove it";
        scope.problems.warn(&place.field("via"), sentence);
    }
}

//! Explains why a run stopped early and how to avoid it.

use super::super::duration::write_us;
use super::performer::Goal;
use crate::dynamo::policy::Policy;
use crate::sim::history::{History, Limit};
use crate::sim::traffic::Shop;

const LESS_TRAFFIC: &str = "use fewer visits or carts, or close the shop earlier";

/// Returns a message if the run hit its step or memory limit.
pub(super) fn ended_by(history: &History) -> Option<String> {
    let limit = history.limit()?;
    let world = history.edge_world();
    let (at, steps) = (write_us(world.now().as_us()), history.edge().0);
    Some(match limit {
        Limit::Steps => {
            let cure = if world.shop().is_some_and(Shop::is_busy) {
                LESS_TRAFFIC.to_owned()
            } else {
                rounds(&world.cluster().policy)
            };
            format!("the run hit the limit of {steps} steps at {at}; {cure}")
        }
        Limit::Bytes => {
            let what = match history.bytes_of_copies() > history.bytes() / 2 {
                true if world.shop().is_some() => LESS_TRAFFIC,
                true => "cluster snapshots take most of it, so use fewer nodes or keys",
                false => "the trace takes most of it, so use fewer requests or a shorter script",
            };
            let size = history.bytes() >> 20;
            format!("the run hit the memory limit (about {size} MB) at {at}; {what}")
        }
    })
}

/// Returns the message for a run that ran out of events before reaching `goal`.
pub(super) fn unreached_goal(goal: &Goal, is_manual: bool) -> String {
    let still = match goal {
        Goal::End(_) => "the operation hasn't finished",
        Goal::Holds(_) => "the condition was never met",
        _ => "the cluster isn't idle",
    };
    match is_manual {
        true => format!("{still}, and a manual network delivers nothing automatically"),
        false => format!("{still}, and no events are left"),
    }
}

/// Returns advice on using fewer steps: to run gossip and anti-entropy less often if they're on, or else to shrink the
/// run.
fn rounds(policy: &Policy) -> String {
    let all = [
        (policy.gossip.is_some(), "\"gossip\""),
        (policy.anti_entropy.is_some(), "\"anti_entropy\""),
    ];
    let names: Vec<&str> =
        all.into_iter().filter(|(is_on, _)| *is_on).map(|(_, name)| name).collect();
    match names.as_slice() {
        [] => "use fewer requests, fewer nodes or a shorter script".to_owned(),
        names => {
            let names = names.join(" and ");
            format!("run {names} less often, or use fewer nodes")
        }
    }
}

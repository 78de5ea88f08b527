//! What the log says about capacities and queues.

use super::{length, many};
use crate::time::SimDuration;

pub(crate) fn jobs(count: u32) -> String {
    many(count as usize, "job")
}

pub(crate) fn jobs_a_second(count: u32) -> String {
    format!("{} a second", jobs(count))
}

pub(crate) fn capacity_set(per_second: Option<u32>) -> String {
    match per_second {
        Some(count) => format!("Each node now serves {}.", jobs_a_second(count)),
        None => "The nodes are now infinitely fast.".to_owned(),
    }
}

pub(crate) fn own_capacity_set(node: &str, per_second: Option<u32>) -> String {
    match per_second {
        Some(count) => format!("{node} now serves {}.", jobs_a_second(count)),
        None => format!("{node} is back to the cluster's capacity."),
    }
}

/// Names a job, as in "the write from B". `from` is `None` for a write that the node coordinates itself.
pub(crate) fn the_job(what: &str, from: Option<&str>) -> String {
    from.map_or_else(|| format!("its own {what}"), |from| format!("the {what} from {from}"))
}

pub(crate) fn job_waits(node: &str, job: &str, waiting: u32) -> String {
    format!("{node} has {} waiting, and queues {job}.", jobs(waiting))
}

pub(crate) fn job_dropped(node: &str, job: &str, waiting: u32) -> String {
    format!("{node} has {} waiting, and drops {job}.", jobs(waiting))
}

pub(crate) fn job_served(node: &str, job: &str, took: SimDuration) -> String {
    format!("{node} finishes {job} after {}.", length(took))
}

pub(crate) fn job_wiped(node: &str, job: &str) -> String {
    format!("{node} crashed before it finished {job}.")
}

/// Returns a phrase such as "B's own write". The log gives it as the cause when a coordinator stores a write itself and
/// then sends a message.
pub(crate) fn turn_of(node: &str) -> String {
    format!("{node}'s own write")
}

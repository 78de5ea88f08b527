//! The sentences of an explanation that are about a node's queue.

use crate::check::why::QueueEffect;
use crate::text::log;

/// Says how the queue of the node `who` delayed or dropped a job. `what` names the job, such as "read".
pub(super) fn queue(who: &str, waiting: u32, what: &str, effect: QueueEffect) -> String {
    let had = format!("{who} had {} waiting", log::jobs(waiting));
    match (effect, waiting) {
        (QueueEffect::Dropped, _) => format!("{had}, so it dropped the {what}."),
        (QueueEffect::Unserved, 0) => format!("{who} hadn't finished the {what} yet."),
        (QueueEffect::Unserved, _) => format!("{had}, and hadn't finished the {what} yet."),
        (QueueEffect::Took(time), 0) => {
            format!("{who} needed {} for the {what}.", log::length(time))
        }
        (QueueEffect::Took(time), _) => format!("{had}, so the {what} took {}.", log::length(time)),
    }
}

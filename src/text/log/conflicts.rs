//! Log lines for writes that collide: siblings, merges and lost updates.

use super::{RequestSubject, list};
use std::rc::Rc;

/// Why a node has to keep a version next to another.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ConflictCause<'a> {
    SharedClock,
    Truncated,
    /// One request was coordinated twice.
    Retry(RequestSubject<'a>),
    NoContext(RequestSubject<'a>),
    OldContext(RequestSubject<'a>),
    /// This request timed out, so its client's next write didn't replace the version that it wrote.
    Unconfirmed(RequestSubject<'a>),
    /// This request's counter is higher than those of writes that its client hadn't seen. A context can't skip counters, so
    /// it can't cover this write without wrongly covering those too.
    Skipped(RequestSubject<'a>),
    /// This request was still under way when its client sent the next.
    Unanswered(RequestSubject<'a>),
    /// Several clients wrote without seeing each other's writes. Holds the log's word for what they wrote, such as "value".
    Unseen(&'a str),
}

pub(crate) fn conflict(node: &str, key: &str, siblings: usize, cause: ConflictCause<'_>) -> String {
    let request = |ask: RequestSubject<'_>| format!("{}'s {}", ask.client, super::verb(ask.kind));
    let why = match (cause, siblings) {
        (ConflictCause::SharedClock, _) => "one shared clock can't order the writes".to_owned(),
        (ConflictCause::Truncated, _) => "a clock was truncated, and lost its history".to_owned(),
        (ConflictCause::Retry(ask), _) => format!("{} ran twice", request(ask)),
        (ConflictCause::NoContext(ask), _) => format!("{} carried no context", request(ask)),
        (ConflictCause::OldContext(ask), _) => format!("{} carried an old context", request(ask)),
        (ConflictCause::Unconfirmed(ask), _) => {
            format!("{}'s earlier {} timed out, but was stored", ask.client, super::verb(ask.kind))
        }
        (ConflictCause::Skipped(ask), _) => {
            let (client, verb) = (ask.client, super::verb(ask.kind));
            return format!(
                "Conflict: {client}'s earlier {verb} stays as a sibling. To replace it, {client} must get first: \
                 its clock also counts writes that {client} never saw."
            );
        }
        (ConflictCause::Unanswered(ask), _) => {
            format!(
                "{} wrote again before the last {} was answered",
                ask.client,
                super::verb(ask.kind)
            )
        }
        (ConflictCause::Unseen(noun), 2) => format!("neither writer had seen the other's {noun}"),
        (ConflictCause::Unseen(noun), _) => format!("no writer had seen the others' {noun}s"),
    };
    format!("Conflict: {why}. {node} keeps {siblings} siblings of {key}.")
}

/// Reports two versions that stay siblings, although their counters alone would let `newer` replace `older`. `reason` is
/// from [`despite_counters`].
pub(crate) fn conflict_despite_counters(
    [older, newer]: [&str; 2],
    noun: &str,
    reason: &str,
) -> String {
    format!("Conflict: {newer} never saw {older}'s {noun}. {reason}")
}

/// Explains why the versions with two dots of one node, such as "B:1" and "B:2", are siblings.
pub(crate) fn despite_counters([lower, higher]: [&str; 2]) -> String {
    format!("{higher} is higher, but its context lacks {lower}, so both stay as siblings.")
}

/// Explains why `node` counts its writes under the new name `actor`.
pub(crate) fn new_epoch(node: &str, actor: &str) -> String {
    format!("{node} counts anew, as {actor}, because this copy lacks its earlier writes.")
}

/// Explains why a read left out `value`, although its clock is concurrent with the result's.
pub(crate) fn remembered_write(value: &str, node: &str) -> String {
    format!("By its clock “{value}” is a sibling, but {node} remembers replacing it.")
}

pub(crate) fn conflict_of_delete(node: &str, noun: &str) -> String {
    format!(
        "Conflict: a delete removes only what was read first. {node} keeps both the tombstone and the {noun}."
    )
}

/// Reports a read whose replicas follow different leaders.
pub(crate) fn diverged(ask: RequestSubject<'_>, values: &[String]) -> String {
    let values: Vec<String> = values.iter().map(|value| format!("“{value}”")).collect();
    let RequestSubject { client, key, .. } = ask;
    format!("Conflict: the nodes disagree about {key}. {client} reads {}.", list(&values))
}

pub fn conflict_merged(node: &str, ask: RequestSubject<'_>, siblings: u32) -> String {
    format!("Resolved: {node} has one version again. {} replaces {siblings} siblings.", ask.of())
}

pub(crate) fn own_siblings_replaced(ask: RequestSubject<'_>, siblings: usize) -> String {
    let client = ask.client;
    format!(
        "Resolved without a get. {client} wrote the {siblings} siblings, so the last put's reply gave {client} their context."
    )
}

pub(crate) fn merged_and_restored(
    ask: RequestSubject<'_>,
    siblings: usize,
    items: &[Rc<str>],
) -> String {
    let items = items.join(", ");
    format!("Resolved, but “{items}” came back. {} replaces {siblings} siblings.", ask.of())
}

/// Reports a lost update. `dropped` is the verdict's sentence about what was lost.
pub(crate) fn lost_update(dropped: &str) -> String {
    format!("Lost update: {dropped}")
}

//! What the account says when a client has its answer, or stops waiting for one.

use super::{RequestSubject, Tally, length, list};
use crate::scene::{RequestKind, RequestOutcome};
use crate::time::SimDuration;

/// What a read found.
#[derive(Clone, Copy, Debug)]
pub enum ReadResult<'a> {
    /// Nothing was ever stored.
    Nothing,
    /// Only tombstones.
    Deleted,
    /// One value.
    One(&'a str),
    /// Siblings.
    Siblings(&'a [String]),
}

/// A client has its answer to a read.
#[must_use]
pub fn read(ask: RequestSubject<'_>, found: ReadResult<'_>) -> String {
    let RequestSubject { client, key, .. } = ask;
    match found {
        ReadResult::Nothing => format!("{client} reads {key}: nothing is stored there."),
        ReadResult::Deleted => format!("{client} reads {key}: it was deleted."),
        ReadResult::One(value) => format!("{client} reads {key}: {value}."),
        ReadResult::Siblings(values) => {
            let count = values.len();
            format!(
                "Conflict: {client} reads {count} versions of {key}. The siblings are “{}”.",
                values.join("” and “")
            )
        }
    }
}

/// A client's write, named by what it wrote.
#[must_use]
pub fn whose(client: &str, what: &str) -> String {
    format!("{client}'s {what}")
}

/// A write is acknowledged, and no replica has kept it.
#[must_use]
pub fn lost_at_once(ask: RequestSubject<'_>) -> String {
    format!("Lost: no node kept {}. {} was told “saved”.", ask.of(), ask.client)
}

/// A read missed a write that was acknowledged before it was asked; `answered` are those of whose
/// answers it is made.
#[must_use]
pub fn stale_read<T: AsRef<str>>(
    found: &str,
    missed: &str,
    before: SimDuration,
    answered: &[T],
) -> String {
    let who = if answered.is_empty() { "the answer".to_owned() } else { list(answered) };
    let when = if before == SimDuration::ZERO { "just".to_owned() } else { length(before) };
    format!(
        "Stale read: {who} didn't have the latest write. {missed} was saved {when} before. {found}"
    )
}

/// What makes a read stale.
#[must_use]
pub fn stale(missed: &str, before: SimDuration) -> String {
    if before == SimDuration::ZERO {
        return format!("stale: misses {missed}, acknowledged before it was asked");
    }
    format!("stale: misses {missed}, acknowledged {} earlier", length(before))
}

/// A client has its answer to a write, or to a read that got none.
#[must_use]
pub fn ended(ask: RequestSubject<'_>, outcome: RequestOutcome, tally: Tally) -> String {
    let Tally { filled, needed, mends, reads_first } = tally;
    let letter = ask.letter(tally);
    let (of, nodes) = (ask.of(), counted(filled, "node", "nodes"));
    match (outcome, ask.kind) {
        (RequestOutcome::Ok, _) if filled < needed => {
            format!("Saved as a hint only. Nobody can read {of} yet.")
        }
        (RequestOutcome::Ok, RequestKind::Delete) => {
            format!(
                "Delete saved as soon as {nodes} had it ({letter} = {needed}). A tombstone replaces the versions that {} had seen.",
                ask.client
            )
        }
        (RequestOutcome::Ok, _) => {
            format!("Saved as soon as {nodes} had it ({letter} = {needed}). {of} is acknowledged.")
        }
        (RequestOutcome::Unknown, RequestKind::Get) if mends => {
            format!(
                "Timed out: {filled} of {needed} nodes were repaired in time. {of} has no answer."
            )
        }
        (RequestOutcome::Unknown, RequestKind::Get) => {
            format!("Timed out: {filled} of {needed} nodes answered. {of} has no answer.")
        }
        (RequestOutcome::Unknown, _) if reads_first => format!(
            "Timed out: {filled} of {needed} nodes answered. {of} had to read first, and wrote nothing."
        ),
        (RequestOutcome::Unknown, _) => {
            format!(
                "Timed out: {filled} of {needed} nodes answered. Nodes that stored {of} keep it."
            )
        }
        (RequestOutcome::Unavailable, _) => {
            format!("Refused: too few servers up. {of} changed nothing.")
        }
        (RequestOutcome::NotLeader, _) => {
            format!("Refused: that node isn't the leader. {of} changed nothing.")
        }
        (RequestOutcome::Pending, _) => format!("{of} is under way."),
    }
}

/// A client stopped waiting.
#[must_use]
pub fn gave_up(ask: RequestSubject<'_>, node: &str, after: SimDuration) -> String {
    let start = format!("Timed out: no answer from {node} in {}", length(after));
    match ask.kind {
        RequestKind::Get => format!("{start}. {} failed.", ask.of()),
        RequestKind::Put | RequestKind::Delete => {
            format!("{start}. {} may or may not be saved.", ask.of())
        }
    }
}

/// An answer came that nobody waits for any more.
#[must_use]
pub fn too_late(ask: RequestSubject<'_>) -> String {
    format!("The answer to {} comes too late: {} no longer waits.", ask.of(), ask.client)
}

/// Explains a refusal by the servers that the coordinator sees up.
#[must_use]
pub fn too_few_up(ask: RequestSubject<'_>, needed: u8, up: u8) -> String {
    let (needed, up) = (counted(needed, "copy", "copies"), counted(up, "server", "servers"));
    format!("Refused: {needed} needed, only {up} up. {} changed nothing.", ask.of())
}

/// Explains a refusal under PR or PW.
#[must_use]
pub fn refused_without_primaries(ask: RequestSubject<'_>) -> String {
    format!("Refused: too few primaries up. Stand-ins don't count for {}.", ask.of())
}

/// Explains a tombstone next to a cart.
#[must_use]
pub fn conflict_with_delete(node: &str) -> String {
    format!(
        "Conflict: a delete removes only what its client had seen. {node} keeps both the tombstone and the cart."
    )
}

/// Adds that a stand-in counted toward the quorum.
#[must_use]
pub fn with_stand_in(text: &str, holder: &str, primary: &str) -> String {
    format!("{text} {holder} stood in for {primary}.")
}

/// Says which replicas are down, as the cause of a time-out.
#[must_use]
pub fn down_without_stand_in<T: AsRef<str>>(down: &[T]) -> String {
    let are = if down.len() == 1 { "is" } else { "are" };
    format!("{} {are} down, and no stand-in counts.", list(down))
}

/// Says what a partition dropped, as the cause of a time-out.
#[must_use]
pub const fn dropped_by_partition(is_reply: bool) -> &'static str {
    if is_reply { "The partition dropped replies." } else { "The partition dropped messages." }
}

fn counted(count: u8, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

//! Log lines for the result of a request, as its client sees it.

use super::{RequestSubject, Tally, length, list};
use crate::depiction::{RequestKind, RequestOutcome};
use crate::time::SimDuration;

#[derive(Clone, Copy, Debug)]
pub enum ReadResult<'a> {
    Nothing,
    /// The read found only tombstones.
    Deleted,
    One(&'a str),
    /// Several values, without saying how they came about.
    Several(&'a [String]),
    Siblings(&'a [String]),
}

pub fn read(ask: RequestSubject<'_>, found: ReadResult<'_>) -> String {
    let RequestSubject { client, key, .. } = ask;
    match found {
        ReadResult::Nothing => format!("{client} reads {key}: not found."),
        ReadResult::Deleted => format!("{client} reads {key}: it was deleted."),
        ReadResult::One(value) => format!("{client} reads {key}: {value}."),
        ReadResult::Several(values) => {
            format!("{client} reads {key}: “{}”.", values.join("” and “"))
        }
        ReadResult::Siblings(values) => {
            let count = values.len();
            format!(
                "Conflict: {client} reads {count} versions of {key}. The siblings are “{}”.",
                values.join("” and “")
            )
        }
    }
}

pub fn whose(client: &str, what: &str) -> String {
    format!("{client}'s {what}")
}

pub fn lost_at_once(ask: RequestSubject<'_>) -> String {
    format!("Lost: no node kept {}. {} was told “saved”.", ask.of(), ask.client)
}

pub fn stale(missed: &str, before: SimDuration) -> String {
    if before == SimDuration::ZERO {
        return format!("stale: missed {missed}, acknowledged just before the read");
    }
    format!("stale: missed {missed}, acknowledged {} earlier", length(before))
}

/// Reports the outcome of any write, or of a read that failed.
pub fn ended(ask: RequestSubject<'_>, outcome: RequestOutcome, tally: Tally) -> String {
    let Tally { filled, needed, .. } = tally;
    let letter = ask.letter(tally);
    let (of, nodes) = (ask.of(), counted(filled, "node", "nodes"));
    match (outcome, ask.kind) {
        (RequestOutcome::Ok, _) if filled < needed => {
            format!("Saved as a hint only. Nobody can read {of} yet.")
        }
        (RequestOutcome::Ok, _) => {
            format!("Saved as soon as {nodes} had it ({letter} = {needed}). {of} is acknowledged.")
        }
        (RequestOutcome::Unknown, _) => too_few_answers(ask, tally, ""),
        (RequestOutcome::Unavailable, _) => {
            format!("Refused: too few nodes seem up. {of} changed nothing.")
        }
        (RequestOutcome::NotLeader, _) => {
            format!("Refused: that node wasn't the leader. {of} changed nothing.")
        }
        (RequestOutcome::Refused, _) => format!("Not saved: the condition of {of} failed."),
        (RequestOutcome::Pending, _) => format!("{of} is in progress."),
    }
}

/// Reports a time-out, as in "1 node answered, 2 needed". It avoids "2 of 3", which would read as two of three
/// replicas. `place` goes right after the word "nodes".
pub(super) fn tally_at_time_out(
    Tally { filled, needed, .. }: Tally,
    place: &str,
    did: &str,
) -> String {
    format!("Timed out: {}{place} {did}, {needed} needed.", counted(filled, "node", "nodes"))
}

pub(super) fn too_few_answers(ask: RequestSubject<'_>, tally: Tally, place: &str) -> String {
    let (start, of) = (tally_at_time_out(tally, place, "answered"), ask.of());
    match ask.kind {
        RequestKind::Get if tally.mends => {
            format!("{} {of} failed.", tally_at_time_out(tally, place, "repaired in time"))
        }
        RequestKind::Get => format!("{start} {of} failed."),
        _ if tally.reads_first => format!("{start} {of} had to read first, and wrote nothing."),
        _ => format!("{start} Nodes that stored {of} keep it."),
    }
}

pub(crate) fn settles_for_not_found(node: &str, ask: RequestSubject<'_>, tally: Tally) -> String {
    format!(
        "Too few replicas found a value for R = {}: {node} can tell {} “not found”.",
        tally.needed, ask.client
    )
}

pub(crate) fn values_missing(node: &str, ask: RequestSubject<'_>, tally: Tally) -> String {
    let Tally { filled, needed, .. } = tally;
    format!("{node} gives up on {}: {filled} of {needed} sent a value (R = {needed}).", ask.of())
}

pub(crate) fn ended_without_values(ask: RequestSubject<'_>, tally: Tally) -> String {
    format!("{} {} failed.", tally_at_time_out(tally, "", "sent a value"), ask.of())
}

pub fn gave_up(ask: RequestSubject<'_>, node: &str, after: SimDuration) -> String {
    let start = format!("Timed out: no answer from {node} in {}", length(after));
    match ask.kind {
        RequestKind::Get => format!("{start}. {} failed.", ask.of()),
        RequestKind::Put
        | RequestKind::Delete
        | RequestKind::Add
        | RequestKind::Remove
        | RequestKind::Increment => {
            format!("{start}. {} may or may not be saved.", ask.of())
        }
    }
}

pub fn too_late(ask: RequestSubject<'_>) -> String {
    format!("The answer to {} arrives too late: {} has stopped waiting.", ask.of(), ask.client)
}

/// Explains a refusal under PR or PW.
pub fn refused_without_primaries(ask: RequestSubject<'_>) -> String {
    format!("Refused: too few primaries seem up. Stand-ins don't count for {}.", ask.of())
}

/// Appends a note that a stand-in counted toward the quorum.
pub fn with_stand_in(text: &str, holder: &str, primary: &str) -> String {
    format!("{text} {holder} stood in for {primary}.")
}

/// Explains a time-out caused by replicas being down.
pub fn down_without_stand_in<T: AsRef<str>>(down: &[T]) -> String {
    let are = if down.len() == 1 { "is" } else { "are" };
    format!("{} {are} down, and only the key's replicas count.", list(down))
}

/// Explains a time-out caused by a partition.
pub const fn dropped_by_partition(is_reply: bool) -> &'static str {
    if is_reply { "The partition dropped replies." } else { "The partition dropped messages." }
}

pub(crate) fn counted(count: u8, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

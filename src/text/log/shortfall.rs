//! Log lines for requests that can't meet PR or PW, or need more than N replicas.

use super::{RequestSubject, quorum_letter};
use crate::depiction::RequestKind;

pub fn more_than_n(node: &str, ask: RequestSubject<'_>, n: u8, asked: u8) -> String {
    format!(
        "{node} refuses {}: it needs {asked} replicas, but N = {n}. Nothing was {}.",
        ask.of(),
        ask.stored_or_read()
    )
}

pub fn too_few_primaries(node: &str, ask: RequestSubject<'_>, filled: u8, needed: u8) -> String {
    let letter = quorum_letter(ask.kind);
    format!(
        "{node} refuses {}: it sees only {filled} of {needed} primaries up (P{letter} = {needed}). \
         Stand-ins don't count, so nothing was {}.",
        ask.of(),
        ask.stored_or_read()
    )
}

pub fn primaries_missing(node: &str, ask: RequestSubject<'_>, filled: u8, needed: u8) -> String {
    let letter = quorum_letter(ask.kind);
    format!(
        "{node} gives up on {}: {filled} of {needed} primaries answered (P{letter} = {needed}). Stand-ins don't count.",
        ask.of()
    )
}

pub fn ended_without_primaries(ask: RequestSubject<'_>, filled: u8) -> String {
    let of = ask.of();
    match ask.kind {
        RequestKind::Get => {
            format!("Timed out: {filled} answered, but too few were primaries. {of} failed.")
        }
        RequestKind::Put
        | RequestKind::Delete
        | RequestKind::Add
        | RequestKind::Remove
        | RequestKind::Increment => format!(
            "Timed out: {filled} answered, but too few were primaries. Nodes that stored {of} keep it."
        ),
    }
}

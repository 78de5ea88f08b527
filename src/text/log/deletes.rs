//! Log lines for deletes, their reads and their tombstones.

use super::{RequestSubject, Tally, list};

pub fn reads_first<T: AsRef<str>>(node: &str, ask: RequestSubject<'_>, asked: &[T]) -> String {
    let from = list(asked);
    format!("{} has no context, so {node} first reads from {from}.", ask.of())
}

pub fn copy_for_delete(node: &str, holder: &str, ask: RequestSubject<'_>, siblings: u32) -> String {
    let of = ask.of();
    match siblings {
        0 => format!("For {of}, {holder} tells {node} that it has no copy."),
        1 => format!("For {of}, {holder} sends {node} its copy."),
        many => format!("For {of}, {holder} sends {node} its {many} siblings."),
    }
}

/// Reports the result of the read before a delete. `versions` excludes tombstones.
pub fn has_read(node: &str, ask: RequestSubject<'_>, versions: u32) -> String {
    match versions {
        0 => {
            format!("{node} finds nothing to delete for {}, so it writes no tombstone.", ask.client)
        }
        1 => format!("{node} has read the version that {} will replace.", ask.of()),
        many => format!("{node} has read the {many} siblings that {} will replace.", ask.of()),
    }
}

pub fn reads_back<T: AsRef<str>>(node: &str, ask: RequestSubject<'_>, asked: &[T]) -> String {
    let from = list(asked);
    format!("After {}, {node} checks {from} for the tombstone.", ask.of())
}

/// What a delete finds when it reads its tombstone back.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ReadBack {
    /// Every replica has the tombstone and nothing else.
    Everywhere,
    /// A replica didn't answer, or lacks the tombstone.
    Unconfirmed,
    LiveSibling,
    /// Every replica has the tombstone, but some lack another one.
    CopiesDiffer,
    /// Another write has won over the tombstone.
    Replaced,
}

pub(crate) fn has_read_back(node: &str, ask: RequestSubject<'_>, found: ReadBack) -> String {
    let of = ask.of();
    match found {
        ReadBack::Everywhere => format!("{node} confirms that {of} reached every replica."),
        ReadBack::Unconfirmed => {
            format!("{node} can't confirm that {of} reached every replica, so the tombstone stays.")
        }
        ReadBack::LiveSibling => {
            format!("{node} finds that {of} has a live sibling, so the tombstone stays.")
        }
        ReadBack::CopiesDiffer => {
            format!(
                "{of} reached every replica. {node} finds that their copies differ, so the tombstone stays."
            )
        }
        ReadBack::Replaced => format!("{node} finds that another write has won over {of}."),
    }
}

/// Reports an empty answer to a read, from a replica whose tombstone has expired.
pub(crate) fn answers_past_tombstone(
    node: &str,
    replica: &str,
    ask: RequestSubject<'_>,
    tally: Tally,
) -> String {
    let tally = tally.of(ask.letter(tally));
    if node == replica {
        format!("{node} reads nothing, because its tombstone has expired: {tally}.")
    } else {
        format!("{replica} sends {node} nothing, because its tombstone has expired: {tally}.")
    }
}

/// Reports a read repair of the `expired` replicas, which answered with nothing, and of any `others`.
pub(crate) fn repairs_past_tombstones(
    node: &str,
    ask: RequestSubject<'_>,
    expired: &[String],
    others: &[String],
) -> String {
    let (noun, blocks) = match expired {
        [_] => ("tombstone", "The tombstone still blocks"),
        _ => ("tombstones", "The tombstones still block"),
    };
    let also =
        if others.is_empty() { String::new() } else { format!(", also to {}", list(others)) };
    format!(
        "{} found that the {noun} on {} had expired: {node} sends the newest versions{also}. {blocks} older values until a compaction.",
        ask.of(),
        list(expired)
    )
}

pub fn nothing_to_delete(ask: RequestSubject<'_>) -> String {
    format!("{} found nothing to delete.", ask.of())
}

/// Explains a read that returns a deleted value. `missed` names the nodes that answered and never got the delete.
pub(crate) fn deleted_but_back<T: AsRef<str>>(
    reader: &str,
    value: &str,
    tombstones: usize,
    missed: &[T],
) -> String {
    let noun = if tombstones == 1 { "tombstone" } else { "tombstones" };
    let read = format!("Deleted, but back: {reader} reads {value}. The {noun} expired");
    match missed {
        [] => format!("{read}."),
        _ => format!("{read}, and {} missed the delete.", list(missed)),
    }
}

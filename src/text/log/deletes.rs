//! Log lines for the reads before and after a delete.

use super::{RequestSubject, list};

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

pub fn has_read_back(node: &str, ask: RequestSubject<'_>, is_everywhere: bool) -> String {
    match is_everywhere {
        true => format!("{node} confirms that {} reached every replica.", ask.of()),
        false => {
            format!(
                "{node} can't confirm that {} reached every replica, so the tombstone stays.",
                ask.of()
            )
        }
    }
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

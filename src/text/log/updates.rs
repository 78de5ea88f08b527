//! Log lines and notices for sets and counters.

use super::{RequestSubject, list, quoted};
use crate::dynamo::crdt::{DataType, Update};
use crate::dynamo::value::Value;
use crate::limits::ITEMS_MAX;
use crate::sim::key_types::TypeError;
use crate::text::page::merging::{number, signed, times};

/// Names an update, as in "Alice's add of “eggs”" or "Bob's +1".
pub(crate) fn whose_update(client: &str, update: &Update) -> String {
    match update {
        Update::Add(item) => format!("{client}'s add of “{item}”"),
        Update::Remove(item) => format!("{client}'s remove of “{item}”"),
        Update::Increment(by) => format!("{client}'s {}", signed(*by)),
    }
}

pub(crate) fn update_invoked(ask: RequestSubject<'_>, node: &str, update: &Update) -> String {
    let what = match update {
        Update::Add(item) => format!("add “{item}” to"),
        Update::Remove(item) => format!("remove “{item}” from"),
        Update::Increment(by @ 0..) => format!("add {by} to"),
        Update::Increment(by) => format!("subtract {} from", by.unsigned_abs()),
    };
    format!("{} asks {node} to {what} {}.", ask.client, ask.key)
}

pub(crate) fn tagged(node: &str, item: &str, tag: &str) -> String {
    format!("{node} gives “{item}” the tag {tag}.")
}

/// Reports whether a remove took an item out of a set. `left` lists the tags that the item still has on the
/// coordinator.
pub(crate) fn untagged(node: &str, item: &str, client: &str, left: &[String]) -> String {
    match left {
        [] => {
            format!("{node} removes “{item}”, and no merge will bring back the tags that it had.")
        }
        _ => format!("{node} keeps “{item}”: {client} hadn't seen {}.", list(left)),
    }
}

pub(crate) fn remove_waits(node: &str, item: &str, client: &str) -> String {
    format!(
        "{client} has seen adds that {node} hasn't. {node} keeps the remove of “{item}” for later merges."
    )
}

pub(crate) fn counted_in_column(node: &str, by: i64, subtotal: i64) -> String {
    format!("{node} counts {} in its own column, which is now {}.", signed(by), number(subtotal))
}

pub(crate) fn counted_by_leader(node: &str, by: i64, total: i64) -> String {
    format!("The leader, {node}, counts {}. Its number is now {}.", signed(by), number(total))
}

pub(crate) fn saved_again(update: &str, runs: usize) -> String {
    format!("Saved, but {update} ran {}. A retry is a new request.", times(runs))
}

pub(crate) fn finds_no_item(node: &str, item: &str) -> String {
    format!("{node} has no “{item}” to remove, and the request has no context.")
}

pub(crate) fn nothing_to_remove(client: &str, node: &str, item: &str) -> String {
    format!("Not removed: {node} has no “{item}”. {client} can read first, to send a context.")
}

/// Reports that a node merged copies by itself. The line begins with `point`, a sentence that says what this merge
/// demonstrates.
pub(crate) fn merged_itself(point: &str, node: &str, value: &Value) -> String {
    format!("{point} {node} merged the copies by itself, and has {}.", quoted(value))
}

pub(crate) fn forwarded_in_vain(node: &str, ask: super::RequestSubject<'_>) -> String {
    format!(
        "{node} got no receipt for {}. It tries no other replica, since both might count it.",
        ask.of()
    )
}

pub(crate) fn type_error(error: &TypeError) -> String {
    match error {
        TypeError::Mixed { key, is, wanted } => {
            let is = match is {
                DataType::Plain => "a plain value",
                DataType::Set => "a self-merging cart",
                DataType::Counter => "a counter",
            };
            let advice = match wanted {
                DataType::Plain => "A put needs another key.",
                DataType::Set | DataType::Counter => "A key keeps its type, so use another key.",
            };
            format!("{key} is {is}. {advice}")
        }
        TypeError::Delete(key) => {
            format!("Can't delete {key}. Deleting a set or a counter isn't simulated.")
        }
        TypeError::TooManyItems(key) => {
            format!("{key} has had {ITEMS_MAX} different items. Use another key.")
        }
    }
}

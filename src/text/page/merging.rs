//! Text for sets and counters: a client's controls, and their picture in the Versions view.

use super::{actor_name, clock_event};
use crate::depiction::ValueKind;
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::DataType;
use crate::dynamo::crdt::counter::{Column, CounterRule};
use crate::sim::names::Names;
use crate::text::log;
use std::rc::Rc;

pub(crate) const KEY_TYPE: &str = "What the key holds";
pub(crate) const LAST_REPLY: &str = "Last reply";
pub(crate) const ADD: &str = "Add";
pub(crate) const ITEM_TO_ADD: &str = "Item to add";
pub(crate) const PLUS_ONE: &str = "+1";
pub(crate) const MINUS_ONE: &str = "−1";
pub(crate) const NOT_READ: &str = "not read yet";

pub(crate) const fn type_name(data_type: DataType, plain: ValueKind) -> &'static str {
    match data_type {
        DataType::Plain if matches!(plain, ValueKind::Numbers) => "Plain value",
        DataType::Set if matches!(plain, ValueKind::Numbers) => "Self-merging set",
        DataType::Plain => "Plain cart",
        DataType::Set => "Self-merging cart",
        DataType::Counter => "Counter",
    }
}

/// The items that the clients add to a set by default, until the user types another item.
pub(crate) const ITEMS: [&str; 4] = ["eggs", "jam", "milk", "tea"];

/// Returns the default name for a new key of this type. `taken` is the number of names already found in use. If it's above
/// zero, the name gets a suffix such as "-2".
pub(crate) fn key_name(data_type: DataType, taken: usize) -> Rc<str> {
    let name = match data_type {
        DataType::Plain => "cart",
        DataType::Set => "basket",
        DataType::Counter => "likes",
    };
    if taken == 0 { name.into() } else { format!("{name}-{}", taken + 1).into() }
}

pub(crate) fn last_total(total: i64) -> String {
    format!("last seen: {}", number(total))
}

pub(crate) fn number(number: i64) -> String {
    number.to_string().replace('-', "−")
}

pub(crate) fn signed(amount: i64) -> String {
    if amount < 0 { number(amount) } else { format!("+{amount}") }
}

pub(crate) fn times(count: usize) -> String {
    if count == 2 { "twice".to_owned() } else { format!("{count} times") }
}

/// Formats an add's dot, as in "A2".
pub(crate) fn tag(names: &Names, dot: Dot) -> String {
    clock_event(&actor_name(names, dot.actor), dot.counter)
}

pub(crate) const MERGED: &str = "merged";
pub(crate) const ONCE_MERGED: [&str; 2] = ["once they merge", "merged"];
pub(crate) const OTHER_COPIES: &str = "The others";
pub(crate) const UNKNOWN: &str = "?";
pub(crate) const REMOVED: &str = "removed";
pub(crate) const NO_ITEMS: &str = "empty";
pub(crate) const OTHER_COLUMNS: &str = "rest";
pub(crate) const EQUALS: &str = "=";
pub(crate) const RETRY: &str = "retry";
pub(crate) const NO_COPY: &str = "No node has a copy of this key.";

pub(crate) fn side_of(client: &str) -> String {
    format!("{client}'s side")
}

pub(crate) fn copy_on<T: AsRef<str>>(nodes: &[T], is_earlier: bool) -> String {
    let on = if is_earlier { "Earlier on" } else { "On" };
    match nodes {
        [first, _, _, _, ..] => format!("{on} {} and {} more", first.as_ref(), nodes.len() - 1),
        _ => format!("{on} {}", log::list(nodes)),
    }
}

pub(crate) fn more(count: usize) -> String {
    format!("and {count} more")
}

pub(crate) const SET_RULE: [&str; 3] = [
    "Every add gets a tag. A remove drops only the tags that it has seen.",
    "A remove drops only the tags that it has seen.",
    "Every add gets a tag.",
];
pub(crate) const NO_ADD_LOST: &str = "Every add stays.";

pub(crate) fn stays_removed(item: &str) -> String {
    format!("“{item}” stays removed.")
}

pub(crate) fn add_wins(item: &str) -> String {
    format!("The add wins: “{item}” stays.")
}

pub(crate) fn remove_counts(client: &str, tag: &str, item: &str) -> String {
    format!("{client} had seen {tag}, so removing “{item}” counts.")
}

pub(crate) fn remove_missed(client: &str, tag: &str, item: &str) -> String {
    format!("{client}'s remove hadn't seen {tag}, so “{item}” stays.")
}

pub(crate) fn tag_is_new(tag: &str, item: &str) -> String {
    format!("No remove had seen {tag}, so “{item}” stays.")
}

pub(crate) fn union_restores(item: &str) -> String {
    format!("A union of siblings would bring “{item}” back.")
}

pub(crate) const COUNTER_RULE: [&str; 2] = [
    "Each node counts in its own column. The total is their sum.",
    "Each node counts in its own column.",
];
pub(crate) const LEADER_RULE: [&str; 2] =
    ["The leader adds each increment to its newest number.", "The leader does the adding."];
pub(crate) const BELOW_ZERO: &str = "Together, they went below zero.";
pub(crate) const NO_SIDE_BELOW_ZERO: &str = "No side went below zero, but each missed the other.";
pub(crate) const BOTH_COUNT: &str = "Every side's increments count.";

pub(crate) fn counts_again(update: &str, count: usize) -> String {
    format!("{update} counts {}.", times(count))
}

pub(crate) const RETRY_IS_NEW: &str = "A counter can't tell a retry from a new increment.";

/// Describes how a merge of CRDT counters picks each column, in a long and a short wording. Without decrements, the newer
/// column is simply the larger.
pub(crate) const fn column_rule(rule: CounterRule, has_decrements: bool) -> [&'static str; 2] {
    match (rule, has_decrements) {
        (_, false) => ["take the larger number in each column", "take the larger"],
        (CounterRule::Maximum, true) => {
            ["take the larger plus and the larger minus in each column", "take the larger + and −"]
        }
        (_, true) => {
            ["v counts a column's changes: take the higher v", "take the higher version (v)"]
        }
    }
}

pub(crate) const NEWER_SUBTOTAL: [&str; 2] =
    ["take the newer number in each column, by its node's clock", "take the newer"];

/// Formats one column of a CRDT counter in three lengths: with everything that a merge compares, the same abbreviated, and
/// just the subtotal.
pub(crate) fn column(column: Column, rule: CounterRule, has_decrements: bool) -> [String; 3] {
    let subtotal = number(column.subtotal());
    let whole = match rule {
        _ if !has_decrements || column.version == 0 => subtotal.clone(),
        CounterRule::Maximum if column.down == 0 => format!("+{}", column.up),
        CounterRule::Maximum if column.up == 0 => subtotal.clone(),
        CounterRule::Maximum => format!("+{} −{}", column.up, column.down),
        _ => format!("{subtotal} (v{})", column.version),
    };
    let tight = whole.replace(['(', ')'], "").replace(" −", "−");
    [whole, tight, subtotal]
}

pub(crate) fn last_write_says(totals: &[i64]) -> String {
    let totals: Vec<String> = totals.iter().map(|total| number(*total)).collect();
    format!("Keeping only one copy would say {}.", totals.join(" or "))
}

pub(crate) fn total(total: &str) -> String {
    format!("total {total}")
}

/// Describes one copy of a set or a counter for screen readers: its label, and then its `parts`.
pub(crate) fn spoken(label: &str, parts: &[String]) -> String {
    format!("{label}: {}.", if parts.is_empty() { NO_ITEMS.to_owned() } else { parts.join(", ") })
}

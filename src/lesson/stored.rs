//! Deserializes stored answers and strips Unicode direction controls, so that they match the run's names and items.

use crate::scenario::format::{Clock, Value};
use crate::sim::names::without_overrides;
use crate::sort::Gather;
use serde::{Deserialize, Deserializer};
use std::collections::BTreeSet;

pub(super) fn values<'de, D: Deserializer<'de>>(stored: D) -> Result<BTreeSet<Value>, D::Error> {
    Ok(Vec::<Value>::deserialize(stored)?.iter().map(value).gather())
}

pub(super) fn names<'de, D: Deserializer<'de>>(stored: D) -> Result<BTreeSet<String>, D::Error> {
    Ok(Vec::<String>::deserialize(stored)?.iter().map(|name| without_overrides(name)).gather())
}

pub(super) fn clock<'de, D: Deserializer<'de>>(stored: D) -> Result<Clock, D::Error> {
    Ok(Clock::deserialize(stored)?
        .iter()
        .map(|(actor, count)| (without_overrides(actor), *count))
        .gather())
}

fn value(stored: &Value) -> Value {
    let bare = |text: &String| without_overrides(text);
    let value = match stored {
        Value::Text(text) => Value::Text(bare(text)),
        Value::Cart(items) => Value::Cart(items.iter().map(bare).collect()),
        Value::Row(cells) => {
            Value::Row(cells.iter().map(|(name, cell)| (bare(name), bare(cell))).gather())
        }
    };
    // A control may have decided an item's place in its cart.
    if value == *stored { value } else { value.sorted() }
}

#[cfg(test)]
mod tests {
    use crate::lesson::Answer;

    #[test]
    fn direction_controls_tell_no_answers_apart() {
        let read =
            |text: &str| serde_json::from_str::<Answer>(&text.replace('^', "\u{202b}")).unwrap();
        for (stored, meant) in [
            (r#"{"values": [["b", "^a"]]}"#, r#"{"values": [["a", "b"]]}"#),
            (r#"{"values": ["^a", {"^b": "^c"}]}"#, r#"{"values": ["a", {"b": "c"}]}"#),
            (r#"{"nodes": ["^A"]}"#, r#"{"nodes": ["A"]}"#),
            (r#"{"clients": ["^Al"]}"#, r#"{"clients": ["Al"]}"#),
            (r#"{"clock": {"^A": 1}}"#, r#"{"clock": {"A": 1}}"#),
        ] {
            assert_eq!(read(stored), read(meant));
        }
    }
}

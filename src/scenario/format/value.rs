//! Stored values and vector clocks.

use crate::dynamo;
use crate::scenario::kinds::{self, FromJson};
use crate::sort::Sorted;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;

/// A vector clock: a counter per actor.
pub type Clock = BTreeMap<String, u64>;

/// A stored value: a string, a cart or a row.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Value {
    /// A plain string.
    Text(String),
    /// A shopping cart: a list of items in any order.
    Cart(Vec<String>),
    /// A row: an object that maps cell names to strings.
    Row(BTreeMap<String, String>),
}

impl<'de> FromJson<'de> for Value {
    const EXPECTED: &'static str =
        "a string, a list of strings (a cart), or an object of strings (a row)";

    fn from_text(text: &str) -> Option<Self> {
        Some(Self::Text(text.to_owned()))
    }

    fn from_spelling(number: &str) -> Option<Self> {
        // Accept only integers, because parsing loses a fraction's original digits.
        number.bytes().all(|byte| byte.is_ascii_digit()).then(|| Self::Text(number.to_owned()))
    }

    fn from_list<D: Deserializer<'de>>(items: D) -> Option<Result<Self, D::Error>> {
        Some(Deserialize::deserialize(items).map(Self::Cart))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Row))
    }
}

kinds::deserialize!(Value);

impl Value {
    /// Converts a stored value for serialization. Returns `None` for a tombstone.
    pub(crate) fn of(value: &dynamo::value::Value) -> Option<Self> {
        let texts =
            |items: &[std::rc::Rc<str>]| items.iter().map(|item| item.to_string()).collect();
        match value {
            dynamo::value::Value::Tombstone => None,
            dynamo::value::Value::Text(text) => Some(Self::Text(text.to_string())),
            dynamo::value::Value::Cart(items) => Some(Self::Cart(texts(items))),
            dynamo::value::Value::Row(cells) => {
                let cells = cells.iter().map(|(name, cell)| (name.to_string(), cell.to_string()));
                Some(Self::Row(cells.collect()))
            }
        }
    }

    /// Sorts and deduplicates a cart's items, so that carts compare as sets.
    #[must_use]
    pub(crate) fn sorted(mut self) -> Self {
        if let Self::Cart(items) = &mut self {
            items.order();
            items.dedup();
        }
        self
    }
}

//! Stored values: plain text, a cart of items or a row of cells. Carts are opaque to the store, because only
//! the application knows how to merge them (section 4.4). Rows aren't, because last-write-wins resolves each
//! cell separately ([`super::cell`]).

use crate::sort::Sorted;
use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// The value of one version. Carts with the same items are equal, regardless of order.
#[derive(Clone, Debug)]
pub enum Value {
    Tombstone,
    Text(Rc<str>),
    /// Distinct items in insertion order.
    Cart(Rc<[Rc<str>]>),
    /// Cell values by name.
    Row(Rc<BTreeMap<Rc<str>, Rc<str>>>),
}

impl Value {
    /// Creates a cart, dropping duplicate items.
    pub fn cart<'a>(items: impl IntoIterator<Item = &'a str>) -> Self {
        let mut kept: Vec<Rc<str>> = Vec::new();
        for item in items {
            if !kept.iter().any(|other| other.as_ref() == item) {
                kept.push(Rc::from(item));
            }
        }
        Self::Cart(kept.into())
    }

    pub fn is_tombstone(&self) -> bool {
        matches!(self, Self::Tombstone)
    }

    /// Returns a cart's items. Other values have none.
    pub(crate) fn items(&self) -> &[Rc<str>] {
        if let Self::Cart(items) = self { items } else { &[] }
    }

    /// Returns the value, or `None` for a tombstone.
    pub fn living(&self) -> Option<&Self> {
        (!self.is_tombstone()).then_some(self)
    }
}

/// Returns the number in a key such as `seat:12`. On the page, a seat holds one person, not a cart.
pub(crate) fn seat_number(key: &str) -> Option<&str> {
    key.strip_prefix("seat:")
}

/// Sorts a cart's items for comparison.
pub(crate) fn sorted(items: &[Rc<str>]) -> Cow<'_, [Rc<str>]> {
    if items.is_sorted() {
        return Cow::Borrowed(items);
    }
    let mut sorted = items.to_vec();
    sorted.order();
    Cow::Owned(sorted)
}

/// Sorts values by kind: tombstones first, then text values, carts and rows.
impl Ord for Value {
    fn cmp(&self, other: &Self) -> Ordering {
        let kind = |value: &Self| match value {
            Self::Tombstone => 0,
            Self::Text(_) => 1,
            Self::Cart(_) => 2,
            Self::Row(_) => 3,
        };
        match (self, other) {
            (Self::Text(mine), Self::Text(theirs)) => mine.cmp(theirs),
            (Self::Cart(mine), Self::Cart(theirs)) if mine == theirs => Ordering::Equal,
            (Self::Cart(mine), Self::Cart(theirs)) => sorted(mine).cmp(&sorted(theirs)),
            (Self::Row(mine), Self::Row(theirs)) => mine.cmp(theirs),
            _ => kind(self).cmp(&kind(other)),
        }
    }
}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Value {}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Tombstone => formatter.write_str("(deleted)"),
            Self::Text(text) => formatter.write_str(text),
            Self::Cart(items) => write!(formatter, "[{}]", items.join(", ")),
            Self::Row(cells) => {
                formatter.write_str("(")?;
                for (at, (name, text)) in cells.iter().enumerate() {
                    let separator = if at == 0 { "" } else { ", " };
                    write!(formatter, "{separator}{name}={text}")?;
                }
                formatter.write_str(")")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    fn values() -> impl Strategy<Value = Value> {
        let items = prop::collection::vec(prop::sample::select(&["a", "b", "ab", "c"][..]), 0..4);
        (0_u8..6, items).prop_map(|(kind, items)| match kind {
            0 => Value::Tombstone,
            1 => Value::Text(Rc::from(items.concat())),
            2 => Value::Row(Rc::new(items.iter().map(|of| ((*of).into(), (*of).into())).collect())),
            _ => Value::cart(items),
        })
    }

    fn items(value: &Value) -> Option<BTreeSet<Rc<str>>> {
        match value {
            Value::Cart(items) => Some(items.iter().cloned().collect()),
            _ => None,
        }
    }

    proptest! {
        #[test]
        fn carts_are_equal_by_their_items(one in values(), other in values(), third in values()) {
            match (items(&one), items(&other)) {
                (Some(mine), Some(theirs)) => prop_assert_eq!(one == other, mine == theirs),
                (Some(_), None) | (None, Some(_)) => prop_assert_ne!(&one, &other),
                (None, None) => prop_assert_eq!(one == other, one.to_string() == other.to_string()),
            }
            prop_assert_eq!(one.cmp(&other), other.cmp(&one).reverse());
            let mut all = [&one, &other, &third];
            all.sort();
            prop_assert!(all[0] <= all[2]);
        }
    }
}

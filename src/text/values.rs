//! Words for keys that don't hold carts. A text about carts passes through [`ValueKind`] before any name goes into it,
//! so a user's own "cart" is never reworded.

use super::log::many;
use crate::depiction::ValueKind;

pub(crate) const SWITCHED: &str = "A new run has started. Undo brings the old one back.";
pub(crate) const ALREADY_WRITTEN: &str =
    "A run or a lesson keeps the values that it was written with.";

/// The items that repeated puts add to a cart, so that each put writes something new.
pub(crate) const MORE_ITEMS: [&str; 8] =
    ["eggs", "jam", "tea", "rice", "figs", "ham", "oil", "nuts"];

impl ValueKind {
    /// Adapts a text in which "cart" means a key's value. For other kinds of value, the word becomes "value".
    pub(crate) fn about_value(self, text: &'static str) -> String {
        self.reworded(text, ["value", "Value"])
    }

    /// Adapts a text in which "cart" means a key. If the values aren't carts, the word becomes "key".
    pub(crate) fn about_keys(self, text: &'static str) -> String {
        self.reworded(text, ["key", "Key"])
    }

    /// Counts keys, as in "3 carts".
    pub(crate) fn keys(self, count: usize) -> String {
        many(count, &self.about_keys("cart"))
    }

    fn reworded(self, text: &str, [noun, capitalized]: [&str; 2]) -> String {
        match self {
            Self::Carts => text.to_owned(),
            Self::Numbers => text.replace("cart", noun).replace("Cart", capitalized),
        }
    }
}

#[cfg(target_arch = "wasm32")]
pub(crate) mod controls {
    use crate::text::page::labels::PUT;

    pub(crate) const FIELD: &str = "Value to put";
    pub(crate) const PICK: &str = "Pick";
    pub(crate) const PICK_TIP: &str = "Keep one sibling, or put a new value";

    /// The widest value that fits on a button, in digits.
    const SHOWN_MAX: usize = 2;

    pub(crate) fn put(value: &str) -> String {
        let fits = value.len() <= SHOWN_MAX && value.parse::<i8>().is_ok();
        if fits { format!("{PUT} {value}") } else { PUT.to_owned() }
    }

    pub(crate) fn assigns(key: &str) -> String {
        format!("{key} =")
    }

    pub(crate) fn keep(value: &str) -> String {
        format!("Keep {value}")
    }

    pub(crate) fn siblings(count: usize, are_read: bool) -> String {
        match are_read {
            true => format!("{count} siblings. Keep one, or put a new value."),
            false => {
                format!("The last reply listed {count} siblings. To pick one, get them first.")
            }
        }
    }
}

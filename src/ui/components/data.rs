//! Values of `data-*` attributes. Tests read state from them, so they don't depend on wording.

use std::fmt::Debug;

/// Returns the name of an enum's variant in kebab case: `no-connection` for `NoConnection(..)`.
pub(super) fn variant(value: impl Debug) -> String {
    let mut name = String::new();
    for letter in format!("{value:?}").chars().take_while(char::is_ascii_alphanumeric) {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('-');
        }
        name.push(letter.to_ascii_lowercase());
    }
    name
}

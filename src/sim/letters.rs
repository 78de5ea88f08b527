//! Default names for nodes.

use crate::checked::narrow;

/// Returns a node's default name: A to Z, then A1 to Z1, and so on.
pub fn letter_name(node: u16) -> String {
    let letter = char::from(b'A' + narrow::<u8>(node % 26));
    if node < 26 { letter.to_string() } else { format!("{letter}{}", node / 26) }
}

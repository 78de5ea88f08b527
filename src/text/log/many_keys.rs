//! Sentences about many keys at once.

use crate::text::page::keys::number;

/// Writes a count with its noun, as in "1,000 carts".
pub(crate) fn many(count: usize, noun: &str) -> String {
    format!("{} {noun}{}", number(count), if count == 1 { "" } else { "s" })
}

/// Describes the result of a fill command (a bulk insert). It asked for `asked` carts, and `new` of them didn't exist yet.
pub(crate) fn filled(asked: u16, new: usize) -> String {
    match usize::from(asked) - new {
        0 => format!("The cluster stored {}.", many(new, "new cart")),
        _ if new == 0 => "These carts were all written before, so nothing changes.".to_owned(),
        old => {
            format!("The cluster stored {}. It already had {}.", many(new, "new cart"), number(old))
        }
    }
}

pub(crate) fn too_many_keys(most: usize) -> String {
    format!("A run can have at most {}. Use the ones it has, or start over.", many(most, "key"))
}

pub(crate) fn moved_many<T: AsRef<str>>(node: &str, keys: usize, heirs: &[T]) -> String {
    let to = if heirs.len() > 3 { many(heirs.len(), "node") } else { super::list(heirs) };
    format!("{node} handed {} to {to}.", many(keys, "key"))
}

pub(crate) fn many_keys_differ(node: &str, peer: &str, keys: usize) -> String {
    super::keys_differ(node, peer, &[many(keys, "key")])
}

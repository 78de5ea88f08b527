//! Sentences about many keys at once.

/// Writes a count with its noun, as in "1,000 carts".
pub(crate) fn many(count: usize, noun: &str) -> String {
    match count {
        1 => format!("1 {noun}"),
        1_000.. => format!("{},{:03} {noun}s", count / 1_000, count % 1_000),
        _ => format!("{count} {noun}s"),
    }
}

/// Describes a fill of `asked` carts that stored `new` of them.
pub(crate) fn filled(asked: u16, new: usize) -> String {
    match usize::from(asked) - new {
        0 => format!("The cluster now stores {}.", many(new, "new cart")),
        _ if new == 0 => "These carts were all written before, so nothing changes.".to_owned(),
        old => format!(
            "The cluster now stores {}. It leaves {} unchanged.",
            many(new, "new cart"),
            many(old, "earlier cart")
        ),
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

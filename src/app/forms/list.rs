//! Lists that the user types on one line: names, and a cart's items.

use std::rc::Rc;

/// Splits at the separators and trims the parts. A `known` entry stays whole, even if it contains a separator.
pub(in crate::app) fn split<'a>(
    text: &'a str,
    separators: &[char],
    known: &[Rc<str>],
) -> Vec<&'a str> {
    let (mut parts, mut rest) = (Vec::new(), text.trim());
    while !rest.is_empty() {
        let ends = rest.match_indices(separators).map(|it| it.0).chain([rest.len()]);
        let is_known = |end: &usize| known.iter().any(|it| **it == *rest[..*end].trim_end());
        let end = ends.rev().find(is_known).or(rest.find(separators)).unwrap_or(rest.len());
        parts.extend(Some(rest[..end].trim_end()).filter(|it| !it.is_empty()));
        rest = rest[end..].trim_start_matches(separators).trim_start();
    }
    parts
}

/// Splits a cart's items at commas.
pub(in crate::app) fn items<'a>(text: &'a str, known: &[Rc<str>]) -> Vec<&'a str> {
    split(text, &[','], known)
}

//! Text for the choice that a client gets before its put drops a sibling.

use crate::text::log;
use std::rc::Rc;

pub(crate) const MERGE: &str = "Merge";
pub(crate) const KEEP_MINE: &str = "Keep only mine";

/// The part of one sibling that a put would discard: some items, or a delete.
pub(crate) enum Dropped {
    Items { author: Rc<str>, items: Vec<Rc<str>> },
    Delete { author: Rc<str> },
}

impl Dropped {
    pub(crate) fn items(&self) -> &[Rc<str>] {
        match self {
            Self::Items { items, .. } => items,
            Self::Delete { .. } => &[],
        }
    }
}

pub(crate) fn title(client: &str, siblings: usize) -> String {
    format!("{client} holds {siblings} siblings")
}

pub(crate) fn reason(client: &str, siblings: usize) -> String {
    let all = if siblings == 2 { "both" } else { "them all" };
    format!("{client} has read or written {all}, so this put replaces {all}.")
}

pub(crate) fn saves(items: &[Rc<str>]) -> String {
    match items {
        [] => "Saves an empty cart.".to_owned(),
        _ => format!("Saves “{}”.", items.join(", ")),
    }
}

pub(crate) fn drops(dropped: &[Dropped]) -> String {
    let sentence = |dropped: &Dropped| match dropped {
        Dropped::Items { author, items } => {
            format!("Drops {}.", log::whose(author, &log::list(items)))
        }
        Dropped::Delete { author } => format!("Undoes {}.", log::whose(author, "delete")),
    };
    match dropped {
        [] => "Drops nothing.".to_owned(),
        _ => dropped.iter().map(sentence).collect::<Vec<String>>().join(" "),
    }
}

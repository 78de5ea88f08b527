//! Says how a typed history was read.

use super::{lanes, quoted};
use crate::check::consistency::notation::{self, Assumption, TypedHistory};

/// Formats a whole history as text. Parsing that text gives the same history.
pub(crate) fn written(history: &TypedHistory) -> String {
    let lanes = lanes(history, &|_| true).join("\n");
    let stating = |keys: &[usize]| match keys {
        [] => lanes.clone(),
        _ => format!("initial: {}\n{lanes}", starts(history, keys)),
    };
    let all = Vec::from_iter(0..history.keys.len());
    let stated = Vec::from_iter(all.iter().copied().filter(|key| history.starts[*key].is_stated));
    let text = stating(&stated);
    // An edit can remove the read that implied a start value.
    let keeps_starts = notation::read(&text).is_ok_and(|read| {
        let found = Vec::from_iter(read.keys.iter().zip(&read.starts));
        history.keys.iter().zip(&history.starts).all(|it| found.contains(&it))
    });
    if keeps_starts { text } else { stating(&all) }
}

/// Writes the start values of `keys`, as in "x=0, y=1". Writes just the value if all keys of the history share it.
fn starts(history: &TypedHistory, keys: &[usize]) -> String {
    let value = |key: usize| quoted(&history.starts[key].value);
    if keys.len() == history.keys.len() && keys.iter().all(|key| value(*key) == value(0)) {
        return value(0);
    }
    let pairs = keys.iter().map(|key| format!("{}={}", quoted(&history.keys[*key]), value(*key)));
    Vec::from_iter(pairs).join(", ")
}

pub(crate) fn summary(history: &TypedHistory) -> String {
    let count = |count, noun| format!("{count} {noun}{}", if count == 1 { "" } else { "s" });
    format!(
        "Read as {} by {} on {}, starting at {}.",
        count(history.requests.len(), "request"),
        count(history.clients.len(), "client"),
        count(history.keys.len(), "key"),
        starts(history, &Vec::from_iter(0..history.keys.len())),
    )
}

pub(crate) fn start_advice(history: &TypedHistory) -> Option<String> {
    let (key, value) = history.likely_start()?;
    let value = quoted(history.value(key, value));
    let key = quoted(&history.keys[key]);
    let line = if history.keys.len() == 1 { value.clone() } else { format!("{key}={value}") };
    Some(format!("If {key} starts at {value}, write the line “initial: {line}”."))
}

/// Returns warnings about the places where the typed history may have been misread.
pub(crate) fn notes(history: &TypedHistory) -> Vec<String> {
    let mut notes = Vec::from_iter(start_advice(history));
    notes.extend(history.assumptions.iter().copied().map(assumed));
    if !history.unused.is_empty() {
        notes.push(format!("No request uses {}.", history.unused.join(" or ")));
    }
    if let Some(value) = history.doubtful_value() {
        notes.push(format!("“{value}” counts as one value. Write a request as W(x)a or R(x)a."));
    }
    for (at, key) in history.keys.iter().enumerate() {
        if let Some(other) = history.keys[..at].iter().find(|it| it.eq_ignore_ascii_case(key)) {
            notes.push(format!("{other} and {key} count as two keys."));
        }
    }
    notes
}

fn assumed(assumption: Assumption) -> String {
    match assumption {
        Assumption::NamesOverNumbers => {
            "The names were read as clients, and the requests' numbers were ignored.".to_owned()
        }
        Assumption::NumbersAreClients => {
            "The numbers were read as clients. If they count requests, begin each line with a name."
                .to_owned()
        }
        Assumption::IndentedClient(line) => format!(
            "Indented line {line} was read as another client. To continue a client, repeat its name."
        ),
    }
}

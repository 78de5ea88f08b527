//! Finds the typed lines of a setup that a changed setting outdates, and the lines to write instead.

use crate::limits::LINK_SETTINGS_MAX;
use crate::notation::Remarks;
use crate::notation::settings::{self, Given};
use crate::notation::tokens::{Kind, Label, Statement, Token, label_of, statements};
use serde_json::{Map, Value};

/// What a setting decides, however it's worded.
#[derive(PartialEq, Eq)]
enum Topic {
    /// A rule by its name in a link, or a field by its name in a file.
    Field(String),
    Position(String),
    Labeled(Label),
}

fn topic(given: Given) -> Topic {
    let field = match given {
        Given::Rule(name, _) => return Topic::Field(name),
        Given::Place(place) => return Topic::Position(place.name),
        Given::Nodes(_) => "nodes",
        Given::Clients(_) | Given::ClientCount(_) => "clients",
        Given::Ring(_) => "ring",
        Given::Values(_) => "values",
        Given::Leader(_) => "leader",
        Given::Network(_) => "network",
    };
    Topic::Field(field.to_owned())
}

fn topics(line: &str) -> Vec<Topic> {
    let mut all = Vec::from_iter(label_of(line).map(Topic::Labeled));
    for Statement { tokens, .. } in statements(line, LINK_SETTINGS_MAX, &mut Remarks::default()) {
        if let [Token { kind: Kind::Json, text }] = &tokens[..] {
            let fields: Map<String, Value> = serde_json::from_str(text).unwrap_or_default();
            all.extend(fields.into_iter().map(|it| Topic::Field(it.0)));
        } else if let Some(Ok(given)) = settings::read(&tokens) {
            all.extend(given.into_iter().map(topic));
        }
    }
    all
}

/// Cuts a printed line into its settings. A list of names stays whole.
fn parts(line: &str) -> Vec<String> {
    if line.starts_with('{') || label_of(line).is_some() {
        return vec![line.to_owned()];
    }
    let mut parts: Vec<String> = Vec::new();
    for piece in line.split(", ") {
        match parts.last_mut() {
            Some(last) if topics(piece).is_empty() => *last = format!("{last}, {piece}"),
            _ => parts.push(piece.to_owned()),
        }
    }
    parts
}

/// Returns the lines of `typed` that no longer hold, and the lines that replace them. `old` is the print of the typed
/// setup, and `new` that of the changed one.
pub(super) fn lines<'a>(
    typed: &[&'a str],
    [old, new]: [&[&str]; 2],
) -> (Vec<&'a str>, Vec<String>) {
    let [before, after] = [old, new].map(|all| Vec::from_iter(all.iter().flat_map(|it| parts(it))));
    let differences =
        before.iter().chain(&after).filter(|it| !before.contains(it) || !after.contains(it));
    let mut wanted = Vec::from_iter(differences.flat_map(|it| topics(it)));
    let has_any = |line: &str, among: &[Topic]| topics(line).iter().any(|it| among.contains(it));
    let (outdated, kept): (Vec<&str>, Vec<&str>) =
        typed.iter().partition(|it| has_any(it, &wanted));
    wanted.extend(outdated.iter().flat_map(|it| topics(it)));
    let said = Vec::from_iter(kept.iter().flat_map(|it| topics(it)));
    let unsaid = |line: &&str| {
        let mut own = parts(line);
        own.retain(|it| !has_any(it, &said));
        own.join(", ")
    };
    (outdated, new.iter().map(unsaid).filter(|it| has_any(it, &wanted)).collect())
}

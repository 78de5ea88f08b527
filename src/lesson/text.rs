//! Text templates for lessons.

use super::answer::{Answer, Beginning, LessonMeasure};
use super::keys::KeysFact;
use super::traffic::TrafficFact;
use crate::checked::ExpectOrDefault;
use crate::limits::{LESSON_LETTERS_MAX, LESSON_SENTENCES_MAX};
use crate::scenario::format::{FactWord, Value};
use crate::scenario::{OpIndex, Place, Scope, ScriptMoment};
use crate::sim::names::{balanced, without_overrides};
use crate::sim::preview::KeysChoice;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Abbreviations whose period never ends a sentence.
const ABBREVIATIONS: [&str; 14] = [
    "Dr", "Mr", "Mrs", "Ms", "Prof", "St", "al", "approx", "cf", "e.g", "etc", "i.e", "resp", "vs",
];

/// A text template whose placeholders are filled in from the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text(Vec<Part>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Written(String),
    N,
    R,
    W,
    Operation(OpIndex, OfOperation),
    Replicas(Rc<str>),
    Siblings(Rc<str>),
    Keys(KeysFact, KeysChoice),
    /// A fact about the shop's traffic. The shop can open several times, and the number picks one: 0 is the latest, 1 the
    /// one before it, and so on.
    Traffic(TrafficFact, usize),
}

/// The property of an operation that a placeholder shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum OfOperation {
    Fact(FactWord),
    Coordinator,
    /// The last node that the client contacted.
    Asked,
    Took,
}

/// The properties allowed after an operation id, as in `{g1.values}`.
const OF_OPERATION: [(&str, OfOperation); 8] = [
    ("values", OfOperation::Fact(FactWord::Values)),
    ("outcome", OfOperation::Fact(FactWord::Outcome)),
    ("acks", OfOperation::Fact(FactWord::Acks)),
    ("clock", OfOperation::Fact(FactWord::Clock)),
    ("holders", OfOperation::Fact(FactWord::Holders)),
    ("coordinator", OfOperation::Coordinator),
    ("asked", OfOperation::Asked),
    ("took", OfOperation::Took),
];

impl Text {
    /// Parses `text` and enforces the length limits.
    pub(super) fn brief(text: &str, scope: &mut Scope<'_>, place: &Place<'_>) -> Self {
        let visible = without_overrides(text);
        let letters = visible.chars().count();
        if letters > LESSON_LETTERS_MAX {
            let sentence = format!(
                "the text has {letters} characters and the limit is {LESSON_LETTERS_MAX}; move \
                 some to the next step"
            );
            scope.error(place, sentence);
        }
        // A direction control can hide a sentence's end, and stored lessons rely on either count.
        let sentences = sentences(text).min(sentences(&visible));
        if sentences > LESSON_SENTENCES_MAX {
            let sentence = format!(
                "the text has {sentences} sentences and the limit is {LESSON_SENTENCES_MAX}; \
                 split the step in two"
            );
            scope.error(place, sentence);
        }
        if text.trim().is_empty() {
            scope.error(place, "the text is empty; write a sentence or remove it");
        }
        Self::read(text, scope, place)
    }

    /// Returns the text as it reads without a run: N, R and W are letters, and each other placeholder is an ellipsis.
    pub(crate) fn without_facts(&self) -> String {
        let mut text = String::new();
        for part in &self.0 {
            let letter = match part {
                Part::N => "N",
                Part::R => "R",
                Part::W => "W",
                Part::Written(written) => {
                    text.push_str(written);
                    continue;
                }
                _ => "…",
            };
            let named = text.strip_suffix(" = ").and_then(|it| it.strip_suffix(letter));
            text.truncate(named.map_or(text.len(), str::len));
            text.push_str(letter);
        }
        text
    }

    /// Parses `text` with no length limit.
    pub(super) fn read(text: &str, scope: &mut Scope<'_>, place: &Place<'_>) -> Self {
        let (mut parts, mut rest) = (Vec::new(), text);
        while let Some((before, after)) = rest.split_once('{') {
            parts.push(Part::Written(before.to_owned()));
            let literal = after.strip_prefix('{');
            let ended = literal.map_or(after.split_once('}'), |literal| literal.split_once("}}"));
            let Some((name, behind)) = ended else {
                let sentence = "unclosed {; write a placeholder such as {g1.values}, or {{text}} \
                    for literal braces";
                scope.error(place, sentence);
                return Self(parts);
            };
            let part = if literal.is_some() { braces(name, scope) } else { part(name, scope) };
            match part {
                Ok(part) => parts.push(part),
                Err(sentence) => scope.error(place, sentence),
            }
            rest = behind;
        }
        parts.push(Part::Written(rest.to_owned()));
        Self(parts)
    }

    /// Makes placeholders such as `{keys.moved}` describe the Keys view with the settings `shown`.
    pub(super) fn read_keys(&mut self, shown: KeysChoice) {
        for part in &mut self.0 {
            if let Part::Keys(_, choice) = part {
                *choice = shown;
            }
        }
    }

    /// Returns true if the author wrote `word`. Placeholders don't count.
    pub(super) fn has_word(&self, word: &str) -> bool {
        let is_in = |text: &str| {
            text.match_indices(word).any(|(at, _)| {
                !text[..at].ends_with(char::is_alphanumeric)
                    && !text[at + word.len()..].starts_with(char::is_alphanumeric)
            })
        };
        self.0.iter().any(|part| matches!(part, Part::Written(text) if is_in(text)))
    }

    pub(super) fn has_duration(&self) -> bool {
        self.0.iter().any(|part| matches!(part, Part::Operation(_, OfOperation::Took)))
    }

    /// Fills in the placeholders. Values that aren't known yet appear as "...".
    pub fn fill(&self, moment: &ScriptMoment<'_>) -> String {
        let run = moment.observed();
        let quorum = run.world().cluster().policy.quorum;
        let parts = self.0.iter().map(|part| match part {
            Part::Written(text) => text.clone(),
            Part::N => quorum.n.to_string(),
            Part::R => quorum.reads().to_string(),
            Part::W => quorum.writes().to_string(),
            Part::Operation(op, of) => said(moment, *op, *of).unwrap_or_else(|| "...".to_owned()),
            Part::Replicas(key) => listed(run.names(&run.primaries(key))),
            Part::Siblings(key) => run.live_versions(key).to_string(),
            Part::Keys(fact, choice) => fact.said(run, *choice),
            Part::Traffic(fact, back) => fact.said(run, *back),
        });
        balanced(&parts.collect::<String>())
    }
}

/// Turns `{{text}}` into a literal `{text}`. Fails if `text` names a placeholder, because the author probably meant single
/// braces.
fn braces(written: &str, scope: &Scope<'_>) -> Result<Part, String> {
    let name = written.trim();
    match part(name, scope) {
        Ok(_) => Err(format!(
            "{{{{{written}}}}} would be shown literally; for a placeholder, write {{{name}}}"
        )),
        Err(_) => Ok(Part::Written(format!("{{{written}}}"))),
    }
}

/// Parses a placeholder's name, such as `g1.values`, into the part of a text that it stands for.
fn part(name: &str, scope: &Scope<'_>) -> Result<Part, String> {
    let name = &*without_overrides(name);
    match name {
        "N" => return Ok(Part::N),
        "R" => return Ok(Part::R),
        "W" => return Ok(Part::W),
        _ => {}
    }
    let Some((of, what)) = name.rsplit_once('.') else {
        return Err(format!(
            "unknown placeholder {{{name}}}; write {{N}}, {{R}}, {{W}}, {{g1.values}} for an \
             operation, {{cart.replicas}} for a key, or {{{{{name}}}}} for literal braces"
        ));
    };
    if let Some(op) = scope.find_op(of) {
        if what == "holders" && scope.is_read(of) {
            return Err(format!(
                "unknown placeholder {{{name}}}: \"{of}\" is a get, which writes nothing"
            ));
        }
        let found = OF_OPERATION.iter().find(|(word, _)| *word == what);
        return found.map(|(_, what)| Part::Operation(op, *what)).ok_or_else(|| {
            let words: Vec<&str> = OF_OPERATION.iter().map(|(word, _)| *word).collect();
            format!("unknown placeholder {{{name}}}; an operation has {}", words.join(", "))
        });
    }
    match (scope.uses_key(of), what) {
        (true, "replicas") => Ok(Part::Replicas(Rc::from(of))),
        (true, "siblings") => Ok(Part::Siblings(Rc::from(of))),
        _ if of == "keys" => {
            KeysFact::named(what).map(|fact| Part::Keys(fact, KeysChoice::default()))
        }
        _ if of == "traffic.before" && what == "leader_saved" => {
            Err("{traffic.leader_saved} counts only the latest opening; remove \".before\""
                .to_owned())
        }
        _ if of == "traffic" || of == "traffic.before" => {
            TrafficFact::named(what).map(|fact| Part::Traffic(fact, usize::from(of != "traffic")))
        }
        (true, _) => {
            Err(format!("unknown placeholder {{{name}}}; a key has replicas and siblings"))
        }
        (false, _) => Err(format!(
            "unknown placeholder {{{name}}}: no operation \"{of}\" has started when this text \
             appears, and no step uses a key with that name"
        )),
    }
}

fn said(moment: &ScriptMoment<'_>, op: OpIndex, what: OfOperation) -> Option<String> {
    let (run, record) = (moment.observed(), moment.operation(op)?);
    let name = |node| run.name(node);
    match what {
        OfOperation::Fact(fact) => {
            let began = Beginning { event: 0, at: moment.at() };
            let answer = LessonMeasure::Operation(op, fact).of(moment, began);
            (answer != Answer::Outcome(crate::scenario::format::OutcomeWord::Pending))
                .then(|| answer.to_string())
        }
        OfOperation::Coordinator => record.coordinator.map(name),
        OfOperation::Asked => record.asked.last().copied().map(name),
        OfOperation::Took => {
            let took = record.completed_at?.since(record.invoked_at).as_us();
            Some(format!("{} ms", took.div_ceil(1_000)))
        }
    }
}

/// Counts the sentences in `text`.
fn sentences(text: &str) -> usize {
    let text = text.trim().replace("...", "");
    let ends = text.char_indices().filter(|(at, letter)| {
        let (before, behind) = text.split_at(*at);
        matches!(letter, '.' | '!' | '?') && is_end(before, &behind[letter.len_utf8()..])
    });
    ends.count()
}

/// Returns true if a punctuation mark ends a sentence. `before` is the text before the mark, and `behind` is the text after
/// it.
fn is_end(before: &str, behind: &str) -> bool {
    let word = before.rsplit([' ', '(']).next().expect_or_default();
    // A placeholder can start a sentence.
    let begins = |next: &str| {
        let next = next.trim_start().trim_start_matches(['"', '\u{201c}', '(']);
        next.starts_with(|first: char| first.is_uppercase() || first == '{')
    };
    behind.is_empty()
        || behind.starts_with(char::is_whitespace)
            && begins(behind)
            && !ABBREVIATIONS.contains(&word)
}

/// Joins names as in "A, B and C".
pub(super) fn listed(names: impl IntoIterator<Item = String>) -> String {
    let names: Vec<String> = names.into_iter().collect();
    match names.split_last() {
        None => "none".to_owned(),
        Some((only, [])) => only.clone(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
    }
}

/// Formats values for a sentence, quoting each one if there are siblings.
pub(super) fn quoted(values: &BTreeSet<Value>) -> String {
    let told = |value: &Value| match value {
        Value::Text(text) => text.clone(),
        Value::Cart(items) if items.is_empty() => "an empty cart".to_owned(),
        Value::Cart(items) => items.join(", "),
        Value::Row(cells) => {
            let cells = cells.iter().map(|(name, cell)| format!("{name}: {cell}"));
            cells.collect::<Vec<String>>().join(", ")
        }
    };
    match values.len() {
        0 => "nothing".to_owned(),
        1 => values.iter().map(told).collect(),
        _ => listed(values.iter().map(|value| format!("\u{201c}{}\u{201d}", told(value)))),
    }
}

#[cfg(test)]
mod tests {
    use super::{Part, Text, sentences};

    #[test]
    fn without_a_run_a_setting_is_its_letter() {
        let written = |text: &str| Part::Written(text.to_owned());
        let text = Text(vec![
            written("N = "),
            Part::N,
            written(" copies, "),
            Part::W,
            written(" on "),
            Part::Replicas("x".into()),
        ]);
        assert_eq!(text.without_facts(), "N copies, W on …");
    }

    #[test]
    fn counts_only_real_sentence_endings() {
        assert_eq!(sentences("One. Two!"), 2);
        assert_eq!(sentences("It takes 1.5 s, and then ... it ends."), 1);
        assert_eq!(sentences("{g1.values} is read"), 0);
        assert_eq!(sentences("Nodes fail, e.g. by fire. Then a copy is needed."), 2);
        assert_eq!(sentences("DeCandia et al. (2007) call it sloppy. Why?"), 2);
        assert_eq!(sentences("Mr. Poons asks."), 1);
        assert_eq!(sentences("One.\nTwo. {g1.values} is three. \u{201c}Four?\u{201d}"), 3);
    }
}

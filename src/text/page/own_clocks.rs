//! The form for typing vector clocks: its results and its error messages.

use crate::text::log::list;

/// The example clocks: those of Figure 3 in the Dynamo paper, before the merge.
pub(crate) const EXAMPLE: &str = "D1 = [Sx:1]\nD2 = [Sx:2]\nD3 = [Sx:2, Sy:1]\nD4 = [Sx:2, Sz:1]";

#[cfg(target_arch = "wasm32")]
pub(crate) mod labels {
    pub(crate) const OPEN: &str = "Type your own clocks";
    pub(crate) const TITLE: &str = "Your own clocks";
    pub(crate) const PROMPT: &str = "Write one clock per line, like D3 = [Sx:2, Sy:1] or (2,1,0).";
    pub(crate) const COMPARE: &str = "Compare these clocks";
    pub(crate) const SHARE: &str = "Copy a link to these clocks";
    pub(crate) const GRAPH: &str = "The versions, with arrows to their descendants";
    pub(crate) const VERSION: &str = "Version";
    pub(crate) const MERGED: &str = "Merged";
}

/// Returns a sentence that lists a read's result. Versions with equal clocks share one entry of `returned`.
pub(crate) fn read(returned: &[String]) -> String {
    match returned {
        [only] => format!("A read returns only {only}."),
        _ => format!("A read returns {}, as siblings.", list(returned)),
    }
}

pub(crate) fn merged(clock: &str, has_siblings: bool) -> String {
    let next = if has_siblings { "The put that merges them" } else { "The next put" };
    format!("The merged clock is {clock}. {next} adds 1 to its coordinator's counter.")
}

/// Says how a version relates to the others. `others` has three lists: the versions that it descends from, equals, and
/// is concurrent with.
pub(crate) fn relations(name: &str, others: &[Vec<&str>; 3]) -> Option<String> {
    let verbs = ["descends from", "has the same clock as", "is concurrent with"];
    let parts = verbs.iter().zip(others).filter(|(_, names)| !names.is_empty());
    let parts = Vec::from_iter(parts.map(|(verb, names)| format!("{verb} {}", list(names))));
    (!parts.is_empty()).then(|| format!("{name} {}.", parts.join(". It ")))
}

/// A mistake in the vector clocks that the user typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mistake {
    Empty,
    Symbol(char),
    Brackets,
    BadCounter(String),
    NoCounter(String),
    NoNode(u64),
    /// A line that could be one clock or several.
    Unclear,
    RepeatedNode(String),
    RepeatedName(String),
    /// Two spellings of one node.
    Spelling(String, String),
    MixedForms,
    Length {
        found: usize,
        expected: usize,
    },
    TooMany {
        what: &'static str,
        most: usize,
    },
}

/// Says what is wrong and what to write instead. Lines count from 1.
pub(crate) fn mistake(line: usize, mistake: &Mistake) -> String {
    let text = match mistake {
        Mistake::Empty => "There's no clock. Write one such as \"D1 = [Sx:1]\".".to_owned(),
        Mistake::Symbol(symbol) => {
            format!("Can't read \"{symbol}\". Write a clock such as \"D3 = [Sx:2, Sy:1]\".")
        }
        Mistake::Brackets => "A bracket has no partner. Close each one on its line.".to_owned(),
        Mistake::BadCounter(text) => {
            format!("\"{text}\" can't be a counter. Write a whole number from 0 to 4294967295.")
        }
        Mistake::NoCounter(node) => {
            format!("\"{node}\" has no counter. Write \"{node}:1\", or remove it.")
        }
        Mistake::NoNode(counter) => {
            format!("The counter {counter} has no node. Write \"Sx:{counter}\", or remove it.")
        }
        Mistake::Unclear => {
            "This could be one clock or several. Give each clock one line and one pair of brackets."
                .to_owned()
        }
        Mistake::RepeatedNode(node) => format!("This clock has \"{node}\" twice. Remove one."),
        Mistake::RepeatedName(name) => format!("Two versions are called \"{name}\". Rename one."),
        Mistake::Spelling(now, before) => {
            format!("Is \"{now}\" the same node as \"{before}\"? Spell them alike, or rename one.")
        }
        Mistake::MixedForms => {
            "Only some clocks name their nodes. Write all like [Sx:2, Sy:1], or all like (2,1)."
                .to_owned()
        }
        Mistake::Length { found, expected } => format!(
            "This clock has length {found}, but the first has {expected}. Write 0 for a missing counter."
        ),
        Mistake::TooMany { what, most } => {
            format!("There are too many {what}. Use at most {most}.")
        }
    };
    format!("Line {line}: {text}")
}

//! Errors and warnings about a file, with locations and suggested fixes.

use super::place::{Path, Place};
use super::words::is_blank;
use crate::sort::Sorted;
use std::borrow::Borrow;
use std::fmt;

/// The maximum number of names listed in a message.
const NAMES_SHOWN: usize = 10;
/// The maximum number of problems kept per file.
const PROBLEMS_MAX: usize = 100;

/// The severity of a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProblemKind {
    /// The file can't run.
    Error,
    /// The file runs, but probably not as intended.
    Warning,
}

/// An error or warning about a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    kind: ProblemKind,
    path: Path,
    /// Whether to point at the field's name rather than its value.
    is_about_name: bool,
    sentence: String,
    /// The 1-based line in the file, or 0 if unknown.
    line: usize,
    column: usize,
}

impl Problem {
    pub(super) fn new(kind: ProblemKind, path: Path, sentence: impl Into<String>) -> Self {
        let sentence = sentence.into();
        Self { kind, path, is_about_name: false, sentence, line: 0, column: 0 }
    }

    /// Creates an error without a file location.
    pub(crate) fn without_place(sentence: impl Into<String>) -> Self {
        Self::new(ProblemKind::Error, Place::Root.path(), sentence)
    }

    /// Creates a problem that points at a whole line of a story (steps written as plain text).
    pub(crate) fn on_line(kind: ProblemKind, line: usize, sentence: impl Into<String>) -> Self {
        Self::new(kind, Place::Root.path(), sentence).at((line, 0))
    }

    pub(super) fn about_name(mut self) -> Self {
        self.is_about_name = true;
        self
    }

    pub(super) fn is_about_name(&self) -> bool {
        self.is_about_name
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    pub(super) fn at(mut self, (line, column): (usize, usize)) -> Self {
        (self.line, self.column) = (line, column);
        self
    }

    /// Converts a problem in an embedded file to a problem in the outer file. `text` is the outer file, and `place` is
    /// where the embedded file is in it.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn embedded_in(self, text: &str, place: &Place<'_>) -> Self {
        let mut path = place.path();
        path.0.extend(self.path.0);
        super::located(text, Self { path, line: 0, column: 0, ..self })
    }

    pub fn kind(&self) -> ProblemKind {
        self.kind
    }

    /// Returns a path such as `script[3].put.client`, or an empty string for the whole file.
    pub fn place(&self) -> String {
        self.path.to_string()
    }

    /// Returns the 1-based line, or 0 if unknown.
    pub fn line(&self) -> usize {
        self.line
    }

    /// Returns the 1-based column in characters, or 0 if unknown.
    pub fn column(&self) -> usize {
        self.column
    }

    /// Returns the message without its location.
    pub fn sentence(&self) -> &str {
        &self.sentence
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { path, sentence, line, column, .. } = self;
        match (path.0.is_empty(), line) {
            (true, 0) => formatter.write_str(sentence),
            (true, _) if *column == 0 => write!(formatter, "line {line}: {sentence}"),
            (true, _) => write!(formatter, "line {line}, column {column}: {sentence}"),
            (false, 0) => write!(formatter, "{path}: {sentence}"),
            (false, _) => write!(formatter, "{path}: {sentence} (line {line}, column {column})"),
        }
    }
}

impl std::error::Error for Problem {}

/// The problems found so far.
#[derive(Debug, Default)]
pub(super) struct Problems(Vec<Problem>);

impl Problems {
    pub fn push(&mut self, problem: Problem) {
        // Always keep the first error, even if warnings have filled the list.
        if self.0.len() < PROBLEMS_MAX || (!self.has_errors() && problem.kind == ProblemKind::Error)
        {
            self.0.push(problem);
        }
    }

    pub fn error(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        self.push(Problem::new(ProblemKind::Error, place.path(), sentence));
    }

    pub fn warn(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        self.push(Problem::new(ProblemKind::Warning, place.path(), sentence));
    }

    pub fn too_many(&mut self, place: &Place<'_>, count: usize, what: &str, max: u32) {
        self.error(place, format!("too many {what}: {count}; the limit is {max}"));
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn has_errors(&self) -> bool {
        self.0.iter().any(|problem| problem.kind == ProblemKind::Error)
    }

    pub fn into_vec(self) -> Vec<Problem> {
        self.0
    }
}

/// Returns the error message for an unknown name. It lists the valid names that are most like `name`, and suggests the
/// closest one if `name` looks like a typo.
pub fn unknown(what: &str, name: &str, known: &[&str]) -> String {
    let plural = if what == "node or client" { "nodes and clients" } else { &format!("{what}s") };
    if known.is_empty() {
        return format!("unknown {what} \"{name}\"; there are no {plural}");
    }
    let names = nearest_names(name, known);
    let meant = did_you_mean(name, known);
    format!("unknown {what} \"{name}\"; the {plural} are {names}{meant}")
}

/// Lists the first few names, and counts the rest.
pub(super) fn first_names<T: Borrow<str>>(names: &[T]) -> String {
    if names.len() <= NAMES_SHOWN {
        return names.join(", ");
    }
    format!("{} and {} more", names[..NAMES_SHOWN].join(", "), names.len() - NAMES_SHOWN)
}

/// Lists the known names. If there are too many, those most like `name` come first.
pub(crate) fn nearest_names(name: &str, known: &[&str]) -> String {
    if known.len() <= NAMES_SHOWN {
        return first_names(known);
    }
    let name = name.to_lowercase();
    let mut ranked = Vec::new();
    for other in known {
        let lower = other.to_lowercase();
        // Edits per 100 bytes. A plain count would favor short names, such as `n`.
        let distance =
            100 * strsim::osa_distance(&name, &lower) / name.len().max(lower.len()).max(1);
        ranked.push((distance, *other));
    }
    ranked.order_by_key(|(distance, _)| *distance);
    let names: Vec<&str> = ranked.into_iter().map(|(_, other)| other).collect();
    first_names(&names)
}

/// Returns a message suffix that suggests the closest name, or an empty string.
pub(crate) fn did_you_mean(name: &str, known: &[&str]) -> String {
    let seen = |name: &str| name.chars().filter(|letter| !is_blank(*letter)).collect::<String>();
    if let Some(alike) = known.iter().find(|known| seen(known) == seen(name)) {
        return format!("; it differs from \"{alike}\" only by a space or an invisible character");
    }
    match nearest(name, known) {
        Some(nearest) => format!("; did you mean \"{nearest}\"?"),
        None => String::new(),
    }
}

/// Returns the closest known name, if it's close enough to be a typo.
fn nearest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    if let Some(same) = known.iter().find(|known| known.to_lowercase() == name.to_lowercase()) {
        return Some(same);
    }
    // Allow one to three typos, depending on the name's length.
    let most = (name.chars().count() / 3).clamp(1, 3);
    let distance = |other: &str| strsim::osa_distance(&name.to_lowercase(), &other.to_lowercase());
    let candidates = known.iter().filter(|other| other.chars().count() > 1);
    candidates
        .map(|other| (distance(other), *other))
        .filter(|(distance, _)| *distance <= most)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, other)| other)
}

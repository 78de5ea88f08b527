//! Scenarios: a cluster, a network, clients and a script in one JSON file. They're used for teaching, tests
//! and shared links. A file is fully validated before anything runs, and every problem has a location.
//!
//! [`parse`] reads a file, [`play()`] runs it, [`report()`] summarizes the run, and `save` turns its commands
//! back into a file. The types in [`mod@format`] define the file's fields.

// Inside `parse`, `document` decodes the bytes and repairs malformed JSON. `read` deserializes each part, using
// `words` to match alternative spellings. `compile` resolves names to ids.

mod afresh;
mod audience;
mod compile;
mod compiled;
mod document;
mod duration;
mod edition;
mod error;
mod expect;
pub mod format;
pub(crate) mod json;
mod kinds;
mod place;
mod play;
mod rate;
mod read;
mod report;
mod save;
pub(crate) mod scale;
#[cfg(not(target_arch = "wasm32"))]
mod schema;
mod setting;
mod setup_edit;
mod story;
mod wording;
mod words;
mod written;

pub(crate) use compile::{
    NO_TRAFFIC, Scope, StepCompiler, allow_for_distance, letter_name, read_field, read_step,
    why_clients_conflict,
};
pub use compiled::Scenario;
pub(crate) use compiled::{Claims, Script};
pub(crate) use document::{Decoded, Encoding, decode, text_of};
pub use duration::SignedDuration;
pub(crate) use duration::{read_share, read_signed_us, read_us, write_us};
pub(crate) use edition::Edition;
pub use error::{Problem, ProblemKind};
pub(crate) use error::{did_you_mean, nearest_names, unknown};
pub use expect::Finding;
pub(crate) use expect::{Observed, OpIndex};
pub(crate) use format::story::LecturePart;
pub(crate) use format::{LineLabel, TeacherLine};
pub(crate) use place::Place;
pub use play::{CheckedExpectation, Played, play, play_at_most};
pub(crate) use play::{LiveScript, Performance, Player, RunLimits, ScriptMoment, play_within};
pub use rate::DriftRate;
pub(crate) use read::{LessonParts, read_as};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use report::traffic::LatencyReport;
pub use report::{Report, report};
pub(crate) use save::{CommandLog, action_under, save, written_for_people};
pub(crate) use setting::Setting;
pub(crate) use setup_edit::{NewCluster, SetupEdit, blank_on_ring, blank_on_system};
pub(crate) use story::{MoreNodes, StoryToSave};
pub(crate) use wording::other_systems::other_names;
pub(crate) use words::{as_read, seen, spelled_number};
pub(crate) use written::EmbeddedFile;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use {duration::parse_time, play::play_until, save::saved, schema::schema};

use crate::sim::names::composed;
use crate::sort::Gather;
use document::WrittenText;
use error::Problems;
use format::{File, Nodes};
use read::{Parts, Unread};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeMap;
use written::WrittenValue;

/// The cluster that the workbench starts with.
pub(crate) const WORKBENCH: &str = include_str!("../runs/sandbox.json");

/// Parses and validates a scenario.
///
/// # Errors
/// Returns the first problem found, with its location.
pub fn parse(text: &str) -> Result<Scenario, Problem> {
    let (scenario, _, problems) = read_and_compile(text, |_, _| ())?;
    Ok(scenario.with_warnings(warnings_of(problems)?))
}

/// Returns the first error among `problems`, or else all of them.
fn warnings_of(mut problems: Vec<Problem>) -> Result<Vec<Problem>, Problem> {
    match problems.iter().position(|problem| problem.kind() == ProblemKind::Error) {
        Some(first) => Err(problems.swap_remove(first)),
        None => Ok(problems),
    }
}

impl Scenario {
    /// Compiles a file that was built in code. It gives what saving the file and parsing it would.
    ///
    /// # Errors
    /// Returns the first problem found. It has no line.
    pub(crate) fn of_file(mut head: File) -> Result<Self, Problem> {
        normalize(&mut head);
        let steps = head.script.take().into_iter().flatten().map(Ok).collect();
        let parts = Parts { head, steps, unread: Unread::default(), lesson: None };
        let mut problems = Problems::default();
        let (scenario, _) = compile::compile(parts, &mut problems, |_, _| ());
        Ok(scenario.with_warnings(warnings_of(problems.into_vec())?))
    }

    /// Returns the cluster that the workbench starts with.
    pub(crate) fn of_workbench() -> Self {
        thread_local! {
            static PARSED: Result<Scenario, Problem> = parse(WORKBENCH);
        }
        let Ok(scenario) = PARSED.with(Clone::clone) else {
            unreachable!("a test reads the default cluster's file")
        };
        scenario
    }
}

/// Spells what a user may have typed into `file` as reading a file does, so that a saved run compares the same names.
fn normalize(file: &mut File) {
    fn with_read_keys<T>(map: &mut BTreeMap<String, T>) {
        *map = std::mem::take(map).into_iter().map(|(key, value)| (as_read(&key), value)).gather();
    }
    let lines = file.lines.iter_mut().flatten().map(|it| &mut it.text);
    for prose in file.title.iter_mut().chain(&mut file.caption).chain(lines) {
        *prose = composed(prose).into_owned();
    }
    let mut names = Vec::from_iter(file.clients.iter_mut().flatten());
    if let Some(cluster) = &mut file.cluster {
        cluster.tokens.iter_mut().for_each(with_read_keys);
        cluster.positions.iter_mut().for_each(with_read_keys);
        names.extend(&mut cluster.leader);
        if let Some(Nodes::Names(nodes)) = &mut cluster.nodes {
            names.extend(nodes);
        }
    }
    names.into_iter().for_each(|name| *name = as_read(name));
}

/// Reads some of a file's `fields`, as a user typed them in a link or a story. They aren't checked against each other.
///
/// # Errors
/// Returns the first field that can't be read.
pub(crate) fn read_fields(fields: &impl Serialize) -> Result<File, Problem> {
    let object = json::compact(fields)?;
    let text = format!("{{\"version\":1,{}", &object[1..]);
    let (text, mut problems) = (WrittenText::read(&text)?, Problems::default());
    let head = read::read(text.document(), &mut problems).head;
    warnings_of(problems.into_vec())?;
    Ok(head)
}

/// Returns the problems in a file. Invalid JSON yields only the first syntax error. Otherwise the list has
/// the first structural error in each part, followed by every invalid name and number.
pub(crate) fn check(text: &str) -> Vec<Problem> {
    match read_and_compile(text, |_, _| ()) {
        Err(problem) => vec![problem],
        Ok((_, _, problems)) => problems,
    }
}

/// Reads a file and calls `compile_lesson` on its lesson, with the scope at the end of the script. Don't use
/// the scenario or the lesson if any problem is an error.
///
/// # Errors
/// If the text can't be read as JSON.
pub(crate) fn read_lesson<T>(
    text: &str,
    compile_lesson: impl FnOnce(&mut Scope<'_>, LessonParts<'_>) -> T,
) -> Result<(Scenario, Option<T>, Vec<Problem>), Problem> {
    read_and_compile(text, compile_lesson)
}

/// Normalizes a file to schema-compliant JSON, for links and saved lessons. A file that is already valid is
/// returned unchanged.
///
/// # Errors
/// Reports the first ambiguity in `text`.
pub(crate) fn as_json(text: &str) -> Result<Cow<'_, str>, Problem> {
    let json = WrittenText::read(text)?.into_json();
    let read = |is_strict| {
        File::<_, _, _, _, format::Lesson>::deserialize(WrittenValue {
            text: &json,
            place: Place::Root,
            is_strict,
        })
    };
    let respelled = match read(true) {
        Ok(_) => None,
        Err(_) => read(false).ok().map(|file: File| json::compact(&file)).transpose()?,
    };
    Ok(respelled.map_or(json, Cow::Owned))
}

/// Reads a file's fields without checking names or limits, so that an unfinished draft opens too.
pub(crate) fn fields_of(text: &str) -> Option<File> {
    let json = WrittenText::read(text).ok()?.into_json();
    File::deserialize(WrittenValue { text: &json, place: Place::Root, is_strict: false }).ok()
}

/// Returns the first of `names` that the file has as a top-level field, other than null.
pub(crate) fn first_field<'n>(text: &str, names: &[&'n str]) -> Option<&'n str> {
    let text = WrittenText::read(text).ok()?;
    let has = |name: &&str| text.document().field(name).is_some_and(|value| value != "null");
    names.iter().copied().find(has)
}

/// Deserializes `value` as if it appeared under `field` in a file.
pub(crate) fn read_value<T: DeserializeOwned>(value: &serde_json::Value, field: &str) -> Option<T> {
    let text = value.to_string();
    let place = Place::Root.field(field);
    T::deserialize(WrittenValue { text: &text, place, is_strict: false }).ok()
}

/// Creates a problem and looks up its line and column in `text`.
pub(crate) fn problem_at(
    text: &str,
    place: &Place<'_>,
    kind: ProblemKind,
    sentence: impl Into<String>,
) -> Problem {
    located(text, Problem::new(kind, place.path(), sentence))
}

fn located(text: &str, problem: Problem) -> Problem {
    match WrittenText::read(text) {
        Ok(text) => text.document().locate(problem),
        Err(_) => problem,
    }
}

/// Returns the 1-based line and column of a script step.
pub(crate) fn step_position(text: &str, step: usize) -> Option<(usize, usize)> {
    let path = Place::Root.field("script").item(step).path();
    let problem = Problem::new(ProblemKind::Warning, path, "");
    let located = WrittenText::read(text).ok()?.document().locate(problem);
    Some((located.line(), located.column()))
}

fn read_and_compile<T>(
    text: &str,
    compile_lesson: impl FnOnce(&mut Scope<'_>, LessonParts<'_>) -> T,
) -> Result<(Scenario, Option<T>, Vec<Problem>), Problem> {
    let text = WrittenText::read(text)?;
    let document = text.document();
    let mut problems = Problems::default();
    let parts = read::read(document, &mut problems);
    let (scenario, lesson) = compile::compile(parts, &mut problems, compile_lesson);
    let problems = problems.into_vec().into_iter();
    Ok((scenario, lesson, problems.map(|problem| document.locate(problem)).collect()))
}

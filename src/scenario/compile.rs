//! Compiles a parsed file into a runnable scenario: resolves names, fills in defaults and reports problems
//! with their locations. Invalid values get placeholders, so the rest of the file is still checked.

mod append;
mod capacity;
mod cluster;
mod condition;
mod count;
mod data_centers;
mod direct;
mod expect;
mod fault;
mod lesson;
mod manual;
mod members;
mod message;
mod network;
mod ops;
mod request;
mod ring;
mod scope;
mod so_far;
mod step;
mod stepwise;
mod story;
mod timestamp;
mod traffic;
mod update;
mod value;

pub use crate::sim::letters::letter_name;
pub(crate) use data_centers::allow_for_distance;
pub(crate) use direct::{NO_TRAFFIC, why_clients_conflict};
pub use scope::Scope;
pub(super) use so_far::SoFar;
pub(super) use step::changed_policy;
pub(crate) use stepwise::{StepCompiler, read_field, read_step};

use super::compiled::Scenario;
use super::error::Problems;
use super::format::ScenarioStep;
use super::place::Place;
use super::read::{LessonParts, Parts};
use crate::limits::{KEYS_MAX, WATCHES_MAX};
use std::rc::Rc;

/// Compiles the readable parts of a file. The scenario is only valid if no error was reported.
pub(super) fn compile<T>(
    parts: Parts<'_>,
    problems: &mut Problems,
    compile_lesson: impl FnOnce(&mut Scope<'_>, LessonParts<'_>) -> T,
) -> (Scenario, Option<T>) {
    let Parts { head, mut steps, unread, lesson } = parts;
    let story = story::take(&head, &mut steps, problems);
    let before = problems.len();
    let mut setup = cluster::setup(&head, problems);
    let has_sound_setup = problems.len() == before;
    let told = lesson.as_ref().map(LessonParts::scripts).unwrap_or_default();
    let all: Vec<&ScenarioStep> = steps.iter().flatten().chain(told).collect();
    let knows_all = steps.iter().all(Result::is_ok)
        && lesson.as_ref().is_none_or(|lesson| lesson.steps.iter().all(Result::is_ok));
    let mut scope = Scope::new(&all, knows_all, unread, &setup, has_sound_setup, problems);
    scope.is_keyspace = head.cluster.as_ref().is_some_and(data_centers::is_keyspace);
    let script = Place::Root.field("script");
    let mut planned = Vec::with_capacity(steps.len());
    for (at, step) in steps.iter().enumerate() {
        match step {
            Ok(step) => planned.extend(step::step(&mut scope, step, &script.item(at))),
            Err(text) => scope.skip_unreadable(text),
        }
    }
    data_centers::check_later_nodes(&mut scope, &all);
    let so_far = Rc::new(scope.so_far());
    let lesson = lesson.map(|lesson| compile_lesson(&mut scope, lesson));
    scope.check_preference_keys(head.cluster.as_ref());
    let keys = scope.keys.len();
    if keys > KEYS_MAX as usize {
        scope.problems.too_many(&script, keys, "keys", KEYS_MAX);
    }
    let watches = scope.watched.len();
    if watches > WATCHES_MAX as usize {
        let what = "\"once\", \"always\" and \"most_siblings\" expectations";
        scope.problems.too_many(&script, watches, what, WATCHES_MAX);
    }
    let Scope { names, op_names, watched, .. } = scope;
    setup.names.actors = names.actors;
    let (steps, warnings) = (planned, Vec::new());
    let scenario = Scenario {
        head,
        op_names,
        setup,
        steps,
        so_far,
        watched,
        warnings,
        story,
        has_words_of_script: false,
    };
    (scenario, lesson)
}

//! Checks a lesson's prerequisites against the built-in lessons and the files in its folder.

use super::source::Source;
use crate::app::Listed;
use crate::lesson;
use crate::scenario::{Place, Problem, ProblemKind, problem_at, unknown};
use crate::text::program;
use std::path::Path;

/// The index of built-in lessons.
pub(super) const LISTED: &str = include_str!("../../www/lessons.json");

/// Reports unknown prerequisites, and a lesson that requires itself.
pub(super) fn problems(source: &Source) -> Vec<Problem> {
    let Ok(lesson) = lesson::parse(&source.text) else { return Vec::new() };
    let listed: Vec<Listed> = serde_json::from_str(LISTED).expect("the built-in list of lessons");
    let listed: Vec<&str> = listed.iter().map(|lesson| &*lesson.name).collect();
    let own = Path::new(&source.name);
    let place = &Place::Root.field("lesson");
    let place = &place.field("needs");
    let problem = |(at, name): (usize, &String)| {
        let (kind, sentence) = if own.file_stem().is_some_and(|own| own == name.as_str()) {
            (ProblemKind::Error, program::NEEDS_ITSELF.to_owned())
        } else if listed.contains(&name.as_str())
            || own.with_file_name(format!("{name}.json")).exists()
        {
            return None;
        } else {
            let sentence = unknown("lesson", name, &listed);
            (ProblemKind::Warning, program::needs_nothing_known(&sentence))
        };
        Some(problem_at(&source.text, &place.item(at), kind, sentence))
    };
    lesson.needs().iter().enumerate().filter_map(problem).collect()
}

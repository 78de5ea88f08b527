//! Finds the problems in every part of a lecture. The page meets them only when it opens that part.

use super::{LecturePlan, Source};
use crate::app::examples::meant_example;
use crate::app::lessons::catalog::Catalog;
use crate::lesson;
use crate::load::FileKind;
use crate::scenario::{self, Place, Problem, ProblemKind};
use crate::text::page::teach as words;

impl LecturePlan {
    /// Returns the problems in a lecture's file. `listed` is the index of built-in lessons. The teacher's own
    /// lessons are played, with `seed` if given.
    pub fn check(text: &str, listed: &str, seed: Option<u64>) -> Vec<Problem> {
        let plan: Self = match scenario::read_as(text) {
            Ok(plan) => plan,
            Err(problem) => return vec![problem],
        };
        let error = |place: Place<'_>, why: String| {
            scenario::problem_at(text, &place, ProblemKind::Error, why)
        };
        if plan.version != 1 {
            return vec![error(Place::Root.field("version"), words::NEWER.to_owned())];
        }
        let parts = Place::Root.field("lecture");
        if let Err(why) = plan.link() {
            return vec![error(parts, why)];
        }
        let catalog = Catalog::read(Some(listed));
        let mut problems = Vec::new();
        for (at, part) in plan.parts.iter().enumerate() {
            let place = parts.item(at);
            let plays = place.field("plays");
            match &part.plays {
                Source::Demo(name) => {
                    if let Err(why) = meant_example(name) {
                        problems.push(error(plays.field("scene"), why));
                    }
                }
                Source::Lesson(name) => {
                    if let Some(Err(why)) = catalog.meant(name) {
                        problems.push(error(plays.field("lesson"), why));
                    }
                }
                Source::Run(file) => {
                    for problem in scenario::check(file.get()) {
                        problems.push(problem.embedded_in(text, &plays.field("run")));
                    }
                }
                Source::OwnLesson(file) => {
                    for problem in lesson_problems(file.get(), seed) {
                        problems.push(problem.embedded_in(text, &plays.field("own_lesson")));
                    }
                }
            }
        }
        problems
    }
}

/// Works like [`lesson::check`], but refuses a plain scenario.
fn lesson_problems(text: &str, seed: Option<u64>) -> Vec<Problem> {
    if FileKind::of_json(text) == FileKind::Lesson {
        return lesson::check(text, seed);
    }
    lesson::parse(text).err().into_iter().collect()
}

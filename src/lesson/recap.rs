//! The picture that sums up a course.

use super::compile::written;
use super::{Lesson, LessonRun, Text};
use crate::scenario::format::{self, PlayUntil};
use crate::scenario::{Place, Scope, Script};
use crate::stage_view::StageView;

#[derive(Debug)]
pub(crate) struct Recap {
    pub title: Text,
    pub view: StageView,
    pub lines: Vec<Text>,
    pub(super) setup: Script,
}

impl Recap {
    pub(super) fn compile(scope: &mut Scope<'_>, given: &format::Recap, place: &Place<'_>) -> Self {
        scope.aside(|scope| {
            let script = written(scope, &given.setup, &place.field("setup"));
            let lines = given.lines.iter().enumerate();
            Self {
                title: Text::brief(&given.title, scope, &place.field("title")),
                view: given.view,
                lines: lines
                    .map(|(at, line)| Text::brief(line, scope, &place.field("lines").item(at)))
                    .collect(),
                setup: scope.played_until(script, Some(&PlayUntil::IDLE), place),
            }
        })
    }

    pub fn run(&self, lesson: &Lesson) -> LessonRun {
        let mut run = lesson.beginning();
        run.play(lesson, &self.setup);
        run
    }
}

//! What the speaker's window says about the lesson or demo on the page.

use super::Model;
use super::lectures::state::{DemoPanel, DemoState};
use crate::sim::names::isolated;
use crate::text::page::{lecture, lesson, notes as words};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SpeakerNotes {
    pub title: Rc<str>,
    pub note: Option<Rc<str>>,
    /// The text that says what the next press of the clicker does.
    pub next: Option<String>,
}

impl SpeakerNotes {
    /// Returns what the speaker's window shows, or `None` outside lessons and lecture scenes.
    pub(crate) fn of(model: &Model) -> Option<Self> {
        if let Some((open, depiction)) = model.run.mode.lesson().zip(model.lesson()) {
            let card = &depiction.card;
            let step = lesson::step(card.step.min(card.steps), card.steps);
            return Some(Self {
                title: format!("{} · {step}", isolated(&card.title)).into(),
                note: model.lessons.note(open, model.document().history(), model.document().time()),
                next: Some(words::next_click(
                    model.onward_in_lecture().unwrap_or(lesson::onward(card.onward)),
                )),
            });
        }
        if !model.is_in_demo() {
            return None;
        }
        let DemoPanel { slot, state, way_back, .. } = model.demo_panel()?;
        let next = match state {
            DemoState::Playing => Some(lecture::SKIP),
            DemoState::Waiting(ref cue) => Some(&**cue),
            DemoState::Over => slot.next_title.as_deref(),
            DemoState::Changed => Some(lecture::VARY),
            DemoState::Left => Some(lecture::BACK),
        };
        // A demo's own note tells how it ends as written.
        let written = slot.built_in().map(|demo| match way_back {
            None => demo.note.into(),
            Some(_) => words::without_change(demo.note).into(),
        });
        Some(Self {
            title: slot.title.as_str().into(),
            note: model
                .run
                .mode
                .demo()
                .and_then(|it| it.screens.note())
                .or_else(|| slot.note.clone())
                .or(written),
            next: next.map(words::next_click),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::SpeakerNotes;
    use crate::app::{FileMsg, LessonMsg, Model, TimeMsg, update};
    use crate::depiction::LessonPart;

    #[test]
    fn notes_follow_the_lesson_and_then_the_demo() {
        let file = include_str!("../../lessons/siblings.json");
        let mut model = Model::new();
        assert_eq!(SpeakerNotes::of(&model), None);
        update(&mut model, FileMsg::OpenText(file.to_owned()));
        assert!(SpeakerNotes::of(&model).expect("a lesson").note.is_some());
        while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Puzzles(_)) {
            assert_eq!(model.lesson().expect("a lesson").card.note, None);
            update(&mut model, LessonMsg::Onward);
        }
        assert_eq!(SpeakerNotes::of(&model).map(|it| it.note), Some(None));
        update(&mut model, FileMsg::OpenText("example=failover".to_owned()));
        let first = SpeakerNotes::of(&model).expect("a demo");
        update(&mut model, TimeMsg::Cue);
        update(&mut model, TimeMsg::Cue);
        let second = SpeakerNotes::of(&model).expect("a demo");
        assert!(first.title == second.title && first.next != second.next);
    }
}

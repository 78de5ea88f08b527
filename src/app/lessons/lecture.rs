//! Plays a teacher's lecture. Each part has its own link, so a reload stays in it.

use super::open::Part;
use super::plan::{LecturePlan, Source};
use crate::app::examples::meant_example;
use crate::app::state::lecture::Slot;
use crate::app::{LessonMsg, Model, Request, Tone};
use crate::link::PageLink;
use crate::text::page::lecture as words;
use std::rc::Rc;

impl Model {
    /// Opens a part, counted from 1.
    pub(in crate::app) fn open_lecture(
        &mut self,
        plan: Result<LecturePlan, String>,
        part: usize,
        link: &PageLink,
    ) {
        let at = part.saturating_sub(1);
        let (slot, plan) = match plan.and_then(|plan| Ok((Rc::new(plan.slot(at)?), plan))) {
            Ok(found) => found,
            Err(why) => return self.notify(Tone::Error, why),
        };
        self.close_lesson();
        self.leave_lesson();
        let step = link.step.unwrap_or(1);
        match &plan.parts[at].plays {
            Source::Scene(name) => self.open_scenario(
                meant_example(name).map_or("", |it| it.text),
                link,
                Some(Rc::clone(&slot)),
            ),
            Source::Run(run) => self.open_scenario(run.get(), link, Some(Rc::clone(&slot))),
            Source::Lesson(name) => self.open_lesson(name, step),
            Source::OwnLesson(text) => self.open_own_lesson(text.get(), step, None),
        }
        self.lessons.requests.push(Request::ShowAddress(slot.link.clone()));
        self.lessons.slot = Some(slot);
        // A lesson that is open already didn't know its slot, and may have resumed an answer.
        self.begin_at(step);
    }

    /// Returns the open lesson's place in a lecture.
    pub(crate) fn lesson_slot(&self) -> Option<&Slot> {
        self.lessons.slot.as_deref().filter(|_| self.is_in_lesson())
    }

    /// Returns the main button's label if it leads from a lesson to the lecture's next part.
    pub(crate) fn onward_in_lecture(&self) -> Option<&'static str> {
        self.neighbor(&LessonMsg::Onward).map(|_| words::NEXT_PART)
    }

    /// Returns the link of the part that this message leaves the lesson for.
    pub(super) fn neighbor(&self, msg: &LessonMsg) -> Option<String> {
        let (slot, open) = (self.lesson_slot()?, self.lessons.open.as_ref()?);
        match msg {
            LessonMsg::Onward if matches!(open.part(), Part::End) => slot.next.clone(),
            LessonMsg::Back if open.at == 0 && !open.is_over() => slot.previous.clone(),
            _ => None,
        }
    }
}

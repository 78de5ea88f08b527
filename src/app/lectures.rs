//! Plays a teacher's lecture. Each part has its own link, so a reload stays in it.
//!
//! A part is a lesson or a *demo*: a prepared run that waits for the lecturer before each cue. The page, links
//! and files call a demo a "scene". In the code, that word means the projection's picture.

mod cues;
mod demo;
pub(crate) mod plan;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod poster;
pub(super) mod state;
mod what_if;

use crate::app::examples::meant_example;
use crate::app::lessons::state::open::Part;
use crate::app::{LessonMsg, Model, Request, Tone};
use crate::link::PageLink;
use crate::text::page::lecture as words;
use plan::{LecturePlan, Source};
use state::Slot;
use std::rc::Rc;

impl Model {
    /// Opens the lecture's part with the number `part`, counted from 1.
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
            Source::Demo(name) => self.open_scenario(
                meant_example(name).map_or("", |it| it.text),
                link,
                Some(Rc::clone(&slot)),
            ),
            Source::Run(run) => self.open_scenario(run.get(), link, Some(Rc::clone(&slot))),
            Source::Lesson(name) => self.open_lesson(name, step),
            Source::OwnLesson(text) => self.load_own_part(text.get(), step),
        }
        self.requests.push(Request::ShowAddress(slot.link.clone()));
        self.lessons.current.slot = Some(slot);
        // A lesson begins only once it has its slot, so that it doesn't resume the teacher's own answers.
        self.begin_at(step);
    }

    fn load_own_part(&mut self, text: &str, step: u32) {
        let Some((open, run)) = self.read_own_lesson(text) else { return };
        self.close_lesson();
        self.load_lesson(open, run, step);
        self.fetch_list();
    }

    /// Returns the open lesson's place in a lecture.
    pub(crate) fn lesson_slot(&self) -> Option<&Slot> {
        if self.is_in_lesson() { self.lessons.current.slot.as_deref() } else { None }
    }

    /// Returns the main button's label if it leads from a lesson to the lecture's next part.
    pub(crate) fn onward_in_lecture(&self) -> Option<&'static str> {
        self.neighbor_link(&LessonMsg::Onward).map(|_| words::NEXT_PART)
    }

    /// Returns the link to the lecture's next or previous part, if `msg` goes past the lesson's end or start.
    pub(super) fn neighbor_link(&self, msg: &LessonMsg) -> Option<String> {
        let slot = self.lesson_slot()?;
        let open = self.lessons.current.open.as_ref()?;
        match msg {
            LessonMsg::Onward if matches!(open.part(), Part::End) => slot.next.clone(),
            LessonMsg::Back if open.at == 0 && !open.is_over() => slot.previous.clone(),
            _ => None,
        }
    }
}

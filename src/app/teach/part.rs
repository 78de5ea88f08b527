//! Opens a lecture's own run in the workbench, and saves it back to its part.

use crate::app::lectures::plan::{LecturePlan, Source};
use crate::app::{LessonMsg, Model, Tab, Tone};
use crate::checked::narrow;
use crate::link::{Opens, PageLink, TeachingPage};
use crate::scenario::{LecturePart, json};
use crate::sim::summary::hash_of;
use crate::text::page::{lecture, recording, teach as words};
use serde_json::value::RawValue;
use std::rc::Rc;

impl LecturePlan {
    /// Returns what identifies part `at` of the lecture draft numbered `draft`, or `None` if that part isn't a run.
    fn describe_part(&self, draft: u32, at: usize) -> Option<LecturePart> {
        let digest = |at: usize| match &self.parts.get(at)?.plays {
            Source::Run(file) => Some(format!("{:016x}", hash_of(file.get()))),
            _ => None,
        };
        let own = digest(at)?;
        let copy = narrow((0..at).filter(|it| digest(*it).as_ref() == Some(&own)).count());
        Some(LecturePart { draft, digest: own, copy, title: self.parts[at].title().to_owned() })
    }

    fn find_part(&self, part: &LecturePart) -> Option<usize> {
        let is_same = |it: LecturePart| (&it.digest, it.copy) == (&part.digest, part.copy);
        (0..self.parts.len()).find(|at| self.describe_part(part.draft, *at).is_some_and(is_same))
    }
}

impl Model {
    /// Returns the title of the lecture part that the current run was opened from, if any.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn edited_part(&self) -> Option<Rc<str>> {
        self.header.part.as_ref().map(|it| it.title.as_str().into())
    }

    pub(super) fn edit_steps_of(&mut self, at: usize) -> Option<()> {
        let draft = self.desk.open.as_ref()?.0;
        let plan = self.desk.lecture()?;
        let part = Rc::new(plan.describe_part(draft, at)?);
        let Source::Run(file) = plan.parts[at].plays.clone() else { return None };
        self.notices.clear();
        self.update_lesson(LessonMsg::ShowTab(Tab::Sandbox));
        self.open_scenario(file.get(), &PageLink::to(Opens::Run(file.get().to_owned())), None);
        match &mut self.opening {
            Some(opening) => opening.part = Some(part),
            None if self.notices.has_error() => {}
            None => self.begin_editing(part),
        }
        Some(())
    }

    pub(in crate::app) fn begin_editing(&mut self, part: Rc<LecturePart>) {
        let header = Rc::make_mut(&mut self.header);
        header
            .first_system
            .iter_mut()
            .for_each(|it| Rc::make_mut(it).part = Some(Rc::clone(&part)));
        header.part = Some(part);
        self.close_panels();
        self.seek_to_edge();
        self.follow_carts();
        self.remember();
    }

    pub(super) fn save_to_part(&mut self) -> Option<()> {
        let part = self.header.part.clone()?;
        if self.history.commands().is_empty() {
            self.notify(Tone::Information, recording::NOTHING_DONE);
            return None;
        }
        let file =
            RawValue::from_string(json::or_panic(json::compact(&self.whole_file()?))).ok()?;
        let plan = self.desk.resume(part.draft).then(|| self.desk.lecture()).flatten();
        let notice = match plan.and_then(|plan| Some((plan.find_part(&part)?, plan))) {
            Some((at, plan)) => {
                let part = &mut plan.parts[at];
                part.replace_run(file);
                let cue = part.asked_cue().map(|it| lecture::numbered(it, &part.cue_labels()[it]));
                self.notices.clear();
                self.show_page(TeachingPage::Draft);
                let saved = words::saved_to_part(at + 1, cue.as_deref());
                match self.header.text.as_ref().and_then(|it| it.waiting.first()) {
                    Some(line) => (Tone::Warning, words::part_stops(&saved, &line.text)),
                    None => (Tone::Information, saved),
                }
            }
            None => {
                self.add_part(Source::Run(file), &part.title);
                (Tone::Warning, words::PART_IS_GONE.to_owned())
            }
        };
        self.notify(notice.0, notice.1);
        for header in self.editions.headers_mut().chain([&mut self.header]).map(Rc::make_mut) {
            header.first_system.iter_mut().for_each(|it| Rc::make_mut(it).part = None);
            header.part = None;
        }
        self.remember();
        Some(())
    }
}

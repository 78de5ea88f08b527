//! Opens a lecture's own run in the workbench, and saves it back to its part.

use crate::app::Tone;
use crate::app::lectures::plan::{LecturePlan, Source};
use crate::app::teach::Teacher;
use crate::app::teach::desk::Desk;
use crate::checked::narrow;
use crate::link::TeachingPage;
use crate::scenario::{LecturePart, json};
use crate::sim::summary::hash_of;
use crate::text::page::teach as words;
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

impl Desk {
    /// Returns what identifies part `at` of the open lecture, and its run's file. Returns `None` unless that part is a run.
    pub(in crate::app) fn part_to_edit(
        &mut self,
        at: usize,
    ) -> Option<(Rc<LecturePart>, Box<RawValue>)> {
        let draft = self.open.as_ref()?.0;
        let plan = self.lecture()?;
        let part = Rc::new(plan.describe_part(draft, at)?);
        let Source::Run(file) = plan.parts[at].plays.clone() else { return None };
        Some((part, file))
    }
}

impl Teacher<'_> {
    /// Saves the run to the lecture's part that it was opened from. Returns `None` if nothing was saved.
    pub(in crate::app) fn save_to_part(&mut self) -> Option<()> {
        let part = self.run.document.header().part.clone()?;
        if !self.run.document.has_steps() {
            self.outbox.notify(Tone::Information, words::NOTHING_DONE);
            return None;
        }
        let file = RawValue::from_string(json::or_panic(json::compact(&self.run.file_for_part()?)))
            .ok()?;
        let plan = self.desk.resume_as_stored(part.draft);
        let notice = match plan.and_then(|plan| Some((plan.find_part(&part)?, plan))) {
            Some((at, plan)) => {
                plan.parts[at].replace_run(file);
                self.outbox.notices.clear();
                self.show_page(TeachingPage::Draft);
                let saved = words::saved_to_part(at + 1);
                match self.run.document.header().text.as_ref().and_then(|it| it.waiting.first()) {
                    Some(line) => (Tone::Warning, words::part_stops(&saved, &line.text)),
                    None => (Tone::Information, saved),
                }
            }
            None => {
                self.add_part(Source::Run(file), &part.title);
                (Tone::Warning, words::PART_IS_GONE.to_owned())
            }
        };
        self.desk.lecture()?.move_texts_into_stories();
        self.outbox.notify(notice.0, notice.1);
        Some(())
    }
}

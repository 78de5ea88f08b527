//! Creates links to the run on the stage, and what the browser stores of it.

use super::open::STEPS_AT_ONCE;
use crate::app::examples::LECTURE;
use crate::app::lectures::state::Slot;
use crate::app::runs::place::Place;
use crate::app::state::header::Reader;
use crate::app::state::notices::Topic;
use crate::app::state::run::played;
use crate::app::{FileMsg, Model, Request, Snapshot, Tone};
use crate::link;
use crate::scenario::{self, LineLabel};
use crate::text;
use std::rc::Rc;

impl Model {
    /// Serializes the current branch as a scenario.
    pub(crate) fn saved_run(&self) -> String {
        self.run.saved_run()
    }

    /// Has the link copied. Inside a lecture, that's the students' link. Points out a typed line that doesn't play, because
    /// whoever opens the link sees its error.
    pub(in crate::app) fn share(&mut self) {
        if self.lecture_slot().is_some() {
            return self.share_with_students();
        }
        self.outbox.requests.push(Request::CopyLink(self.link()));
        // The link goes into the address too.
        self.risks.note_stored();
        let mut remarks = Vec::from_iter(self.unplayed_line().map(text::link::stops_before));
        let has_notes = self.run.has_private_words() && self.own_history().is_none();
        if has_notes {
            remarks.push(text::link::HAS_NOTES.to_owned());
        }
        if !remarks.is_empty() {
            self.outbox.notices.show_about(Topic::Link, Tone::Warning, remarks.join(" ").into());
        }
        if has_notes {
            let without = vec![FileMsg::ShareWithStudents.into()];
            self.outbox.notices.add_button(text::link::COPY_WITHOUT_NOTES, without);
        }
    }

    /// Returns the first typed line that doesn't play.
    pub(in crate::app) fn unplayed_line(&self) -> Option<&str> {
        Some(&self.run.document.header().text.as_ref()?.waiting.first()?.text)
    }

    pub(in crate::app) fn share_with_students(&mut self) {
        // A what-if isn't part of the lecture, so its link holds the run.
        let slot = self.lecture_slot().filter(|_| self.is_in_lesson() || self.way_back().is_none());
        let link = slot.and_then(|it| it.students_link(self.run.lecture_step()));
        let link = link.unwrap_or_else(|| self.link_for_class());
        self.outbox.requests.push(Request::CopyStudentsLink(link));
        let remark = text::link::FOR_STUDENTS.into();
        self.outbox.notices.show_about(Topic::Link, Tone::Information, remark);
    }

    /// Has the run downloaded as a file for `reader`.
    pub(in crate::app) fn save(&mut self, reader: Reader) {
        let text = self.run.document.file(self.run.story_to_save().as_deref(), reader);
        let name = text::log::file_name().to_owned();
        self.outbox.requests.push(Request::SaveFile { name, text });
        // A lesson's run is saved without the lesson.
        if reader != Reader::Audience && !self.is_in_lesson() && self.run.has_private_words() {
            self.outbox.notify(Tone::Warning, text::link::FILE_HAS_NOTES);
            let without = vec![FileMsg::SaveForStudents.into()];
            self.outbox.notices.add_button(text::link::SAVE_WITHOUT_NOTES, without);
        }
    }

    /// Returns the place of what is on the stage in a teacher's lecture, if it has one.
    fn lecture_slot(&self) -> Option<Rc<Slot>> {
        let slot = match self.run.mode.demo() {
            _ if self.is_in_lesson() => self.lessons.current.slot.clone(),
            Some(demo) => Some(Rc::clone(&demo.slot)),
            None => self.way_back().map(|it| it.slot),
        };
        slot.filter(|it| it.is_in_lecture)
    }

    /// Returns a link to the run and playhead. The fingerprint describes the run as the link will open it,
    /// including events due at its final instant that may not have run here yet.
    pub(in crate::app) fn link(&self) -> String {
        if let Some(link) = self.link_without_run(Reader::Anyone) {
            return link;
        }
        let run = self.run.saved_run();
        // Replaying a long run is too slow, so use the existing history.
        let fingerprint = match self.run.document.history().edge().0 > STEPS_AT_ONCE {
            true => Some(self.run.document.history().fingerprint_when_over()),
            false => scenario::parse(&run).ok().map(|scenario| played(&scenario).fingerprint()),
        };
        self.run.in_current_view(&link::write(&run, Some(self.run.document.time()), fingerprint))
    }

    fn link_without_run(&self, reader: Reader) -> Option<String> {
        self.lesson_link(reader).or_else(|| Some(self.own_history()?.link()))
    }

    /// Returns a short link for students, as in a QR code. A story with a question opens at the stop that it has reached, and
    /// hides what follows.
    pub(in crate::app) fn link_for_class(&mut self) -> String {
        self.demo_player().complete_what_if();
        let asks = self.run.document.header().lines().iter().any(|it| it.label == LineLabel::Ask);
        let is_story = asks && self.own_history().is_none();
        match is_story.then(|| self.run.link_as_lecture(Reader::Audience)).flatten() {
            Some(link) => format!("{link}&step={}", self.run.lecture_step().unwrap_or(1)),
            None => self.shortest_link(),
        }
    }

    /// Returns the shortest link to the run. It needs no fingerprint, since the audience runs the same version.
    pub(in crate::app) fn shortest_link(&self) -> String {
        self.link_without_run(Reader::Audience).unwrap_or_else(|| {
            self.run.in_current_view(&link::write_shortest(
                &self.snapshot().run(Reader::Audience),
                self.run.document.time(),
            ))
        })
    }

    /// Returns the link for embedding the run in another page. An unchanged lecture demo is linked by name, so that it
    /// keeps its cues.
    pub(in crate::app) fn embed_link(&self) -> String {
        if let Some(lesson) = self.lesson_link(Reader::Audience) {
            return lesson;
        }
        let link = match self.run.cues().lecture().filter(|demo| demo.cue.is_some() || demo.is_over)
        {
            Some(demo) => {
                let time_parameter = if demo.watch.is_none() {
                    format!("at={}&", self.run.document.time().as_us())
                } else {
                    String::new()
                };
                let name = LECTURE[demo.number].example.name;
                self.run.in_current_view(&format!("{time_parameter}example={name}"))
            }
            None => self.shortest_link(),
        };
        format!("embed=1&{link}")
    }

    /// Returns the link to the open lesson's current step.
    pub(super) fn lesson_link(&self, reader: Reader) -> Option<String> {
        let open = self.run.mode.lesson()?;
        let students_link =
            if reader == Reader::Audience { open.link_without_notes() } else { None };
        students_link.or_else(|| self.homework.link_to(open))
    }

    /// Returns a snapshot of the current run.
    pub fn snapshot(&self) -> Snapshot {
        let mut snapshot = Snapshot::of(&self.run, self.bookmark.as_ref());
        snapshot.place.is_example = self.risks.began_as_example(&snapshot.header);
        snapshot
    }

    /// Serializes the playhead, drafts and view of the run that a reload opens.
    pub fn place(&self) -> String {
        let loading = self.run.opening.as_ref().and_then(|it| it.place.as_ref());
        let kept = loading.or_else(|| self.risks.stored_place(self.run.document.header()));
        let example = self.risks.stored_example(&self.run.document);
        kept.cloned()
            .unwrap_or_else(|| Place::for_reload(&self.run, self.bookmark.as_ref(), example).text())
    }

    /// Asks the browser to store the run on the stage, if it has changed. A lesson's run isn't stored, because it's restored
    /// from its URL.
    pub(in crate::app) fn store_changed_run(&mut self) {
        if std::mem::take(&mut self.outbox.has_run_to_store)
            && !self.is_in_lesson()
            && !self.homework.watched.has(&self.run)
        {
            self.risks.note_stored();
            self.to_store = Some(self.snapshot());
        }
    }

    /// Tells the user where to find their earlier run. Storing the current run has displaced it.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn note_kept_run(&mut self) {
        self.outbox.notify(Tone::Information, text::page::workbench::RUN_KEPT);
    }
}

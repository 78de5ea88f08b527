//! Creates links to the run on the stage, and what the browser stores of it.

use super::open::STEPS_AT_ONCE;
use crate::app::examples::LECTURE;
use crate::app::runs::place::Place;
use crate::app::state::header::Reader;
use crate::app::state::run::played;
use crate::app::{Model, Request, Snapshot, Tone};
use crate::link;
use crate::scenario;
use crate::text;

impl Model {
    /// Serializes the current branch as a scenario.
    pub(crate) fn saved_run(&self) -> String {
        self.run.saved_run()
    }

    /// Has the link copied. Points out a typed line that doesn't play, because whoever opens the link sees its error.
    pub(in crate::app) fn share(&mut self) {
        self.outbox.requests.push(Request::CopyLink(self.link()));
        // The link goes into the address too.
        self.risks.note_stored();
        let text = self.run.document.header().text.as_ref();
        if let Some(line) = text.and_then(|it| it.waiting.first()) {
            self.outbox.notify(Tone::Warning, text::link::stops_before(&line.text));
        }
    }

    /// Returns a link to the run and playhead. The fingerprint describes the run as the link will open it,
    /// including events due at its final instant that may not have run here yet.
    pub(in crate::app) fn link(&self) -> String {
        if let Some(link) = self.link_without_run() {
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

    fn link_without_run(&self) -> Option<String> {
        self.lesson_link().or_else(|| Some(self.own_history()?.link()))
    }

    /// Returns the shortest link, for QR codes. It needs no fingerprint, since the audience runs the same
    /// version.
    pub(in crate::app) fn shortest_link(&self) -> String {
        self.link_without_run().unwrap_or_else(|| {
            self.run.in_current_view(&link::write_shortest(
                &self.snapshot().run(Reader::Audience),
                self.run.document.time(),
            ))
        })
    }

    /// Returns the link for embedding the run in another page. An unchanged lecture demo is linked by name, so that it
    /// keeps its cues (the points where playback stops).
    pub(in crate::app) fn embed_link(&self) -> String {
        if let Some(lesson) = self.lesson_link() {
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
    pub(super) fn lesson_link(&self) -> Option<String> {
        self.homework.link_to(self.run.mode.lesson()?)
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
        if std::mem::take(&mut self.outbox.has_run_to_store) && !self.is_in_lesson() {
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

//! Swaps the user's story with its lecture, for as long as the presenter view is on.

use crate::app::open_run::OpenRun;
use crate::app::state::header::Reader;
use crate::app::{Model, Request};

/// The teacher's own run, which waits while its lecture plays.
#[derive(Debug)]
pub(in crate::app) struct Presented {
    own: Box<OpenRun>,
    /// The link to the lecture's only part.
    link: String,
}

impl Model {
    /// Plays the user's story as a lecture, if it has stops.
    pub(in crate::app) fn present_story(&mut self) {
        if !self.run.mode.is_workbench() || self.run.is_opening() || self.shows_list() {
            return;
        }
        let Some(link) = self.run.link_as_lecture(Reader::Anyone) else { return };
        let mut own = OpenRun::of_default_cluster();
        self.exchange(&mut own);
        self.open_text(&link);
        self.presented = Some(Presented { own, link });
    }

    /// Brings back the story that `present_story` put away. If the teacher has moved on to other work, Undo does.
    pub(in crate::app) fn end_presenting(&mut self) {
        let Some(Presented { mut own, link }) = self.presented.take() else { return };
        let is_its_lecture = self.run.cues().is_scene_as_opened()
            && self.run.mode.demo().is_some_and(|it| it.slot.link == link);
        if is_its_lecture {
            self.exchange(&mut own);
            (self.bookmark, self.lessons.current.slot) = (None, None);
            self.outbox.requests.push(Request::ShowAddress(String::new()));
            self.outbox.remember();
        }
        self.keep_replaced(own, self.run.document.history().commands().len());
    }
}

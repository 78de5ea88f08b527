//! The playback state of a lecture scene.

use crate::app::examples::LECTURE;
use crate::scene::LectureCard;
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct Lecture {
    pub number: usize,
    pub watch: Rc<str>,
    /// The number of scripted commands. Any further commands were issued by the lecturer.
    pub commands: usize,
    /// Where playback stops: right before each cue, and at the end.
    pub stops: Vec<SimTime>,
    /// The end of the current cue.
    pub until: Option<SimTime>,
}

/// The last moment at which a scene was as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Bookmark {
    pub number: usize,
    pub at: SimTime,
}

impl Bookmark {
    /// Returns the link that reopens the scene there. It works even if the scene's branch or run is gone.
    pub(crate) fn link(self) -> String {
        format!("example={}&at={}", LECTURE[self.number].example.name, self.at.as_us())
    }

    pub(crate) fn card(self) -> LectureCard {
        let number = self.number;
        LectureCard { number, watch: None, cue: None, is_over: false, is_playing: false }
    }
}

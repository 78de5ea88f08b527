//! The six scenes of a lecture. Each is an example file that opens right before its key moment. A cue
//! plays the file on to the next cue, or to its end.

use super::Playback;
use super::examples::Example;
use super::model::Model;
use crate::scene::LectureCard;
use crate::text::page::lecture::{self as words, SceneWords};
use crate::time::SimTime;
use std::rc::Rc;

/// An example with the moments at which it waits for the lecturer.
#[derive(Clone, Copy, Debug)]
pub struct LectureScene {
    /// The file, and the name in its link.
    pub example: Example,
    labels: &'static [&'static str],
    /// The `at` of the step that each cue starts with.
    cues_ms: &'static [u64],
}

/// The scenes in the order of the lecture.
pub static SCENES: [LectureScene; 6] = [
    scene("quorum", include_str!("../../runs/quorum.json"), words::QUORUM, &[100]),
    scene("stale-read", include_str!("../../runs/stale-read.json"), words::STALE_READ, &[100]),
    scene("write-all", include_str!("../../runs/write-all.json"), words::WRITE_ALL, &[100]),
    scene(
        "vector-clocks",
        include_str!("../../runs/vector-clocks.json"),
        words::VECTOR_CLOCKS,
        &[200, 340],
    ),
    scene("fast-clock", include_str!("../../runs/fast-clock.json"), words::FAST_CLOCK, &[100]),
    scene("failover", include_str!("../../runs/failover.json"), words::FAILOVER, &[100, 400]),
];

const fn scene(
    name: &'static str,
    text: &'static str,
    (title, labels): SceneWords,
    cues_ms: &'static [u64],
) -> LectureScene {
    LectureScene { example: Example { name, title, text }, labels, cues_ms }
}

/// The scene on the stage.
#[derive(Debug)]
pub(super) struct Lecture {
    number: usize,
    watch: Rc<str>,
    /// The commands of the file. More mean that the lecturer has acted.
    pub commands: usize,
    /// Where playback stops: right before each cue, and at the end.
    stops: Vec<SimTime>,
    /// Where the cue that is playing ends.
    until: Option<SimTime>,
}

impl Model {
    /// Goes to the key moment of the example that was just opened, if it is a scene.
    pub(super) fn begin_scene(&mut self, name: &str, watch: Rc<str>) {
        let Some(number) = SCENES.iter().position(|scene| scene.example.name == name) else {
            return;
        };
        let cues = SCENES[number].cues_ms.iter().map(|ms| SimTime((ms - 1) * 1_000));
        let stops: Vec<SimTime> = cues.chain([self.history.edge_world().now()]).collect();
        self.seek_to(stops[0]);
        let commands = self.history.commands().len();
        self.lecture = Some(Lecture { number, watch, commands, stops, until: None });
        self.close_panels();
        self.notices.clear();
        self.follow_clients();
    }

    /// Returns the card of the scene on the stage.
    #[must_use]
    pub fn lecture(&self) -> Option<LectureCard> {
        let lecture = self.lecture.as_ref()?;
        let cue = self.next_cue(lecture);
        let is_waiting = cue.is_some() && self.time == lecture.stops[0];
        Some(LectureCard {
            number: lecture.number,
            watch: is_waiting.then(|| Rc::clone(&lecture.watch)),
            cue: cue.map(|cue| SCENES[lecture.number].labels[cue]),
            is_over: cue.is_none() && self.is_as_written(lecture),
            is_playing: lecture.until.is_some(),
        })
    }

    /// Returns the first cue that isn't over, as long as the run is still the file's.
    fn next_cue(&self, lecture: &Lecture) -> Option<usize> {
        let cue = lecture.stops[1..].iter().position(|stop| self.time < *stop);
        cue.filter(|_| self.is_as_written(lecture))
    }

    fn is_as_written(&self, lecture: &Lecture) -> bool {
        self.history.current().0 == 0 && self.history.commands().len() == lecture.commands
    }

    pub(super) fn play_cue(&mut self) {
        match self.lecture.as_ref().and_then(|lecture| lecture.until) {
            Some(until) => {
                while self.next_at().is_some_and(|next| next <= until) && self.step_on() {
                    self.follow_clients();
                }
                self.seek_to(until);
            }
            None => {
                self.close_panels();
                self.play();
            }
        }
    }

    /// Stops playback at the next cue, and keeps the clients' carts in step with the file.
    pub(super) fn follow_lecture(&mut self) {
        let Some(mut lecture) = self.lecture.take() else { return };
        if let Some(until) = lecture.until.filter(|_| self.is_as_written(&lecture)) {
            if self.time >= until && self.playback != Playback::Paused {
                self.seek_to(until);
            }
            self.follow_clients();
        }
        let playing = self.next_cue(&lecture).filter(|_| self.playback != Playback::Paused);
        lecture.until = playing.map(|cue| lecture.stops[cue + 1]);
        self.lecture = Some(lecture);
    }
}

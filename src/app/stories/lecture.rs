//! The lecture scenes. Each is an example file that opens just before its key moment. Triggering a cue
//! resumes playback until the next cue or the end of the scene.

use crate::app::examples::LECTURE;
use crate::app::model::Model;
use crate::app::state::lecture::{Bookmark, Lecture};
use crate::scene::LectureCard;
use crate::time::SimTime;
use std::rc::Rc;

impl Model {
    /// Seeks to the key moment if the newly opened example is a lecture scene.
    pub(in crate::app) fn begin_scene(&mut self, name: &str, watch: Rc<str>) {
        let Some(number) = LECTURE.iter().position(|scene| scene.example.name == name) else {
            return;
        };
        let cues = LECTURE[number].cues_ms.iter().map(|ms| SimTime((ms - 1) * 1_000));
        let stops: Vec<SimTime> = cues.chain([self.history.edge_world().now()]).collect();
        self.seek_to(stops[0]);
        let commands = self.history.commands().len();
        self.lecture = Some(Lecture { number, watch, commands, stops, until: None });
        self.close_panels();
        self.notices.clear();
        self.follow_clients();
    }

    /// Returns the current lecture scene's card.
    pub fn lecture(&self) -> Option<LectureCard> {
        let lecture = self.lecture.as_ref()?;
        let cue = self.next_cue(lecture);
        let is_waiting = cue.is_some() && self.time == lecture.stops[0];
        Some(LectureCard {
            number: lecture.number,
            watch: is_waiting.then(|| Rc::clone(&lecture.watch)),
            cue: cue.map(|cue| LECTURE[lecture.number].labels[cue]),
            is_over: cue.is_none() && self.is_as_written(lecture),
            is_playing: lecture.until.is_some(),
        })
    }

    /// Returns the scene's own headline, at the end of a cue that played as written.
    pub(in crate::app) fn scene_point(&self) -> Option<&'static str> {
        let lecture = self.lecture.as_ref().filter(|lecture| self.is_as_written(lecture))?;
        let cue = lecture.stops[1..].iter().position(|stop| *stop == self.time)?;
        // Other views may have a headline of their own.
        let point = LECTURE[lecture.number].points.get(cue);
        *point.filter(|_| self.selection.view == self.own_view())?
    }

    /// Returns the scene's steady headline between two of its stops, if it has one.
    pub(in crate::app) fn scene_meanwhile(&self) -> Option<&'static str> {
        let lecture =
            self.lecture.as_ref().filter(|it| self.is_as_written(it) && self.visit.is_none())?;
        let cue = lecture
            .stops
            .windows(2)
            .position(|stops| stops[0] < self.time && self.time < stops[1])?;
        LECTURE[lecture.number]
            .meanwhile
            .get(cue)
            .copied()
            .filter(|_| self.selection.view == self.own_view())
    }

    /// Returns where the scene was, if a what-if has changed or replaced its run.
    pub(crate) fn way_back(&self) -> Option<Bookmark> {
        let Some(lecture) = &self.lecture else { return self.bookmark };
        // Undo can bring back a what-if of an earlier scene.
        let own = self.bookmark.filter(|it| it.number == lecture.number);
        let start = Bookmark { number: lecture.number, at: lecture.stops[0] };
        (!self.is_as_written(lecture)).then(|| own.unwrap_or(start))
    }

    /// Returns the scene's last stop before the playhead, unless a what-if has changed its run.
    pub(crate) fn earlier_stop(&self) -> Option<Bookmark> {
        let lecture = self.lecture.as_ref().filter(|lecture| self.is_as_written(lecture))?;
        let at = *lecture.stops.iter().rfind(|stop| **stop < self.time)?;
        Some(Bookmark { number: lecture.number, at })
    }

    /// Returns true if a scene is waiting for a cue or playing one.
    pub(in crate::app) fn is_on_cue(&self) -> bool {
        self.is_at_scene_stop() || self.lecture.as_ref().is_some_and(|it| it.until.is_some())
    }

    /// Returns the first unfinished cue, or `None` if the run has diverged from the file.
    fn next_cue(&self, lecture: &Lecture) -> Option<usize> {
        let cue = lecture.stops[1..].iter().position(|stop| self.time < *stop);
        cue.filter(|_| self.is_as_written(lecture))
    }

    /// Returns true if the playhead is right before a cue or at the end of an unchanged scene.
    pub(in crate::app) fn is_at_scene_stop(&self) -> bool {
        let stops =
            |lecture: &Lecture| self.is_as_written(lecture) && lecture.stops.contains(&self.time);
        self.lecture.as_ref().is_some_and(stops)
    }

    /// Returns true if a cue has played all of the scene's run. An open shop would go on by itself.
    pub(in crate::app) fn is_at_scene_end(&self) -> bool {
        let until = self.lecture.as_ref().and_then(|lecture| lecture.until);
        until.is_some_and(|until| self.time >= until) && self.history.is_at_edge()
    }

    fn is_as_written(&self, lecture: &Lecture) -> bool {
        self.history.current().0 == 0 && self.history.commands().len() == lecture.commands
    }

    pub(in crate::app) fn play_cue(&mut self) {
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

    /// Stops playback at the next cue and keeps the clients' carts in sync with the script.
    pub(in crate::app) fn follow_lecture(&mut self) {
        let Some(mut lecture) = self.lecture.take() else { return };
        if let Some(until) = lecture.until.filter(|_| self.is_as_written(&lecture)) {
            if self.time >= until && !self.playback.is_paused() {
                self.seek_to(until);
            }
            self.follow_clients();
        }
        let playing = self.next_cue(&lecture).filter(|_| !self.playback.is_paused());
        lecture.until = playing.map(|cue| lecture.stops[cue + 1]);
        if self.is_as_written(&lecture) && self.visit.is_none() {
            self.bookmark = Some(Bookmark { number: lecture.number, at: self.time });
        }
        self.lecture = Some(lecture);
    }
}

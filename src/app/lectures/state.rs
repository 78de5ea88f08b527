//! The demo on the stage, and its place in a lecture.

use super::plan::LecturePlan;
use super::screens::{Screens, Shows};
use crate::app::examples::{LECTURE, LectureScene};
use crate::app::lectures::stored::StoredChange;
use crate::app::state::header::Header;
use crate::dynamo::ids::OpId;
use crate::projection::headline::Highlight;
use crate::sim::history::{History, Logged};
use crate::sim::story::{PlayedStory, Stop};
use crate::text::page::lecture as words;
use crate::time::SimTime;
use std::rc::Rc;

/// A demo's or a lesson's place in a teacher's lecture, or among the built-in demos.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Slot {
    pub link: String,
    pub title: String,
    /// A label such as "Scene 2 of 9", shown while the real title could give the answer away.
    pub untitled: String,
    /// The index in `LECTURE`, if this is a built-in demo.
    pub demo: Option<usize>,
    pub is_in_lecture: bool,
    /// The question that the teacher typed for this part, if any.
    pub question: Option<Rc<str>>,
    pub note: Option<Rc<str>>,
    /// The whole lecture, if this is a part of one.
    pub contents: Option<Contents>,
    /// The link to the previous part, if there is one.
    pub previous: Option<String>,
    pub next: Option<String>,
    pub next_title: Option<String>,
}

/// A lecture's table of contents.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Contents {
    /// The lecture's link.
    pub(super) link: String,
    /// The index of the open part.
    pub open: usize,
    /// Each part's title, with the words of its stops.
    pub parts: Vec<(String, Vec<String>)>,
}

impl Contents {
    /// Returns the link to a part, or to one of its stops. Both are given by index.
    pub(crate) fn link(&self, part: usize, stop: Option<usize>) -> String {
        let stop = stop.map(|it| format!("&step={}", it + 1)).unwrap_or_default();
        format!("{}&part={}{stop}", self.link, part + 1)
    }
}

impl Slot {
    pub(crate) fn of_demo(number: usize) -> Option<Self> {
        let link = |number: usize| Some(format!("example={}", LECTURE.get(number)?.example.name));
        let title =
            |number: usize| Some(words::numbered(number, LECTURE.get(number)?.example.title));
        Some(Self {
            link: link(number)?,
            title: title(number)?,
            untitled: words::untitled(number, LECTURE.len(), false),
            demo: Some(number),
            is_in_lecture: false,
            question: None,
            note: None,
            contents: None,
            previous: number.checked_sub(1).and_then(link),
            next: link(number + 1),
            next_title: title(number + 1),
        })
    }

    /// Returns the link to this part of a lecture, without the teacher's notes and comments. `step` is counted from 1.
    pub(in crate::app) fn students_link(&self, step: Option<usize>) -> Option<String> {
        let Contents { link, open, .. } = self.contents.as_ref()?;
        let lecture = LecturePlan::from_code(link.split_once('=')?.1).ok()?;
        let step = step.map(|it| format!("&step={it}")).unwrap_or_default();
        Some(format!("{}&part={}{step}", lecture.for_students().link().ok()?, open + 1))
    }

    /// Returns a link that opens the previous part at its end. If that part is a lesson, the link's time is ignored.
    pub(crate) fn end_of_previous(&self) -> Option<String> {
        Some(format!("{}&at={}", self.previous.as_ref()?, u64::MAX))
    }

    pub(crate) fn built_in(&self) -> Option<&'static LectureScene> {
        LECTURE.get(self.demo?)
    }
}

#[derive(Debug)]
pub(in crate::app) struct OpenDemo {
    pub slot: Rc<Slot>,
    pub question: Rc<str>,
    /// The steps of each cue, in words.
    pub labels: Vec<Vec<String>>,
    /// The demo's scripted commands. Any other command in the run came from the lecturer.
    pub script: Vec<Logged>,
    /// Where playback stops: right before each cue, and at the end.
    pub stops: Vec<Stop>,
    /// The demo's header as written, without the lecturer's changes.
    pub written: Rc<Header>,
    pub written_stops: Vec<Stop>,
    /// The demo's setup and steps with the lecturer's changes, or `None` until the lecturer changes something. Once it's
    /// set, `script` comes from it.
    pub varied: Option<PlayedStory>,
    /// Whether the script has played to its end, so that its result is no longer a surprise.
    pub has_ended: bool,
    /// A sentence that compares two endings: that of `script`, which has the lecturer's changes, and that of the original
    /// demo.
    pub contrast: Option<String>,
    /// The write that the original demo loses and `script` keeps, if that's what `contrast` says.
    pub rescued: Option<OpId>,
    pub new_rule: Option<NewRule>,
    /// Where the current cue ends.
    pub until: Option<Stop>,
    /// The changes that led to `varied`, for the browser's storage.
    pub changes: Vec<StoredChange>,
    pub screens: Screens,
}

/// The texts that a demo shows after the lecturer has changed its rules, or anything in a teacher's story.
#[derive(Debug)]
pub(in crate::app) struct NewRule {
    pub question: Rc<str>,
    /// A sentence that reports an early effect of the lecturer's new rule: a result changes even before the demo asks its
    /// question. `None` if no result changes that early.
    pub earlier_change: Option<String>,
    /// A warning that one of the demo's own steps overrides the lecturer's change, by setting the same rule. `None` if no
    /// step does.
    pub overridden: Option<String>,
}

impl OpenDemo {
    pub fn is_on_script(&self, run: &History) -> bool {
        run.current().0 == 0 && run.commands().len() == self.script.len()
    }

    pub fn is_as_written(&self, run: &History) -> bool {
        self.is_on_script(run) && self.varied.is_none()
    }

    /// Returns the index of the first cue that hasn't finished at the position `here`.
    pub fn cue_at(&self, here: Stop) -> Option<usize> {
        self.stops[1..].iter().position(|stop| here < *stop)
    }

    pub fn stop_at(&self, here: Stop) -> Option<usize> {
        self.stops.iter().rposition(|stop| stop.at == here.at && stop.cursor <= here.cursor)
    }

    /// Returns the index of the shown screen, if playback waits at its place.
    pub fn screen_at(&self, here: Stop) -> Option<usize> {
        let place = self.stops[self.screens.current()?.cue];
        let pause = match self.stop_at(here) {
            Some(pause) => pause,
            None if self.cue_at(here).is_none() => self.stops.len() - 1,
            None => return None,
        };
        if self.stops[pause] == place && self.until.is_none() {
            Some(self.screens.shown)
        } else {
            None
        }
    }

    /// Returns the index and the kind of the next screen, if no step plays before it.
    pub fn next_screen(&self, here: Stop) -> Option<(usize, Shows)> {
        let shown = self.screen_at(here)?;
        let [own, next, ..] = self.screens.all[shown..] else { return None };
        if self.stops[own.cue] == self.stops[next.cue] {
            Some((shown + 1, next.shows))
        } else {
            None
        }
    }

    /// Picks the screen for the playhead at `here`, and notes whether the demo has ended.
    pub fn follow_playhead(&mut self, here: Stop) {
        let (cue, all) = (self.cue_at(here), &self.screens.all);
        let Some(shown) = self.screens.current() else {
            self.has_ended |= cue.is_none();
            return;
        };
        let pause =
            self.stop_at(here).or(if cue.is_none() { Some(self.stops.len() - 1) } else { None });
        let screen = match pause.map(|it| self.stops[it]) {
            Some(place) if place == self.stops[shown.cue] => Some(self.screens.shown),
            Some(place) => all.iter().position(|it| self.stops[it.cue] == place),
            None => all.iter().rposition(|it| self.stops[it.cue] <= here),
        };
        self.screens.shown = screen.unwrap_or(0);
        // Going back to a question hides what follows again.
        self.has_ended = cue.is_none() && self.screens.shown + 1 == all.len();
    }

    /// Returns the author's headline for the cue that ends at `here`, if the demo has played as written.
    pub fn point_after_cue(&self, run: &History, here: Stop) -> Option<&'static str> {
        if !self.is_as_written(run) {
            return None;
        }
        *self.slot.built_in()?.points.get(self.stop_at(here)?.checked_sub(1)?)?
    }

    /// Returns the author's headline for the cue that is under way at `here`, if the demo plays as written.
    pub fn point_during_cue(&self, run: &History, here: Stop) -> Option<&'static str> {
        if !self.is_as_written(run) {
            return None;
        }
        let cue = self.stops.windows(2).position(|it| it[0].at < here.at && here.at < it[1].at)?;
        self.slot.built_in()?.meanwhile.get(cue).copied()
    }

    /// Returns the write that the lecturer's changes have kept from being lost, if the demo is over at `here`.
    pub fn rescue_at(&self, run: &History, here: Stop) -> Option<Highlight> {
        if !self.is_on_script(run) || self.cue_at(here).is_some() {
            return None;
        }
        Some(Highlight::Rescue { write: self.rescued?, sentence: self.contrast.as_deref()?.into() })
    }

    /// Returns the commands that the lecturer added: those in `run` from the first one that differs from the demo's script.
    pub fn own_commands<'a>(&self, run: &'a History) -> &'a [Logged] {
        let shared =
            run.commands().iter().zip(&self.script).take_while(|(own, scripted)| own == scripted);
        &run.commands()[shared.count()..]
    }
}

/// A moment in a demo's original run, without the lecturer's changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Bookmark {
    pub slot: Rc<Slot>,
    pub at: SimTime,
    /// The index of the screen, in a teacher's story. Several can have the same time.
    pub screen: Option<usize>,
}

impl Bookmark {
    /// Returns a link that reopens the demo at the bookmarked time. It works even if the demo's branch or run is gone.
    pub(crate) fn link(&self) -> String {
        let screen = self.screen.map(|it| format!("&step={}", it + 1)).unwrap_or_default();
        format!("{}&at={}{screen}", self.slot.link, self.at.as_us())
    }
}

/// What a demo's card shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DemoPanel {
    pub slot: Rc<Slot>,
    pub title: String,
    pub state: DemoState,
    /// The headline that takes the place of the run's own: a question, the teacher's words or an answer.
    pub question: Option<Rc<str>>,
    /// The question that stays in view while its steps play, and beside its answer.
    pub asked: Option<Rc<str>>,
    /// Sentences about the steps so far that couldn't be played as written. At the end, they also say what the
    /// lecturer's changes led to.
    pub remarks: Vec<String>,
    /// Where to return to in the original demo, after a what-if has changed or replaced its run.
    pub way_back: Option<Bookmark>,
}

#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum DemoState {
    /// Playback waits for the lecturer to start the next cue, which has this label.
    Waiting(Rc<str>),
    Playing,
    Over,
    /// The lecturer made a change, and the demo can be replayed with that change as a what-if.
    Changed,
    /// The lecturer departed from the demo's script in a way that can't be replayed as a what-if.
    Left,
}

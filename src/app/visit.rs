//! Goes back to one of the shop's visits, plays it alone in slow motion, and returns.

mod clip;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::app::model::Model;
use crate::app::state::playback::GAP_US_MAX;
use crate::app::{PageView, Playback, Speed, TimeMsg, VisitMsg};
use crate::projection::TimeWindow;
use crate::sim::history::{Cursor, History};
use crate::sim::story::Stop;
use crate::sim::trace::TraceEvent;
use crate::sim::traffic::Second;
use crate::text::page::visit as words;
use crate::time::{SimDuration, SimTime};
use clip::Clip;
use std::rc::Rc;

/// The shopper's visit that the user is watching. A visit is a get, a put and a second get of one cart.
#[derive(Debug)]
pub(super) struct Visit {
    clip: Clip,
    cart: Rc<str>,
    before: Before,
}

/// The playback position and view settings from before the user began to watch one shopper's visit. They're restored
/// afterward.
#[derive(Debug)]
struct Before {
    cursor: Cursor,
    time: SimTime,
    was_playing: bool,
    speed: Speed,
    key: Rc<str>,
    request: Option<u32>,
    window: TimeWindow,
}

/// The page's caption for the shopper's visit (a get, a put and a second get) that the user is watching.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WatchedVisit {
    /// The second of the run in which the visit (one shopper's get, put and second get) began.
    pub second: u64,
    pub title: String,
}

impl Model {
    pub(crate) fn watched_visit(&self) -> Option<WatchedVisit> {
        let Visit { clip, cart, .. } = self.visit.as_deref()?;
        let title = words::watching(clip.fate, cart);
        Some(WatchedVisit { second: Second::number_at(clip.sample.began), title })
    }

    /// Returns where playback was before the user began to watch one shopper's visit. Returns `None` if they aren't
    /// watching one.
    pub(super) fn place_before_visit(&self) -> Option<Stop> {
        self.visit.as_ref().map(|it| Stop { at: it.before.time, cursor: it.before.cursor })
    }

    pub(super) fn update_visit(&mut self, msg: VisitMsg) {
        match msg {
            VisitMsg::Watch(second) => _ = self.watch_visit(second),
            VisitMsg::Leave => self.return_from_visit(),
        }
    }

    fn watch_visit(&mut self, number: u64) -> Option<()> {
        let seconds = self.history.edge_world().shop()?.seconds();
        let second = seconds.iter().find(|second| second.number == number)?;
        let fate = second.worst()?;
        let sample = second.sample(fate)?;
        self.return_from_visit();
        self.history.watch(sample);
        let Some(clip) = Clip::of(fate, sample, self.history.whole_trace()) else {
            self.history.unwatch();
            return None;
        };
        let before = Before {
            cursor: self.history.cursor(),
            time: self.time,
            was_playing: !self.playback.is_paused(),
            speed: self.playback.speed(),
            key: Rc::clone(&self.selection.key),
            request: self.selection.request,
            window: self.timeline.window_before.unwrap_or(self.selection.window),
        };
        self.clear_trace_caches();
        self.seek_to_event(clip.first_event);
        let selection = &mut self.selection;
        selection.key = Rc::clone(self.history.world().names().key(sample.key));
        selection.window = TimeWindow::Around(self.time, sample.ended);
        selection.node = None;
        selection.message = None;
        selection.compared.clear();
        if selection.view == PageView::Keys {
            selection.view = PageView::Ring;
        }
        selection.request = Some(clip.request_at(&self.history).0);
        self.playback.set_speed(Speed::COMMON);
        self.playback.mode = Playback::Playing;
        self.visit = Some(Box::new(Visit { clip, cart: Rc::clone(&self.selection.key), before }));
        Some(())
    }

    pub(super) fn return_from_visit(&mut self) {
        let Some(before) = self.end_visit() else { return };
        self.pause();
        self.history.seek(before.cursor);
        self.time = before.time;
        if before.was_playing {
            self.playback.mode = self.playing_mode();
        }
    }

    /// Stops watching the shopper's visit, and leaves playback where it is.
    pub(super) fn stop_watching(&mut self) {
        self.end_visit();
    }

    fn end_visit(&mut self) -> Option<Before> {
        let Visit { cart, before, .. } = *self.visit.take()?;
        self.history.unwatch();
        let selection = &mut self.selection;
        // A client's request may have just chosen another key.
        if selection.key == cart {
            selection.key = Rc::clone(&before.key);
            selection.request = before.request;
        }
        selection.window = before.window;
        selection.message = None;
        selection.compared.clear();
        self.playback.set_speed(before.speed);
        self.clear_trace_caches();
        Some(before)
    }

    /// Stops watching the shopper's visit once the run has changed, or playback has left the replayed stretch.
    pub(super) fn follow_visit(&mut self) {
        let Some(visit) = &self.visit else { return };
        let plays_on = !self.playback.is_paused() && self.time > visit.clip.sample.ended;
        if plays_on
            || self.playback.fast_forward_end().is_some()
            || !self.history.is_in_excerpt(self.time)
        {
            self.stop_watching();
        }
    }

    /// Handles a playback message while the user watches one shopper's visit. It skips the hidden steps of all other
    /// shoppers. Returns false if the message should be handled as usual.
    pub(super) fn move_in_visit(&mut self, msg: TimeMsg) -> bool {
        let Some(clip) = self.visit.as_ref().map(|visit| visit.clip) else { return false };
        let is_playing = !self.playback.is_paused();
        let request = clip.request_at(&self.history);
        let next_at = clip.next_at(&self.history);
        match msg {
            TimeMsg::Frame(passed_us) if is_playing => {
                let us =
                    passed_us.min(GAP_US_MAX) * self.playback.speed().us_a_second() / 1_000_000;
                let after = |pace| self.time + SimDuration::from_us(us * pace);
                let to = match clip.is_waiting(&self.history) {
                    true => after(clip.waiting_pace()).min(next_at).max(after(1)),
                    false => after(1),
                };
                self.play_visit_to(clip, to);
            }
            TimeMsg::Tick if is_playing => self.play_visit_to(clip, next_at),
            TimeMsg::StepForward => match self.next_shown().map(|event| event.number) {
                Some(event) => self.seek_to_event(event),
                None => {
                    self.stop_watching();
                    self.step_forward();
                }
            },
            TimeMsg::Play | TimeMsg::TogglePlay if !is_playing => {
                if self.history.has_passed(clip.sample.ended) {
                    self.stop_watching();
                } else if self.time < clip.start {
                    self.seek_to_event(clip.first_event);
                }
                self.play();
            }
            TimeMsg::StepBack => self.step_back_in_visit(),
            _ => return false,
        }
        let now = clip.request_at(&self.history);
        if now != request && self.visit.is_some() {
            self.selection.request = Some(now.0);
        }
        true
    }

    fn next_shown(&self) -> Option<&TraceEvent> {
        let future = &self.history.whole_trace()[self.history.trace().len()..];
        future.iter().find(|event| is_step(&self.history, event))
    }

    fn step_back_in_visit(&mut self) {
        let mut past = self.history.trace().iter().rev();
        let last = past.find(|event| event.at < self.time && is_step(&self.history, event));
        match last.map(|event| event.number) {
            Some(event) => self.seek_to_event(event),
            None => self.step_back(),
        }
    }

    fn play_visit_to(&mut self, clip: Clip, to: SimTime) {
        self.time = to.min(clip.sample.ended);
        if let Some((_, resumes)) = clip.gap.filter(|gap| (gap.0..gap.1).contains(&self.time)) {
            self.time = resumes;
            self.history.seek_time(resumes);
        }
        // Simulating a new step would end the excerpt.
        while !self.history.is_at_edge() && self.history.next_at() <= Some(self.time) {
            self.history.step();
        }
        if self.time == clip.sample.ended {
            self.pause();
        }
    }
}

/// Returns true if the event is a command, or concerns the cart of the shopper that the user is watching.
fn is_step(history: &History, event: &TraceEvent) -> bool {
    history.watched().is_some_and(|watch| watch.is_step(event))
}

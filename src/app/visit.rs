//! Goes back to one of the shop's visits, plays it alone in slow motion, and returns.

mod clip;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::caches::Replaced;
use crate::app::state::playback::GAP_US_MAX;
use crate::app::time_travel::play::RunPlayer;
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
pub(in crate::app) struct Visit {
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

/// The page's caption for the shopper's visit that the user is watching.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WatchedVisit {
    /// The second of the run in which the visit began.
    pub second: u64,
    pub title: String,
}

impl WatchedVisit {
    pub(crate) fn of(run: &OpenRun) -> Option<WatchedVisit> {
        let Visit { clip, cart, .. } = run.playback.visit.as_deref()?;
        let title = words::watching(clip.fate, cart);
        Some(WatchedVisit { second: Second::number_at(clip.sample.began), title })
    }
}

impl Visit {
    /// Returns where playback was before the user began to watch.
    pub(super) fn place_before(&self) -> Stop {
        Stop { at: self.before.time, cursor: self.before.cursor }
    }
}

impl OpenRun {
    pub(super) fn return_from_visit(&mut self) {
        if self.player(&mut Outbox::default()).return_from_visit() {
            self.refresh();
        }
    }

    pub(super) fn update_visit(&mut self, msg: VisitMsg, outbox: &mut Outbox) {
        match msg {
            VisitMsg::Watch(second) => {
                let is_watching = self.playback.visit.is_some();
                let window = self.timeline.window_before.filter(|_| !is_watching);
                self.player(outbox).watch_visit(second, window);
            }
            VisitMsg::Leave => self.return_from_visit(),
        }
    }
}

impl RunPlayer<'_> {
    /// Goes back to where playback was before the visit. Returns false if the user is watching none.
    pub(super) fn return_from_visit(&mut self) -> bool {
        let Some(before) = self.end_visit() else { return false };
        self.playhead().stop_at(Stop { at: before.time, cursor: before.cursor });
        if before.was_playing {
            self.playback.mode = self.document.playing_mode();
        }
        true
    }

    /// Stops watching the shopper's visit, and leaves playback where it is.
    fn end_visit(&mut self) -> Option<Before> {
        let Visit { cart, before, .. } = *self.playback.visit.take()?;
        self.document.unwatch();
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
        self.clear_caches(Replaced::Trace);
        Some(before)
    }

    /// `window` is the timeline's from before an explanation changed it.
    fn watch_visit(&mut self, number: u64, window: Option<TimeWindow>) -> Option<()> {
        let seconds = self.document.history().edge_world().shop()?.seconds();
        let second = seconds.iter().find(|second| second.number == number)?;
        let fate = second.worst()?;
        let sample = second.sample(fate)?;
        self.return_from_visit();
        self.document.watch(sample);
        let Some(clip) = Clip::of(fate, sample, self.document.history().whole_trace()) else {
            self.document.unwatch();
            return None;
        };
        let before = Before {
            cursor: self.document.history().cursor(),
            time: self.document.time(),
            was_playing: !self.playback.is_paused(),
            speed: self.playback.speed(),
            key: Rc::clone(&self.selection.key),
            request: self.selection.request,
            window: window.unwrap_or(self.selection.window),
        };
        self.clear_caches(Replaced::Trace);
        self.playhead().stop_at_event(clip.first_event);
        let selection = &mut *self.selection;
        selection.key = Rc::clone(self.document.world().names().key(sample.key));
        selection.window = TimeWindow::Around(self.document.time(), sample.ended);
        selection.node = None;
        selection.message = None;
        selection.compared.clear();
        if selection.view == PageView::Keys {
            selection.view = PageView::Ring;
        }
        selection.request = Some(clip.request_at(self.document.history()).0);
        self.playback.set_speed(Speed::COMMON);
        self.playback.mode = Playback::Playing;
        self.playback.visit =
            Some(Box::new(Visit { clip, cart: Rc::clone(&self.selection.key), before }));
        Some(())
    }

    /// Stops watching the shopper's visit once the run has changed, or playback has left the replayed stretch.
    pub(super) fn follow_visit(&mut self) {
        let Some(visit) = &self.playback.visit else { return };
        let plays_on = !self.playback.is_paused() && self.document.time() > visit.clip.sample.ended;
        if plays_on
            || self.playback.fast_forward_end().is_some()
            || !self.document.history().is_in_excerpt(self.document.time())
        {
            self.end_visit();
        }
    }

    /// Handles a playback message while the user watches one shopper's visit. It skips the hidden steps of all other
    /// shoppers. Returns false if the message should be handled as usual.
    pub(super) fn move_in_visit(&mut self, msg: TimeMsg) -> bool {
        let Some(clip) = self.playback.visit.as_ref().map(|visit| visit.clip) else { return false };
        let is_playing = !self.playback.is_paused();
        let request = clip.request_at(self.document.history());
        let next_at = clip.next_at(self.document.history());
        match msg {
            TimeMsg::Frame(passed_us) if is_playing => {
                let us =
                    passed_us.min(GAP_US_MAX) * self.playback.speed().us_a_second() / 1_000_000;
                let after = |pace| self.document.time() + SimDuration::from_us(us * pace);
                let to = match clip.is_waiting(self.document.history()) {
                    true => after(clip.waiting_pace()).min(next_at).max(after(1)),
                    false => after(1),
                };
                self.play_visit_to(clip, to);
            }
            TimeMsg::Tick if is_playing => self.play_visit_to(clip, next_at),
            TimeMsg::StepForward => match self.next_shown().map(|event| event.number) {
                Some(event) => self.playhead().stop_at_event(event),
                None => {
                    self.end_visit();
                    self.step_forward();
                }
            },
            TimeMsg::Play | TimeMsg::TogglePlay if !is_playing => {
                if self.document.history().has_passed(clip.sample.ended) {
                    self.end_visit();
                } else if self.document.time() < clip.start {
                    self.playhead().stop_at_event(clip.first_event);
                }
                self.play();
            }
            TimeMsg::StepBack => self.step_back_in_visit(),
            _ => return false,
        }
        let now = clip.request_at(self.document.history());
        if now != request && self.playback.visit.is_some() {
            self.selection.request = Some(now.0);
        }
        true
    }

    fn next_shown(&self) -> Option<&TraceEvent> {
        let future =
            &self.document.history().whole_trace()[self.document.history().trace().len()..];
        future.iter().find(|event| is_step(self.document.history(), event))
    }

    fn step_back_in_visit(&mut self) {
        let mut past = self.document.history().trace().iter().rev();
        let last = past.find(|event| {
            event.at < self.document.time() && is_step(self.document.history(), event)
        });
        match last.map(|event| event.number) {
            Some(event) => self.playhead().stop_at_event(event),
            None => self.step_back(),
        }
    }

    fn play_visit_to(&mut self, clip: Clip, to: SimTime) {
        let mut to = to.min(clip.sample.ended);
        if let Some((_, resumes)) = clip.gap.filter(|gap| (gap.0..gap.1).contains(&to)) {
            to = resumes;
            self.playhead().seek_to(resumes);
        }
        // Simulating a new step would end the excerpt.
        self.playhead().play_recorded_to(to);
        if self.document.time() == clip.sample.ended {
            self.playback.pause();
        }
    }
}

/// Returns true if the event is a command, or concerns the cart of the shopper that the user is watching.
fn is_step(history: &History, event: &TraceEvent) -> bool {
    history.watched().is_some_and(|watch| watch.is_step(event))
}

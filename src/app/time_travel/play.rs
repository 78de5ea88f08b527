//! Moves the playhead through recorded history and advances the simulation at the live edge.

use super::bulk::Bulk;
use super::hurry;
use crate::app::model::Model;
use crate::app::state::playback::GAP_US_MAX;
use crate::app::{Playback, Speed, Tone};
use crate::scene::StageView;
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::sim::trace::TraceKind;
use crate::sim::world::RECOVERY_MAX;
use crate::text::log;
use crate::time::{SimDuration, SimTime};

/// The speed multiplier while no messages are in flight.
pub(in crate::app) const WAITING: u64 = 20;
/// The speed multiplier while a request's messages are in flight, in a view that doesn't draw them.
const UNSEEN: u64 = 3;
/// The playback speed of the introduction: twice the default, so that the introduction fits in a minute.
const FIRST_MINUTE: Speed = Speed(Speed::COMMON.0 + 1);
/// The real time between two playback ticks when the user prefers reduced motion.
const BEAT_US: u64 = 1_000_000;
/// The maximum number of steps per frame.
const STEPS_MAX: u32 = 2_000;
/// How many steps to simulate per frame while a run loads.
const OPENED_IN_A_FRAME: u64 = 10_000;
/// How many steps to simulate per tick while a run loads, when the user prefers reduced motion.
const OPENED_IN_A_BEAT: u64 = 100_000;
/// The maximum number of steps per jump to the end.
pub(in crate::app) const JUMP_MAX: u32 = 20_000;
/// How long a lost message stays visible. Playback continues for that long.
const CROSS: SimDuration = crate::projection::CROSS;

impl Model {
    /// Advances playback by one frame. Returns true if the picture changed.
    pub(in crate::app) fn frame(&mut self, passed_us: u64) -> bool {
        if let Some(opening) = self.opening.take() {
            self.continue_opening(opening, OPENED_IN_A_FRAME);
            return true;
        }
        if self.lessons.is_between_cases() {
            return self.rest_between_cases(passed_us);
        }
        if self.playback.is_paused() {
            return false;
        }
        if let Some(until) = self.playback.fast_forward_end() {
            self.wait_on(until, OPENED_IN_A_FRAME);
            return true;
        }
        let speed = if self.is_in_first_minute() { FIRST_MINUTE } else { self.playback.speed() };
        let mut left = self.playback.simulated_us(passed_us, speed);
        if self.skip_idle_wait(STEPS_MAX)
            || self.hurry_on(SimDuration::from_us(left * hurry::PACE), STEPS_MAX)
        {
            return true;
        }
        // At a thousand steps a second, rounding the time left after each would make the clock slow.
        let real_until =
            self.traffic_pace().map(|pace| self.time + SimDuration::from_us(left * pace));
        for _ in 0..STEPS_MAX {
            self.follow_hurry();
            // Another cue can begin at the same instant.
            if self.playback.is_paused() || self.has_finished_cue() && !self.history.is_at_edge() {
                break;
            }
            if self.is_over() || self.has_finished_cue() || self.pauses_for_delivery() {
                self.playback.mode = Playback::Paused;
                break;
            }
            let traffic_pace = self.traffic_pace();
            if traffic_pace.is_some() != real_until.is_some() {
                // The next frame begins at the new pace.
                break;
            }
            let pace = traffic_pace.unwrap_or_else(|| self.pace());
            let until = real_until.unwrap_or_else(|| self.time + SimDuration::from_us(left * pace));
            let Some(next) = self.next_at().filter(|next| *next <= until) else {
                self.time = until;
                break;
            };
            left -= next.since(self.time).as_us().div_ceil(pace).min(left);
            if !self.step_on() {
                self.stop();
                break;
            }
        }
        self.close_shop_if_full();
        self.apply_completed_reads();
        true
    }

    /// Returns the playback speed multiplier. It applies unless the shop (simulated background traffic) sets the speed.
    fn pace(&mut self) -> u64 {
        if let Some(pace) = self.rounds_pace() {
            return pace;
        }
        if let Some(search) = self.search() {
            return search.pace();
        }
        let world = self.history.world();
        match Bulk::of(world) {
            Some(bulk) => bulk.pace(),
            None if self.selection.view == StageView::History && !self.is_waiting() => {
                let is_idle = world.clients().iter().all(|it| it.pending.is_empty());
                self.lesson_pace(if is_idle { WAITING } else { UNSEEN })
            }
            None => self.lesson_pace(if self.is_waiting() { WAITING } else { 1 }),
        }
    }

    /// Jumps to the next event. Playback calls this instead of `frame` when the user prefers reduced motion.
    pub(in crate::app) fn tick(&mut self) {
        if let Some(opening) = self.opening.take() {
            self.continue_opening(opening, OPENED_IN_A_BEAT);
            return;
        }
        if self.lessons.is_between_cases() && !self.rest_between_cases(BEAT_US) {
            return;
        }
        if self.playback.is_paused() {
            return;
        }
        if let Some(until) = self.playback.fast_forward_end() {
            self.wait_on(until, OPENED_IN_A_BEAT);
            return;
        }
        if self.skip_idle_wait(JUMP_MAX) || self.hurry_on(RECOVERY_MAX, JUMP_MAX) {
            return;
        }
        if self.traffic_pace().is_some() || self.rounds_pace().is_some() {
            // Traffic and gossip keep their pace.
            for _ in 0..BEAT_US / GAP_US_MAX {
                self.frame(GAP_US_MAX);
            }
            return;
        }
        let was_connecting = self.is_connecting();
        if self.is_quiet() || self.pauses_for_delivery() {
            self.playback.mode = Playback::Paused;
        } else if !self.step_on() {
            self.stop();
        }
        // Failed connections share one beat, as they share one caption.
        for _ in 0..STEPS_MAX {
            let goes_on = was_connecting && !self.playback.is_paused() && self.is_connecting();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.follow_hurry();
        for _ in 1..Bulk::of(self.history.world()).map_or(0, |bulk| bulk.steps_a_beat()) {
            let goes_on = !self.playback.is_paused() && Bulk::of(self.history.world()).is_some();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.apply_completed_reads();
    }

    fn pauses_for_delivery(&mut self) -> bool {
        let awaits_delivery = self.awaits_delivery();
        self.playback.pauses_for_delivery(awaits_delivery)
    }

    /// Returns the time of the next simulated or scripted event.
    pub(in crate::app) fn next_at(&self) -> Option<SimTime> {
        if self.is_performing() {
            self.lessons.next_performed(&self.history, self.time)
        } else {
            self.history.next_at()
        }
    }

    /// Advances to the next event. Returns false if no events are left.
    pub(in crate::app) fn step_on(&mut self) -> bool {
        if self.is_performing() {
            let Some(next) = self.lessons.next_performed(&self.history, self.time) else {
                return false;
            };
            self.perform_until(Some(next));
            return true;
        }
        let first_event = self.history.world().trace_length();
        let stepped = self.history.step();
        if stepped {
            self.time = self.history.world().now();
        }
        if !self.playback.is_paused() {
            self.playback.mode = self.playing_mode();
            if self.is_in_lesson() {
                self.hold_at_reply(first_event);
            }
        }
        stepped
    }

    /// Pauses, with a warning if the run has reached its size limit.
    pub(in crate::app) fn stop(&mut self) {
        self.pause();
        if self.history.is_full() {
            self.notify(Tone::Warning, log::no_more_time());
        }
    }

    pub(in crate::app) fn playing_mode(&self) -> Playback {
        if self.history.is_at_edge() { Playback::Following } else { Playback::Playing }
    }

    /// Returns true if further playback would show nothing new.
    fn is_over(&self) -> bool {
        self.is_quiet() && !self.shows_loss()
    }

    /// Returns true if the run is idle, ignoring routine gossip.
    pub(in crate::app) fn is_quiet(&self) -> bool {
        let world = self.history.world();
        let is_idle = world.is_quiet()
            && !world.is_spreading()
            && !self.is_performing()
            && self.playback.hurry.is_none();
        // A lesson's script decides how long the nodes wait.
        self.history.is_at_edge() && is_idle && (self.is_in_lesson() || !self.is_deciding())
    }

    /// Returns true if nothing moves on the stage until the next event.
    pub(in crate::app) fn is_waiting(&self) -> bool {
        let moves = self.history.world().flights().any(|flight| self.shows(flight));
        !moves && !self.shows_loss()
    }

    /// Returns true while the cross that marks a lost message is fading. In the Sequence view the cross stays, so
    /// playback needn't wait for it.
    pub(in crate::app) fn shows_loss(&self) -> bool {
        if self.selection.view == StageView::Sequence {
            return false;
        }
        let recent = self.history.trace().iter().rev();
        recent
            .take_while(|event| event.at + CROSS > self.time)
            .any(|event| matches!(event.kind, TraceKind::Lost(..)))
    }

    pub(in crate::app) fn play(&mut self) {
        self.playback.continue_in(self.playing_mode(), self.awaits_delivery());
        self.await_recovery();
        if self.is_over() {
            self.await_repair();
        }
    }

    pub(in crate::app) fn pause(&mut self) {
        self.playback.pause();
    }

    pub(in crate::app) fn step_forward(&mut self) {
        self.pause();
        self.step_on();
        self.apply_completed_reads();
    }

    pub(in crate::app) fn step_back(&mut self) {
        self.pause();
        let last = self.history.world().now();
        if self.time > last {
            self.time = last;
            return;
        }
        let before = Cursor(self.history.cursor().0.saturating_sub(1));
        self.history.seek(before);
        self.time = self.history.world().now();
    }

    pub(in crate::app) fn jump_to_start(&mut self) {
        self.pause();
        self.history.seek(Cursor(0));
        self.time = SimTime::ZERO;
    }

    pub(in crate::app) fn jump_to_end(&mut self) {
        self.pause();
        if !self.history.is_at_edge() {
            return self.seek_to_edge();
        }
        // Stop when a lesson's script ends, even with messages in flight, so that the stage matches its text.
        let was_performing = self.is_performing();
        self.await_recovery();
        for _ in 0..JUMP_MAX {
            self.follow_hurry();
            let goes_on = match self.playback.hurry {
                Some(hurry) => self.hurry_one_step(hurry.limit),
                None => {
                    !self.is_quiet() && was_performing == self.is_performing() && self.step_on()
                }
            };
            if !goes_on {
                break;
            }
        }
        self.pause();
        self.apply_completed_reads();
    }

    pub(in crate::app) fn seek_to_edge(&mut self) {
        self.history.seek(self.history.edge());
        self.time = self.time.max(self.history.world().now());
    }

    pub(in crate::app) fn seek_to_stop(&mut self, stop: Stop) {
        self.pause();
        self.history.seek(stop.cursor);
        self.time = stop.at;
    }

    /// Simulates the run up to `time`, and shows that moment. A stored run needs this, because it ends at its last command.
    pub(in crate::app) fn run_on_to(&mut self, time: SimTime) {
        self.history.seek(self.history.edge());
        for _ in 0..JUMP_MAX {
            if self.history.next_at().is_none_or(|next| next > time) {
                self.time = self.time.max(time);
                break;
            }
            if !self.history.step() {
                break;
            }
        }
        self.seek_to(time);
    }

    pub(in crate::app) fn seek_to(&mut self, time: SimTime) {
        self.pause();
        let edge = self.history.edge_world().now();
        let most = if self.history.is_at_edge() { edge.max(self.time) } else { edge };
        self.time = time.min(most);
        self.history.seek_time(self.time);
    }

    pub(in crate::app) fn seek_to_event(&mut self, event: u32) {
        self.pause();
        self.history.seek_event(event);
        self.time = self.history.world().now();
    }
}

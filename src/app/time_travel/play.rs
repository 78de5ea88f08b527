//! Moves the playhead through recorded history and advances the simulation at the live edge.

use super::bulk::Bulk;
use super::hurry;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::playback::GAP_US_MAX;
use crate::app::state::steps::Progress;
use crate::app::{Playback, Speed, TimeMsg, Tone};
use crate::scene::StageView;
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::sim::trace::{TraceEvent, find};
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
/// The maximum number of steps per jump to the end.
pub(in crate::app) const JUMP_MAX: u32 = 20_000;

/// How many steps to simulate per frame while a run loads, or a wait passes.
pub(in crate::app) const OPENED_IN_A_FRAME: u64 = 10_000;
/// The same for each tick, when the user prefers reduced motion.
pub(in crate::app) const OPENED_IN_A_BEAT: u64 = 100_000;

/// Plays the open run.
pub(in crate::app) struct RunPlayer<'a> {
    pub run: &'a mut OpenRun,
    pub outbox: &'a mut Outbox,
}

impl RunPlayer<'_> {
    pub(in crate::app) fn move_playhead(&mut self, msg: TimeMsg) {
        match msg {
            TimeMsg::Frame(passed_us) => _ = self.frame(passed_us),
            // Stepping event by event would take about three minutes.
            TimeMsg::Tick if self.run.mode.is_first_minute() => self.jump_to_end(),
            TimeMsg::Tick => self.tick(),
            TimeMsg::TogglePlay if self.run.playback.is_paused() => self.play(),
            TimeMsg::Play | TimeMsg::Cue => self.play(),
            TimeMsg::TogglePlay | TimeMsg::Pause => self.run.pause(),
            TimeMsg::StepForward => self.step_forward(),
            TimeMsg::StepBack => self.step_back(),
            TimeMsg::JumpToStart => {
                self.run.seek_to_stop(Stop { at: SimTime::ZERO, cursor: Cursor(0) })
            }
            TimeMsg::LetPass(length) => self.let_pass(length),
            TimeMsg::JumpToEnd => self.jump_to_end(),
            TimeMsg::SeekTo(time) => self.run.seek_to(time),
            TimeMsg::SeekToEvent(event) => self.run.seek_to_event(event),
            TimeMsg::InspectEvent(event) => self.inspect_event(event),
            TimeMsg::Faster => self.run.playback.shift_speed(1),
            TimeMsg::Slower => self.run.playback.shift_speed(-1),
            TimeMsg::SetSpeed(speed) => self.run.playback.set_speed(speed),
        }
    }

    /// Advances playback by one frame. Returns true if the picture changed.
    pub(in crate::app) fn frame(&mut self, passed_us: u64) -> bool {
        if self.run.mode.is_between_cases() {
            return self.rest_between_cases(passed_us);
        }
        if self.run.playback.is_paused() {
            return false;
        }
        if let Some(until) = self.run.playback.fast_forward_end() {
            self.wait_on(until, OPENED_IN_A_FRAME);
            return true;
        }
        let speed =
            if self.run.mode.is_first_minute() { FIRST_MINUTE } else { self.run.playback.speed() };
        let mut left = self.run.playback.simulated_us(passed_us, speed);
        if self.skip_idle_wait(STEPS_MAX)
            || self.hurry_on(SimDuration::from_us(left * hurry::PACE), STEPS_MAX)
        {
            return true;
        }
        // At a thousand steps a second, rounding the time left after each would make the clock slow.
        let real_until = self
            .run
            .motion()
            .traffic_pace()
            .map(|pace| self.run.document.time() + SimDuration::from_us(left * pace));
        for _ in 0..STEPS_MAX {
            self.follow_hurry();
            // Another cue can begin at the same instant.
            if self.run.playback.is_paused()
                || self.run.has_finished_cue() && !self.run.document.history().is_at_edge()
            {
                break;
            }
            if self.run.motion().is_over()
                || self.run.has_finished_cue()
                || self.pauses_for_delivery()
            {
                self.run.playback.mode = Playback::Paused;
                break;
            }
            let traffic_pace = self.run.motion().traffic_pace();
            if traffic_pace.is_some() != real_until.is_some() {
                // The next frame begins at the new pace.
                break;
            }
            let pace = traffic_pace.unwrap_or_else(|| self.pace());
            let until = real_until
                .unwrap_or_else(|| self.run.document.time() + SimDuration::from_us(left * pace));
            let Some(next) = self.run.motion().next_at().filter(|next| *next <= until) else {
                self.run.document.rest_until(until);
                break;
            };
            left -= next.since(self.run.document.time()).as_us().div_ceil(pace).min(left);
            if !self.step_on() {
                self.stop();
                break;
            }
        }
        self.close_shop_if_full();
        self.run.apply_completed_reads();
        true
    }

    /// Returns the playback speed multiplier. It applies unless the shop (simulated background traffic) sets the speed.
    fn pace(&mut self) -> u64 {
        if let Some(pace) = self.run.motion().rounds_pace() {
            return pace;
        }
        if let Some(search) = self.run.motion().search() {
            return search.pace();
        }
        let world = self.run.document.world();
        match Bulk::of(world) {
            Some(bulk) => bulk.pace(),
            None if self.run.selection.view == StageView::History
                && !self.run.motion().is_waiting() =>
            {
                let is_idle = world.clients().iter().all(|it| it.pending.is_empty());
                self.lesson_pace(if is_idle { WAITING } else { UNSEEN })
            }
            None => self.lesson_pace(if self.run.motion().is_waiting() { WAITING } else { 1 }),
        }
    }

    /// Jumps to the next event. Playback calls this instead of `frame` when the user prefers reduced motion.
    fn tick(&mut self) {
        if self.run.mode.is_between_cases() && !self.rest_between_cases(BEAT_US) {
            return;
        }
        if self.run.playback.is_paused() {
            return;
        }
        if let Some(until) = self.run.playback.fast_forward_end() {
            self.wait_on(until, OPENED_IN_A_BEAT);
            return;
        }
        if self.skip_idle_wait(JUMP_MAX) || self.hurry_on(RECOVERY_MAX, JUMP_MAX) {
            return;
        }
        if self.run.motion().traffic_pace().is_some() || self.run.motion().rounds_pace().is_some() {
            // Traffic and gossip keep their pace.
            for _ in 0..BEAT_US / GAP_US_MAX {
                self.frame(GAP_US_MAX);
            }
            return;
        }
        let was_connecting = self.run.motion().is_connecting();
        if self.run.motion().is_quiet() || self.pauses_for_delivery() {
            self.run.playback.mode = Playback::Paused;
        } else if !self.step_on() {
            self.stop();
        }
        // Failed connections share one beat, as they share one caption.
        for _ in 0..STEPS_MAX {
            let goes_on = was_connecting
                && !self.run.playback.is_paused()
                && self.run.motion().is_connecting();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.follow_hurry();
        for _ in 1..Bulk::of(self.run.document.world()).map_or(0, |bulk| bulk.steps_a_beat()) {
            let goes_on =
                !self.run.playback.is_paused() && Bulk::of(self.run.document.world()).is_some();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.run.apply_completed_reads();
    }

    fn pauses_for_delivery(&mut self) -> bool {
        let awaits_delivery = self.run.motion().awaits_delivery();
        self.run.playback.pauses_for_delivery(awaits_delivery)
    }

    /// Advances to the next event. Returns false if no events are left.
    pub(in crate::app) fn step_on(&mut self) -> bool {
        if self.run.motion().is_performing() {
            let Some(next) =
                self.run.mode.next_performed(self.run.document.history(), self.run.document.time())
            else {
                return false;
            };
            self.perform_until(Some(next));
            return true;
        }
        let first_event = self.run.document.world().trace_length();
        let stepped = self.run.document.step();
        if !self.run.playback.is_paused() {
            self.run.playback.mode = self.run.document.playing_mode();
            if self.run.mode.is_lesson() {
                self.hold_at_reply(first_event);
            }
        }
        stepped
    }

    /// Pauses, with a warning if the run has reached its size limit.
    pub(super) fn stop(&mut self) {
        self.run.pause();
        if self.run.document.history().is_full() {
            self.outbox.notify(Tone::Warning, log::no_more_time());
        }
    }

    pub(in crate::app) fn play(&mut self) {
        self.run
            .playback
            .continue_in(self.run.document.playing_mode(), self.run.motion().awaits_delivery());
        self.await_recovery();
        if self.run.motion().is_over() {
            self.await_repair();
        }
    }

    pub(in crate::app) fn step_forward(&mut self) {
        self.run.pause();
        self.step_on();
        self.run.apply_completed_reads();
    }

    pub(in crate::app) fn step_back(&mut self) {
        self.run.pause();
        self.run.document.step_back();
    }

    pub(in crate::app) fn jump_to_end(&mut self) {
        self.run.pause();
        if !self.run.document.history().is_at_edge() {
            return self.run.document.seek_to_edge();
        }
        // Stop when a lesson's script ends, even with messages in flight, so that the stage matches its text.
        let was_performing = self.run.motion().is_performing();
        self.await_recovery();
        for _ in 0..JUMP_MAX {
            self.follow_hurry();
            let goes_on = match self.run.playback.hurry {
                Some(hurry) => self.hurry_one_step(hurry.limit),
                None => {
                    !self.run.motion().is_quiet()
                        && was_performing == self.run.motion().is_performing()
                        && self.step_on()
                }
            };
            if !goes_on {
                break;
            }
        }
        self.run.pause();
        self.run.apply_completed_reads();
    }

    /// Seeks to an event and selects its message, or the message that caused it.
    fn inspect_event(&mut self, event: u32) {
        self.run.seek_to_event(event);
        let trace = self.run.document.history().whole_trace();
        let found = find(trace, event);
        let cause = found.and_then(|event| find(trace, event.cause?));
        let message = found.into_iter().chain(cause).find_map(TraceEvent::flight);
        if let Some(message) = message.map(|flight| flight.id.0) {
            self.run.selection.message = Some(message);
            self.run.overlays.why = None;
        }
    }

    /// Stops playback at the end of an inserted step. Also updates each client's cart to match the moment on screen.
    pub(in crate::app) fn follow_story(&mut self) {
        if self.run.playback.is_paused() {
            self.run.steps.until = None;
        } else if self.run.has_finished_step() {
            self.run.finish_step();
        }
        if self.run.has_scripted_carts() {
            self.run.steps.followed = None;
            return;
        }
        let run = self.run.document.history();
        let progress = Progress::of(run, run.world(), run.done().len());
        if self.run.steps.followed.replace(progress) != Some(progress) {
            self.run.editor.follow_values(self.run.document.history());
            self.run.follow_carts();
        }
    }
}

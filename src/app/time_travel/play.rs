//! Plays recorded history, advances the simulation at the live edge, and plays on after a command.

use super::bulk::Bulk;
use super::hurry;
use crate::app::document::Document;
use crate::app::document::Edit;
use crate::app::document::Playhead;
use crate::app::lectures::progress::Cues;
use crate::app::mode::Mode;
use crate::app::outbox::Outbox;
use crate::app::state::caches::Caches;
use crate::app::state::caches::Replaced;
use crate::app::state::editor::Editor;
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::playback::GAP_US_MAX;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::state::steps::Progress;
use crate::app::time_travel::motion::Motion;
use crate::app::{Playback, Speed, TimeMsg, Tone};
use crate::depiction::StageView;
use crate::lesson::LessonRun;
use crate::projection::Selection;
use crate::sim::command::Command;
use crate::sim::history::Cursor;
use crate::sim::history::History;
use crate::sim::story::Stop;
use crate::sim::trace::{TraceEvent, find};
use crate::sim::world::RECOVERY_MAX;
use crate::text::log;
use crate::text::page::shop as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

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
    pub document: &'a mut Document,
    pub mode: &'a mut Mode,
    pub editor: &'a mut Editor,
    pub selection: &'a mut Selection,
    pub playback: &'a mut PlaybackState,
    pub opening: &'a mut Option<Box<Opening>>,
    pub caches: &'a mut Caches,
    pub outbox: &'a mut Outbox,
}

impl RunPlayer<'_> {
    pub(in crate::app) fn playhead(&mut self) -> Playhead<'_> {
        Playhead { document: self.document, playback: self.playback }
    }

    pub(in crate::app) fn motion(&self) -> Motion<'_> {
        let Self { document, mode, selection, playback, caches, .. } = self;
        Motion { document, mode, selection, playback, cache: &caches.depiction }
    }

    /// Replaces the document with the run of a script, and pauses playback.
    pub(in crate::app) fn load_history(
        &mut self,
        header: Rc<Header>,
        history: History,
        time: SimTime,
    ) {
        *self.document = Document::of_script(header, history, time);
        self.playback.reset();
        (self.selection.message, self.selection.request) = (None, None);
        self.clear_caches(Replaced::Document);
    }

    /// Replaces the document with a lesson's `run`, and pauses playback.
    pub(in crate::app) fn load_run(&mut self, LessonRun { history, at, operations }: LessonRun) {
        self.load_history(Rc::clone(self.document.header()), history, at);
        if let Some(open) = self.mode.lesson_mut() {
            open.operations = operations;
        }
    }

    pub(in crate::app) fn clear_caches(&mut self, replaced: Replaced) {
        self.caches.clear(replaced);
        self.editor.waiting_put = None;
        self.editor.follow(self.document.history(), self.selection);
    }

    /// Copies the results of a lesson's completed reads into the clients' drafts. Does nothing while recorded history is
    /// being replayed.
    pub(in crate::app) fn apply_completed_reads(&mut self) {
        if self.playback.mode != Playback::Playing {
            self.editor.apply_completed_reads(self.document.world());
        }
    }

    pub(in crate::app) fn move_playhead(&mut self, msg: TimeMsg) {
        match msg {
            TimeMsg::Frame(passed_us) => _ = self.frame(passed_us),
            // Stepping event by event would take about three minutes.
            TimeMsg::Tick if self.mode.is_first_minute() => self.jump_to_end(),
            TimeMsg::Tick => self.tick(),
            TimeMsg::TogglePlay if self.playback.is_paused() => self.play(),
            TimeMsg::Play | TimeMsg::Cue => self.play(),
            TimeMsg::TogglePlay | TimeMsg::Pause => self.playback.pause(),
            TimeMsg::StepForward => self.step_forward(),
            TimeMsg::StepBack => self.step_back(),
            TimeMsg::JumpToStart => {
                self.playhead().stop_at(Stop { at: SimTime::ZERO, cursor: Cursor(0) })
            }
            TimeMsg::LetPass(length) => self.let_pass(length),
            TimeMsg::JumpToEnd => self.jump_to_end(),
            TimeMsg::SeekTo(time) => self.playhead().stop_at_time(time),
            TimeMsg::SeekToEvent(event) => self.playhead().stop_at_event(event),
            TimeMsg::InspectEvent(event) => _ = self.inspect_event(event),
            TimeMsg::Faster => self.playback.shift_speed(1),
            TimeMsg::Slower => self.playback.shift_speed(-1),
            TimeMsg::SetSpeed(speed) => self.playback.set_speed(speed),
        }
    }

    /// Advances playback by one frame. Returns true if the picture changed.
    pub(in crate::app) fn frame(&mut self, passed_us: u64) -> bool {
        if self.mode.is_between_cases() {
            return self.rest_between_cases(passed_us);
        }
        if self.playback.is_paused() {
            return false;
        }
        if let Some(until) = self.playback.fast_forward_end() {
            self.wait_on(until, OPENED_IN_A_FRAME);
            return true;
        }
        let speed = if self.mode.is_first_minute() { FIRST_MINUTE } else { self.playback.speed() };
        let mut left = self.playback.simulated_us(passed_us, speed);
        if self.skip_idle_wait(STEPS_MAX)
            || self.hurry_on(SimDuration::from_us(left * hurry::PACE), STEPS_MAX)
        {
            return true;
        }
        // At a thousand steps a second, rounding the time left after each would make the clock slow.
        let real_until = self
            .motion()
            .traffic_pace()
            .map(|pace| self.document.time() + SimDuration::from_us(left * pace));
        let kill = self.coming_kill().filter(|(at, _)| Some(*at) <= real_until);
        let real_until = kill.as_ref().map(|(at, _)| *at).or(real_until);
        for _ in 0..STEPS_MAX {
            self.follow_hurry();
            // Another cue can begin at the same instant.
            if self.playback.is_paused()
                || self.motion().has_finished_cue() && !self.document.history().is_at_edge()
            {
                break;
            }
            if self.motion().is_over()
                || self.motion().has_finished_cue()
                || self.pauses_for_delivery()
            {
                self.playback.mode = Playback::Paused;
                break;
            }
            let traffic_pace = self.motion().traffic_pace();
            if traffic_pace.is_some() != real_until.is_some() {
                // The next frame begins at the new pace.
                break;
            }
            let pace = traffic_pace.unwrap_or_else(|| self.pace());
            let until = real_until
                .unwrap_or_else(|| self.document.time() + SimDuration::from_us(left * pace));
            let Some(next) = self.motion().next_at().filter(|next| *next <= until) else {
                self.playhead().rest_until(until);
                break;
            };
            left -= next.since(self.document.time()).as_us().div_ceil(pace).min(left);
            if !self.step_on() {
                self.stop();
                break;
            }
        }
        if let Some((at, command)) = kill
            && self.document.time() == at
            && !self.playback.is_paused()
        {
            self.kill_at_random(command);
        }
        self.close_shop_if_full();
        self.apply_completed_reads();
        true
    }

    /// Returns the playback speed multiplier. It applies unless the shop (simulated background traffic) sets the speed.
    fn pace(&mut self) -> u64 {
        if let Some(pace) = self.motion().rounds_pace() {
            return pace;
        }
        if let Some(search) = self.motion().search() {
            return search.pace();
        }
        let world = self.document.world();
        match Bulk::of(world) {
            Some(bulk) => bulk.pace(),
            None if self.selection.view == StageView::History && !self.motion().is_waiting() => {
                let is_idle = world.clients().iter().all(|it| it.pending.is_empty());
                self.lesson_pace(if is_idle { WAITING } else { UNSEEN })
            }
            None => self.lesson_pace(if self.motion().is_waiting() { WAITING } else { 1 }),
        }
    }

    /// Jumps to the next event. Playback calls this instead of `frame` when the user prefers reduced motion.
    fn tick(&mut self) {
        if self.mode.is_between_cases() && !self.rest_between_cases(BEAT_US) {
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
        if self.motion().traffic_pace().is_some() || self.motion().rounds_pace().is_some() {
            // Traffic and gossip keep their pace.
            for _ in 0..BEAT_US / GAP_US_MAX {
                self.frame(GAP_US_MAX);
            }
            return;
        }
        let was_connecting = self.motion().is_connecting();
        if self.motion().is_quiet() || self.pauses_for_delivery() {
            self.playback.mode = Playback::Paused;
        } else if !self.step_on() {
            self.stop();
        }
        // Failed connections share one beat, as they share one caption.
        for _ in 0..STEPS_MAX {
            let goes_on =
                was_connecting && !self.playback.is_paused() && self.motion().is_connecting();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.follow_hurry();
        for _ in 1..Bulk::of(self.document.world()).map_or(0, |bulk| bulk.steps_a_beat()) {
            let goes_on = !self.playback.is_paused() && Bulk::of(self.document.world()).is_some();
            if !goes_on || !self.step_on() {
                break;
            }
        }
        self.apply_completed_reads();
    }

    fn pauses_for_delivery(&mut self) -> bool {
        let awaits_delivery = self.motion().awaits_delivery();
        self.playback.pauses_for_delivery(awaits_delivery)
    }

    /// Advances to the next event. Returns false if no events are left.
    pub(in crate::app) fn step_on(&mut self) -> bool {
        if self.motion().is_performing() {
            let Some(next) =
                self.mode.next_performed(self.document.history(), self.document.time())
            else {
                return false;
            };
            self.perform_until(Some(next));
            return true;
        }
        let first_event = self.document.world().trace_length();
        let stepped = self.playhead().step();
        if !self.playback.is_paused() {
            self.playback.mode = self.document.playing_mode();
            if self.mode.is_lesson() {
                self.hold_at_reply(first_event);
            }
        }
        stepped
    }

    /// Pauses, with a warning if the run has reached its size limit.
    pub(super) fn stop(&mut self) {
        self.playback.pause();
        if self.document.history().is_full() {
            self.outbox.notify(Tone::Warning, log::no_more_time());
        }
    }

    pub(in crate::app) fn play(&mut self) {
        self.playback.continue_in(self.document.playing_mode(), self.motion().awaits_delivery());
        self.await_recovery();
        if self.motion().is_over() {
            self.await_repair();
        }
    }

    pub(in crate::app) fn step_forward(&mut self) {
        self.playback.pause();
        self.step_on();
        self.apply_completed_reads();
    }

    pub(in crate::app) fn step_back(&mut self) {
        self.playback.pause();
        self.playhead().step_back();
    }

    pub(in crate::app) fn jump_to_end(&mut self) {
        self.playback.pause();
        if !self.document.history().is_at_edge() {
            return self.playhead().seek_to_edge();
        }
        // Stop when a lesson's script ends, even with messages in flight, so that the stage matches its text.
        let was_performing = self.motion().is_performing();
        self.await_recovery();
        for _ in 0..JUMP_MAX {
            self.follow_hurry();
            let goes_on = match self.playback.hurry {
                Some(hurry) => self.hurry_one_step(hurry.limit),
                None => {
                    !self.motion().is_quiet()
                        && was_performing == self.motion().is_performing()
                        && self.step_on()
                }
            };
            if !goes_on {
                break;
            }
        }
        self.playback.pause();
        self.apply_completed_reads();
    }

    /// Seeks to an event and selects its message, or the message that caused it. Returns false if it has neither.
    pub(in crate::app) fn inspect_event(&mut self, event: u32) -> bool {
        self.playhead().stop_at_event(event);
        let trace = self.document.history().whole_trace();
        let found = find(trace, event);
        let cause = found.and_then(|event| find(trace, event.cause?));
        let message = found.into_iter().chain(cause).find_map(TraceEvent::flight);
        self.selection.message = message.map(|flight| flight.id.0).or(self.selection.message);
        message.is_some()
    }

    /// Stops playback at the end of an inserted step. Also updates each client's cart to match the moment on screen.
    pub(in crate::app) fn follow_story(&mut self) {
        if self.playback.is_paused() {
            self.playback.until = None;
        } else if self.motion().has_finished_step() {
            self.playhead().finish_step();
        }
        if self.mode.has_scripted_carts(self.document.history()) {
            self.editor.followed = None;
            return;
        }
        let run = self.document.history();
        let progress = Progress::of(run, run.world(), run.done().len());
        if self.editor.followed.replace(progress) != Some(progress) {
            self.editor.follow_values(self.document.history());
            self.editor.follow_carts(self.document.history(), self.caches);
        }
    }

    /// Applies commands at the playhead and clears the redo stack. Returns false if a limit was reached.
    pub(in crate::app) fn apply_at_playhead(&mut self, commands: Vec<Command>) -> bool {
        // Acting on the current run cancels loading another.
        if self.stop_opening() {
            self.outbox.notify(Tone::Information, log::not_opened_after_all());
        }
        // Stay paused if the user paused mid-request. Resume if the run was idle, waiting for held messages
        // or stopped by a script.
        let is_quiet = self.document.world().is_quiet()
            || self.motion().awaits_delivery()
            || self.playback.is_holding();
        let stays_paused = self.playback.is_paused() && !is_quiet && !self.is_stopped_by_script();
        if !self.document.edit(Edit::Act(commands), self.outbox) {
            return false;
        }
        // That stop belongs to the future that this command has left.
        self.playback.until = None;
        self.mode.note_move();
        let mode = if stays_paused { Playback::Paused } else { Playback::Following };
        self.playback.continue_in(mode, false);
        self.outbox.notices.withdraw(Topic::Time);
        self.outbox.notices.withdraw(Topic::NewRun);
        if !stays_paused {
            self.await_recovery();
        }
        true
    }

    /// Returns true if a lecture scene or a lesson is holding the run here, and the user has no message selected. That
    /// includes a scene with traffic, and a puzzle just after an undo.
    fn is_stopped_by_script(&self) -> bool {
        // Under traffic the run is never idle, wherever the clicker has left it.
        let is_busy_demo = self.mode.is_demo() && self.motion().traffic_pace().is_some();
        // Undo pauses, but a puzzle's next move has to play.
        let is_after_undo = self.document.to_redo().is_some() && self.mode.is_in_puzzle();
        self.selection.message.is_none()
            && (is_busy_demo
                || is_after_undo
                || Cues::of(self.mode, self.document).is_at_demo_stop()
                || self.mode.is_at_step_end(self.document.history(), self.document.time()))
    }

    /// Cancels the run that is loading. Returns false if there was none.
    pub(in crate::app) fn stop_opening(&mut self) -> bool {
        self.outbox.notices.withdraw(Topic::Loading);
        self.opening.take().is_some()
    }

    /// Stops the shop's traffic when the run nears its size limit. That leaves room for the shoppers who are under way, and
    /// for a **Why?** explanation.
    pub(super) fn close_shop_if_full(&mut self) {
        if self.document.is_shop_open()
            && self.document.history().is_at_edge()
            && self.document.history().is_nearly_full()
        {
            self.apply_at_playhead(vec![Command::Traffic(None)]);
            self.outbox.notify(Tone::Warning, words::RUN_IS_FULL);
            self.outbox.remember();
        }
    }
}

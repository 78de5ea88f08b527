//! Fast-forwards through idle time while the cluster recovers from an outage, or until the next repair. A recovery is
//! part of the step that ended the outage. The time until a repair is a step of its own.

use super::play::JUMP_MAX;
use crate::app::lectures::progress::Cues;
use crate::app::state::hurry::{Goal, Hurry};
use crate::app::state::notices::Topic;
use crate::app::time_travel::play::RunPlayer;
use crate::app::{TimeMsg, Tone};
use crate::check::forecast::{Forecast, forecast, next_repair};
use crate::dynamo::policy::Knob;
use crate::sim::command::Command;
use crate::sim::world::RECOVERY_MAX;
use crate::text::log;
use crate::text::page::switched_off;
use crate::time::{SimDuration, SimTime};

/// The speed multiplier. At the default speed, it plays 20 simulated seconds in one real second.
pub(super) const PACE: u64 = 2_000;

impl RunPlayer<'_> {
    /// Returns true if playback may fast-forward while the cluster recovers from an outage. The workbench and most puzzles
    /// allow this once playback has reached the end of the run. A script doesn't, because it keeps its own timing.
    fn may_hurry(&self) -> bool {
        self.document.history().is_at_edge()
            && (!self.mode.is_lesson() || self.mode.waits_for_recovery())
            && !self.mode.is_first_minute()
            && !Cues::of(self.mode, self.document).has_cue_ahead()
            && self.document.world().may_wait_for_recovery()
    }

    /// Starts fast-forwarding if the cluster is recovering from an outage.
    pub(super) fn await_recovery(&mut self) {
        if let Some(since) = self.document.outage_ended(self.document.time())
            && self.may_hurry()
            && self.document.world().is_recovering(since, self.document.time())
        {
            let limit = since + RECOVERY_MAX;
            self.playback.hurry = Some(Hurry { goal: Goal::Recovery, since, limit });
        }
    }

    /// Keeps playback going until the nodes' suspicions have expired. A replay of the run's steps would also wait that long
    /// before its next step.
    fn await_trust(&mut self) {
        let world = self.document.world();
        let Some(since) = self.document.history().done().last().map(|it| it.at) else { return };
        let limit = since + RECOVERY_MAX;
        if self.document.time() < limit
            && world.next_lapse(self.document.time()).is_some()
            && world.is_quiet()
            && !self.mode.is_lesson()
            && !Cues::of(self.mode, self.document).is_scene_as_opened()
            && self.may_hurry()
        {
            self.playback.hurry = Some(Hurry { goal: Goal::Trust, since, limit });
        }
    }

    /// Skips the rest of the cluster's recovery from an outage, so that the next command's result doesn't depend on how
    /// soon the user gives it.
    pub(in crate::app) fn finish_recovery(&mut self) {
        self.await_recovery();
        self.hurry_on(RECOVERY_MAX, JUMP_MAX);
    }

    /// Adds a wait that ends with the second of the next repair. If none will come, pauses and says why.
    pub(super) fn await_repair(&mut self) {
        let world = self.document.world();
        let may_wait = self.may_hurry() && !self.mode.is_lesson();
        let coming = if may_wait { forecast(world) } else { Forecast::NoData };
        if let Forecast::Within(length) = coming {
            let now = self.document.time();
            let repair = next_repair(world, self.document.history().new_trace(), now + length);
            let seconds = repair.since(now).as_us().div_ceil(1_000_000).max(1);
            if self.apply_at_playhead(vec![Command::Wait(SimDuration::from_s(seconds))]) {
                self.outbox.remember();
            } else {
                self.playback.pause();
            }
            return;
        }
        self.playback.pause();
        let is_unrepaired = matches!(coming, Forecast::OnlyByRead | Forecast::Never);
        match self.document.switch_on(Knob::AntiEntropy) {
            Some(switch) if is_unrepaired => {
                self.notify_of_time(switched_off::no_repair(self.document.header().preset));
                let messages = vec![switch.into(), TimeMsg::Play.into()];
                self.outbox.notices.add_button(switched_off::SWITCH_ON, messages);
            }
            _ => self.notify_of_time(log::no_repair(coming)),
        }
    }

    /// Fast-forwards by up to `length` of simulated time, and stops early if there's something to watch, such as a waiting
    /// client. Returns false if it didn't fast-forward, and playback should go on at its usual pace.
    pub(super) fn hurry_on(&mut self, length: SimDuration, steps_max: u32) -> bool {
        if self.playback.hurry.is_none() || self.motion().has_something_to_watch() {
            return false;
        }
        let until = self.document.time() + length;
        for _ in 0..steps_max {
            self.follow_hurry();
            if self.playback.hurry.is_none() || self.motion().has_something_to_watch() {
                break;
            }
            if self.document.time() >= until || !self.hurry_one_step(until) {
                break;
            }
        }
        self.apply_completed_reads();
        true
    }

    /// Advances to the next event or to the next moment when a suspicion expires, but not past `until`. Returns false if
    /// the run has reached its size limit.
    pub(super) fn hurry_one_step(&mut self, until: SimTime) -> bool {
        let limit = self.playback.hurry.map_or(until, |hurry| hurry.limit.min(until));
        let trial = self.document.world().next_trial(self.document.time());
        let stop = trial.map_or(limit, |trial| trial.min(limit));
        if self.motion().next_at().is_none_or(|next| next > stop) {
            self.playhead().rest_until(stop);
        } else if !self.step_on() {
            self.stop();
            return false;
        }
        true
    }

    /// Ends the fast-forward once it reaches its goal or its time limit, and says how much time has passed.
    pub(super) fn follow_hurry(&mut self) {
        let Some(Hurry { goal, since, limit }) = self.playback.hurry else {
            return self.await_trust();
        };
        let world = self.document.world();
        let passed = self.document.time().since(since);
        let text = match goal {
            Goal::Recovery if !world.is_recovering(since, self.document.time()) => {
                log::recovered_after(passed)
            }
            Goal::Recovery if self.document.time() >= limit => log::not_recovered_after(passed),
            Goal::Recovery => return,
            Goal::Trust => {
                let is_over = self.document.time() >= limit
                    || world.next_lapse(self.document.time()).is_none();
                self.playback.hurry.take_if(|_| is_over);
                return;
            }
        };
        self.playback.hurry = None;
        if self.document.time() >= limit {
            self.playback.hold();
        }
        // A lesson's stage is small, and the notice would cover the node for the next move.
        if !self.mode.is_lesson() {
            self.outbox.notices.show_passed_time(text.into());
        }
    }

    fn notify_of_time(&mut self, text: String) {
        self.outbox.notices.show_about(Topic::Time, Tone::Information, text.into());
    }
}

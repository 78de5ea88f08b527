//! Fast-forwards time so that hints and grace periods expire and anti-entropy runs.

use crate::app::actions::commands::Commander;
use crate::app::time_travel::play::RunPlayer;
use crate::sim::command::Command;
use crate::time::{SimDuration, SimTime};

/// The most simulation steps of a wait that run in one go. A wait with random message loss or traffic can need more, and
/// then continues in later frames.
const AT_ONCE: u64 = 50_000;

impl Commander<'_> {
    /// Lets `length` of simulated time pass, starting at the playhead. Returns true if the run changed.
    pub(in crate::app) fn wait(&mut self, length: SimDuration) -> bool {
        if !self.act(Command::Wait(length)) {
            return false;
        }
        if self.player().playhead().finish_step() {
            return true;
        }
        let until = self.document.world().now() + length;
        self.playback.fast_forward(until);
        self.player().wait_on(until, AT_ONCE);
        true
    }
}

impl RunPlayer<'_> {
    /// Skips the animation for the idle part of a wait or of an inserted step. Runs at most `steps_max` simulation steps,
    /// and returns true if it ran any.
    pub(super) fn skip_idle_wait(&mut self, steps_max: u32) -> bool {
        let before = self.document.history().cursor();
        for _ in 0..steps_max {
            let is_in_gap = self.playback.until.is_some() && !self.motion().shows_loss();
            let is_idle = (is_in_gap || self.document.world().wait_end().is_some())
                && !self.motion().has_something_to_watch();
            if !is_idle
                || self.playback.is_paused()
                || self.motion().has_finished_cue()
                || !self.step_on()
            {
                break;
            }
        }
        self.document.history().cursor() != before
    }

    /// Starts fast-forwarding by `length` over the next frames.
    pub(in crate::app) fn let_pass(&mut self, length: SimDuration) {
        self.playback.fast_forward(self.document.time() + length);
    }

    /// Advances toward `until` by at most `steps_max` steps.
    pub(in crate::app) fn wait_on(&mut self, until: SimTime, steps_max: u64) {
        for _ in 0..steps_max {
            if self.motion().next_at().is_none_or(|next| next > until) {
                self.playhead().rest_until(until);
                self.playback.pause();
                break;
            }
            if !self.step_on() {
                self.stop();
                break;
            }
        }
        self.apply_completed_reads();
    }
}

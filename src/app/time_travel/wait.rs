//! Fast-forwards time so that hints and grace periods expire and anti-entropy runs.

use crate::app::model::Model;
use crate::time::{SimDuration, SimTime};

impl Model {
    /// Starts fast-forwarding by `length` over the next frames.
    pub(in crate::app) fn let_pass(&mut self, length: SimDuration) {
        self.playback.fast_forward(self.time + length);
    }

    /// Advances toward `until` by at most `steps_max` steps.
    pub(in crate::app) fn wait_on(&mut self, until: SimTime, steps_max: u64) {
        for _ in 0..steps_max {
            if self.next_at().is_none_or(|next| next > until) {
                self.time = self.time.max(until);
                self.pause();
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

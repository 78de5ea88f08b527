//! Time that passes while nobody does anything: hints end, graces run out, replicas compare.

use crate::app::Playback;
use crate::app::model::Model;
use crate::time::{SimDuration, SimTime};

impl Model {
    /// So much time passes from the playhead on, over the next frames.
    pub(in crate::app) fn let_pass(&mut self, length: SimDuration) {
        self.playback = Playback::Playing;
        self.waits_until = Some(self.time + length);
    }

    /// On towards the end of the wait, by at most so many steps.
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
        self.adopt_readings();
    }
}

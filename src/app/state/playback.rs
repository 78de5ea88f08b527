//! Whether and how fast time runs. `time_travel/play.rs` moves the playhead accordingly.

use super::hurry::Hurry;
use crate::app::lessons::state::Pace;
use crate::app::visit::Visit;
use crate::app::{Playback, Speed};
use crate::checked::narrow;
use crate::sim::story::Stop;
use crate::time::SimTime;

/// Caps the time between frames so that playback doesn't jump after the tab was in the background.
pub(in crate::app) const GAP_US_MAX: u64 = 100_000;

#[derive(Debug)]
pub(in crate::app) struct PlaybackState {
    pub mode: Playback,
    speed: Speed,
    /// Simulated time left over from the last frame, in millionths of a microsecond.
    carry: u64,
    /// Whether playback continues even though every message in the network is held.
    ignores_held: bool,
    fast_forward_end: Option<SimTime>,
    pub hurry: Option<Hurry>,
    /// Whether playback paused by itself with messages in flight, so that the next action resumes it.
    is_holding: bool,
    /// The point at which a newly inserted step ends. `None` unless such a step is playing.
    pub until: Option<Stop>,
    pub pace: Pace,
    pub visit: Option<Box<Visit>>,
}

impl Default for PlaybackState {
    fn default() -> Self {
        Self {
            mode: Playback::Paused,
            speed: Speed::COMMON,
            carry: 0,
            ignores_held: false,
            fast_forward_end: None,
            hurry: None,
            is_holding: false,
            until: None,
            pace: Pace::default(),
            visit: None,
        }
    }
}

impl PlaybackState {
    pub fn is_paused(&self) -> bool {
        self.mode == Playback::Paused
    }

    pub fn speed(&self) -> Speed {
        self.speed
    }

    pub fn fast_forward_end(&self) -> Option<SimTime> {
        self.fast_forward_end
    }

    /// Sets the speed, clamped to the maximum.
    pub fn set_speed(&mut self, speed: Speed) {
        let fastest = narrow(Speed::GEARS_HUNDREDTHS.len() - 1);
        self.speed = Speed(speed.0.min(fastest));
    }

    /// Moves the speed `gears` places along the list of playback speeds: faster if positive, slower if negative.
    pub fn shift_speed(&mut self, gears: i8) {
        self.set_speed(Speed(self.speed.0.saturating_add_signed(gears)));
    }

    /// Ends any fast-forward or temporary speed-up, and continues in `mode`. With `ignores_held`, playback doesn't wait for
    /// messages that are currently held back.
    pub fn continue_in(&mut self, mode: Playback, ignores_held: bool) {
        (self.mode, self.ignores_held) = (mode, ignores_held);
        (self.fast_forward_end, self.hurry, self.is_holding) = (None, None, false);
    }

    pub fn pause(&mut self) {
        let is_holding = self.is_holding;
        self.continue_in(Playback::Paused, self.ignores_held);
        self.is_holding = is_holding;
    }

    /// Pauses playback until the user's next action resumes it.
    pub fn hold(&mut self) {
        self.pause();
        self.is_holding = true;
    }

    pub fn is_holding(&self) -> bool {
        self.is_holding
    }

    /// Pauses and forgets everything but the speed, for another run.
    pub fn reset(&mut self) {
        self.continue_in(Playback::Paused, false);
        (self.carry, self.until) = (0, None);
    }

    /// Starts fast-forwarding to `end` over the next frames.
    pub fn fast_forward(&mut self, end: SimTime) {
        self.continue_in(Playback::Playing, self.ignores_held);
        self.fast_forward_end = Some(end);
    }

    /// Converts a frame's real time to simulated microseconds, and keeps the fraction for the next frame.
    pub fn simulated_us(&mut self, real_us: u64, speed: Speed) -> u64 {
        self.carry += real_us.min(GAP_US_MAX) * speed.us_a_second();
        let whole = self.carry / 1_000_000;
        self.carry %= 1_000_000;
        whole
    }

    /// Returns true if playback should wait for the user to deliver a held message. `awaits_delivery` says whether such a
    /// message is waiting. Pressing Play overrides the wait until the next call in which `awaits_delivery` is false.
    pub fn pauses_for_delivery(&mut self, awaits_delivery: bool) -> bool {
        self.ignores_held &= awaits_delivery;
        awaits_delivery && !self.ignores_held
    }
}

//! Playback state and speed. The simulator never sees them, so speed can't affect a result.

/// A playback speed, as an index into `GEARS_HUNDREDTHS`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(pub u8);

impl Speed {
    /// The available speeds as percentages of the default, from 0.1x to 64x.
    pub const GEARS_HUNDREDTHS: [u32; 11] =
        [10, 25, 50, 100, 200, 400, 800, 1600, 3200, 4800, 6400];
    /// The default speed: a 10 ms hop takes one second on screen.
    pub const COMMON: Self = Self(3);
    /// Simulated microseconds per real second at the default speed.
    pub const COMMON_US_A_SECOND: u64 = 10_000;

    /// Returns the simulated microseconds per real second.
    pub fn us_a_second(self) -> u64 {
        let gear = usize::from(self.0).min(Self::GEARS_HUNDREDTHS.len() - 1);
        Self::COMMON_US_A_SECOND * u64::from(Self::GEARS_HUNDREDTHS[gear]) / 100
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Playback {
    Paused,
    /// Replaying recorded history.
    Playing,
    /// Playback has caught up with the simulation, and simulates new events as it goes.
    Following,
}

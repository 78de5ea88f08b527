//! Messages that move through time and between branches.

use crate::app::Speed;
use crate::time::{SimDuration, SimTime};

/// A playback or seek action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeMsg {
    /// Real time since the previous frame, in microseconds.
    Frame(u64),
    /// Advances playback to the next event without animation. It's sent instead of `Frame` when the user prefers reduced
    /// motion.
    Tick,
    TogglePlay,
    /// Plays from the moment on screen. At the end of what has been simulated, it goes on simulating.
    Play,
    /// Plays the next part (cue) of a lecture's prepared run, or skips to the end of the part that's playing.
    Cue,
    Pause,
    StepForward,
    StepBack,
    JumpToStart,
    /// Fast-forwards by this duration.
    LetPass(SimDuration),
    /// Jumps to the latest moment simulated so far. If already there, runs until idle.
    JumpToEnd,
    SeekTo(SimTime),
    /// Seeks to just after this trace event.
    SeekToEvent(u32),
    /// Seeks like `SeekToEvent`, then selects the event's message or the message that caused it.
    InspectEvent(u32),
    Faster,
    Slower,
    SetSpeed(Speed),
}

/// Waits for this long, as a step of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct WaitMsg(pub SimDuration);

/// An undo, redo or branch action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    /// Undoes the last command before the moment on screen.
    Undo,
    Redo,
    /// Shows this branch at the latest moment simulated so far.
    Switch(u32),
    Rename(u32, String),
    Delete(u32),
}

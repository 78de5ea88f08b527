//! Playback, waiting, undo and branches, and the timeline's window.

pub(super) mod branches;
mod bulk;
mod hurry;
mod overlay;
pub(super) mod play;
mod rounds;
mod wait;
mod window;

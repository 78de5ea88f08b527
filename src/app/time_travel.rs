//! Playback, waiting, undo and branches, and the timeline's window.

mod announcement;
pub(super) mod branches;
mod bulk;
mod dead_nodes;
mod hurry;
mod overlay;
pub(super) mod play;
mod rounds;
mod wait;
mod window;

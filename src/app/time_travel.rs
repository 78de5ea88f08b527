//! Playback, waiting, undo and branches, and the timeline's window.

mod announcement;
mod branches;
mod bulk;
mod dead_nodes;
mod hurry;
pub(super) mod naming;
mod overlay;
pub(super) mod play;
mod rounds;
mod wait;
mod window;

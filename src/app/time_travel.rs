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
pub(super) mod travel;
mod wait;
mod window;

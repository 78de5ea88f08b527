//! Playback, waiting, undo and branches, and the timeline's window.

pub(super) mod announcement;
pub(super) mod branches;
mod bulk;
mod dead_nodes;
mod hurry;
mod kills;
pub(super) mod motion;
pub(super) mod naming;
pub(super) mod overlay;
pub(super) mod play;
mod rounds;
pub(super) mod travel;
mod wait;
pub(super) mod window;

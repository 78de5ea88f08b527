//! Plays a teacher's lecture. Each part has its own link, so a reload stays in it.
//!
//! A part is a lesson or a *demo*: a prepared run that waits for the lecturer before each cue. The page, links
//! and files call a demo a "scene".

mod cues;
pub(super) mod demo;
pub(crate) mod notes;
mod one_part;
pub(crate) mod plan;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod poster;
pub(super) mod progress;
pub(super) mod screens;
pub(super) mod state;
pub(super) mod stored;
mod what_if;

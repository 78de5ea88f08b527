//! Data types stored in the model and in an open run.

pub(super) mod caches;
pub(super) mod editor;
pub(super) mod export;
pub(super) mod first_minute;
pub(super) mod header;
pub(super) mod hurry;
pub(super) mod load;
pub(super) mod notices;
pub(super) mod other_system;
pub(super) mod panel;
pub(super) mod playback;
pub(super) mod put;
pub(super) mod run;
pub(super) mod side_by_side;
pub(super) mod snapshot;
pub(super) mod steps;
pub(super) mod story_text;
pub(super) mod timeline;
pub(super) mod why;

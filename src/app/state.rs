//! The values that the model holds. Nothing here knows the model.

pub(super) mod first_minute;
pub(super) mod header;
pub(super) mod lecture;
pub(super) mod panel;
pub(super) mod run;
pub(super) mod snapshot;

//! Forms that are filled in but not applied yet.

pub(super) mod cluster;
pub(super) mod link;
pub(super) mod partition;

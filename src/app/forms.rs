//! Form state that hasn't been submitted yet.

pub(super) mod clocks;
pub(super) mod cluster;
pub(super) mod link;
pub(super) mod list;
pub(super) mod partition;
pub(super) mod ring;

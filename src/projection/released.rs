//! Fills in the scene fields that remain in the public API although the page no longer draws them. Only native builds
//! have them.

pub(super) mod tree;
mod version_graph;

//! Fills in the released parts of a scene that the page no longer draws. Only native builds have them.

pub(super) mod tree;
mod version_graph;

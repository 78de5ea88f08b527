//! Builds clusters of different sizes the same way the settings form does.

use crate::app::{ClusterDraft, FileMsg};

/// Returns the message that starts a new run with `count` nodes and otherwise the same settings.
pub fn of_nodes(count: u16) -> FileMsg {
    FileMsg::BuildCluster(ClusterDraft { nodes: count.to_string(), ..ClusterDraft::default() })
}

//! Clusters of other sizes, built as the page's form builds them.

use quorumscope::app::{ClusterDraft, FileMsg};

/// Returns the message that starts a new run with `count` nodes and otherwise the same settings.
pub fn of_nodes(count: u16) -> FileMsg {
    FileMsg::BuildCluster(ClusterDraft { nodes: count.to_string(), ..ClusterDraft::default() })
}

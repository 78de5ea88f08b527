//! How far the first minute has come.

use crate::app::state::run::Shelved;
use crate::dynamo::ids::NodeId;
use crate::scene::Beat;

/// The story while it runs.
#[derive(Debug)]
pub(in crate::app) struct FirstMinute {
    pub beat: Beat,
    /// The nodes that keep the cart.
    pub replicas: Vec<NodeId>,
    /// The node that the visitor pressed last.
    pub pressed: Option<NodeId>,
    pub stand_in: Option<NodeId>,
    /// The workbench as it was before.
    pub before: Box<Shelved>,
    pub is_replay: bool,
}

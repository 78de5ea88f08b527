//! The state of the first-minute story.

use crate::app::state::run::Shelved;
use crate::dynamo::ids::NodeId;
use crate::scene::Beat;

#[derive(Debug)]
pub(in crate::app) struct FirstMinute {
    pub beat: Beat,
    /// The cart's replicas.
    pub replicas: Vec<NodeId>,
    /// The node that the visitor pressed last.
    pub pressed: Option<NodeId>,
    pub stand_in: Option<NodeId>,
    /// The workbench as it was before.
    pub before: Box<Shelved>,
    pub is_replay: bool,
}

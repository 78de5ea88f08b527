//! The state of the first-minute intro.

use crate::app::open_run::OpenRun;
use crate::depiction::Beat;
use crate::dynamo::ids::NodeId;

#[derive(Debug)]
pub(in crate::app) struct FirstMinute {
    pub beat: Beat,
    /// The replicas that hold the cart.
    pub replicas: Vec<NodeId>,
    /// The most recently clicked node.
    pub pressed: Option<NodeId>,
    pub stand_in: Option<NodeId>,
    /// The user's run from before the first-minute intro began.
    pub before: Box<OpenRun>,
    pub is_replay: bool,
}

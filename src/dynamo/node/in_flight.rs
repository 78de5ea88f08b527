//! The coordinator's state for a request in flight.

use crate::dynamo::ids::NodeId;
use crate::dynamo::membership::MembershipView;
use crate::dynamo::message::{ClientRequest, Part};
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::get::{GetQuorum, Repair};
use crate::dynamo::quorum::level::{Needed, Required, Shortfall};
use crate::dynamo::quorum::put::{AskedReplica, PutQuorum};
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestInFlight {
    pub request: Rc<ClientRequest>,
    pub part: Part,
    pub coordination: Coordination,
    /// Whether the reply has been sent to the client.
    pub replied: bool,
    pub deadline: SimTime,
    /// The membership view that the coordinator used to choose replicas. All replies must be counted against the same ring,
    /// or one copy could count twice: on the key's old owner and on its new one.
    pub view: Rc<MembershipView>,
}

/// Returns the quorum for one phase of a request. A delete may read before and after it writes, and those reads ignore any
/// write quorum that the request specifies.
pub(super) fn required_of(request: &ClientRequest, part: Part, policy: &Policy) -> Required {
    let quorum = request.counts_by(policy);
    match part {
        Part::Request | Part::Writes => request.required(policy),
        Part::ReadsFirst => Required::of_read(Needed::default(), quorum),
        Part::ReadsBack => Required::number(quorum.n),
    }
}

/// The quorum state of a read or a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coordination {
    Put {
        put: PutQuorum,
        record: Rc<Record>,
    },
    Get {
        get: GetQuorum,
        /// The blocking repair that the reply waits for.
        repairing: Option<Repairing>,
    },
}

/// A blocking read repair. The reply waits until enough replicas hold the result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repairing {
    /// The result of the read.
    pub record: Rc<Record>,
    /// The number of contacted replicas that hold the read's result.
    pub current: u8,
    /// Unacknowledged repairs.
    pub open: Vec<Repair>,
    /// When the latest repair was sent.
    pub sent_at: SimTime,
    /// The replicas that hold the read's result. Only tracked in a cluster with data centers.
    pub(crate) holders: Vec<NodeId>,
}

impl RequestInFlight {
    /// Returns the quorum for the current phase.
    pub fn required(&self, policy: &Policy) -> Required {
        required_of(&self.request, self.part, policy)
    }

    /// Returns true if a replica has neither answered nor timed out.
    pub fn awaits_replicas(&self) -> bool {
        match &self.coordination {
            Coordination::Put { put, .. } => put.is_waiting(),
            Coordination::Get { get, .. } => get.is_waiting(),
        }
    }

    /// Returns the number of replies required and the number counted so far. During a blocking repair, only
    /// up-to-date replicas count.
    pub fn progress(&self) -> (u8, u8) {
        match &self.coordination {
            Coordination::Put { put, .. } => (put.needed(), put.filled()),
            Coordination::Get { get, repairing: Some(repairing) } => {
                (get.needed(), repairing.current)
            }
            Coordination::Get { get, repairing: None } => (get.needed(), get.filled()),
        }
    }

    pub fn shortfall(&self) -> Shortfall {
        match &self.coordination {
            Coordination::Put { put, .. } => put.shortfall(),
            Coordination::Get { get, repairing: None } => get.shortfall(),
            Coordination::Get { get, repairing: Some(repairing) } => {
                let mut holders = repairing.holders.iter().copied();
                let short = get.by_center().and_then(|each| each.shortfall(&mut holders));
                short.unwrap_or(Shortfall::Answers)
            }
        }
    }

    /// Returns the contacted replicas and their states.
    pub fn asked(&self) -> &[AskedReplica] {
        match &self.coordination {
            Coordination::Put { put, .. } => put.asked(),
            Coordination::Get { get, .. } => get.asked(),
        }
    }
}

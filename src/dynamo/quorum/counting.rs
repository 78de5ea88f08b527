//! How one request counts its answers, in a cluster with several data centers.

use super::level::Level;
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::ClientRequest;
use crate::dynamo::policy::{Policy, Quorum};

/// A consistency level with what's needed to count answers for it: the quorum, and the coordinator's data center `local`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Counting {
    pub level: Level,
    pub local: CenterId,
    pub quorum: Quorum,
}

impl Counting {
    /// The consistency levels on offer in a cluster with several data centers, weakest first.
    pub const LEVELS: [Level; 5] =
        [Level::LocalOne, Level::LocalQuorum, Level::Quorum, Level::EachQuorum, Level::All];

    /// Works out how a request counts its answers, or returns `None` without data centers. The local data center is
    /// that of `at`: the coordinator, or the client if there is none.
    pub fn of(
        centers: Option<&DataCenters>,
        request: &ClientRequest,
        policy: &Policy,
        at: Endpoint,
    ) -> Option<Self> {
        let local = centers?.center_of(at);
        Some(Self { level: request.level(policy), local, quorum: request.counts_by(policy) })
    }

    /// Returns the number of answers needed in all.
    pub fn total(self) -> u8 {
        self.quorum.at(self.local).count(self.level)
    }

    /// Returns the answers needed from one data center, or `None` if any replica counts.
    pub fn needed_in(self, center: CenterId) -> Option<u8> {
        Some(self.quorum.at(self.local).centers.needed(self.level)?[usize::from(center)])
    }

    pub const fn is_local(self) -> bool {
        self.level.is_local()
    }
}

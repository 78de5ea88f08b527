//! Says which regions vote in Paxos. R and W don't decide that, although the page shows them next to it.

use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::policy::SerialConsistency;
use crate::sim::world::World;
use crate::text::log::conditions as words;

/// Describes which of several data centers vote on a transaction.
pub(super) fn voters(all: &DataCenters, only: Option<CenterId>) -> String {
    words::voters(all.centers.len(), only.map(|center| all.name(center)))
}

/// Says which data centers would vote in a Paxos transaction if the node or client `at` began one now.
pub(super) fn next_voters(world: &World, at: Endpoint) -> Option<String> {
    let is_local = world.cluster().policy.serial_consistency == SerialConsistency::LocalSerial;
    let all = world.several_centers()?;
    Some(voters(all, if is_local { Some(all.center_of(at)) } else { None }))
}

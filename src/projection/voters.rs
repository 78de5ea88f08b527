//! Says which regions vote in Paxos. R and W don't decide that, although the page shows them next to it.

use crate::dynamo::data_centers::CenterId;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::policy::SerialConsistency;
use crate::sim::names::Names;
use crate::sim::world::World;
use crate::text::log::conditions as words;

/// Describes which data centers vote on a transaction. Returns `None` unless the cluster has several.
pub(super) fn voters(names: &Names, only: Option<CenterId>) -> Option<String> {
    let all = names.several_centers()?;
    Some(words::voters(all.centers.len(), only.map(|center| all.name(center))))
}

/// Says which data centers would vote in a Paxos transaction if the node or client `at` began one now.
pub(super) fn next_voters(world: &World, at: Endpoint) -> Option<String> {
    let is_local = world.cluster().policy.serial_consistency == SerialConsistency::LocalSerial;
    let center = world.names().several_centers()?.center_of(at);
    voters(world.names(), is_local.then_some(center))
}

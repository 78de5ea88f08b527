//! Compiles the capacities of the cluster and of single nodes.

use super::scope::Scope;
use crate::scenario::format::{Cluster, NodeCapacity};
use crate::scenario::place::Place;
use crate::sim::command::Command;

pub(super) const NEEDS_NETWORK: &str = "jobs take time, and a manual network has none; remove \
    \"network\": \"manual\" or the capacity";

/// Returns true if these settings limit the nodes' capacity.
pub(super) fn is_limited(cluster: &Cluster) -> bool {
    cluster.capacity.is_some_and(|given| given.0.is_some())
}

pub(super) fn of_node(scope: &mut Scope<'_>, given: &NodeCapacity, place: &Place<'_>) -> Command {
    let per_second = given.per_second.per_second();
    if scope.is_manual && per_second.is_some() {
        scope.cluster_error(place, NEEDS_NETWORK);
    }
    Command::Capacity(scope.node(&given.node, &place.field("node")), per_second)
}

//! Compiles network settings.

use super::scope::Scope;
use crate::dynamo::data_centers::DataCenters;
use crate::limits::RUN_US_MAX;
use crate::scenario::error::Problems;
use crate::scenario::format::{self, Conditions, Exponential};
use crate::scenario::place::Place;
use crate::sim::command::Command;
use crate::sim::latency::Latency;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Network;
use crate::time::SimDuration;

const NETWORK: Place<'_> = Place::Root.field("network");

/// The default one-way latency between data centers, about that across a continent or the Atlantic.
const REMOTE: Latency = Latency::Uniform(SimDuration::from_ms(40), SimDuration::from_ms(50));

/// Compiles the file's network. Returns `None` for a manual network.
pub(super) fn network(
    given: Option<&format::Network>,
    centers: Option<&DataCenters>,
    problems: &mut Problems,
) -> Option<Network> {
    let default = Conditions::default();
    let given = match given {
        Some(format::Network::Manual(_)) => return None,
        Some(format::Network::Conditions(conditions)) => conditions,
        None => &default,
    };
    let mut network = NetworkPreset::Calm.network();
    take(given, &mut network, &NETWORK, problems);
    let remote = remote_latency(given, centers, &NETWORK, problems);
    network.remote_latency =
        if remote.is_none() && has_distance(centers) { Some(REMOTE) } else { remote };
    if given.client_latency.is_none() {
        network.client_latency = network.latency.clone();
    }
    Some(network)
}

/// Compiles a `network` step. Omitted fields keep their values.
pub(super) fn change(
    scope: &mut Scope<'_>,
    given: &Conditions,
    place: &Place<'_>,
) -> Option<Command> {
    let Some(mut network) = scope.network.clone() else {
        scope.cluster_error(
            place,
            "a manual network has no latency, loss or duplication; remove this step",
        );
        return None;
    };
    if *given == Conditions::default() {
        let sentence = "this step changes nothing; set latency, client_latency, loss or duplicate";
        scope.error(place, sentence);
    }
    take(given, &mut network, place, scope.problems);
    // An omitted value stays out of the command, so that a saved run replays the same command.
    network.remote_latency =
        remote_latency(given, scope.data_centers.as_deref(), place, scope.problems);
    scope.network = Some(network.clone());
    Some(Command::Network(Box::new(network)))
}

fn has_distance(centers: Option<&DataCenters>) -> bool {
    centers.and_then(DataCenters::several).is_some()
}

fn remote_latency(
    given: &Conditions,
    centers: Option<&DataCenters>,
    place: &Place<'_>,
    problems: &mut Problems,
) -> Option<Latency> {
    let place = &place.field("remote_latency");
    let remote = latency(given.remote_latency.as_ref()?, place, problems);
    if !has_distance(centers) {
        problems
            .warn(place, "this has no effect without two or more \"data_centers\" in \"cluster\"");
        return None;
    }
    Some(remote)
}

/// Copies the given fields into `network`, except the latency between data centers.
fn take(given: &Conditions, network: &mut Network, place: &Place<'_>, problems: &mut Problems) {
    if let Some(distribution) = &given.latency {
        network.latency = latency(distribution, &place.field("latency"), problems);
    }
    if let Some(distribution) = &given.client_latency {
        network.client_latency = latency(distribution, &place.field("client_latency"), problems);
    }
    network.loss = given.loss.unwrap_or(network.loss);
    network.duplicate = given.duplicate.unwrap_or(network.duplicate);
}

pub(super) fn latency(
    given: &format::Latency,
    place: &Place<'_>,
    problems: &mut Problems,
) -> Latency {
    let distribution = match given {
        format::Latency::Fixed(delay) => Latency::Fixed(*delay),
        format::Latency::Uniform(low, high) => {
            if low > high {
                problems.error(place, "the minimum is greater than the maximum; swap them");
            }
            Latency::Uniform(*low.min(high), *high)
        }
        format::Latency::Exponential(Exponential { min, mean }) => {
            if min > mean {
                problems.error(place, "the mean cannot be below the minimum");
            }
            Latency::Exponential { min: *min.min(mean), mean: *mean }
        }
        format::Latency::Table(rows) => {
            if rows.iter().all(|(_, weight)| *weight == 0) {
                problems.error(place, "at least one row needs a weight above zero");
            }
            Latency::Table(rows.iter().copied().collect())
        }
    };
    let longest = match &distribution {
        Latency::Fixed(delay) | Latency::Uniform(_, delay) => *delay,
        Latency::Exponential { mean, .. } => *mean,
        Latency::Table(table) => table.longest(),
    };
    if longest.as_us() > RUN_US_MAX {
        problems
            .error(place, "this latency exceeds the maximum length of a run; use a shorter one");
    }
    distribution
}

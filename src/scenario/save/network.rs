//! Converts network settings for serialization.

use crate::checked::saturate;
use crate::scenario::format::{self, Conditions, Exponential};
use crate::sim::latency::Latency;
use crate::sim::setup::Network;

/// Converts network settings to their file form. It writes every field, so that the step doesn't depend on earlier
/// settings.
pub(in crate::scenario) fn network(network: &Network) -> Conditions {
    Conditions {
        latency: Some(latency(&network.latency)),
        client_latency: Some(latency(&network.client_latency)),
        remote_latency: network.remote_latency.as_ref().map(latency),
        loss: Some(network.loss),
        duplicate: Some(network.duplicate),
    }
}

pub(super) fn latency(distribution: &Latency) -> format::Latency {
    match distribution {
        Latency::Fixed(delay) => format::Latency::Fixed(*delay),
        Latency::Uniform(low, high) => format::Latency::Uniform(*low, *high),
        Latency::Exponential { min, mean } => {
            format::Latency::Exponential(Exponential { min: *min, mean: *mean })
        }
        Latency::Table(table) => {
            let weight = |weight: u64| saturate::<u32>(weight);
            let rows = table.rows().map(|(delay, share)| (delay, weight(share)));
            format::Latency::Table(rows.collect())
        }
    }
}

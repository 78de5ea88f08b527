//! Builds the clusters that "How far does it scale?" measures: a run's system and a rival, in each size.

use super::compiled::Scenario;
use super::format::{Cluster, Nodes, RingRange};
use super::setup_edit::{NewCluster, SetupEdit};
use crate::check::scale::{Candidate, SIZES, Scaling};
use crate::dynamo::capacity::WATCHABLE;
use crate::dynamo::policy::{Policy, System, Topology};

const MANUAL: &str = "Shoppers need a network that delivers by itself, and this one is manual.";
const DATA_CENTERS: &str =
    "A cluster with racks or data centers has no one way to grow. Measure a plain ring instead.";

#[derive(Debug)]
pub(crate) struct ScalePlan {
    /// The presets of the two systems being compared, with the run's own first. The other is a single-leader system, or a
    /// ring if the run already has a single leader.
    pub presets: [&'static str; 2],
    /// How many jobs each node can serve in a second.
    pub capacity: u32,
    /// The clusters to measure, as scenarios without steps: the first system in each of [`SIZES`], and then the second.
    clusters: Vec<Scenario>,
}

impl ScalePlan {
    /// Plans the clusters to measure for `scenario` under `policy`. A policy without a capacity gets a small one.
    ///
    /// # Errors
    /// Returns a sentence if the cluster can't be built in other sizes.
    pub(crate) fn new(scenario: &Scenario, policy: &Policy) -> Result<Self, String> {
        if scenario.setup.network.is_none() {
            return Err(MANUAL.to_owned());
        } else if scenario.setup.data_centers.is_some() {
            return Err(DATA_CENTERS.to_owned());
        }
        let limited = |mut policy: Policy, capacity| {
            policy.capacity = Some(capacity);
            policy.allow_for_queues();
            policy
        };
        let capacity = policy.capacity.unwrap_or(WATCHABLE);
        let own =
            policy.capacity.map_or_else(|| limited(policy.clone(), capacity), |_| policy.clone());
        let has_leader = policy.topology == Topology::SingleLeader;
        let preset = if has_leader { System::Dynamo } else { System::MySql }.name();
        let mut rival = scenario.clone();
        // A given ring without tokens is even in every size.
        let ring = has_leader.then(RingRange::default);
        rival.head.cluster =
            Some(Cluster { preset: Some(preset.into()), ring, ..Cluster::default() });
        let theirs = limited(Policy::named(preset).unwrap_or_default(), capacity);
        let mut clusters = Vec::new();
        for (source, policy) in [(scenario, &own), (&rival, &theirs)] {
            for size in SIZES {
                let (policy, nodes) = (Some(policy), Some(Nodes::Count(size)));
                let built = source.edited(SetupEdit::Cluster(NewCluster {
                    policy,
                    nodes,
                    ..NewCluster::default()
                }));
                clusters.push(built.map_err(|problem| problem.to_string())?);
            }
        }
        Ok(Self { presets: [scenario.preset(), preset], capacity, clusters })
    }

    /// Starts measuring every cluster twice: first with traffic spread evenly over the carts, and then with one hot cart.
    pub(crate) fn scaling(&self) -> Scaling {
        let all = |is_hot| {
            self.clusters.iter().map(move |it| Candidate { setup: it.setup.clone(), is_hot })
        };
        Scaling::new(all(false).chain(all(true)).collect())
    }

    /// Returns the cluster, as a scenario without steps, that [`Self::scaling`] measures at index `candidate`.
    pub(crate) fn cluster_of(&self, candidate: usize) -> &Scenario {
        &self.clusters[candidate % self.clusters.len()]
    }
}

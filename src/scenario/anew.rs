//! A universe in which nothing has happened yet, made from that of another scenario: its names, its
//! network and its rules, but for what is changed.

use super::compiled::Scenario;
use super::error::Problem;
use super::format::{Cluster, File, Nodes, Quorum};
use super::{json, parse};
use crate::dynamo::policy::{PRESETS, Policy, Topology};

/// What is otherwise than in the scenario from which it comes.
#[derive(Clone, Debug, Default)]
pub struct Changes<'a> {
    /// The rules of this preset, and no others.
    pub preset: Option<&'a str>,
    /// These rules beside the preset.
    pub policy: Option<&'a Policy>,
    /// These nodes.
    pub nodes: Option<Nodes>,
    /// Clients of these names.
    pub clients: Option<Vec<String>>,
    /// So many tokens a node.
    pub virtual_nodes: Option<u16>,
    /// The seed of all chance.
    pub seed: Option<u64>,
}

/// The universe of a scenario with nothing done in it, changed so.
///
/// # Errors
/// The first problem, where the changes do not go together.
pub fn anew(scenario: &Scenario, changes: Changes<'_>) -> Result<Scenario, Problem> {
    let head = &scenario.head;
    let mut cluster = head.cluster.clone().unwrap_or_default();
    if let Some(preset) = changes.preset {
        cluster = Cluster {
            preset: Some(preset.to_owned()),
            nodes: cluster.nodes,
            preference: cluster.preference,
            ..Cluster::default()
        };
    }
    let usual = cluster.preset.as_deref().and_then(Policy::named).unwrap_or_default();
    if let Some(policy) = changes.policy {
        cluster.set_difference(policy, &usual);
    }
    if let Some(nodes) = changes.nodes {
        let quorum = changes.policy.unwrap_or(&usual).quorum;
        // So few keep fewer copies.
        if let Some(count) = nodes.count().filter(|count| (1..quorum.n).contains(count)) {
            cluster.quorum = Some(Quorum::of(quorum.at_most(count)));
        }
        cluster.nodes = Some(nodes);
        // A walk or a leader that was fixed is one of the nodes that were.
        (cluster.preference, cluster.leader) = (None, None);
    }
    if changes.virtual_nodes.is_some() {
        // A ring of partitions that were counted by hand is that of the tokens before.
        (cluster.virtual_nodes, cluster.partitions) = (changes.virtual_nodes, None);
    }
    let topology = changes.policy.map(|policy| policy.topology);
    if let (Some(Topology::SingleLeader), Some(quorum)) = (topology, &mut cluster.quorum)
        && let Some(count) = cluster.nodes.as_ref().and_then(Nodes::count)
    {
        quorum.n = count;
    }
    let clients = changes.clients.or_else(|| head.clients.clone());
    let seed = changes.seed.or(head.seed);
    let mut file = File { cluster: Some(cluster), clients, seed, script: None, ..head.clone() };
    if !scenario.is_blank() {
        // What it showed, it shows no more.
        (file.title, file.about) = (None, None);
    }
    parse(&json::compact(&file)?)
}

impl Scenario {
    /// The preset of its cluster, as files call it.
    #[must_use]
    pub fn preset(&self) -> &'static str {
        let given = self.head.cluster.as_ref().and_then(|cluster| cluster.preset.as_deref());
        let is_given = |name: &&'static str| given == Some(*name);
        PRESETS.iter().map(|preset| preset.name).find(is_given).unwrap_or(PRESETS[0].name)
    }

    /// True where its script does nothing.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.steps.is_empty()
    }
}

//! Creates an empty run with another run's current members and settings.

use super::compiled::Scenario;
use super::error::Problem;
use super::format::{self, Cluster, Nodes};
use super::save::network::network;
use super::setup_edit::{NewCluster, SetupEdit};
use crate::check::risks::{CART_KEY, NUMBER_KEY};
use crate::sim::latency::Latency;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Network;
use crate::sim::world::World;
use crate::stage_view::StageView;
use crate::time::SimDuration;
use std::collections::BTreeMap;

const CLIENTS: [&str; 4] = ["Alice", "Bob", "Carol", "Dave"];

impl Scenario {
    /// Returns an empty run with the members and settings of `world`, in which to play examples of its risks. It has a
    /// calm network and at least two clients, and the examples' keys are placed where `key` is.
    ///
    /// # Errors
    /// If no run can start with these members and settings.
    pub(crate) fn afresh(&self, world: &World, key: &str) -> Result<Self, Problem> {
        let (mut source, names) = (self.clone(), world.names());
        let policy = &world.cluster().policy;
        let members = &world.cluster().view.members;
        let nodes = Vec::from_iter(members.iter().map(|it| names.node(*it).clone()));
        let cluster = source.head.cluster.get_or_insert_default();
        if nodes != self.setup.names.nodes {
            keep_members(cluster, world);
        }
        copy_entry(&mut cluster.positions, key);
        copy_entry(&mut cluster.preference, key);
        (source.setup.names.nodes, source.setup.policy) = (nodes, policy.clone());
        source.head.network = Some(format::Network::Conditions(network(&calm(world))));
        (source.head.title, source.head.about, source.head.lesson) = (None, None, None);
        (source.head.caption, source.head.comment) = (None, None);
        source.head.view = Some(StageView::Sequence);
        let free = CLIENTS.into_iter().filter(|it| names.is_free(it)).map(str::to_owned);
        let clients = names.clients.iter().map(ToString::to_string).chain(free);
        let clients = Some(clients.take(names.clients.len().max(2)).collect());
        source.edited(SetupEdit::Cluster(NewCluster {
            policy: Some(policy),
            clients,
            ..NewCluster::default()
        }))
    }

    pub(crate) fn titled(&self, title: &str) -> Self {
        let mut scenario = self.clone();
        scenario.head.title = Some(title.to_owned());
        scenario
    }
}

/// Returns the `Calm` network preset, or a faster network if that preset's latency would cause time-outs.
fn calm(world: &World) -> Network {
    let policy = &world.cluster().policy;
    let remote_latency = world.network().and_then(|it| it.remote_latency.clone());
    let calm = Network { remote_latency, ..NetworkPreset::Calm.network() };
    let longest_us = (policy.replica_timeout.as_us() / 4).min(policy.request_timeout.as_us() / 12);
    let longest = SimDuration::from_us(longest_us);
    if matches!(calm.latency, Latency::Uniform(_, usual) if usual <= longest) {
        return calm;
    }
    let latency = Latency::Uniform(SimDuration::from_us(longest_us / 3), longest);
    Network { client_latency: latency.clone(), latency, ..calm }
}

fn copy_entry<T: Clone>(entries: &mut Option<BTreeMap<String, T>>, key: &str) {
    let Some(entries) = entries else { return };
    if let Some(entry) = entries.get(key).cloned() {
        entries.insert(NUMBER_KEY.to_owned(), entry.clone());
        entries.insert(CART_KEY.to_owned(), entry);
    }
}

/// Updates every list of nodes in `cluster` to match the members of `world`.
fn keep_members(cluster: &mut Cluster, world: &World) {
    let (names, members) = (world.names(), &world.cluster().view.members);
    let nodes = Vec::from_iter(members.iter().map(|it| names.node(*it).to_string()));
    let lacks_tokens =
        |tokens: &BTreeMap<String, _>| nodes.iter().any(|it| !tokens.contains_key(it));
    if !cluster.places_only_keys() && cluster.tokens.as_ref().is_some_and(lacks_tokens) {
        (cluster.ring, cluster.tokens) = (Some(cluster.ring.unwrap_or_default()), None);
    }
    cluster.leader.take_if(|it| !nodes.contains(it));
    for list in cluster.preference.iter_mut().flat_map(BTreeMap::values_mut) {
        list.retain(|it| nodes.contains(it));
    }
    let listed = cluster.data_centers.iter_mut().flat_map(|all| &mut all.0);
    for ((_, center), (id, all)) in
        listed.zip((0..).zip(world.cluster().data_centers.iter().cycle()))
    {
        let racks = all.racks.iter().enumerate().filter(|(_, rack)| rack.center == id);
        center.racks.0 = Vec::from_iter(racks.filter_map(|(at, rack)| {
            let own = members.iter().filter(|it| all.rack_of(**it) == at);
            let own = Vec::from_iter(own.map(|it| names.node(*it).to_string()));
            (!own.is_empty()).then(|| (rack.name.to_string(), own))
        }));
    }
    cluster.nodes = Some(Nodes::Names(nodes));
}

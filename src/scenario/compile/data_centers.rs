//! Compiles data centers and racks, and the settings that depend on them.

use super::cluster::no_node;
use super::scope::{Scope, checked_name};
use crate::dynamo::data_centers::{CenterId, DataCenter, DataCenters, Rack};
use crate::dynamo::policy::{KEYSPACE_PRESET, Policy, Quorum, System};
use crate::dynamo::quorum::level::Level;
use crate::limits::{DATA_CENTERS_MAX, NODES_MAX, REPLICAS_MAX, RUN_US_MAX};
use crate::scenario::error::{Problems, did_you_mean, unknown};
use crate::scenario::format::{self, Action, Cluster, Nodes, ScenarioStep};
use crate::scenario::place::Place;
use crate::sim::latency::Latency;
use crate::sim::names::Names;
use crate::time::SimDuration;
use std::rc::Rc;

const CLUSTER: Place<'_> = Place::Root.field("cluster");
const CENTERS: Place<'_> = CLUSTER.field("data_centers");

type Given = [(String, format::DataCenter)];

/// Returns true if the cluster's preset has keyspaces, like Cassandra. It may then have data centers, and an N above
/// its number of nodes.
pub(super) fn is_keyspace(cluster: &Cluster) -> bool {
    cluster.preset.as_deref().and_then(System::named).is_some_and(System::has_keyspace)
}

/// Returns the nodes in all racks, for a file that doesn't list them in `nodes`.
pub(super) fn listed_nodes(cluster: &Cluster) -> Option<Nodes> {
    let racks = cluster.data_centers.as_ref()?.0.iter().flat_map(|(_, center)| &center.racks.0);
    let mut names = Vec::new();
    for name in racks.flat_map(|(_, nodes)| nodes).take(usize::from(NODES_MAX) + 1) {
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    (!names.is_empty()).then_some(Nodes::Names(names))
}

/// Returns the cluster's data centers, if it has valid ones, and sets the default quorum to match.
pub(super) fn data_centers(
    cluster: &Cluster,
    names: &Names,
    policy: &mut Policy,
    problems: &mut Problems,
) -> Option<DataCenters> {
    let given = &cluster.data_centers.as_ref()?.0;
    if let Some(sentence) = refusal(cluster, given) {
        problems.error(&CENTERS, sentence);
        return None;
    }
    if cluster.preference.is_some() {
        let sentence = "racks decide where the replicas are; remove \"preference\", and use \
            \"tokens\" and \"positions\" to place a key";
        problems.error(&CLUSTER.field("preference"), sentence);
    }
    let (mut centers, mut racks) = (Vec::<DataCenter>::new(), Vec::new());
    for (id, (name, center)) in (0..).zip(given) {
        let place = &CENTERS.field(name);
        if center.n == 0 {
            problems.error(
                &place.field("n"),
                "n = 0 is out of range; a data center needs at least 1 replica",
            );
        }
        centers.push(DataCenter { name: checked_name(name, place, problems), n: center.n.max(1) });
        add_racks(&mut racks, id, center, names, &place.field("racks"), problems);
    }
    check_all_have_racks(&racks, names, problems);
    let mut all = DataCenters::new(centers, racks, clients(given, names, problems));
    names.nodes.iter().for_each(|name| all.add_node(name));
    check_sizes(&all, problems);
    let (n, level) = (all.centers.iter().map(|center| center.n).sum(), Level::Quorum);
    policy.quorum = Quorum { r: level, w: level, centers: all.copies(), ..Quorum::of(n, 1, 1) };
    Some(all)
}

/// Returns an error message if the file's data centers can't be used at all, for example because there are too many.
fn refusal(cluster: &Cluster, given: &Given) -> Option<String> {
    let n: usize = given.iter().map(|(_, center)| usize::from(center.n.max(1))).sum();
    let racks = given.iter().flat_map(|(_, center)| &center.racks.0);
    let listed: usize = racks.map(|(_, nodes)| nodes.len().max(1)).sum();
    Some(if !is_keyspace(cluster) {
        format!(
            "data centers are only simulated for Cassandra; write \"preset\": \
             \"{KEYSPACE_PRESET}\", or remove \"data_centers\""
        )
    } else if given.is_empty() {
        "there is no data center; add one, such as \"east\": {\"n\": 3, \"racks\": {\"r1\": \
         [\"A\", \"B\", \"C\"]}}"
            .to_owned()
    } else if given.len() > DATA_CENTERS_MAX {
        format!("{} data centers are too many; the limit is {DATA_CENTERS_MAX}", given.len())
    } else if n > usize::from(REPLICAS_MAX) {
        format!("the data centers have {n} replicas in all; the limit is {REPLICAS_MAX}")
    } else if listed > usize::from(NODES_MAX) {
        format!("the racks list too many nodes; the limit is {NODES_MAX}")
    } else {
        return None;
    })
}

fn add_racks(
    racks: &mut Vec<Rack>,
    center: CenterId,
    given: &format::DataCenter,
    names: &Names,
    place: &Place<'_>,
    problems: &mut Problems,
) {
    for (name, nodes) in &given.racks.0 {
        let place = &place.field(name);
        if nodes.is_empty() {
            problems.error(place, "the rack is empty; list its nodes, or remove it");
        }
        let mut rack =
            Rack { name: checked_name(name, place, problems), center, listed: Vec::new() };
        for (at, node) in nodes.iter().enumerate() {
            let place = &place.item(at);
            let node = checked_name(node, place, problems);
            if names.clients.contains(&node) {
                problems.error(place, format!("\"{node}\" is a client; move it to \"clients\""));
            } else if let Some(other) =
                racks.iter().chain([&rack]).find(|it| it.listed.contains(&node))
            {
                let sentence =
                    format!("\"{node}\" is already in the rack \"{}\"; remove one", other.name);
                problems.error(place, sentence);
            } else {
                rack.listed.push(node);
            }
        }
        racks.push(rack);
    }
}

fn check_all_have_racks(racks: &[Rack], names: &Names, problems: &mut Problems) {
    let listed = || racks.iter().flat_map(|rack| &rack.listed);
    let Some(node) = names.nodes.iter().find(|node| listed().all(|it| it != *node)) else { return };
    let mut others = listed().filter(|it| !names.nodes.contains(it));
    let typo = others.find(|other| !did_you_mean(other, &[node]).is_empty());
    let rename = typo.map(|typo| format!(", or rename \"{typo}\"")).unwrap_or_default();
    problems.error(&CENTERS, format!("the node \"{node}\" is in no rack; add it to one{rename}"));
}

/// Returns each client's data center.
fn clients(given: &Given, names: &Names, problems: &mut Problems) -> Vec<CenterId> {
    let mut homes = vec![None; names.clients.len()];
    for (id, (name, center)) in (0..).zip(given) {
        let place = &CENTERS.field(name);
        let place = &place.field("clients");
        for (at, client) in center.clients.iter().flatten().enumerate() {
            let sentence = match names.clients.iter().position(|known| **known == **client) {
                Some(index) => match homes[index].replace(id) {
                    Some(other) => {
                        let other = &given[usize::from(other)].0;
                        format!("\"{client}\" already uses \"{other}\"; remove one")
                    }
                    None => continue,
                },
                None if names.clients.is_empty() => {
                    format!("the file has no clients; add \"clients\": [\"{client}\"] at the top")
                }
                None => {
                    let known: Vec<&str> = names.clients.iter().map(AsRef::as_ref).collect();
                    unknown("client", client, &known)
                }
            };
            problems.error(&place.item(at), sentence);
        }
    }
    homes.into_iter().map(Option::unwrap_or_default).collect()
}

fn check_sizes(all: &DataCenters, problems: &mut Problems) {
    for (id, center) in (0..).zip(&all.centers) {
        let place = &CENTERS.field(&center.name);
        match all.count_in(id, all.staying()) {
            0 => {
                let sentence = "the data center starts without nodes; put one of the cluster's nodes in a rack";
                problems.error(&place.field("racks"), sentence);
            }
            nodes => warn_of_few_nodes(center.n, nodes, &place.field("n"), problems),
        }
    }
}

/// Warns if there are fewer nodes than replicas. Cassandra accepts such a keyspace.
pub(super) fn warn_of_few_nodes(n: u8, nodes: usize, place: &Place<'_>, problems: &mut Problems) {
    if usize::from(n) > nodes {
        let sentence = format!(
            "n = {n} exceeds the number of nodes, {nodes}; levels still count from n, so a request \
             that needs the missing replicas will be refused as \"unavailable\""
        );
        problems.warn(place, sentence);
    }
}

/// Lengthens the default time-outs to allow for the latency between data centers. The replica time-out grows by one round
/// trip. The request time-out grows by four: a read may ask for digests, for full copies and for a repair, and one replica
/// may time out.
pub(crate) fn allow_for_distance(policy: &mut Policy, remote: &Latency) {
    let slow = match remote {
        Latency::Fixed(delay) | Latency::Uniform(_, delay) => delay.as_us(),
        // Over 99% of the messages are faster.
        Latency::Exponential { min, mean } => {
            min.as_us().saturating_add((*mean - *min).as_us().saturating_mul(5))
        }
        Latency::Table(table) => table.longest().as_us(),
    };
    let longer = |timeout: SimDuration, round_trips: u64| {
        let more = slow.saturating_mul(2 * round_trips);
        SimDuration::from_us(timeout.as_us().saturating_add(more).min(RUN_US_MAX))
    };
    policy.replica_timeout = longer(policy.replica_timeout, 1);
    policy.request_timeout = longer(policy.request_timeout, 4);
}

/// Rejects a setting that can't be combined with data centers.
pub(super) fn check_rules(policy: &Policy, place: &Place<'_>, problems: &mut Problems) {
    if let Some(name) =
        policy.conflict_with_data_centers().filter(|_| policy.quorum.centers.has_any())
    {
        problems.error(place, not_with_data_centers(name));
    }
}

pub(super) fn not_with_data_centers(name: &str) -> String {
    format!("data centers only work with Cassandra's own rules; remove \"{name}\"")
}

/// Warns about a node that a rack lists, but that neither starts in the cluster nor joins it. A file without steps gets no
/// warning, because it only sets up a cluster, and the user may still add the node on the page.
pub(super) fn check_later_nodes(scope: &mut Scope<'_>, steps: &[&ScenarioStep]) {
    let Some(all) = scope.data_centers.clone() else { return };
    let joins = |name: &Rc<str>| {
        steps.iter().any(|step| {
            matches!(&step.action, Action::Join(names) if names.iter().any(|it| **it == **name))
        })
    };
    for rack in all.racks.iter().filter(|_| scope.knows_steps && !steps.is_empty()) {
        let place = &CENTERS.field(all.name(rack.center));
        let place = &place.field("racks");
        for name in rack.listed.iter().filter(|it| !scope.names.nodes.contains(it) && !joins(it)) {
            let sentence = format!("no step adds this node: {}", no_node(&scope.names, name));
            scope.problems.warn(&place.field(&rack.name), sentence);
        }
    }
}

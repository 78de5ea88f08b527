//! Compiles a ring with given positions: `ring`, `tokens` and `positions`.

use super::scope::checked_name;
use crate::dynamo::policy::Policy;
use crate::dynamo::ring::given::GivenRing;
use crate::limits::{KEYS_MAX, NODES_MAX, VIRTUAL_NODES_MAX};
use crate::scenario::error::{Problems, did_you_mean};
use crate::scenario::format::{Cluster, RingRange, Tokens};
use crate::scenario::place::Place;
use crate::sim::names::Names;
use std::collections::BTreeMap;
use std::rc::Rc;

const CLUSTER: Place<'_> = Place::Root.field("cluster");

/// Returns the ring positions that the file gives, if any. Positions for nodes also set the policy's number of tokens.
pub(super) fn given_ring(
    cluster: &Cluster,
    names: &Names,
    policy: &mut Policy,
    problems: &mut Problems,
) -> Option<GivenRing> {
    if !cluster.has_given_ring() && !cluster.places_only_keys() {
        return None;
    }
    let range @ RingRange { from, to } = cluster.ring.unwrap_or_default();
    if from >= to {
        let advice = if from == to { "raise \"to\"" } else { "swap them" };
        let sentence = format!("\"from\" ({from}) must be less than \"to\" ({to}); {advice}");
        problems.error(&CLUSTER.field("ring"), sentence);
        return None;
    }
    let listed = cluster.tokens.as_ref().filter(|_| cluster.has_given_ring());
    let tokens = listed.map(|given| tokens(given, range, names, problems));
    let positions = cluster.positions.as_ref().map(|given| positions(given, range, problems));
    let (tokens, positions) = (tokens.unwrap_or_default(), positions.unwrap_or_default());
    let ring = GivenRing { from, to, boundary: policy.boundary, tokens, positions };
    if cluster.places_only_keys() {
        return Some(ring);
    }
    let nodes = names.nodes.len();
    if cluster.tokens.is_none() && ring.size() < nodes as u128 {
        let sentence =
            format!("{} positions are too few for {nodes} nodes; widen the ring", ring.size());
        problems.error(&CLUSTER.field("ring"), sentence);
    }
    let most = ring.tokens.iter().map(|(_, numbers)| numbers.len()).max().unwrap_or(1);
    policy.virtual_nodes = u16::try_from(most).unwrap_or(VIRTUAL_NODES_MAX);
    warn_of_unused(cluster, policy, problems);
    Some(ring)
}

/// Warns about the fields that only apply when the simulator places the tokens.
fn warn_of_unused(cluster: &Cluster, policy: &Policy, problems: &mut Problems) {
    let unused = [
        ("placement", cluster.placement.is_some()),
        ("partitions", cluster.partitions.is_some()),
        ("virtual_nodes", cluster.virtual_nodes.is_some_and(|each| each != policy.virtual_nodes)),
    ];
    for (field, _) in unused.into_iter().filter(|(_, is_given)| *is_given) {
        let sentence = "this has no effect on a ring with given positions; \
            remove it, and list each node's positions in \"tokens\"";
        problems.warn(&CLUSTER.field(field), sentence);
    }
}

fn tokens(
    given: &BTreeMap<String, Tokens>,
    range: RingRange,
    names: &Names,
    problems: &mut Problems,
) -> Vec<(Rc<str>, Vec<i64>)> {
    let all = &CLUSTER.field("tokens");
    if given.len() > usize::from(NODES_MAX) {
        problems.too_many(all, given.len(), "nodes", NODES_MAX.into());
        return Vec::new();
    }
    let is_new = |name: &&str| !names.nodes.iter().any(|node| **node == **name);
    let others: Vec<&str> = given.keys().map(String::as_str).filter(is_new).collect();
    for node in names.nodes.iter().filter(|node| !given.contains_key(&***node)) {
        let typo = others.iter().find(|other| !did_you_mean(other, &[node]).is_empty());
        let rename = typo.map(|typo| format!(", or rename \"{typo}\"")).unwrap_or_default();
        let sentence = format!("the node \"{node}\" has no token; add \"{node}\": [...]{rename}");
        problems.error(all, sentence);
    }
    let mut owners = BTreeMap::new();
    let mut tokens = Vec::with_capacity(given.len());
    for (name, written) in given {
        let (place, numbers) = (&all.field(name), written.numbers());
        if names.clients.iter().any(|client| **client == **name) {
            problems.error(
                place,
                format!("\"{name}\" is a client, and only nodes have tokens; remove it"),
            );
        } else if numbers.is_empty() {
            let sentence = format!("a node needs at least one token, such as [{}]", range.from);
            problems.error(place, sentence);
        } else if numbers.len() > usize::from(VIRTUAL_NODES_MAX) {
            problems.too_many(place, numbers.len(), "tokens", VIRTUAL_NODES_MAX.into());
            continue;
        }
        for (at, number) in numbers.iter().enumerate() {
            let place = &if matches!(written, Tokens::One(_)) { *place } else { place.item(at) };
            check_range("token", *number, range, place, problems);
            if let Some(owner) = owners.insert(*number, name) {
                let sentence = format!(
                    "duplicate token {number}: \"{owner}\" already has it; choose a free position"
                );
                problems.error(place, sentence);
            }
        }
        tokens.push((checked_name(name, place, problems), numbers.to_vec()));
    }
    tokens
}

fn positions(
    given: &BTreeMap<String, i64>,
    range: RingRange,
    problems: &mut Problems,
) -> Vec<(Rc<str>, i64)> {
    let all = &CLUSTER.field("positions");
    if given.len() > KEYS_MAX as usize {
        problems.too_many(all, given.len(), "keys", KEYS_MAX);
        return Vec::new();
    }
    let positions = given.iter().map(|(key, number)| {
        let place = &all.field(key);
        check_range("position", *number, range, place, problems);
        (checked_name(key, place, problems), *number)
    });
    positions.collect()
}

fn check_range(
    what: &str,
    number: i64,
    RingRange { from, to }: RingRange,
    place: &Place<'_>,
    problems: &mut Problems,
) {
    if !(from..=to).contains(&number) {
        let sentence = format!(
            "the {what} {number} is outside the ring; use {from} to {to}, or widen \"ring\""
        );
        problems.error(place, sentence);
    }
}

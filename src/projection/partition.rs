//! Computes the groups that network partitions create, for the panel and the stage.

mod cut;
mod grounds;
mod sectors;

use super::nodes::coordinators;
use crate::checked::narrow;
use crate::depiction::{End, NamedEnd, PartitionPanel, StandingGroup};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::faults::Faults;
use crate::sim::world::World;
use crate::sort::Sorted;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub(super) use cut::{arrow, dashes, tag, tag_sizes};
pub(super) use grounds::{Split, clip, ground};

/// Groups of endpoints with identical connectivity. Endpoints unaffected by any cut have no group.
#[derive(Debug, Default)]
pub struct Groups {
    groups: Vec<Vec<Endpoint>>,
    numbers: BTreeMap<Endpoint, u16>,
}

impl Groups {
    /// Finds the groups, in the order the cuts mention them.
    pub fn of(world: &World) -> Self {
        let faults = world.faults();
        let mut found = Self::default();
        let classes = classes(world);
        let is_cut =
            |one: Endpoint, other: Endpoint| faults.blocks(one, other) || faults.blocks(other, one);
        let firsts: Vec<Endpoint> = classes.iter().map(|class| class[0]).collect();
        for (class, first) in classes.into_iter().zip(&firsts) {
            if !firsts.iter().any(|other| is_cut(*first, *other)) {
                continue;
            }
            let joins = |group: &Vec<Endpoint>| are_alike(faults, &firsts, group[0], *first);
            let at = found.groups.iter().position(joins).unwrap_or_else(|| {
                found.groups.push(Vec::new());
                found.groups.len() - 1
            });
            let number = narrow::<u16>(at + 1);
            found.numbers.extend(class.iter().map(|end| (*end, number)));
            found.groups[at].extend(class);
        }
        found.groups.iter_mut().for_each(|group| group.order());
        found
    }

    pub(crate) fn all(&self) -> &[Vec<Endpoint>] {
        &self.groups
    }

    /// Returns the pairs of group numbers where the first can't reach the second.
    pub(super) fn blocked_pairs(&self, faults: &Faults) -> Vec<(u16, u16)> {
        let mut pairs = Vec::new();
        for (from, one) in self.groups.iter().zip(1..) {
            for (to, other) in self.groups.iter().zip(1..) {
                if faults.blocks(from[0], to[0]) {
                    pairs.push((one, other));
                }
            }
        }
        pairs
    }

    pub fn number(&self, end: Endpoint) -> Option<u16> {
        self.numbers.get(&end).copied()
    }
}

/// Groups endpoints that are on the same side of every cut, in order of first mention.
fn classes(world: &World) -> Vec<Vec<Endpoint>> {
    let (nodes, clients) = (world.hosts().len(), world.clients().len());
    let exists = |end: &Endpoint| match end {
        Endpoint::Node(node) => usize::from(node.0) < nodes,
        Endpoint::Client(client) => usize::from(client.0) < clients,
    };
    let mut sides: BTreeMap<Endpoint, BTreeSet<(usize, bool)>> = BTreeMap::new();
    let mut order: Vec<Endpoint> = Vec::new();
    for (cut, at) in world.faults().cuts.iter().zip(0..) {
        let both = [(&cut.from, false), (&cut.to, true)];
        for (end, side) in
            both.into_iter().flat_map(|(ends, side)| ends.iter().map(move |end| (end, side)))
        {
            if !exists(end) {
                continue;
            }
            let of_end = sides.entry(*end).or_default();
            if of_end.is_empty() {
                order.push(*end);
            }
            of_end.insert((at, side));
        }
    }
    let mut places: BTreeMap<&BTreeSet<(usize, bool)>, usize> = BTreeMap::new();
    let mut classes: Vec<Vec<Endpoint>> = Vec::new();
    for end in order {
        let of_end = &sides[&end];
        // An endpoint on both sides of a cut is also cut off from others like it.
        let is_alone = of_end.iter().any(|(at, side)| !side && of_end.contains(&(*at, true)));
        match places.get(of_end) {
            Some(place) if !is_alone => classes[*place].push(end),
            _ => {
                places.insert(of_end, classes.len());
                classes.push(vec![end]);
            }
        }
    }
    classes
}

/// Returns true if two endpoints can reach each other and have the same connectivity to all others.
fn are_alike(faults: &Faults, all: &[Endpoint], one: Endpoint, other: Endpoint) -> bool {
    !faults.blocks(one, other)
        && !faults.blocks(other, one)
        && all.iter().all(|third| {
            faults.blocks(one, *third) == faults.blocks(other, *third)
                && faults.blocks(*third, one) == faults.blocks(*third, other)
        })
}

pub fn panel(world: &World, groups: &Groups, ends: Rc<[NamedEnd]>) -> PartitionPanel {
    let faults = world.faults();
    let standing = groups.groups.iter().zip(1..).map(|(group, number)| {
        let others =
            || groups.groups.iter().zip(1_u16..).filter(move |(_, other)| *other != number);
        let is_cut = |from: &[Endpoint], to: &[Endpoint]| faults.blocks(from[0], to[0]);
        let not_reached = others().filter(|(other, _)| is_cut(group, other));
        let not_heard = others().filter(|(other, _)| is_cut(other, group) && !is_cut(group, other));
        StandingGroup {
            number,
            members: group.iter().map(|end| named(world, *end)).collect(),
            cannot_reach: not_reached.map(|(_, number)| number).collect(),
            cannot_hear: not_heard.map(|(_, number)| number).collect(),
        }
    });
    PartitionPanel { ends, groups: standing.collect() }
}

/// Returns the nodes that haven't left, followed by the clients.
pub fn ends(world: &World) -> Rc<[NamedEnd]> {
    let nodes = coordinators(world);
    let nodes = nodes.iter().map(|node| named(world, Endpoint::Node(NodeId(node.id))));
    let clients = world.clients().iter().map(|client| named(world, Endpoint::Client(client.id)));
    nodes.chain(clients).collect()
}

pub fn named(world: &World, end: Endpoint) -> NamedEnd {
    let name = Rc::clone(world.names().endpoint(end));
    match end {
        Endpoint::Node(node) => NamedEnd { end: End::Node(node.0), name },
        Endpoint::Client(client) => NamedEnd { end: End::Client(client.0), name },
    }
}

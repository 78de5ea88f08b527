//! Orders cards by their side of a partition, so that one cut can show it.

use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::partition::Groups;
use crate::sim::command::Command;
use crate::sim::history::History;
use std::collections::BTreeMap;

/// Each endpoint's side, counted from the left. The first client's is 0.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Sides(BTreeMap<Endpoint, u16>);

pub(crate) fn node_end(id: usize) -> Endpoint {
    Endpoint::Node(NodeId(narrow(id)))
}

pub(crate) fn client_end(id: usize) -> Endpoint {
    Endpoint::Client(ClientId(narrow(id)))
}

impl Sides {
    /// Reads the current partition, or else the last or the next, so that cards don't move when it begins or heals.
    pub(crate) fn of(history: &History, groups: &Groups) -> Self {
        let mut all = history.commands().iter().filter_map(|logged| match &*logged.command {
            Command::Partition(groups) => Some((logged.after, groups.clone())),
            Command::Cut(from, to) => Some((logged.after, vec![from.clone(), to.clone()])),
            _ => None,
        });
        let last = all.clone().rfind(|(after, _)| *after < history.cursor());
        let Some((_, nearest)) = last.or_else(|| all.next()) else { return Self::default() };
        let groups = if groups.all().is_empty() { &nearest } else { groups.all() };
        let (world, mut sides, mut count) = (history.edge_world(), BTreeMap::new(), 0);
        for end in
            (0..world.clients().len()).map(client_end).chain((0..world.hosts().len()).map(node_end))
        {
            if !sides.contains_key(&end)
                && let Some(group) = groups.iter().find(|it| it.contains(&end))
            {
                sides.extend(group.iter().map(|end| (*end, count)));
                count += 1;
            }
        }
        Self(sides)
    }

    pub(crate) fn is_split(&self) -> bool {
        !self.0.is_empty()
    }

    pub(crate) fn side(&self, end: Endpoint) -> Option<u16> {
        self.0.get(&end).copied()
    }

    pub(crate) fn last(&self) -> Option<u16> {
        self.0.values().copied().max()
    }

    pub(crate) fn reversed(&self) -> Self {
        let (last, mut reversed) = (self.last().unwrap_or(0), self.clone());
        reversed.0.values_mut().for_each(|side| *side = last - *side);
        reversed
    }

    /// Returns the IDs below `count` by side. Those without a side come last.
    pub(crate) fn order(&self, count: usize, end: fn(usize) -> Endpoint) -> Vec<usize> {
        let (side, mut order) = (|id| self.side(end(id)).unwrap_or(u16::MAX), Vec::new());
        for id in 0..count {
            order.insert(order.partition_point(|it| side(*it) <= side(id)), id);
        }
        order
    }
}

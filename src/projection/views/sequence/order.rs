//! Orders the lanes so that each side of every partition lies together. A partition is then one line.

use crate::depiction::End;
use crate::projection::facts::key_trace::Partition;
use crate::projection::why::end;
use std::collections::BTreeSet;

/// The most groups of lanes that are searched for an order. The search tries each subset of them at most once.
const GROUPS_MAX: usize = 12;

/// Reorders `lanes`, if one order keeps every side together. Otherwise they stay as they are. Lanes keep their order
/// wherever the sides leave a choice.
pub(super) fn keep_sides_together<'a>(
    lanes: &mut Vec<End>,
    partitions: impl Iterator<Item = &'a Partition>,
) {
    let sides = partitions.flat_map(|it| &it.sides);
    let sides = BTreeSet::from_iter(sides.map(|side| {
        Vec::from_iter(lanes.iter().map(|lane| side.iter().any(|it| end(*it) == *lane)))
    }));
    if sides
        .iter()
        .all(|side| side.chunk_by(|one, next| one == next).filter(|it| it[0]).count() <= 1)
    {
        return;
    }
    // Lanes that are never apart move as one. Those on no side go to the nearer edge.
    let is_listed = |at: &usize| sides.iter().any(|side| side[*at]);
    let first_listed = (0..lanes.len()).find(is_listed).unwrap_or(0);
    let mut groups = Vec::<Vec<usize>>::new();
    for at in (0..lanes.len()).filter(is_listed) {
        match groups.iter_mut().find(|group| sides.iter().all(|side| side[group[0]] == side[at])) {
            Some(group) => group.push(at),
            None => groups.push(vec![at]),
        }
    }
    if groups.len() > GROUPS_MAX {
        return;
    }
    let mask = |side: &Vec<bool>| {
        groups.iter().zip(0..).map(|(group, bit)| u32::from(side[group[0]]) << bit).sum()
    };
    let mut search = Search {
        sides: sides.iter().map(mask).collect(),
        count: groups.len(),
        tried: BTreeSet::new(),
    };
    let Some(order) = search.finish(0) else { return };
    let listed = order.into_iter().rev().flat_map(|group| groups[group].iter().copied());
    let later = (first_listed..lanes.len()).filter(|at| !is_listed(at));
    *lanes = (0..first_listed).chain(listed).chain(later).map(|at| lanes[at]).collect();
}

/// A search for an order of groups. A set of groups has one bit for each.
struct Search {
    sides: Vec<u32>,
    count: usize,
    /// The sets that can't come first.
    tried: BTreeSet<u32>,
}

impl Search {
    /// Returns the groups that can follow the set `placed`, last first.
    fn finish(&mut self, placed: u32) -> Option<Vec<usize>> {
        if placed.count_ones() as usize == self.count {
            return Some(Vec::new());
        }
        // A side that has begun must end before any other group comes.
        let begun = self.sides.iter().filter(|side| *side & placed != 0 && *side & !placed != 0);
        let allowed = begun.fold(!placed, |allowed, side| allowed & side);
        for group in (0..self.count).filter(|it| allowed & 1 << it != 0) {
            if self.tried.insert(placed | 1 << group)
                && let Some(mut order) = self.finish(placed | 1 << group)
            {
                order.push(group);
                return Some(order);
            }
        }
        None
    }
}

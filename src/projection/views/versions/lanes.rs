//! Arranges versions in parallel lanes, as `git log --graph` does, so that no arrow passes behind a version.

use super::entry::Entry;
use super::lineage::Lineage;

/// Returns the indexes of each version's direct parents. A parent always comes before its child.
pub(super) fn parents(lineage: &Lineage<'_>, entries: &[Entry<'_>]) -> Vec<Vec<usize>> {
    direct_parents(entries.len(), &|old, new| {
        let (old, new) = (&entries[old], &entries[new]);
        lineage.precedes(old, new) || lineage.has_forgotten(old, new)
    })
}

/// Returns the indexes of the direct parents of each of `count` versions. `precedes(old, new)` tells whether `old` is an
/// ancestor of `new`.
pub(crate) fn direct_parents(
    count: usize,
    precedes: &dyn Fn(usize, usize) -> bool,
) -> Vec<Vec<usize>> {
    let before = |new: usize| (0..new).filter(|old| precedes(*old, new)).collect();
    let all: Vec<Vec<usize>> = (0..count).map(before).collect();
    let direct = |own: &Vec<usize>| {
        let is_direct = |old: &usize| !own.iter().any(|between| all[*between].contains(old));
        own.iter().copied().filter(is_direct).collect()
    };
    all.iter().map(direct).collect()
}

/// Returns each version's generation. It's 0 for a version without parents, and otherwise the highest generation among its
/// parents plus one.
pub(super) fn generations(parents: &[Vec<usize>]) -> Vec<usize> {
    let mut generations: Vec<usize> = Vec::new();
    for own in parents {
        generations.push(own.iter().map(|parent| generations[*parent] + 1).max().unwrap_or(0));
    }
    generations
}

/// Returns the last position in its lane that version `of` occupies, counting the arrows to its children. Returns
/// `usize::MAX` for a version without children, which keeps its lane forever.
pub(super) fn last_step(parents: &[Vec<usize>], steps: &[usize], of: usize) -> usize {
    let children = parents.iter().zip(steps).filter(|(own, _)| own.contains(&of));
    children.map(|(_, step)| step - 1).max().unwrap_or(usize::MAX)
}

/// Returns the lane of each version in the version graph. `parents` has the indexes of each version's parents, and `steps`
/// has each version's position along the lanes.
pub(crate) fn assign(parents: &[Vec<usize>], steps: &[usize]) -> Vec<usize> {
    let last: Vec<usize> = (0..steps.len()).map(|at| last_step(parents, steps, at)).collect();
    let mut lanes: Vec<usize> = Vec::new();
    for (at, own) in parents.iter().enumerate() {
        let meets = |other: usize| steps[other] <= last[at] && steps[at] <= last[other];
        let is_free = |lane: &usize| !(0..at).any(|other| lanes[other] == *lane && meets(other));
        let lane = own.iter().map(|parent| lanes[*parent]).chain(0..at).find(is_free);
        lanes.push(lane.unwrap_or(at));
    }
    lanes
}

/// Returns how many lanes or steps are needed to hold these positions: the largest position plus one, or 0 if there are
/// none.
pub(super) fn span(positions: &[usize]) -> f64 {
    positions.iter().max().map_or(0.0, |last| (last + 1) as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_arrow_keeps_its_lane_free() {
        // Version 1 is merged only after its sibling 2 got a successor.
        let parents = [vec![], vec![0], vec![0], vec![2], vec![1, 3]];
        let steps = generations(&parents);
        assert_eq!(steps, [0, 1, 1, 2, 3]);
        assert_eq!(assign(&parents, &steps), [0, 0, 1, 1, 0]);
    }
}

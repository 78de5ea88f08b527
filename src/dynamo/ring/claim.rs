//! Assigns equal partitions to nodes (riak_core `docs/claim-fixes.md`).
//!
//! Riak's preference list is the next N partitions, regardless of owner. The claim assigns them round-robin
//! to keep the N copies on distinct machines. If the partition count isn't a multiple of the node count, the
//! last round is cut short. With 16 partitions and 5 nodes, the ring wraps as n5 n1 | n1 n2, so n1 holds two
//! of three copies (a "tail violation").
//!
//! The fix is to skip a node in some rounds, so that all rounds have about the same length: n1 n2 n3 n5 | n1
//! n2 n4 n5 | n1 n3 n4 n5 | n1 n2 n3 n4. Three nodes with N = 3 can't be fixed, because 64 isn't a multiple
//! of 3. Riak then keeps two copies on one machine. This engine identifies a copy by its node, so the walk
//! continues to the next node instead.

use crate::dynamo::ids::NodeId;

/// The largest ring Riak accepts.
pub(crate) const LARGEST_RING: u16 = crate::limits::PARTITIONS_MAX;

/// The distance, in partitions, that Riak's claim algorithm aims for between a node's partitions (`target_n_val`). It
/// doesn't depend on a bucket's N.
pub(super) const COPIES_APART: u16 = 4;

/// Returns the owner of each partition, or an empty list if there are no nodes. The partition count is raised
/// to the node count if necessary, and is always a power of two.
///
/// Any `max(copies, 4)` consecutive partitions have distinct owners. If that's impossible, the spacing is as
/// large as it can be.
pub(crate) fn claim(partitions: u16, nodes: u16, copies: u16) -> Vec<NodeId> {
    if nodes == 0 {
        return Vec::new();
    }
    let size = partitions.max(nodes).min(LARGEST_RING).next_power_of_two().max(2);
    let members: Vec<NodeId> = (0..nodes).map(NodeId).collect();
    let in_turns: Vec<NodeId> = members.iter().copied().cycle().take(usize::from(size)).collect();
    let in_short_turns = short_turns(size, &members);
    for apart in (2..=copies.max(COPIES_APART).min(nodes)).rev() {
        for owners in [&in_turns, &in_short_turns] {
            if crowded_partitions(owners, apart).is_empty() {
                return owners.clone();
            }
        }
    }
    in_turns
}

/// Returns the partitions whose preference list contains a node twice, in ascending order ("tail violation"
/// in riak_core `docs/claim-fixes.md`).
pub(crate) fn crowded_partitions<N: Copy + Eq>(owners: &[N], copies: u16) -> Vec<u16> {
    let copies = usize::from(copies).min(owners.len());
    let is_crowded = |first: &u16| {
        let walk = owners.iter().cycle().skip(usize::from(*first));
        let nodes: Vec<N> = walk.take(copies).copied().collect();
        let mut later = nodes.iter().enumerate();
        later.any(|(place, node)| nodes[..place].contains(node))
    };
    (0..).take(owners.len()).filter(is_crowded).collect()
}

/// Assigns partitions to members round-robin. To fit the partition count, each round leaves out about the same number of
/// members. Members take turns at being left out, from the last one backward, so that no gap between two of a node's
/// partitions is shortened twice.
fn short_turns(partitions: u16, members: &[NodeId]) -> Vec<NodeId> {
    let (size, count) = (usize::from(partitions), members.len());
    let turns = size.div_ceil(count);
    let missing = turns * count - size;
    let mut owners = Vec::with_capacity(size);
    let mut left_out_so_far = 0;
    for turn in 1..=turns {
        let upto = missing * turn / turns;
        // Count backward from the last member, wrapping around.
        let left_out = |place: usize| {
            let from_last = count - 1 - place;
            let due = (from_last + count - left_out_so_far % count) % count;
            due < upto - left_out_so_far
        };
        let taken = (0..count).filter(|place| !left_out(*place));
        owners.extend(taken.map(|place| members[place]));
        left_out_so_far = upto;
    }
    owners
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn is_apart(owners: &[NodeId], copies: u16) -> bool {
        crowded_partitions(owners, copies).is_empty()
    }

    #[test]
    fn round_robin_is_kept_without_a_tail_violation() {
        for (partitions, nodes) in [(64, 1), (64, 2), (64, 4), (64, 5), (64, 6), (16, 6)] {
            let in_turns: Vec<NodeId> = (0..partitions).map(|turn| NodeId(turn % nodes)).collect();
            assert_eq!(claim(partitions, nodes, 3), in_turns, "{nodes}");
        }
    }

    #[test]
    fn the_tail_violation_is_fixed_if_possible() {
        let naive: Vec<NodeId> = (0..16).map(|partition| NodeId(partition % 5)).collect();
        assert!(!is_apart(&naive, 3));
        assert!(is_apart(&claim(16, 5, 3), 4));
        // 64 isn't a multiple of 3, so some key has two of three copies on one machine.
        assert!(!is_apart(&claim(64, 3, 3), 3));
        assert!(is_apart(&claim(64, 3, 2), 2));
    }

    #[test]
    fn the_ring_size_adapts_to_the_node_count() {
        assert!(claim(64, 0, 3).is_empty());
        assert_eq!(claim(64, 100, 3).len(), 128);
    }

    proptest! {
        #[test]
        fn partitions_are_shared_evenly(bits in 3_u32..11, nodes in 1_u16..200, copies in 1_u16..6) {
            let owners = claim(1 << bits, nodes, copies);
            let owned: Vec<usize> = (0..nodes)
                .map(|node| owners.iter().filter(|owner| owner.0 == node).count())
                .collect();
            let (least, most) = (owned.iter().min().unwrap(), owned.iter().max().unwrap());
            prop_assert!(most - least <= 1, "{owned:?}");
            if nodes >= 5 && owners.len() >= usize::from(nodes) * usize::from(nodes) {
                prop_assert!(is_apart(&owners, copies.min(4)));
            }
        }
    }
}

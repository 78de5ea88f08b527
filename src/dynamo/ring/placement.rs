//! Token placement: the three partitioning strategies from section 6.2 of the Dynamo paper.
//!
//! - Strategy 1, *T random tokens per node, partition by token value.* Each token owns the range before it.
//!   Ranges vary in size, and a new node's neighbors must scan their data for the keys it takes over.
//! - Strategy 2, *T random tokens per node, equal partitions.* Tokens only choose the owners: the first N
//!   distinct nodes clockwise from a partition's *end*. Partition contents don't depend on membership.
//! - Strategy 3, *Q / S tokens per node, equal partitions.* Each partition has one token at its end, and
//!   owners are shuffled. The paper found this the most balanced (figure 8). Round-robin order would be
//!   perfectly balanced and turn that figure into a flat line.
//!
//! Riak uses strategy 3 in round-robin order, with Q a power of two ([`super::claim`]).
//! Cassandra uses strategy 1, but chooses its tokens for balance (`balanced.rs`).

use super::{Ring, Token, balanced, claim};
use crate::checked::narrow;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::policy::{KeyHash, Placement, Policy, Topology};

/// The minimum partition count for strategy 2. The paper only says that Q is much larger than the number of
/// tokens. This value reproduces its figure 8.
pub const PARTITIONS: u32 = 1_024;

/// Builds a cluster's initial ring. `draw` supplies 128 random bits per token, in node order, so adding a
/// node doesn't move the other nodes' random tokens.
pub fn ring(policy: &Policy, nodes: u16, draw: impl FnMut() -> u128) -> Ring {
    ring_in(policy, nodes, None, draw)
}

/// Works like [`ring`] for nodes that may be in data centers.
pub(crate) fn ring_in(
    policy: &Policy,
    nodes: u16,
    centers: Option<&DataCenters>,
    draw: impl FnMut() -> u128,
) -> Ring {
    let each = policy.virtual_nodes;
    let ring = match policy.placement {
        Placement::RandomTokens => Ring::new(random(policy.hash, nodes, each, draw)),
        Placement::RandomTokensEqualPartitions => {
            let tokens = u32::from(nodes) * u32::from(each);
            let partitions = tokens.next_power_of_two().max(PARTITIONS);
            Ring::new(random(policy.hash, nodes, each, draw)).in_partitions(partitions.ilog2())
        }
        Placement::EqualPartitions => {
            let mut owners: Vec<NodeId> = owners(nodes, each).collect();
            shuffle(&mut owners, draw);
            Ring::new(equal(&owners))
        }
        Placement::BalancedTokens => {
            Ring::new(balanced::allocate(policy, (&[], centers), (0..nodes).map(NodeId), draw))
        }
        Placement::Claim { partitions } => {
            let copies = u16::from(policy.quorum.n);
            Ring::new(equal(&claim::claim(partitions, nodes, copies)))
        }
    };
    under(policy, ring)
}

/// Applies the policy's boundary rule and topology to a new ring.
pub(crate) fn under(policy: &Policy, ring: Ring) -> Ring {
    let ring = ring.with_boundary(policy.boundary);
    if policy.topology == Topology::SingleLeader { ring.with_full_replicas() } else { ring }
}

/// Yields each node once per token.
fn owners(nodes: u16, each: u16) -> impl Iterator<Item = NodeId> {
    (0..nodes).flat_map(move |node| (0..each).map(move |_| NodeId(node)))
}

/// Creates random tokens within the hash's range.
fn random(hash: KeyHash, nodes: u16, each: u16, mut draw: impl FnMut() -> u128) -> Vec<Token> {
    owners(nodes, each)
        .map(|owner| Token { position: place(hash, u128::BITS, draw()), owner })
        .collect()
}

/// Converts random bits to a position that the hash can produce, keeping only the top `bits`.
pub(super) fn place(hash: KeyHash, bits: u32, draw: u128) -> Position {
    let possible = match hash {
        KeyHash::Md5 | KeyHash::Riak => u128::MAX,
        KeyHash::Murmur3 => u128::MAX << 64,
    };
    Position(draw & possible & !u128::MAX.checked_shr(bits).unwrap_or(0))
}

/// Creates one equal partition per owner, with a token at its start. Each token owns the *preceding*
/// partition, as in Riak: a key in partition i goes first to the owner of i + 1.
fn equal(owners: &[NodeId]) -> Vec<Token> {
    let count = owners.len() as u128;
    let starts = (0..count).map(|partition| Position(start(partition, count)));
    starts.zip(owners).map(|(position, owner)| Token { position, owner: *owner }).collect()
}

/// Computes `partition * 2^128 / count`, rounded down. `partition` must be below `count`, which is at most
/// 2^64.
pub(super) fn start(partition: u128, count: u128) -> u128 {
    // 2^128 overflows, so split it into quotient and remainder.
    let (quotient, rest) = (u128::MAX / count, u128::MAX % count + 1);
    partition * quotient + partition * rest / count
}

/// Performs a Fisher-Yates shuffle (Knuth, volume 2, algorithm P).
fn shuffle(owners: &mut [NodeId], mut draw: impl FnMut() -> u128) {
    for left in (1..owners.len()).rev() {
        let choices = left as u128 + 1;
        // The upper 64 bits of the draw, scaled to the number of choices, which is far below 2^64.
        let chosen = ((draw() >> 64) * choices) >> 64;
        owners.swap(left, narrow::<usize>(chosen));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_partitions_are_equal() {
        for count in [1_u128, 2, 3, 40, 64, 1_000, 524_288] {
            let starts: Vec<u128> = (0..count).map(|partition| start(partition, count)).collect();
            let size = u128::MAX / count;
            assert_eq!(starts[0], 0);
            assert!(starts.windows(2).all(|pair| (pair[1] - pair[0]).abs_diff(size) <= 1));
            let last = u128::MAX - starts[starts.len() - 1];
            assert!(last.abs_diff(size) <= 1, "{count}");
        }
    }

    #[test]
    fn power_of_two_partitions_have_exact_boundaries() {
        assert_eq!(
            (0..4).map(|partition| start(partition, 4) >> 126).collect::<Vec<_>>(),
            [0, 1, 2, 3]
        );
        assert_eq!(start(3, 4) << 2, 0);
    }

    #[test]
    fn there_are_no_fewer_partitions_than_tokens() {
        let policy = Policy {
            placement: Placement::RandomTokensEqualPartitions,
            virtual_nodes: 8,
            ..Policy::default()
        };
        let mut state = 1_u128;
        let ring = ring(&policy, 200, || {
            state = state.wrapping_mul(0x2360_ed05_1fc6_5da4_4385_df64_9fcc_f645) | 1;
            state
        });
        // 1,600 tokens need 2,048 partitions.
        let zeros = |token: &Token| token.position.0.trailing_zeros();
        assert_eq!(ring.tokens().iter().map(zeros).min(), Some(128 - 11));
    }

    #[test]
    fn a_shuffle_keeps_every_token() {
        let mut mixed: Vec<NodeId> = owners(7, 9).collect();
        let mut state = 1_u128;
        shuffle(&mut mixed, || {
            state = state.wrapping_mul(0x2360_ed05_1fc6_5da4_4385_df64_9fcc_f645) | 1;
            state
        });
        let in_order: Vec<NodeId> = owners(7, 9).collect();
        assert_ne!(mixed, in_order);
        mixed.sort_unstable();
        assert_eq!(mixed, in_order);
    }
}

//! Computes the ring after a node joins or leaves, moving few keys (sections 4.8.1 and 6.2).
//!
//! With strategies 1 and 2, a joining node adds random tokens that split its neighbors' ranges, and a leaving
//! node removes its tokens. With strategy 3, the partitions only change owners. A joining node steals tokens
//! from the nodes that have the most, and a leaving node's tokens are spread randomly over the rest. Riak's
//! claim does the same deterministically, and keeps a key's copies on distinct machines if possible.
//!
//! If there are more members than partitions, some own none. They get the next free partitions. Otherwise a
//! large enough cluster could still end up with fewer than N owners.
//!
//! Joining nodes are appended to fixed walks, and leaving nodes are removed from them.

use super::placement::{PARTITIONS, place};
use super::{Ring, Token, balanced, claim};
use crate::checked::narrow;
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::policy::{Placement, Policy};
use std::rc::Rc;

/// Returns the ring after `node` joins. `draw` supplies 128 random bits per call.
pub fn joined(
    policy: &Policy,
    ring: &Ring,
    members: &[NodeId],
    node: NodeId,
    mut draw: impl FnMut() -> u128,
) -> Ring {
    let mut after = with_tokens(ring, node, Vec::new());
    let tokens = Rc::make_mut(&mut after.tokens);
    match policy.placement {
        Placement::RandomTokens | Placement::RandomTokensEqualPartitions => {
            let partitions = narrow::<u32>(tokens.len()).next_power_of_two().max(PARTITIONS);
            let is_cut = policy.placement == Placement::RandomTokensEqualPartitions;
            let bits = if is_cut { partitions.ilog2() } else { u128::BITS };
            for _ in 0..policy.virtual_nodes {
                insert(tokens, Token { position: place(policy.hash, bits, draw()), owner: node });
            }
        }
        Placement::BalancedTokens => {
            let known = (ring.tokens(), ring.data_centers());
            for token in balanced::allocate(policy, known, [node].into_iter(), draw) {
                insert(tokens, token);
            }
        }
        Placement::EqualPartitions => steal(tokens, members, node, 1, &mut draw),
        Placement::Claim { .. } => steal(tokens, members, node, apart(policy), &mut || 0),
    }
    after
}

/// Returns the ring after `node` joins with these tokens.
pub(super) fn with_tokens(ring: &Ring, node: NodeId, positions: Vec<Position>) -> Ring {
    let mut after = ring.clone();
    let fixed = Rc::make_mut(&mut after.fixed).iter_mut().map(|(_, walk)| walk);
    for walk in fixed.chain(after.fixed_for_all.as_mut()) {
        walk.push(node);
    }
    for position in positions {
        insert(Rc::make_mut(&mut after.tokens), Token { position, owner: node });
    }
    after
}

/// Adds a token in ring order. On a collision, the existing token stays first.
fn insert(tokens: &mut Vec<Token>, new: Token) {
    tokens.insert(tokens.partition_point(|token| token.position <= new.position), new);
}

/// Returns the ring after `node` leaves and takes its tokens along.
pub(crate) fn without_tokens(ring: &Ring, node: NodeId) -> Ring {
    let policy = Policy { placement: Placement::RandomTokens, ..Policy::default() };
    left(&policy, ring, &[], node, || 0)
}

/// Returns the ring after `node` leaves. `draw` supplies 128 random bits per call.
pub fn left(
    policy: &Policy,
    ring: &Ring,
    members: &[NodeId],
    node: NodeId,
    mut draw: impl FnMut() -> u128,
) -> Ring {
    let mut after = ring.clone();
    let fixed = Rc::make_mut(&mut after.fixed).iter_mut().map(|(_, walk)| walk);
    for walk in fixed.chain(after.fixed_for_all.as_mut()) {
        walk.retain(|member| *member != node);
    }
    let tokens = Rc::make_mut(&mut after.tokens);
    match policy.placement {
        Placement::RandomTokens
        | Placement::RandomTokensEqualPartitions
        | Placement::BalancedTokens => {
            tokens.retain(|token| token.owner != node);
        }
        Placement::EqualPartitions => spread(tokens, members, node, 1, &mut draw),
        Placement::Claim { .. } => spread(tokens, members, node, apart(policy), &mut || 0),
    }
    after
}

/// Returns the ring after `new` takes over all of `old`'s tokens (Riak's `cluster replace`, Cassandra's
/// `replace_address`). Nothing else moves.
pub fn replaced(ring: &Ring, old: NodeId, new: NodeId) -> Ring {
    let mut after = ring.clone();
    let fixed = Rc::make_mut(&mut after.fixed).iter_mut().map(|(_, walk)| walk);
    let walked = fixed.chain(after.fixed_for_all.as_mut()).flatten();
    let owners = Rc::make_mut(&mut after.tokens).iter_mut().map(|token| &mut token.owner);
    for node in walked.chain(owners).filter(|node| **node == old) {
        *node = new;
    }
    after
}

/// Returns how many consecutive partitions should have distinct owners.
fn apart(policy: &Policy) -> usize {
    usize::from(u16::from(policy.quorum.n).max(claim::COPIES_APART))
}

/// Counts each member's tokens.
fn counts(tokens: &[Token], members: &[NodeId]) -> Vec<(NodeId, u32)> {
    let count = |node| narrow(tokens.iter().filter(|token| token.owner == node).count());
    members.iter().map(|node| (*node, count(*node))).collect()
}

/// Counts how many tokens of `node` are near the token at index `at`: fewer than `apart` places before or after it. That
/// token itself doesn't count.
fn crowd(tokens: &[Token], at: usize, apart: usize, node: NodeId) -> usize {
    let count = tokens.len();
    let reach = apart.saturating_sub(1).min(count.saturating_sub(1) / 2);
    let near = (1..=reach).flat_map(|far| [(at + far) % count, (at + count - far) % count]);
    near.filter(|place| tokens[*place].owner == node).count()
}

/// Picks an element of `from` at random, using the upper 64 bits of the random number `draw`.
fn pick(draw: u128, from: &[usize]) -> Option<usize> {
    let place = narrow::<usize>(((draw >> 64) * from.len() as u128) >> 64);
    from.get(place).copied()
}

/// Gives `node` a fair share of the tokens, taken from the members that have the most.
fn steal(
    tokens: &mut [Token],
    members: &[NodeId],
    node: NodeId,
    apart: usize,
    draw: &mut dyn FnMut() -> u128,
) {
    let mut counts = counts(tokens, members);
    let share = tokens.len() / (counts.len() + 1);
    for _ in 0..share {
        let most = counts.iter().map(|(_, count)| *count).max().unwrap_or(0);
        let is_rich = |owner: NodeId| counts.contains(&(owner, most));
        let rich = (0..tokens.len()).filter(|at| is_rich(tokens[*at].owner));
        let rich: Vec<(usize, usize)> =
            rich.map(|at| (crowd(tokens, at, apart, node), at)).collect();
        let least = rich.iter().map(|(near, _)| *near).min().unwrap_or(0);
        let free: Vec<usize> =
            rich.iter().filter(|(near, _)| *near == least).map(|(_, at)| *at).collect();
        let Some(at) = pick(draw(), &free) else { return };
        let victim = std::mem::replace(&mut tokens[at].owner, node);
        for (_, count) in counts.iter_mut().filter(|(owner, _)| *owner == victim) {
            *count -= 1;
        }
    }
}

/// Gives a node's tokens to the nodes that have the fewest.
fn spread(
    tokens: &mut [Token],
    members: &[NodeId],
    node: NodeId,
    apart: usize,
    draw: &mut dyn FnMut() -> u128,
) {
    let mut heirs = counts(tokens, members);
    heirs.retain(|(heir, _)| *heir != node);
    for at in 0..tokens.len() {
        if tokens[at].owner != node {
            continue;
        }
        let weights = heirs.iter().map(|(heir, count)| (crowd(tokens, at, apart, *heir), *count));
        let weights: Vec<(usize, u32)> = weights.collect();
        let least = weights.iter().min().copied();
        let free: Vec<usize> =
            (0..heirs.len()).filter(|heir| Some(weights[*heir]) == least).collect();
        let Some(heir) = pick(draw(), &free) else { return };
        tokens[at].owner = heirs[heir].0;
        heirs[heir].1 += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::{Key, KeyId};
    use crate::dynamo::ring::placement;
    use proptest::prelude::*;

    /// Returns a seeded pseudorandom generator.
    fn draws(seed: u64) -> impl FnMut() -> u128 {
        let mut state = u128::from(seed) | 1;
        move || {
            state = state.wrapping_mul(0x2360_ed05_1fc6_5da4_4385_df64_9fcc_f645).wrapping_add(11);
            state ^ (state >> 61)
        }
    }

    fn members(count: u16) -> Vec<NodeId> {
        (0..count).map(NodeId).collect()
    }

    fn any_policy() -> impl Strategy<Value = Policy> {
        let placements = [
            Placement::RandomTokens,
            Placement::RandomTokensEqualPartitions,
            Placement::EqualPartitions,
            Placement::Claim { partitions: 64 },
        ];
        (0..placements.len(), 1_u16..12).prop_map(move |(placement, virtual_nodes)| Policy {
            placement: placements[placement],
            virtual_nodes,
            ..Policy::default()
        })
    }

    /// Returns each key's primaries on the ring `one` and on the ring `other`, for evenly spaced keys.
    fn primaries<'a>(
        one: &'a Ring,
        other: &'a Ring,
        n: u8,
    ) -> impl Iterator<Item = (Vec<NodeId>, Vec<NodeId>)> + 'a {
        (0..512_u128).map(move |part| {
            let key = Key { id: KeyId(0), position: Position(part << 119 | part) };
            (one.primaries(key, n), other.primaries(key, n))
        })
    }

    proptest! {
        #[test]
        fn a_join_moves_only_what_the_joining_node_gains(
            policy in any_policy(),
            nodes in 3_u16..12,
            seed: u64,
        ) {
            let before = placement::ring(&policy, nodes, draws(seed));
            let node = NodeId(nodes);
            let after = joined(&policy, &before, &members(nodes), node, draws(!seed));
            // A key can only move to the new node.
            for (old, new) in primaries(&before, &after, 1) {
                prop_assert!(new == old || new == [node]);
            }
            prop_assert!(after.tokens().iter().any(|token| token.owner == node)
                || before.tokens().len() <= usize::from(nodes));
            let moved = before.tokens().iter().zip(after.tokens());
            if before.tokens().len() == after.tokens().len() {
                let share = before.tokens().len() / usize::from(nodes + 1);
                prop_assert_eq!(moved.filter(|(old, new)| old != new).count(), share);
            }
        }

        #[test]
        fn a_leave_moves_only_what_the_leaving_node_held(
            policy in any_policy(),
            nodes in 4_u16..12,
            leaves in 0_u16..4,
            seed: u64,
        ) {
            let before = placement::ring(&policy, nodes, draws(seed));
            let node = NodeId(leaves);
            let after = left(&policy, &before, &members(nodes), node, draws(!seed));
            prop_assert!(after.tokens().iter().all(|token| token.owner != node));
            for (old, new) in primaries(&before, &after, 1) {
                prop_assert!(new == old || old == [node]);
            }
        }

        /// Guards against a bug that the randomized tests found. A node could join without getting a partition, and was
        /// then skipped when others left.
        #[test]
        fn every_member_owns_a_partition_if_there_are_enough(
            policy in any_policy(),
            nodes in 3_u16..6,
            changes in prop::collection::vec(0_usize..12, 0..12),
            seed: u64,
        ) {
            let mut ring = placement::ring(&policy, nodes, draws(seed));
            let (mut members, mut next) = (members(nodes), nodes);
            for change in changes {
                if change % 2 == 0 {
                    ring = joined(&policy, &ring, &members, NodeId(next), draws(!seed));
                    members.push(NodeId(next));
                    next += 1;
                } else if members.len() > 3 {
                    let node = members[change % members.len()];
                    ring = left(&policy, &ring, &members, node, draws(!seed));
                    members.retain(|member| *member != node);
                }
                let key = Key { id: KeyId(0), position: Position(0) };
                let own = ring.primaries(key, u8::MAX).len();
                prop_assert_eq!(own, members.len().min(ring.tokens().len()));
            }
        }

        #[test]
        fn joining_then_leaving_restores_a_random_token_ring(
            two: bool,
            nodes in 3_u16..12,
            seed: u64,
        ) {
            let placement = if two { Placement::RandomTokensEqualPartitions } else { Placement::RandomTokens };
            let policy = Policy { placement, ..Policy::default() };
            let mut before = placement::ring(&policy, nodes, draws(seed));
            before.fix_walk(None, vec![NodeId(1), NodeId(0)]);
            let node = NodeId(nodes);
            let during = joined(&policy, &before, &members(nodes), node, draws(!seed));
            let any = Key { id: KeyId(7), position: Position(1) };
            prop_assert_eq!(during.walk(any).nth(2), Some(node));
            prop_assert_eq!(left(&policy, &during, &members(nodes + 1), node, draws(seed)), before);
        }
    }

    #[test]
    fn a_claim_stays_even_and_apart() {
        let policy = Policy { placement: Placement::Claim { partitions: 64 }, ..Policy::default() };
        let mut ring = placement::ring(&policy, 5, draws(1));
        for node in 5..8 {
            ring = joined(&policy, &ring, &members(node), NodeId(node), draws(1));
        }
        ring = left(&policy, &ring, &members(8), NodeId(1), draws(1));
        let stay: Vec<NodeId> = members(8).into_iter().filter(|node| *node != NodeId(1)).collect();
        let owned = counts(ring.tokens(), &stay);
        assert!(owned.iter().all(|(_, count)| (8..=11).contains(count)), "{owned:?}");
        let crowded = (0..64).filter(|at| {
            let owner = ring.tokens()[*at].owner;
            crowd(ring.tokens(), *at, 3, owner) > 0
        });
        assert!(crowded.count() <= 6);
    }
}

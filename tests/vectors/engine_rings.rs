//! Converts the rings in published cases to engine rings, so that the cases test the engine too.

use crate::dynamo::ids::{Key, KeyId, NodeId, Position};
use crate::dynamo::policy::{Boundary, Repeats};
use crate::dynamo::quorum::plan::{Replica, plan};
use crate::dynamo::ring::{Ring, Token};

use crate::tests::vectors::oracles::position_160::Position160;

/// Builds a Riak ring of equal partitions from their owners.
pub fn of_partitions(owners: &[u16]) -> Ring {
    let bits = owners.len().ilog2();
    let tokens = (0..).zip(owners).map(|(partition, owner)| Token {
        position: Position(Position160::from_top_bits(partition, bits).top_128()),
        owner: NodeId(*owner),
    });
    Ring::new(tokens.collect()).with_boundary(Boundary::Next)
}

/// Builds a Cassandra ring from tokens and their owners.
pub fn of_tokens(tokens: impl Iterator<Item = (i128, u16)>) -> Ring {
    let token = |(token, owner)| Token { position: of_signed(token), owner: NodeId(owner) };
    Ring::new(tokens.map(token).collect()).with_boundary(Boundary::Own)
}

/// Returns the first partition in a key's preference list.
pub fn first_partition(ring: &Ring, position: Position160) -> u32 {
    ring.first_token(Position(position.top_128()))
}

/// Returns the nodes that the engine contacts for a Riak key, each with the primary it represents.
pub fn asked(
    ring: &Ring,
    position: Position160,
    copies: u8,
    is_up: impl Fn(NodeId) -> bool,
) -> Vec<Replica> {
    plan(ring, key(Position(position.top_128())), copies, Some(Repeats::Kept), is_up)
}

/// Returns the replicas of a Cassandra token.
pub fn primaries(ring: &Ring, token: i128, copies: u8) -> Vec<NodeId> {
    ring.primaries(key(of_signed(token)), copies)
}

fn key(position: Position) -> Key {
    Key { id: KeyId(0), position }
}

/// Maps a signed number to a ring position, preserving order.
fn of_signed(number: i128) -> Position {
    Position(number.cast_unsigned() ^ (1 << 127))
}

//! Riak's ring: Q equal partitions, each owned by one node (Dynamo section 6.2, strategy 3; riak_core
//! `chash.erl`, `riak_core_ring.erl`, `riak_core_apl.erl`).
//!
//! A key's preference list is the next N *partitions* after its position. Unlike the paper (section 4.3),
//! Riak doesn't skip repeated nodes, and relies on the claim algorithm to keep them apart. If that fails, two
//! copies share a machine. The engine's `crowded_partitions` finds those cases.
//!
//! If primaries are down, the next nodes on the ring stand in. Each serves one partition under the
//! *primary's* index, and stand-ins aren't deduplicated either. Skipping duplicates would make the model
//! safer than Riak.

use super::position_160::Position160;
use crate::dynamo::ring::claim::LARGEST_RING;

/// Whether a replica owns its partition or is a stand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// The owner of the partition.
    Primary,
    /// Another node that serves the partition while its owner is down.
    Fallback,
}

/// One entry of an active preference list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActiveReplica<N> {
    /// The partition served, 0 to Q - 1. A fallback uses its primary's.
    pub partition: u16,
    /// The node that serves `partition`.
    pub node: N,
    /// Whether `node` owns `partition`.
    pub role: Role,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RingError {
    /// The number of partitions (Q) isn't one of 2, 4, 8 ... 1024.
    Size,
    /// There is no node to own the partitions.
    NoNodes,
}

/// The smallest ring accepted. Riak's own lower bound is 8; smaller ones fit on a blackboard.
pub const SMALLEST_RING: u16 = 2;

/// A ring of Q equal partitions and their owners. Q is a power of two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RiakRing<N> {
    owners: Vec<N>,
}

impl<N: Copy + Eq> RiakRing<N> {
    /// Builds a ring in which `owners[i]` owns partition `i`.
    ///
    /// # Errors
    /// [`RingError::Size`] if the length isn't a power of two from 2 to 1024.
    pub fn new(owners: Vec<N>) -> Result<Self, RingError> {
        let sizes = usize::from(SMALLEST_RING)..=usize::from(LARGEST_RING);
        if !owners.len().is_power_of_two() || !sizes.contains(&owners.len()) {
            return Err(RingError::Size);
        }
        Ok(Self { owners })
    }

    /// Builds a ring by assigning partitions to `nodes` in turn.
    ///
    /// # Errors
    /// [`RingError::NoNodes`] if `nodes` is empty, or [`RingError::Size`] as for [`RiakRing::new`].
    pub fn round_robin(partitions: u16, nodes: &[N]) -> Result<Self, RingError> {
        if nodes.is_empty() {
            return Err(RingError::NoNodes);
        }
        let turns = nodes.iter().copied().cycle();
        Self::new(turns.take(usize::from(partitions)).collect())
    }

    /// Returns Q, the number of partitions.
    pub fn partitions(&self) -> u16 {
        self.owners.len() as u16
    }

    pub fn owners(&self) -> &[N] {
        &self.owners
    }

    /// Returns the first partition in the preference list of a key at `position`.
    ///
    /// That is the first partition with a strictly *larger* start: a key exactly at the start of partition
    /// `i` belongs to `i + 1` (`chash:successors`). Cassandra gives it to `i`.
    ///
    /// Riak computes `(hash div inc) + 1` modulo Q with `inc = 2^160 div Q`. For `Q = 2^k` the quotient is
    /// the top `k` bits of the hash, so no 160-bit division is needed.
    pub fn first_partition(&self, position: Position160) -> u16 {
        let quotient = position.top_bits(self.index_bits());
        ((quotient + 1) % u32::from(self.partitions())) as u16
    }

    /// Returns a partition's start position, which Riak uses as its name.
    pub fn partition_start(&self, partition: u16) -> Position160 {
        Position160::from_top_bits(u32::from(partition), self.index_bits())
    }

    /// Caps `copies` at the number of partitions (`chash:max_n`).
    pub fn copies_limit(&self, copies: u16) -> u16 {
        copies.min(self.partitions())
    }

    /// Returns the next `copies` partitions and their owners, which may repeat (`riak_core_ring:preflist`).
    pub fn preference_list(&self, position: Position160, copies: u16) -> Vec<(u16, N)> {
        let copies = usize::from(self.copies_limit(copies));
        self.walk(self.first_partition(position)).take(copies).collect()
    }

    /// Returns the live primaries, then a fallback for each primary that is down
    /// (`riak_core_apl:get_apl_ann`). Fallbacks are the next live nodes after the primaries. The list is
    /// shorter than `copies` if they run out.
    pub fn active_preference_list(
        &self,
        position: Position160,
        copies: u16,
        is_up: impl Fn(N) -> bool,
    ) -> Vec<ActiveReplica<N>> {
        let primaries = self.preference_list(position, copies);
        let (up, down): (Vec<_>, Vec<_>) = primaries.iter().partition(|(_, node)| is_up(*node));
        let mut active: Vec<_> = up
            .into_iter()
            .map(|(partition, node)| ActiveReplica { partition, node, role: Role::Primary })
            .collect();
        let past_primaries = self.walk(self.first_partition(position)).skip(primaries.len());
        let stand_ins = past_primaries.filter(|(_, node)| is_up(*node));
        active.extend(down.into_iter().zip(stand_ins).map(|((partition, _), (_, node))| {
            ActiveReplica { partition, node, role: Role::Fallback }
        }));
        active
    }

    /// Walks the ring once, starting at `first`.
    fn walk(&self, first: u16) -> impl Iterator<Item = (u16, N)> {
        let count = self.partitions();
        (0..count).map(move |step| {
            let partition = (first + step) % count;
            (partition, self.owners[usize::from(partition)])
        })
    }

    /// Returns log2(Q), where Q is the number of partitions.
    fn index_bits(&self) -> u32 {
        self.owners.len().ilog2()
    }
}

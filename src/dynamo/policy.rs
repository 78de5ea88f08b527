//! A policy says how this cluster differs from another: preference-list rules, quorums, versions,
//! repair. There is no one "Dynamo": the paper, Riak and Cassandra differ in every row of this
//! struct. A policy is data, and only this module knows the presets by name.

mod counts;
mod fields;
mod knobs;
mod presets;
mod text;

pub use counts::QuorumCount;
pub use fields::*;
pub use knobs::{Knob, KnobValue};
pub use presets::{PRESETS, Preset};

use super::quorum::level::Level;
use super::ring::claim::LARGEST_RING;
use crate::time::SimDuration;

/// How many replicas, replies and acknowledgements (section 4.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// Replicas of a key.
    pub n: u8,
    /// Replies a get waits for.
    pub r: Level,
    /// Acknowledgements a put waits for.
    pub w: Level,
    /// Primaries among those who reply to a get.
    pub pr: Option<Level>,
    /// Primaries among those who acknowledge a put.
    pub pw: Option<Level>,
    /// Replicas that have stored a put.
    pub dw: Option<Level>,
}

impl Quorum {
    /// These numbers, and no more than they say.
    #[must_use]
    pub const fn of(n: u8, r: u8, w: u8) -> Self {
        let (r, w) = (Level::Count(r), Level::Count(w));
        Self { n, r, w, pr: None, pw: None, dw: None }
    }

    /// The same of a cluster that has no more than `most` nodes.
    #[must_use]
    pub fn at_most(self, most: u8) -> Self {
        let (n, r, w) = (self.n.min(most), self.reads().min(most), self.writes().min(most));
        Self { pr: self.pr, pw: self.pw, dw: self.dw, ..Self::of(n, r, w) }
    }

    /// Replies that a get waits for, of N.
    #[must_use]
    pub const fn reads(self) -> u8 {
        self.r.of(self.n)
    }

    /// Acknowledgements that a put waits for, of N.
    #[must_use]
    pub fn writes(self) -> u8 {
        self.w.of(self.n).max(self.dw.map_or(0, |level| level.of(self.n)))
    }

    /// By how many replicas those who reply to a get and those who acknowledged a put overlap at
    /// least. A hint is no replica: whom a get asks does not have it.
    #[must_use]
    pub fn overlap(self) -> u8 {
        self.reads().saturating_add(self.stored()).saturating_sub(self.n)
    }

    /// Replicas that hold a put at least once it is acknowledged: none where a hint is enough.
    #[must_use]
    pub fn stored(self) -> u8 {
        if self.w == Level::Any && self.dw.is_none() { 0 } else { self.writes() }
    }
}

impl From<&Policy> for Quorum {
    fn from(policy: &Policy) -> Self {
        policy.quorum
    }
}

/// Where tokens stand (section 6.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Strategy 1: random tokens, a partition is a token's range.
    RandomTokens,
    /// Strategy 2: random tokens, equal partitions.
    RandomTokensEqualPartitions,
    /// Strategy 3: equal partitions, as many tokens as partitions.
    EqualPartitions,
    /// Strategy 3 without chance: so many equal partitions, a power of two, which the nodes claim
    /// in turns (Riak).
    Claim {
        /// Q, which Riak calls the ring size.
        partitions: u16,
    },
}

impl Placement {
    /// The claim of a ring of at least so many partitions, within the sizes that Riak accepts
    /// (riak_core `priv/riak_core.schema`): a power of two from 8 to 1024.
    #[must_use]
    pub fn claim(partitions: u32) -> Self {
        let size = partitions.clamp(8, u32::from(LARGEST_RING)).next_power_of_two();
        Self::Claim { partitions: u16::try_from(size).unwrap_or(LARGEST_RING) }
    }
}

/// What a write replaces, as far as its client can say before it sends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replacing {
    /// Exactly the versions that its context covers: those that the client has seen.
    Seen,
    /// Those too, but only where the coordinator holds nothing else: with any other version beside
    /// them all of them stay.
    SeenIfNothingElse,
    /// Whatever has an older time-stamp, cell by cell.
    Older,
    /// Whatever the coordinator holds.
    Anything,
}

impl Policy {
    /// Makes N the number of members where one leads all keys: every member then keeps every key.
    pub fn count_replicas(&mut self, members: usize) {
        if self.topology == Topology::SingleLeader {
            self.quorum.n = u8::try_from(members).unwrap_or(u8::MAX);
        }
    }

    /// How many members a cluster needs at least, so that every key has its replicas.
    #[must_use]
    pub fn members_min(&self) -> u8 {
        if self.topology == Topology::SingleLeader { 1 } else { self.quorum.n }
    }

    /// True where a delete without a context reads one first. A leader's write supersedes what the
    /// leader holds, read or not.
    #[must_use]
    pub fn reads_before_deletes(&self) -> bool {
        self.delete_reads && !self.has_leaders()
    }

    /// What a write of a client replaces.
    #[must_use]
    pub fn replacing(&self) -> Replacing {
        match self.versioning {
            _ if self.has_leaders() => Replacing::Anything,
            Versioning::DottedVersionVector => Replacing::Seen,
            Versioning::VectorClock => Replacing::SeenIfNothingElse,
            Versioning::LastWriteWins => Replacing::Older,
            Versioning::LastArrivalWins => Replacing::Anything,
        }
    }

    /// How long it takes to notice that no connection comes about.
    #[must_use]
    pub fn connect_timeout(&self) -> SimDuration {
        self.connect_timeout.unwrap_or(self.replica_timeout)
    }

    /// True where versions carry clocks.
    #[must_use]
    pub fn has_clocks(&self) -> bool {
        matches!(self.versioning, Versioning::VectorClock | Versioning::DottedVersionVector)
    }

    /// True where the node that coordinates a write must hold the key itself: it stores the write,
    /// which is its first acknowledgement, and only then sends it on. With clocks it has to, since
    /// its own copy is what it increments; where the last arrival wins it is still so
    /// (`riak_kv_vnode` with `last_write_wins`). A write that brings its timestamp along needs no
    /// such node (Cassandra). A leader's copy is where the order of writes is kept.
    #[must_use]
    pub fn stores_first(&self) -> bool {
        self.versioning != Versioning::LastWriteWins || self.has_leaders()
    }

    /// True where a key's writes are taken by one node, which gives them their order.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.topology != Topology::Masterless
    }

    /// True where two replicas may compare their copies and make one of both. A follower of one
    /// leader holds what that leader wrote and nothing else: what another held, who led before or
    /// still believes to lead, would come back to it by the side door.
    #[must_use]
    pub fn compares_copies(&self) -> bool {
        self.topology != Topology::SingleLeader
    }

    /// How copies that meet at a replica are told apart. The order in which messages arrive is not
    /// the order in which a leader wrote: its timestamps are.
    #[must_use]
    pub fn versioning_of_copies(&self) -> Versioning {
        match self.versioning {
            Versioning::LastArrivalWins if self.has_leaders() => Versioning::LastWriteWins,
            other => other,
        }
    }

    /// True where a coordinator keeps what a replica missed, as a message to be sent later. A leader
    /// always does: that is its log, the one way in which its followers hear of a write.
    #[must_use]
    pub fn keeps_hints(&self) -> bool {
        self.has_leaders() || (self.hinted_handoff && self.hint_holder == HintHolder::Coordinator)
    }

    /// True where silence is judged by the accrual detector. Without gossip there is nothing to judge.
    #[must_use]
    pub fn judges_by_heartbeats(&self) -> bool {
        self.detector == Detector::Phi && self.gossip.is_some()
    }

    /// True where a read that finds one tombstone on all primaries has them forget it some day.
    #[must_use]
    pub fn forgets_tombstones(&self) -> bool {
        self.reaps_tombstones && self.tombstone_grace.is_some()
    }

    /// For how long what a coordinator keeps for a replica is worth something; `None`: always. A
    /// hint is no longer than a tombstone is kept. A leader's log is no hint: it is the one way in
    /// which its followers hear of a write, deletes included, and in the order of the writes.
    #[must_use]
    pub fn hint_grace(&self) -> Option<SimDuration> {
        self.tombstone_grace.filter(|_| !self.has_leaders())
    }

    /// For how long after its node fell silent a coordinator keeps what it missed; `None`: for ever,
    /// as a leader keeps its log.
    #[must_use]
    pub fn hint_window(&self) -> Option<SimDuration> {
        self.max_hint_window.filter(|_| !self.has_leaders())
    }

    /// Whether one node may stand in more than once, where there are stand-ins at all.
    #[must_use]
    pub fn stand_ins(&self) -> Option<Repeats> {
        self.uses_stand_ins().then_some(self.repeats)
    }

    /// True where stand-ins take the place of primaries that are believed down.
    #[must_use]
    pub fn uses_stand_ins(&self) -> bool {
        self.quorum_mode == QuorumMode::Sloppy
            && self.hinted_handoff
            && self.hint_holder == HintHolder::StandIn
            && !self.has_leaders()
    }
}

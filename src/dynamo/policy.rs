//! The settings that distinguish one system from another: preference lists, quorums, versioning and repair.
//! The paper, Riak and Cassandra all make different choices. A policy is plain data, and only this module
//! knows the presets by name.

mod clients;
mod counts;
mod fields;
mod knobs;
mod offers;
mod presets;
mod text;

pub use super::quorum::centers::CenterCopies;
pub(crate) use clients::NodeRules;
pub(crate) use counts::QuorumCount;
pub use fields::*;
pub(crate) use knobs::{Knob, KnobValue};
pub use offers::Offers;
pub(crate) use presets::{KEYSPACE_PRESET, System};
pub use presets::{PRESETS, Preset};

use super::quorum::level::Level;
use super::ring::claim::LARGEST_RING;
use crate::checked::{narrow, saturate};
use crate::time::SimDuration;

/// The replication factor and quorum sizes (section 4.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// Replicas per key.
    pub n: u8,
    /// Replies a get waits for.
    pub r: Level,
    /// Acknowledgements a put waits for.
    pub w: Level,
    /// Primaries that must reply to a get.
    pub pr: Option<Level>,
    /// Primaries that must acknowledge a put.
    pub pw: Option<Level>,
    /// Replicas that must durably store a put.
    pub dw: Option<Level>,
    /// How N is split among data centers.
    pub centers: CenterCopies,
}

impl Quorum {
    /// Creates a quorum without PR, PW or DW.
    pub(crate) const fn of(n: u8, r: u8, w: u8) -> Self {
        let (r, w) = (Level::Count(r), Level::Count(w));
        Self { n, r, w, pr: None, pw: None, dw: None, centers: CenterCopies::NONE }
    }

    /// Caps N, R and W at `most`.
    #[must_use]
    pub(crate) fn at_most(self, most: u8) -> Self {
        let (n, r, w) = (self.n.min(most), self.reads().min(most), self.writes().min(most));
        Self { pr: self.pr, pw: self.pw, dw: self.dw, ..Self::of(n, r, w) }
    }

    /// Returns R as a number.
    pub(crate) const fn reads(self) -> u8 {
        self.count(self.r)
    }

    /// Returns the larger of W and DW as a number.
    pub(crate) fn writes(self) -> u8 {
        self.count(self.w).max(self.dw.map_or(0, |level| level.of(self.n)))
    }

    /// Returns the fewest replicas that any read quorum shares with any write quorum. Hints don't count, because reads
    /// can't see them. With data centers, it takes the worst placement of the two coordinators.
    pub(crate) fn overlap(self) -> u8 {
        let centers = self.centers;
        let pairs =
            centers.ids().flat_map(|writer| centers.ids().map(move |reader| (writer, reader)));
        pairs.fold(self.overlap_between(0, 0), |least, (writer, reader)| {
            least.min(self.overlap_between(writer, reader))
        })
    }

    /// Returns the minimum number of replicas that hold an acknowledged put. That's 0 if a hint is enough.
    pub(crate) fn stored(self) -> u8 {
        if self.w == Level::Any && self.dw.is_none() { 0 } else { self.writes() }
    }
}

impl From<&Policy> for Quorum {
    fn from(policy: &Policy) -> Self {
        policy.quorum
    }
}

/// A token placement strategy (section 6.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Placement {
    /// Strategy 1: random tokens, one partition per token range.
    RandomTokens,
    /// Strategy 2: random tokens, equal partitions.
    RandomTokensEqualPartitions,
    /// Strategy 3: equal partitions, as many tokens as partitions.
    EqualPartitions,
    /// Riak's deterministic form of strategy 3: nodes claim equal partitions round-robin. The partition count
    /// is a power of two.
    Claim {
        /// Q, which Riak calls the ring size.
        partitions: u16,
    },
    /// Strategy 1 with tokens that each node chooses to even out the load (Cassandra 4).
    BalancedTokens,
}

impl Placement {
    /// Creates a claim placement, rounding up to a ring size that Riak accepts: a power of two from 8 to 1024
    /// (riak_core `priv/riak_core.schema`).
    pub(crate) fn claim(partitions: u32) -> Self {
        let size = partitions.clamp(8, u32::from(LARGEST_RING)).next_power_of_two();
        Self::Claim { partitions: narrow::<u16>(size) }
    }
}

/// The versions that a client can expect its write to replace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Replacing {
    /// The write replaces the versions in the client's context.
    Seen,
    /// The write replaces the versions in its context, but only if the coordinator holds no others. Otherwise all are kept.
    SeenIfNothingElse,
    /// The write replaces every cell with an older timestamp.
    Older,
    /// The write replaces whatever the coordinator holds.
    Anything,
}

impl Policy {
    /// Sets N to the member count if there's a single leader, because every member then holds every key.
    pub(crate) fn count_replicas(&mut self, members: usize) {
        if self.topology == Topology::SingleLeader {
            self.quorum.n = saturate(members);
        }
    }

    /// Returns the minimum cluster size needed to fully replicate every key.
    pub(crate) fn members_min(&self) -> u8 {
        if self.topology == Topology::SingleLeader { 1 } else { self.quorum.n }
    }

    /// Copies the quorum and the time-outs from `other` if it has data centers, because these settings depend on the data
    /// centers.
    pub(crate) fn adopt_distance(&mut self, other: &Self) {
        if other.quorum.centers.has_any() {
            self.quorum = other.quorum;
            self.replica_timeout = other.replica_timeout;
            self.request_timeout = other.request_timeout;
        }
    }

    /// Returns the name of a setting that can't be combined with data centers, if the policy has one. Only
    /// Cassandra's requests are modeled there: any node coordinates, and only replicas answer.
    pub(crate) fn conflict_with_data_centers(&self) -> Option<&'static str> {
        let Quorum { pr, pw, dw, .. } = self.quorum;
        let conflicts = [
            (self.has_leaders(), "topology"),
            (self.versioning != Versioning::LastWriteWins, "versioning"),
            (self.uses_stand_ins(), "quorum_mode"),
            (!self.notfound_ok, "notfound_ok"),
            (self.delete_reads, "delete_reads"),
            (self.reaps_tombstones, "reaps_tombstones"),
            (pr.is_some(), "pr"),
            (pw.is_some(), "pw"),
            (dw.is_some(), "dw"),
        ];
        conflicts.into_iter().find(|(conflicts, _)| *conflicts).map(|(_, name)| name)
    }

    /// Returns true if a delete without a context reads one first. Leaders don't need to, because their
    /// writes supersede everything they hold.
    pub(crate) fn reads_before_deletes(&self) -> bool {
        self.delete_reads && !self.has_leaders()
    }

    pub(crate) fn replacing(&self) -> Replacing {
        match self.versioning {
            _ if self.has_leaders() => Replacing::Anything,
            Versioning::DottedVersionVector | Versioning::ClockPerVersion => Replacing::Seen,
            Versioning::VectorClock => Replacing::SeenIfNothingElse,
            Versioning::LastWriteWins => Replacing::Older,
            Versioning::LastArrivalWins => Replacing::Anything,
        }
    }

    /// Returns how long a failed connection attempt takes.
    pub(crate) fn connect_timeout(&self) -> SimDuration {
        self.connect_timeout.unwrap_or(self.replica_timeout)
    }

    pub(crate) fn has_clocks(&self) -> bool {
        match self.versioning {
            Versioning::VectorClock
            | Versioning::DottedVersionVector
            | Versioning::ClockPerVersion => true,
            Versioning::LastWriteWins | Versioning::LastArrivalWins => false,
        }
    }

    /// Returns true if the coordinator must be a replica and store a write before replicating it. That counts
    /// as the first acknowledgement. Vector clocks need this because the coordinator increments its own copy,
    /// and leaders need it to order writes. Riak also does it for last-arrival-wins (`riak_kv_vnode` with
    /// `last_write_wins`). Cassandra's timestamped writes don't need it.
    pub(crate) fn stores_first(&self) -> bool {
        self.versioning != Versioning::LastWriteWins || self.has_leaders()
    }

    pub(crate) fn has_leaders(&self) -> bool {
        matches!(self.topology, Topology::SingleLeader | Topology::LeaderPerPartition)
    }

    /// Returns true if anti-entropy is allowed. With a single leader it isn't, because it could bring a
    /// former leader's writes back to the followers.
    pub(crate) fn compares_copies(&self) -> bool {
        self.topology != Topology::SingleLeader
    }

    /// Returns the rule that replicas use to merge copies. With leaders, last-arrival-wins becomes last-write-wins, because
    /// the network can reorder a leader's messages.
    pub(crate) fn versioning_of_copies(&self) -> Versioning {
        match self.versioning {
            Versioning::LastArrivalWins if self.has_leaders() => Versioning::LastWriteWins,
            other => other,
        }
    }

    /// Returns true if coordinators store hints. Leaders always do, because hints model their replication
    /// log.
    pub(crate) fn keeps_hints(&self) -> bool {
        self.has_leaders() || (self.hinted_handoff && self.hint_holder == HintHolder::Coordinator)
    }

    /// Returns true if the accrual detector is in use. It needs gossip for its heartbeats.
    pub(crate) fn judges_by_heartbeats(&self) -> bool {
        self.detector == Detector::Phi && self.gossip.is_some()
    }

    /// Returns true if a tombstone is eventually reaped after a read finds it on all primaries.
    pub(crate) fn forgets_tombstones(&self) -> bool {
        self.reaps_tombstones && self.tombstone_grace.is_some()
    }

    /// Returns the lifetime of a coordinator's hint, or `None` for no limit. A hint must not outlive a
    /// tombstone. A leader's log never expires, because followers need all of its writes and deletes, in
    /// order.
    pub(crate) fn hint_grace(&self) -> Option<SimDuration> {
        self.tombstone_grace.filter(|_| !self.has_leaders())
    }

    /// Returns how long a coordinator keeps creating hints for a silent node, or `None` for no limit. A
    /// leader's log has no limit.
    pub(crate) fn hint_window(&self) -> Option<SimDuration> {
        self.max_hint_window.filter(|_| !self.has_leaders())
    }

    /// Returns the rule for reusing stand-ins, or `None` if the policy has no stand-ins.
    pub(crate) fn stand_ins(&self) -> Option<Repeats> {
        self.uses_stand_ins().then_some(self.repeats)
    }

    /// Returns the quorum mode in effect, or `None` with leaders or data centers, where there's no mode to choose.
    pub(crate) fn effective_mode(&self) -> Option<QuorumMode> {
        let mode = if self.uses_stand_ins() { QuorumMode::Sloppy } else { QuorumMode::Strict };
        (!self.has_leaders() && !self.quorum.counts_by_center()).then_some(mode)
    }

    /// Returns true if stand-ins replace suspected primaries.
    pub(crate) fn uses_stand_ins(&self) -> bool {
        self.quorum_mode == QuorumMode::Sloppy
            && self.hinted_handoff
            && self.hint_holder == HintHolder::StandIn
            && !self.has_leaders()
    }
}

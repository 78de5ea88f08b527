//! Decides which reasons for answering "No" to a risk still hold under a policy. It matches on every field and choice,
//! so a new one doesn't compile until it's handled here. `tests/attack.rs` tests these decisions.

use crate::dynamo::policy::{
    ActorRule, ClientRetry, Coordinator, Detector, HintHolder, Policy, Quorum, QuorumMode,
    ReadContacts, ReadRepair, Repeats, Topology, Versioning,
};
use crate::dynamo::quorum::level::Level;

/// What settles a conflict between two copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Conflicts {
    Siblings,
    WallClock,
    /// A leader has put the writes in order.
    Leader,
    /// The older copy can win, even if all wall clocks are correct.
    Arbitrary,
}

impl Conflicts {
    fn of(topology: Topology, versioning: Versioning) -> Self {
        match (topology, versioning) {
            (Topology::SingleLeader | Topology::LeaderPerPartition, _) => Self::Leader,
            (Topology::Masterless, Versioning::VectorClock | Versioning::DottedVersionVector) => {
                Self::Siblings
            }
            (Topology::Masterless, Versioning::LastWriteWins) => Self::WallClock,
            (Topology::Masterless, Versioning::LastArrivalWins | Versioning::ClockPerVersion) => {
                Self::Arbitrary
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Rules {
    pub conflicts: Conflicts,
    /// Whether each put makes exactly one version, whose clock records its whole history.
    pub has_exact_versions: bool,
    /// Whether every get that succeeds has heard from R nodes.
    pub waits_for_r: bool,
    pub repairs_first: bool,
}

/// Lists every `Level`, so that adding one causes a compile error here. The error is a reminder to teach `margins.rs` and
/// `places.rs` how the new level counts answers.
fn name_levels(level: Level) {
    let (Level::Count(_)
    | Level::One
    | Level::Two
    | Level::Three
    | Level::Quorum
    | Level::All
    | Level::Any
    | Level::Leader
    | Level::LocalOne
    | Level::LocalQuorum
    | Level::EachQuorum) = level;
}

impl Rules {
    pub fn of(policy: &Policy) -> Self {
        let Policy {
            topology,
            versioning,
            actor,
            clock_limit,
            client_retry,
            notfound_ok,
            read_repair,
            // `margins.rs` counts with these.
            quorum: Quorum { n: _, r, w, pr: _, pw: _, dw: _, centers: _ },
            quorum_mode: QuorumMode::Strict | QuorumMode::Sloppy,
            repeats: Repeats::Skipped | Repeats::Kept,
            hint_holder: HintHolder::StandIn | HintHolder::Coordinator,
            hinted_handoff: _,
            hints_count: _,
            semi_sync_timeout: _,
            basic_quorum: _,
            // These choose the nodes to ask, but not how many must answer.
            coordinator: Coordinator::Node | Coordinator::Client,
            placement: _,
            hash: _,
            boundary: _,
            virtual_nodes: _,
            read_contacts: ReadContacts::All | ReadContacts::Needed,
            digest_reads: _,
            detector: Detector::Lazy | Detector::Phi | Detector::NetTick,
            gossip: _,
            suspicion: _,
            // These can only delay a request, or fail it.
            capacity: _,
            request_timeout: _,
            replica_timeout: _,
            connect_timeout: _,
            max_siblings: _,
            // These spread copies that exist, and no argument relies on them.
            handoff_every: _,
            max_hint_window: _,
            anti_entropy: _,
            merkle_tree: _,
            streams_leaves: _,
            // A No assumes fixed members, and no deletes or expiry.
            gossip_only: _,
            keeps_moved_keys: _,
            joiner_timeout: _,
            delete_reads: _,
            reaps_tombstones: _,
            tombstones_expire: _,
            tombstone_grace: _,
            expiry_delay: _,
            // The questions are about plain puts and gets.
            offers: _,
            serial_consistency: _,
        } = policy;
        let conflicts = Conflicts::of(*topology, *versioning);
        let has_own_counter = match actor {
            ActorRule::Node | ActorRule::NodeEpoch => true,
            ActorRule::Client => false,
        };
        let is_sent_once = match client_retry {
            ClientRetry::None => true,
            ClientRetry::Silent => false,
        };
        let repairs_first = match read_repair {
            ReadRepair::Blocking => true,
            ReadRepair::Async | ReadRepair::None => false,
        };
        [*r, *w].into_iter().for_each(name_levels);
        let has_exact_versions = has_own_counter && is_sent_once && clock_limit.is_none();
        Self { conflicts, has_exact_versions, waits_for_r: *notfound_ok, repairs_first }
    }

    /// Returns true if, under these rules, a get always hears from R nodes and returns the newest of their copies.
    pub fn reads_latest(self) -> bool {
        self.has_exact_versions && self.waits_for_r && self.conflicts != Conflicts::Arbitrary
    }

    pub fn keeps_every_put(self) -> bool {
        self.has_exact_versions && self.conflicts == Conflicts::Siblings
    }
}

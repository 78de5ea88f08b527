//! Declares each field of a policy once. `Policy`, its defaults, its text in the trace, its knobs on
//! the page and its form in scenario files are all generated from this table.

use super::text::words;
use super::{Placement, Quorum};
use crate::time::SimDuration;

/// Passes the table of fields to the macro `$generate`. A row has these parts:
///
/// - `name: Type = default`. The default is the value in the `dynamo` preset.
/// - `trace(position)`. Fingerprints depend on this order, so a new field takes the next number.
/// - `knob(Name = position, kind choices)` is its row on the page. The kind is `word`, `flag`,
///   `length` (milliseconds), `bound` (milliseconds or never) or `limit` (a number or no limit).
///   Its label and sentence go into `text/page/knobs.rs`.
/// - `file(Type, "description in the schema")`. The type is resolved in
///   `scenario/format/cluster.rs`. Saved files list the fields in the order of the rows.
/// - `check(position, function)` is for durations with limits. The function is in
///   `scenario/compile/cluster.rs`, and errors are reported in the order of the positions.
///
/// A new field belongs under `rules`. The fields under `layout` have no `file` part: they depend on
/// each other and on the number of nodes, so `scenario` reads and writes them explicitly.
macro_rules! policy_fields {
    ($generate:ident) => {
        $generate! {
            layout {
                /// Where tokens stand.
                placement: Placement = Placement::RandomTokens, trace(3),
                    knob(Placement = 31, word);
                /// Which hash places keys.
                hash: KeyHash = KeyHash::Md5, trace(0),
                    knob(Hash = 28, word);
                /// Whose a key is that stands exactly on a token.
                boundary: Boundary = Boundary::Next, trace(1),
                    knob(Boundary = 29, word);
                /// Whether one node may stand in more than once.
                repeats: Repeats = Repeats::Skipped, trace(2),
                    knob(Repeats = 30, word);
                /// Tokens a node, where the placement does not fix them.
                virtual_nodes: u16 = 8, trace(4);
                /// Who may take writes.
                topology: Topology = Topology::Masterless, trace(7),
                    knob(Topology = 2, word);
                /// N, R and W.
                quorum: Quorum = Quorum::of(3, 2, 2), trace(5);
            }
            rules {
                /// Whether stand-ins count.
                quorum_mode: QuorumMode = QuorumMode::Sloppy, trace(6),
                    knob(QuorumMode = 1, word),
                    file(QuorumMode, "`strict` or `sloppy`.");
                /// How versions are told apart.
                versioning: Versioning = Versioning::DottedVersionVector, trace(8),
                    knob(Versioning = 0, word),
                    file(Versioning, "How versions are told apart.");
                /// Who increments a clock.
                actor: ActorRule = ActorRule::Node, trace(9),
                    knob(Actor = 17, word),
                    file(ActorRule, "Who increments a clock.");
                /// When a read mends.
                read_repair: ReadRepair = ReadRepair::Async, trace(10),
                    knob(ReadRepair = 3, word),
                    file(ReadRepair, "`async`, `blocking` or `none`.");
                /// How many replicas a read asks.
                read_contacts: ReadContacts = ReadContacts::All, trace(11),
                    knob(ReadContacts = 4, word),
                    file(ReadContacts, "How many replicas a read asks: `all` or `needed`.");
                /// Whether a read asks only the nearest replica for its copy and the others for a
                /// digest of theirs (Cassandra).
                digest_reads: bool = false, trace(12),
                    knob(DigestReads = 5, flag),
                    file(bool,
                        "Whether a read asks one replica for its copy and the others for a digest \
                         of theirs.");
                /// Whether "I have nothing" counts towards R.
                notfound_ok: bool = true, trace(13),
                    knob(NotfoundOk = 6, flag),
                    file(bool, "Whether \"I have nothing\" counts towards R.");
                /// Whether a majority of "I have nothing" ends a read early.
                basic_quorum: bool = false, trace(14),
                    knob(BasicQuorum = 7, flag),
                    file(bool, "Whether a majority of \"I have nothing\" ends a read.");
                /// Whether writes that a primary missed are kept for it.
                hinted_handoff: bool = true, trace(15),
                    knob(HintedHandoff = 8, flag),
                    file(bool, "Whether missed writes are kept for their primaries.");
                /// Where they are kept.
                hint_holder: HintHolder = HintHolder::StandIn, trace(16),
                    knob(HintHolder = 9, word),
                    file(HintHolder, "Where: at a `stand-in` or at the `coordinator`.");
                /// How often a holder of hints tries to bring them home.
                handoff_every: SimDuration = SimDuration::from_ms(100), trace(19),
                    knob(HandoffEvery = 12, length 100 1_000 10_000),
                    file(SimDuration, "How often they are brought home."),
                    check(2, period);
                /// For how long after a primary went silent hints are kept for it; `None`: always.
                max_hint_window: Option<SimDuration> = None, trace(18),
                    knob(MaxHintWindow = 11, bound 10_000 600_000 10_800_000),
                    file(Nullable<SimDuration>, "For how long; null: always.");
                /// Whether a stand-in's copy counts towards W.
                hints_count: bool = true, trace(17),
                    knob(HintsCount = 10, flag),
                    file(bool, "Whether a stand-in's copy counts towards W.");
                /// How often two nodes compare all they hold; `None`: never.
                anti_entropy: Option<SimDuration> = None, trace(20),
                    knob(AntiEntropy = 13, bound 200 1_000 15_000),
                    file(Nullable<Every>,
                        "How often two nodes compare all they hold; null: never."),
                    check(0, every);
                /// How often nodes talk about members; `None`: never.
                gossip: Option<SimDuration> = None, trace(21),
                    knob(Gossip = 14, bound 200 1_000),
                    file(Nullable<Every>,
                        "How often nodes talk about members; null: never."),
                    check(1, every);
                /// How a node finds out that another is down.
                detector: Detector = Detector::Lazy, trace(22),
                    knob(Detector = 15, word),
                    file(Detector, "How a node finds out that another is down: `lazy` or `phi`.");
                /// For how long a suspected node is not asked.
                suspicion: SimDuration = SimDuration::from_ms(500), trace(30),
                    knob(Suspicion = 16, length 500 2_000 10_000),
                    file(SimDuration, "For how long a suspected node is not asked."),
                    check(5, timeout);
                /// Whether a delete without a context reads one first, so that its tombstone
                /// supersedes what is stored (Riak).
                delete_reads: bool = false, trace(23),
                    knob(DeleteReads = 19, flag),
                    file(bool, "Whether a delete without a context reads one first.");
                /// Whether a read that finds one tombstone on all primaries has them forget it,
                /// once its grace is over; a delete then reads back what it wrote (Riak).
                reaps_tombstones: bool = false, trace(24),
                    knob(ReapsTombstones = 20, flag),
                    file(bool,
                        "Whether a read that finds a tombstone everywhere has it forgotten.");
                /// Whether replicas leave a tombstone out of their answers once its grace is over
                /// (Cassandra): from that moment on what a read finds depends on whom it asks,
                /// compacted or not.
                tombstones_expire: bool = false, trace(25),
                    knob(TombstonesExpire = 21, flag),
                    file(bool, "Whether an old tombstone is left out of answers.");
                /// For how long a tombstone is kept, from its deletion; where tombstones are
                /// reaped, from the read that found it everywhere (Riak's `delete_mode`). `None`:
                /// always.
                tombstone_grace: Option<SimDuration> = None, trace(26),
                    knob(TombstoneGrace = 22, bound 3_000 60_000 864_000_000),
                    file(Nullable<SimDuration>, "How long a tombstone is kept; null: always.");
                /// Entries after which a clock is truncated; `None`: never.
                clock_limit: Option<u16> = None, trace(27),
                    knob(ClockLimit = 18, limit 2 10 50),
                    file(Nullable<u16>, "Entries after which a clock is truncated; null: never.");
                /// When a request is given up.
                request_timeout: SimDuration = SimDuration::from_ms(500), trace(28),
                    knob(RequestTimeout = 23, length 200 500 2_000 10_000),
                    file(SimDuration, "When a request is given up."),
                    check(3, timeout);
                /// When a silent replica is suspected and the walk goes on.
                replica_timeout: SimDuration = SimDuration::from_ms(60), trace(29),
                    knob(ReplicaTimeout = 24, length 30 60 200 1_000),
                    file(SimDuration, "When a silent replica is suspected."),
                    check(4, timeout);
                /// How long it takes to notice that no connection comes about; `None`: as long as
                /// until a silent replica is suspected.
                connect_timeout: Option<SimDuration> = None, trace(31),
                    knob(ConnectTimeout = 25, bound 20 60 200),
                    file(Nullable<SimDuration>,
                        "When it is noticed that no connection comes about; null: as \
                         `replica_timeout`."),
                    check(6, timeout);
                /// What a client does about a coordinator that does not answer.
                client_retry: ClientRetry = ClientRetry::None, trace(32),
                    knob(ClientRetry = 26, word),
                    file(ClientRetry,
                        "`none`, or `silent`: a client asks another node where one is silent, each once.");
                /// For how long the one leader of all keys waits for acknowledgements before it
                /// goes on without them (MySQL: `rpl_semi_sync_source_timeout`); `None`: for ever.
                /// Ten seconds is MySQL's default.
                semi_sync_timeout: Option<SimDuration> = Some(SimDuration::from_s(10)), trace(33),
                    knob(SemiSyncTimeout = 27, bound 1_000 10_000 60_000),
                    file(Nullable<SimDuration>,
                        "One leader, W above 1: after so long without acknowledgements it goes on \
                         without them; null:\nnever."),
                    check(7, timeout);
            }
        }
    };
}
pub(crate) use policy_fields;

macro_rules! policy {
    ($($section:ident {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr $(, $part:ident $details:tt)+;
    )+})+) => {
        /// Every way in which one cluster differs from another.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct Policy { $($($(#[$doc])* pub $field: $type,)+)+ }

        /// The store of the paper, with dots added. The paper orders versions by clocks alone, and
        /// leaves one case open: a put with a stale context, through a node that has taken another
        /// put meanwhile. Clocks alone would lose an acknowledged write there, or (Riak before 2.0)
        /// keep the replaced version as a sibling.
        pub(super) const DYNAMO: Policy = Policy { $($($field: $default,)+)+ };
    };
}
policy_fields!(policy);

words! {
    /// Whether stand-ins count.
    pub enum QuorumMode {
        /// Only the key's primaries count.
        Strict,
        /// Stand-ins for primaries that the coordinator believes down count too (section 4.6).
        Sloppy,
    }

    /// Which hash gives a key its place on the ring.
    #[derive(Default)]
    pub enum KeyHash {
        /// MD5 of the key (section 4.2): 128 bits.
        #[default]
        Md5,
        /// SHA-1 of the Erlang term of bucket and key (Riak): 160 bits, of which the ring keeps 128.
        Riak,
        /// The token of `Murmur3Partitioner` (Cassandra): 64 bits.
        Murmur3,
    }

    /// Whose a key is that stands exactly on a token.
    #[derive(Default)]
    pub enum Boundary {
        /// The next token's: "larger than" is strict in section 4.2, and in Riak's `chash`.
        #[default]
        Next,
        /// That token's own: a range of Cassandra ends with its token.
        Own,
    }

    /// What the walk does with a node it has met before, once it looks for stand-ins.
    #[derive(Default)]
    pub enum Repeats {
        /// It passes the node over: a list holds distinct machines (section 4.3).
        #[default]
        Skipped,
        /// It takes the node again: one machine can stand in for two, and be a primary beside it
        /// (`riak_core_apl`).
        Kept,
    }

    /// Who may take writes.
    pub enum Topology {
        /// Any replica of the key.
        Masterless,
        /// One leader for all keys.
        SingleLeader,
        /// The first node of the preference list that is up.
        LeaderPerPartition,
    }

    /// How versions are told apart and which of them stays.
    pub enum Versioning {
        /// One clock a record; concurrent records become siblings.
        VectorClock,
        /// A clock and a dot a sibling: a context drops exactly what its reader saw.
        DottedVersionVector,
        /// The larger timestamp, cell by cell.
        LastWriteWins,
        /// Whatever arrives last at a replica.
        LastArrivalWins,
    }

    /// Who increments a clock.
    pub enum ActorRule {
        /// The coordinating node.
        Node,
        /// The coordinating node, under a new name when it finds its own history gone.
        NodeEpoch,
        /// The client.
        Client,
    }

    /// When a read mends what it found stale.
    pub enum ReadRepair {
        /// After the reply, all that answered (section 5).
        Async,
        /// Before the reply, those contacted (Cassandra).
        Blocking,
        /// Never.
        None,
    }

    /// Where the extra copy of a write stands that its primary missed.
    pub enum HintHolder {
        /// On the next healthy node of the walk, as readable data (Dynamo, Riak).
        StandIn,
        /// On the coordinator, as a message to be sent later (Cassandra).
        Coordinator,
    }

    /// How many replicas a read asks.
    pub enum ReadContacts {
        /// All N.
        All,
        /// Only as many as must answer.
        Needed,
    }

    /// How a node finds out that another is down (section 4.8.3).
    pub enum Detector {
        /// From a request that it left without an answer, until it is tried again.
        Lazy,
        /// From the silence of its heartbeats (phi accrual; Cassandra). Where nodes do not gossip there
        /// are none, and it is lazy.
        Phi,
    }

    /// What a client does that asked a node of its own choice and got no answer. One that it could not
    /// connect with was sent nothing, so another is asked in any case.
    #[derive(Default)]
    pub enum ClientRetry {
        /// It gives up: what it sent may still happen.
        #[default]
        None,
        /// It asks another node for the same, each node once: it may so be done twice.
        Silent,
    }
}

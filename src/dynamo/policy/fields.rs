//! The table of policy fields. It generates the `Policy` struct, the defaults, the trace formatting, the UI
//! knobs and the scenario file serialization.

use super::text::words;
use super::{Offers, Placement, Quorum};
use crate::time::SimDuration;

/// Passes the table of fields to the macro `$generate`. A row has these parts:
///
/// - `name: Type = default`. The default is the value in the `dynamo` preset.
/// - `trace(position)`. Fingerprints depend on this order.
/// - `knob(Name = position, kind choices)` is its row on the page. The kind is `word`, `flag`,
///   `length` (milliseconds), `bound` (milliseconds or never) or `limit` (a number or no limit).
///   The kind `topology` is a [`TopologyWord`], which sets two fields. A knob's label and help
///   text go in `text/page/knobs.rs`.
/// - `file(Type, "description in the schema")`. The type is resolved in
///   `scenario/format/cluster.rs`. Saved files list the fields in the order of the rows.
/// - `check(position, function)` is for durations with limits. The function is in
///   `scenario/compile/cluster.rs`, and errors are reported in the order of the positions.
///
/// The fields under `layout` have no `file` part: they depend on each other
/// and on the number of nodes, so `scenario` reads and writes them explicitly.
macro_rules! policy_fields {
    ($generate:ident) => {
        $generate! {
            layout {
                placement: Placement = Placement::RandomTokens, trace(3),
                    knob(Placement = 32, word);
                hash: KeyHash = KeyHash::Md5, trace(0),
                    knob(Hash = 29, word);
                /// Which token owns a key that hashes exactly to a token.
                boundary: Boundary = Boundary::Next, trace(1),
                    knob(Boundary = 30, word);
                /// Whether one node may stand in more than once.
                repeats: Repeats = Repeats::Skipped, trace(2),
                    knob(Repeats = 31, word);
                /// Tokens per node, unless the placement determines them.
                virtual_nodes: u16 = 8, trace(4);
                topology: Topology = Topology::Masterless, trace(7),
                    knob(Topology = 2, topology);
                /// Who coordinates requests. It has no effect with leaders.
                coordinator: Coordinator = Coordinator::Node, trace(52);
                /// N, R and W.
                quorum: Quorum = Quorum::of(3, 2, 2), trace(5);
                /// The requests that the system offers besides plain puts and gets. Only a preset sets it.
                offers: Offers = Offers::NONE, trace(50);
                /// The stored reads and writes that each node serves a second. `None` means no limit.
                capacity: Option<u32> = None, trace(51);
            }
            rules {
                quorum_mode: QuorumMode = QuorumMode::Sloppy, trace(6),
                    knob(QuorumMode = 1, word),
                    file(QuorumMode, "`strict` or `sloppy`.");
                versioning: Versioning = Versioning::DottedVersionVector, trace(8),
                    knob(Versioning = 0, word),
                    file(Versioning, "How versions are ordered and conflicts are resolved.");
                actor: ActorRule = ActorRule::Node, trace(9),
                    knob(Actor = 18, word),
                    file(ActorRule, "Which actor increments the vector clock.");
                read_repair: ReadRepair = ReadRepair::Async, trace(10),
                    knob(ReadRepair = 3, word),
                    file(ReadRepair, "`async`, `blocking` or `none`.");
                /// How many replicas a read asks.
                read_contacts: ReadContacts = ReadContacts::All, trace(11),
                    knob(ReadContacts = 4, word),
                    file(ReadContacts, "How many replicas a read asks: `all` or `needed`.");
                /// Whether a read fetches a full copy from the nearest replica and only digests from the
                /// others (Cassandra).
                digest_reads: bool = false, trace(12),
                    knob(DigestReads = 5, flag),
                    file(bool,
                        "Whether a read asks one replica for its copy and the others for digests.");
                /// Whether "not found" counts toward R.
                notfound_ok: bool = true, trace(13),
                    knob(NotfoundOk = 6, flag),
                    file(bool, "Whether \"not found\" counts toward R.");
                /// Whether a read ends early if a majority replies "not found".
                basic_quorum: bool = false, trace(14),
                    knob(BasicQuorum = 7, flag),
                    file(bool, "Whether a majority of \"not found\" ends a read.");
                /// Whether hints are stored for primaries that miss a write.
                hinted_handoff: bool = true, trace(15),
                    knob(HintedHandoff = 8, flag),
                    file(bool, "Whether hints are stored for missed writes.");
                hint_holder: HintHolder = HintHolder::StandIn, trace(16),
                    knob(HintHolder = 9, word),
                    file(HintHolder, "Where hints are stored: at a `stand-in` or at the `coordinator`.");
                /// How often a node tries to deliver its hints.
                handoff_every: SimDuration = SimDuration::from_ms(100), trace(19),
                    knob(HandoffEvery = 12, length 100 1_000 10_000),
                    file(SimDuration, "How often a node tries to deliver its hints."),
                    check(2, period);
                /// How long to keep creating hints for an unresponsive primary. `None` means no limit.
                max_hint_window: Option<SimDuration> = None, trace(18),
                    knob(MaxHintWindow = 11, bound 10_000 600_000 10_800_000),
                    file(Nullable<SimDuration>,
                        "How long new hints are stored for a silent node; null for no limit.");
                /// Whether a stand-in's copy counts toward W.
                hints_count: bool = true, trace(17),
                    knob(HintsCount = 10, flag),
                    file(bool, "Whether a stand-in's copy counts toward W.");
                /// The time between anti-entropy rounds. `None` turns them off.
                anti_entropy: Option<SimDuration> = None, trace(20),
                    knob(AntiEntropy = 13, bound 200 1_000 15_000),
                    file(Nullable<Every>,
                        "How often anti-entropy runs; null turns it off."),
                    check(0, every);
                merkle_tree: TreeShape = TreeShape::FourWay16, trace(34),
                    knob(MerkleTree = 33, word),
                    file(TreeShape, "The shape of the Merkle trees: children per hash, and number of leaves.");
                /// The time between gossip rounds. `None` turns them off.
                gossip: Option<SimDuration> = None, trace(21),
                    knob(Gossip = 14, bound 200 1_000),
                    file(Nullable<Every>,
                        "How often nodes gossip; null turns it off."),
                    check(1, every);
                /// Whether a membership change spreads by gossip alone (section 4.8.1), without a broadcast.
                /// It has no effect without gossip.
                gossip_only: bool = false, trace(35),
                    knob(GossipOnly = 15, flag),
                    file(bool, "Whether a join or leave spreads by gossip alone, without a broadcast.");
                /// How a node finds out that another is down.
                detector: Detector = Detector::Lazy, trace(22),
                    knob(Detector = 16, word),
                    file(Detector, "How a node finds out that another is down: `lazy`, `phi` or `net-tick`.");
                /// How long a suspected node is skipped.
                suspicion: SimDuration = SimDuration::from_ms(500), trace(30),
                    knob(Suspicion = 17, length 500 2_000 10_000),
                    file(SimDuration, "How long a suspected node is skipped."),
                    check(5, timeout);
                /// Whether a delete without a context reads one first, so that its tombstone supersedes the
                /// stored versions (Riak).
                delete_reads: bool = false, trace(23),
                    knob(DeleteReads = 20, flag),
                    file(bool, "Whether a delete without a context reads one first.");
                /// Whether a tombstone that a read finds on all primaries is removed after the grace period.
                /// If so, a delete reads back its tombstone (Riak).
                reaps_tombstones: bool = false, trace(24),
                    knob(ReapsTombstones = 21, flag),
                    file(bool,
                        "Whether a tombstone is removed after a read finds it on all primaries.");
                /// Whether replicas omit tombstones past their grace period from answers (Cassandra). A
                /// read's result then depends on the replicas it contacts, even before compaction.
                tombstones_expire: bool = false, trace(25),
                    knob(TombstonesExpire = 22, flag),
                    file(bool, "Whether an old tombstone is left out of answers.");
                /// How long a tombstone is kept after the delete. With reaping, the time counts from the read
                /// that found it on all primaries (Riak's `delete_mode`). `None` means forever.
                tombstone_grace: Option<SimDuration> = None, trace(26),
                    knob(TombstoneGrace = 23, bound 3_000 60_000 864_000_000),
                    file(Nullable<SimDuration>, "How long a tombstone is kept; null for forever.");
                /// The number of entries above which a clock is truncated. `None` means no limit.
                clock_limit: Option<u16> = None, trace(27),
                    knob(ClockLimit = 19, limit 2 10 50),
                    file(Nullable<u16>, "Maximum entries per vector clock; null for no limit.");
                request_timeout: SimDuration = SimDuration::from_ms(500), trace(28),
                    knob(RequestTimeout = 24, length 200 500 2_000 10_000),
                    file(SimDuration, "The time-out for a whole request."),
                    check(3, timeout);
                /// How long to wait for a replica before suspecting it and trying the next node.
                replica_timeout: SimDuration = SimDuration::from_ms(60), trace(29),
                    knob(ReplicaTimeout = 25, length 30 60 200 1_000),
                    file(SimDuration, "How long to wait for a replica before suspecting it."),
                    check(4, timeout);
                /// How long a failed connection attempt takes. Defaults to `replica_timeout`.
                connect_timeout: Option<SimDuration> = None, trace(31),
                    knob(ConnectTimeout = 26, bound 20 60 200),
                    file(Nullable<SimDuration>,
                        "How long a failed connection attempt takes; null to use \
                         `replica_timeout`."),
                    check(6, timeout);
                client_retry: ClientRetry = ClientRetry::None, trace(32),
                    knob(ClientRetry = 27, word),
                    file(ClientRetry,
                        "`none`, or `silent` to retry on other nodes, once each, after a time-out.");
                /// How long a single leader waits for acknowledgements before continuing without them. `None`
                /// means forever. MySQL's `rpl_semi_sync_source_timeout` defaults to ten seconds.
                semi_sync_timeout: Option<SimDuration> = Some(SimDuration::from_s(10)), trace(33),
                    knob(SemiSyncTimeout = 28, bound 1_000 10_000 60_000),
                    file(Nullable<SimDuration>,
                        "How long a single leader with W above 1 waits for acknowledgements before \
                         continuing without them; null for forever."),
                    check(7, timeout);
                /// Whether a node keeps the keys that it handed over, until an operator runs cleanup
                /// (Cassandra). It serves them again if their range comes back.
                keeps_moved_keys: bool = false, trace(36),
                    knob(KeepsMovedKeys = 34, flag),
                    file(bool, "Whether an old owner keeps moved keys until a `cleanup` step.");
                /// How long a joining node may be silent before its join is canceled. `None` means forever.
                /// It has no effect without gossip.
                joiner_timeout: Option<SimDuration> = None, trace(37),
                    knob(JoinerTimeout = 35, bound 30_000 300_000),
                    file(Nullable<SimDuration>,
                        "How long a joining node may be silent before it's dropped; null for forever.");
                /// Whether anti-entropy sends every key of a differing leaf, and not only those that differ
                /// (Cassandra).
                streams_leaves: bool = false, trace(38),
                    knob(StreamsLeaves = 36, flag),
                    file(bool, "Whether anti-entropy sends every key of a leaf that differs.");
                /// The most siblings that a put may leave on its coordinator. `None` means no limit.
                max_siblings: Option<u16> = None, trace(39),
                    knob(MaxSiblings = 37, limit 3 100),
                    file(Nullable<u16>, "A put that would leave more siblings is refused; null for no limit.");
                /// How long a value is still served after its time to live (DynamoDB).
                expiry_delay: SimDuration = SimDuration::from_ms(0), trace(40),
                    knob(ExpiryDelay = 38, length 0 60_000 172_800_000),
                    file(SimDuration, "How long a value is still served after its `ttl` has passed.");
                /// Which replicas vote in Paxos. It matters only with several data centers.
                serial_consistency: SerialConsistency = SerialConsistency::Serial, trace(41),
                    knob(SerialConsistency = 39, word),
                    file(SerialConsistency,
                        "Whether Paxos needs a majority of all replicas (`serial`), or of those in the \
                         coordinator's data center (`local_serial`).");
            }
        }
    };
}
pub(crate) use policy_fields;

macro_rules! policy {
    ($($section:ident {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr $(, $part:ident $details:tt)+;
    )+})+) => {
        /// All settings that determine a cluster's behavior.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct Policy { $($($(#[$doc])* pub $field: $type,)+)+ }

        /// The Dynamo paper's store, with dots added. The paper uses only vector clocks and leaves one case open: a put
        /// with a stale context through a node that has since coordinated another put. Without dots, such a put either
        /// loses an acknowledged write or keeps the replaced version as a sibling (Riak before 2.0).
        pub(super) const DYNAMO: Policy = Policy { $($($field: $default,)+)+ };
    };
}
policy_fields!(policy);

words! {
    /// Whether stand-ins count toward a quorum.
    pub enum QuorumMode {
        /// Only the key's primaries count.
        Strict,
        /// Stand-ins for suspected primaries count too (section 4.6).
        Sloppy,
    }

    /// The hash function that maps a key to its ring position.
    #[derive(Default)]
    pub enum KeyHash {
        /// MD5 of the key (section 4.2): 128 bits.
        #[default]
        Md5,
        /// SHA-1 of the bucket and key as an Erlang term (Riak): the first 128 of 160 bits.
        Riak,
        /// The token of `Murmur3Partitioner` (Cassandra): 64 bits.
        Murmur3,
    }

    /// Which token owns a key that hashes exactly to a token.
    #[derive(Default)]
    pub enum Boundary {
        /// The next token after the key's hash owns the key, as in section 4.2 and Riak's `chash`.
        #[default]
        Next,
        /// The token that equals the key's hash owns the key, as in Cassandra, where a range includes its end.
        Own,
    }

    /// Whether the search for stand-ins can pick a node that's already in the preference list.
    #[derive(Default)]
    pub enum Repeats {
        /// The search for stand-ins skips nodes that are already in the preference list, so that the list contains distinct
        /// machines (section 4.3).
        #[default]
        Skipped,
        /// A stand-in may be a node that's already in the preference list. One machine can be a primary and stand in for
        /// several others (`riak_core_apl`).
        Kept,
    }

    /// Which nodes accept writes.
    pub enum Topology {
        /// Any replica of the key accepts writes.
        Masterless,
        /// One leader for all keys.
        SingleLeader,
        /// Writes go to the first node of the key's preference list that is up.
        LeaderPerPartition,
    }

    /// Who coordinates a request in a masterless cluster.
    pub enum Coordinator {
        /// The client sends its request to a node, which asks the replicas.
        Node,
        /// The client asks the replicas itself (section 6.4 of the Dynamo paper).
        Client,
    }

    /// A [`Topology`] and a [`Coordinator`] in one word, as files, the trace and the page give them.
    pub enum TopologyWord {
        /// Any replica of the key accepts writes.
        Masterless,
        /// One leader for all keys.
        SingleLeader,
        /// Writes go to the first node of the key's preference list that is up.
        LeaderPerPartition,
        /// Any replica accepts writes, and clients contact the replicas themselves (section 6.4 of the Dynamo paper).
        ClientCoordinated,
    }

    /// How versions are ordered and conflicts are resolved.
    pub enum Versioning {
        /// One clock for all of a key's siblings. Concurrent records become siblings.
        VectorClock,
        /// A clock plus one dot per sibling. A write replaces exactly the versions its client saw.
        DottedVersionVector,
        /// The larger timestamp wins, cell by cell.
        LastWriteWins,
        /// The last write to reach a replica wins.
        LastArrivalWins,
        /// One clock per version, as in textbooks. A version with higher counters replaces one with lower counters, even if
        /// its writer never saw the replaced version.
        ClockPerVersion,
    }

    /// Which actor increments the vector clock.
    pub enum ActorRule {
        /// The coordinating node increments its own counter in the vector clock.
        Node,
        /// The coordinating node increments its own counter in the vector clock. It starts a new counter (an epoch)
        /// whenever it has lost its history.
        NodeEpoch,
        /// The client increments its own counter in the vector clock.
        Client,
    }

    /// When a read repairs stale copies.
    pub enum ReadRepair {
        /// Repair all replicas that answered, after replying to the client (section 5).
        Async,
        /// Repair the contacted replicas before replying to the client (Cassandra).
        Blocking,
        /// Never repair stale copies on a read.
        None,
    }

    /// Where hints are stored.
    pub enum HintHolder {
        /// Store hints on the next healthy node in the preference list, as readable data (Dynamo, Riak).
        StandIn,
        /// Store hints on the coordinator, as messages to send later (Cassandra).
        Coordinator,
    }

    /// The shape of the Merkle trees that anti-entropy compares (section 4.7).
    pub enum TreeShape {
        /// Four children per hash, and 16 leaves.
        #[serde(rename = "four-way-16")]
        #[strum(serialize = "four-way-16")]
        FourWay16,
        /// Two children per hash, and 4 leaves.
        #[serde(rename = "binary-4")]
        #[strum(serialize = "binary-4")]
        Binary4,
        /// Two children per hash, and 8 leaves.
        #[serde(rename = "binary-8")]
        #[strum(serialize = "binary-8")]
        Binary8,
        /// Two children per hash, and 16 leaves.
        #[serde(rename = "binary-16")]
        #[strum(serialize = "binary-16")]
        Binary16,
        /// Two children per hash, and 1,024 leaves.
        #[serde(rename = "binary-1024")]
        #[strum(serialize = "binary-1024")]
        Binary1024,
        /// Two children per hash, and 2^20 leaves.
        #[serde(rename = "binary-million")]
        #[strum(serialize = "binary-million")]
        BinaryMillion,
    }

    /// The replicas that vote on a conditional put or a serial read (Cassandra).
    pub enum SerialConsistency {
        /// All of the key's replicas vote.
        Serial,
        /// Only the replicas in the coordinator's data center vote. Two data centers can each find the same condition true.
        #[serde(rename = "local_serial")]
        #[strum(serialize = "local_serial")]
        LocalSerial,
    }

    /// How many replicas a read asks.
    pub enum ReadContacts {
        /// A read asks all N replicas.
        All,
        /// A read asks only as many replicas as must answer.
        Needed,
    }

    /// How a node finds out that another is down (section 4.8.3).
    pub enum Detector {
        /// Suspect a node that doesn't answer a request, and retry it later.
        Lazy,
        /// Suspect a node when its heartbeats stop (Cassandra's phi accrual). Falls back to `lazy` without
        /// gossip.
        Phi,
        /// Like `lazy`, and also mark a node as down once it has been unreachable for 45 seconds, even
        /// without a request (Erlang's net tick, which Riak relies on).
        NetTick,
    }

    /// What a client does if the node it chose doesn't answer. After a failed connection it always tries
    /// another node, because nothing was sent.
    #[derive(Default)]
    pub enum ClientRetry {
        /// The client gives up without retrying. The request may still take effect.
        #[default]
        None,
        /// The client retries on other nodes, once each. The request may take effect twice.
        Silent,
    }
}

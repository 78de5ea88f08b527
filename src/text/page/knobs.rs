//! Names, descriptions and value labels for policy knobs.

use crate::checked::saturate;
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount, QuorumMode, System};
use crate::dynamo::quorum::level::Level;
use crate::text::log::{length, many};
use crate::time::SimDuration;
use std::borrow::Cow;

/// Returns a protocol setting's label and description.
#[allow(clippy::too_many_lines, reason = "one table, one row per rule")]
pub const fn knob(knob: Knob) -> (&'static str, &'static str) {
    match knob {
        Knob::Versioning => (
            "Conflicts",
            "Vector clocks keep concurrent versions as siblings: textbooks give each version a clock, and Riak \
             adds dots. Cassandra keeps the latest timestamp.",
        ),
        Knob::QuorumMode => (
            "Quorum",
            "Stand-ins count toward a sloppy quorum (Dynamo, Riak), but not a strict one (Cassandra, DynamoDB).",
        ),
        Knob::Topology => (
            "Who takes writes",
            "Any node (Cassandra), any replica (Dynamo, Riak), a leader for each partition (DynamoDB), or one leader for all (MySQL). Dynamo's clients can also ask the replicas themselves.",
        ),
        Knob::ReadRepair => (
            "Read repair",
            "When a read repairs stale copies: after replying (Dynamo, Riak), before replying (Cassandra), or never.",
        ),
        Knob::ReadContacts => (
            "A read asks",
            "All N replicas (Dynamo, Riak), or only as many as must answer (Cassandra).",
        ),
        Knob::DigestReads => (
            "Digest reads",
            "One replica sends its copy and the others send only a hash, which saves bandwidth (Cassandra).",
        ),
        Knob::NotfoundOk => (
            "\"Not found\" counts",
            "Whether a replica without a copy counts toward R (Riak's notfound_ok).",
        ),
        Knob::BasicQuorum => (
            "Basic quorum",
            "Whether a read ends once a majority answers “not found” (Riak's basic_quorum).",
        ),
        Knob::HintedHandoff => {
            ("Hinted handoff", "Whether the writes a replica misses are kept and delivered later.")
        }
        Knob::HintHolder => (
            "Store hints",
            "On a stand-in, where reads can see them (Dynamo, Riak), or on the coordinator, where \
             they can't (Cassandra).",
        ),
        Knob::HintsCount => {
            ("Hints count", "Whether a hinted copy counts toward W (Dynamo, Riak).")
        }
        Knob::MaxHintWindow => (
            "Hint window",
            "How long a node can be down before others stop storing hints for it (Cassandra: three hours).",
        ),
        Knob::HandoffEvery => ("Handoff every", "How often a node tries to deliver its hints."),
        Knob::AntiEntropy => (
            "Anti-entropy every",
            "How often a node compares all shared keys with a peer (Cassandra: only manually). Real \
             Riak compares just two partitions each time, so it repairs more slowly.",
        ),
        Knob::MerkleTree => (
            "Merkle tree",
            "More leaves mean more hashes to compare, and fewer keys in each leaf. Real trees have up to a million.",
        ),
        Knob::Gossip => (
            "Gossip every",
            "How often each node shares its view of the cluster with a peer (Cassandra: every second).",
        ),
        Knob::GossipOnly => (
            "Joins by gossip alone",
            "Only gossip spreads a join or leave (Dynamo paper). Otherwise it's announced to everyone.",
        ),
        Knob::Detector => (
            "Detect failures",
            "A node is suspected after a time-out, late heartbeats (Cassandra) or 45 s unreachable (Riak).",
        ),
        Knob::Suspicion => ("Suspicion lasts", "How long coordinators skip a suspected node."),
        Knob::Actor => (
            "Clocks count",
            "One counter per node (Dynamo), per node and epoch (Riak), or per client. Data loss starts a new epoch.",
        ),
        Knob::ClockLimit => (
            "Clock entries",
            "Longer clocks are truncated, which can create false siblings (Dynamo paper: 10).",
        ),
        Knob::DeleteReads => (
            "A delete reads first",
            "Lets the tombstone replace versions the client hasn't read (Riak).",
        ),
        Knob::ReapsTombstones => (
            "Reads purge tombstones",
            "A tombstone is purged once a read finds it on every replica (Riak).",
        ),
        Knob::TombstonesExpire => (
            "Tombstones expire",
            "Replicas stop returning a tombstone after its grace period (Cassandra).",
        ),
        Knob::TombstoneGrace => (
            "Tombstones last",
            "The grace period before a tombstone can be purged (Cassandra: ten days; Riak: three seconds).",
        ),
        Knob::RequestTimeout => {
            ("Request time-out", "How long a request waits before it ends with an unknown outcome.")
        }
        Knob::ReplicaTimeout => (
            "Replica time-out",
            "How long to wait before suspecting a replica and asking the next node.",
        ),
        Knob::ConnectTimeout => {
            ("Connect time-out", "How long to wait for a connection before trying the next node.")
        }
        Knob::ClientRetry => (
            "On time-out, clients",
            "A client can give up or retry through another node. A retried request may run twice.",
        ),
        Knob::SemiSyncTimeout => (
            "Semi-sync time-out",
            "With W above 1, how long the leader waits before continuing without followers (MySQL: 10 seconds).",
        ),
        Knob::Hash => (
            "Hash function",
            "Maps a key to its position on the ring: MD5 (Dynamo), SHA-1 (Riak), Murmur3 (Cassandra).",
        ),
        Knob::Boundary => (
            "A key on a token",
            "A key that lands exactly on a token belongs to that token (Cassandra) or the next (Dynamo, Riak).",
        ),
        Knob::Repeats => (
            "Repeated nodes",
            "A node that appears twice on the ring is skipped (Dynamo) or can stand in again (Riak).",
        ),
        Knob::Placement => (
            "Token placement",
            "Random, or on equal partitions (the Dynamo paper's strategies 1, 2 and 3). Riak assigns them \
             round-robin, and Cassandra balances them.",
        ),
        Knob::KeepsMovedKeys => (
            "Old owners keep keys",
            "Moved keys stay on their old owner until you run cleanup there (Cassandra).",
        ),
        Knob::JoinerTimeout => (
            "Wait for a joiner",
            "How long a joining node can be silent before it's dropped (Cassandra: five minutes).",
        ),
        Knob::StreamsLeaves => (
            "Repair whole leaves",
            "Anti-entropy sends every key in a differing leaf (Cassandra), or only those that differ.",
        ),
        Knob::MaxSiblings => {
            ("Most siblings", "A put that would leave more siblings is refused (Riak: 100).")
        }
        Knob::SerialConsistency => (
            "Conditions count",
            "Paxos counts every region (SERIAL), or only the coordinator's (LOCAL_SERIAL).",
        ),
        Knob::ExpiryDelay => (
            "Expired values last",
            "How long reads still return a value after its TTL (DynamoDB: a few days).",
        ),
    }
}

pub fn knob_value(knob: Knob, value: KnobValue) -> Cow<'static, str> {
    match (knob, value) {
        (_, KnobValue::Flag(true)) => Cow::Borrowed("yes"),
        (_, KnobValue::Flag(false)) => Cow::Borrowed("no"),
        (Knob::AntiEntropy | Knob::Gossip, KnobValue::Duration(None)) => Cow::Borrowed("never"),
        (Knob::ConnectTimeout, KnobValue::Duration(None)) => Cow::Borrowed("same as replica"),
        (_, KnobValue::Duration(None)) => Cow::Borrowed("forever"),
        (_, KnobValue::Duration(Some(duration))) => Cow::Owned(long(duration)),
        (_, KnobValue::Count(None)) => Cow::Borrowed("no limit"),
        (_, KnobValue::Count(Some(count))) => Cow::Owned(count.to_string()),
        (_, KnobValue::Word(word)) => {
            choice(knob, word).map_or_else(|| Cow::Owned(word.replace('-', " ")), Cow::Borrowed)
        }
    }
}

/// Returns a menu label for values whose serialized name would be unclear.
fn choice(knob: Knob, word: &str) -> Option<&'static str> {
    Some(match (knob, word) {
        (Knob::Versioning, "vector-clock") => "one clock for all siblings",
        (Knob::Versioning, "clock-per-version") => "a clock per version",
        (Knob::Topology, "client-coordinated") => "any replica, asked by clients",
        (Knob::ReadContacts, "needed") => "as many as needed",
        (Knob::HintHolder, "stand-in") => "on a stand-in",
        (Knob::HintHolder, "coordinator") => "on the coordinator",
        (Knob::MerkleTree, "four-way-16") => "4 children, 16 leaves",
        (Knob::MerkleTree, "binary-4") => "binary, 4 leaves",
        (Knob::MerkleTree, "binary-8") => "binary, 8 leaves",
        (Knob::MerkleTree, "binary-16") => "binary, 16 leaves",
        (Knob::MerkleTree, "binary-1024") => "binary, 1,024 leaves",
        (Knob::MerkleTree, "binary-million") => "binary, a million leaves",
        (Knob::Detector, "lazy") => "by time-outs",
        (Knob::Detector, "phi") => "by heartbeats",
        (Knob::Detector, "net-tick") => "by broken connections",
        (Knob::Actor, "node") => "by node",
        (Knob::Actor, "node-epoch") => "by node and epoch",
        (Knob::Actor, "client") => "by client",
        (Knob::ClientRetry, "none") => "give up",
        (Knob::ClientRetry, "silent") => "ask another node",
        (Knob::SerialConsistency, "serial") => "all regions",
        (Knob::SerialConsistency, "local_serial") => "the local region",
        (Knob::Boundary, "next") => "goes to the next",
        (Knob::Boundary, "own") => "stays on it",
        (Knob::Repeats, "skipped") => "is skipped",
        (Knob::Repeats, "kept") => "may stand in again",
        _ => return None,
    })
}

/// Formats a duration in the largest unit that divides it evenly.
fn long(duration: SimDuration) -> String {
    let seconds = duration.as_us() / 1_000_000;
    let is_whole = |unit: u64| seconds > 0 && duration.as_us().is_multiple_of(unit * 1_000_000);
    if is_whole(86_400) {
        many(saturate(seconds / 86_400), "day")
    } else if is_whole(3_600) {
        format!("{} h", seconds / 3_600)
    } else if is_whole(60) {
        format!("{} min", seconds / 60)
    } else {
        length(duration)
    }
}

/// Shows the preset's default for a knob that was changed.
pub fn usual(knob: Knob, value: KnobValue, preset_name: &str) -> String {
    format!("Our default for {}: {}.", preset(preset_name).0, knob_value(knob, value))
}

pub(crate) const fn quorum_mode(mode: QuorumMode) -> &'static str {
    match mode {
        QuorumMode::Strict => "strict",
        QuorumMode::Sloppy => "sloppy",
    }
}

/// Appends "strict" or "sloppy" to a list of counts.
pub(crate) fn with_mode(counts: String, mode: Option<QuorumMode>) -> String {
    match mode {
        Some(mode) => format!("{counts} · {}", quorum_mode(mode)),
        None => counts,
    }
}

/// Returns a short summary of the setup: the preset's name, N, R, W and the number of changes. Unlike [`system_badge`], it
/// also shows the quorum mode.
pub(crate) fn badge(
    preset_name: &str,
    (n, r, w): (u8, Level, Level),
    mode: Option<QuorumMode>,
    changes: usize,
) -> String {
    let name = preset(preset_name).0;
    let counts = match levels(r, w) {
        (both, _) if r == w && r.names_data_centers() => both,
        (r, w) => format!("N {n} · R {r} · W {w}"),
    };
    let counts = with_mode(counts, mode);
    match changes {
        0 => format!("{name} · {counts}"),
        1 => format!("{name} · {counts} · 1 change"),
        _ => format!("{name} · {counts} · {changes} changes"),
    }
}

/// Returns the display names of the R and W levels. If either level counts replicas per data center, both get Cassandra's
/// names, such as QUORUM.
pub(crate) fn levels(r: Level, w: Level) -> (String, String) {
    let name = |one: Level| match r.names_data_centers() || w.names_data_centers() {
        true => crate::text::log::level_name(one),
        false => level(one).into_owned(),
    };
    (name(r), name(w))
}

pub fn level(level: Level) -> Cow<'static, str> {
    level.word().map_or_else(|| Cow::Owned(level.of(0).to_string()), Cow::Borrowed)
}

/// Returns a quorum parameter's abbreviation and caption.
pub const fn quorum_count_name(count: QuorumCount) -> (&'static str, &'static str) {
    match count {
        QuorumCount::W => ("W", "to write"),
        QuorumCount::R => ("R", "to read"),
        QuorumCount::Pw => ("PW", "primary writes"),
        QuorumCount::Pr => ("PR", "primary reads"),
        QuorumCount::Dw => ("DW", "on disk"),
    }
}

pub fn count_choice(choice: Option<Level>) -> Cow<'static, str> {
    choice.map_or(Cow::Borrowed("not set"), level)
}

/// Returns a preset's display name and description.
pub fn preset(name: &str) -> (&'static str, &'static str) {
    match System::named(name).unwrap_or_default() {
        System::Riak => (
            "Riak",
            "A replica coordinates each put, and siblings are kept. Nodes run anti-entropy, and deletes read first.",
        ),
        System::Cassandra => (
            "Cassandra",
            "Any node coordinates and stores hints. In each cell, the latest timestamp wins.",
        ),
        System::DynamoDb => (
            "DynamoDB",
            "A majority elects a leader for each partition, and its log orders all writes. Across \
             regions, global tables use timestamps or a strong mode.",
        ),
        System::MySql => (
            "MySQL",
            "One leader takes all writes. Followers apply its log, so their reads can be stale.",
        ),
        System::Dynamo => (
            "Dynamo",
            "A replica coordinates puts, stand-ins count, and siblings are kept. We add dots to the \
             paper's vector clocks, and never truncate them.",
        ),
    }
}

#[cfg(test)]
mod tests {
    use crate::dynamo::policy::PRESETS;

    #[test]
    fn every_preset_is_labeled_as_its_own_system() {
        for preset in &PRESETS {
            assert_eq!(super::preset(preset.name).0.to_lowercase(), preset.name);
        }
    }
}

//! The rules of a policy in words: what each changes, who has it so, and what it can be set to.

use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::text::log::length;
use crate::time::SimDuration;
use std::borrow::Cow;

/// What a rule is called, and in one sentence what it changes and who has it so.
#[must_use]
#[allow(clippy::too_many_lines, reason = "one table, a row a rule")]
pub const fn knob(knob: Knob) -> (&'static str, &'static str) {
    match knob {
        Knob::Versioning => (
            "Conflicts",
            "Dynamo and Riak keep concurrent versions as siblings. Cassandra keeps the latest time-stamp; in DynamoDB, the leader's log decides.",
        ),
        Knob::QuorumMode => (
            "Quorum",
            "Whether stand-ins for nodes that are believed down count. Dynamo and Riak: sloppy; Cassandra and DynamoDB: strict.",
        ),
        Knob::Topology => (
            "Who takes writes",
            "Any replica (Dynamo, Riak, Cassandra), a leader for each partition (DynamoDB), or one leader for all (MySQL).",
        ),
        Knob::ReadRepair => (
            "Read repair",
            "When a read mends the stale copies that it met: after its reply (Dynamo, Riak), before it (Cassandra), or never.",
        ),
        Knob::ReadContacts => (
            "A read asks",
            "All N replicas (Dynamo, Riak), or only as many as must answer (Cassandra).",
        ),
        Knob::DigestReads => (
            "Digest reads",
            "One replica is asked for its copy and the others for a hash of theirs, which is less to send (Cassandra).",
        ),
        Knob::NotfoundOk => (
            "\"Not found\" counts",
            "Whether a replica that holds nothing is an answer towards R (Riak's notfound_ok).",
        ),
        Knob::BasicQuorum => (
            "Basic quorum",
            "Whether a read ends once a majority holds nothing (Riak's basic_quorum).",
        ),
        Knob::HintedHandoff => (
            "Hinted handoff",
            "Whether what a replica missed is kept for it and brought home later.",
        ),
        Knob::HintHolder => (
            "Hints lie",
            "At a stand-in, as data that reads can find (Dynamo, Riak), or at the coordinator, where nobody can read them (Cassandra).",
        ),
        Knob::HintsCount => {
            ("Hints count", "Whether a hinted copy counts towards W (Dynamo, Riak).")
        }
        Knob::MaxHintWindow => (
            "Hint window",
            "For how long after a node went silent hints are kept for it (Cassandra: three hours).",
        ),
        Knob::HandoffEvery => ("Handoff every", "How often a holder tries to bring hints home."),
        Knob::AntiEntropy => (
            "Anti-entropy every",
            "How often a node compares its copies with one other node's (Cassandra: only by hand). Riak compares one pair of partitions every 15 seconds: about 20 minutes for five nodes.",
        ),
        Knob::Gossip => (
            "Gossip every",
            "How often each node tells another what it knows of the members (Cassandra: every second).",
        ),
        Knob::Detector => (
            "Failures are found",
            "By a request that stays without an answer, or from the rhythm of heartbeats (phi, Cassandra).",
        ),
        Knob::Suspicion => {
            ("Suspicion lasts", "For how long a node that is believed down is not asked.")
        }
        Knob::Actor => (
            "Clocks count",
            "By node (Dynamo), by node with a new name after its history is lost (Riak), or by client.",
        ),
        Knob::ClockLimit => (
            "Clock entries",
            "After how many entries a clock is truncated; what was cut off makes false siblings (the paper: 10).",
        ),
        Knob::DeleteReads => (
            "A delete reads first",
            "So that its tombstone replaces what is stored, read or not (Riak).",
        ),
        Knob::ReapsTombstones => (
            "Tombstones are reaped",
            "A read that finds one tombstone on all replicas has them forget it (Riak).",
        ),
        Knob::TombstonesExpire => (
            "Tombstones expire",
            "Replicas leave a tombstone out of their answers once its grace is over (Cassandra).",
        ),
        Knob::TombstoneGrace => (
            "Tombstones last",
            "For how long a tombstone is kept (Cassandra: ten days; Riak: three seconds).",
        ),
        Knob::RequestTimeout => ("A request waits", "When it is given up, and ends unknown."),
        Knob::ReplicaTimeout => {
            ("A replica has", "When a silent replica is suspected, and the next is asked.")
        }
        Knob::ConnectTimeout => (
            "A connection has",
            "When it is noticed that none comes about: nothing was sent, and the next is tried.",
        ),
        Knob::ClientRetry => (
            "Silence makes a client",
            "Give up, or ask another node for the same: then it may be done twice.",
        ),
        Knob::SemiSyncTimeout => (
            "One leader waits",
            "With W above 1: after this long without acknowledgements the leader goes on alone (MySQL: 10 seconds).",
        ),
        Knob::Hash => (
            "Keys are placed by",
            "The hash that gives a key its place on the ring: MD5 (Dynamo), SHA-1 (Riak), Murmur3 (Cassandra).",
        ),
        Knob::Boundary => (
            "A key on a token",
            "It belongs to the next token (Dynamo, Riak) or to that one (Cassandra).",
        ),
        Knob::Repeats => (
            "A node met twice",
            "It is passed over on the walk (Dynamo), or may stand in a second time (Riak).",
        ),
        Knob::Placement => (
            "Tokens stand",
            "At random, or on equal partitions (the paper's strategies 1, 2 and 3; Riak claims in turns).",
        ),
    }
}

/// A rule's value, as a choice in its list.
#[must_use]
pub fn knob_value(knob: Knob, value: KnobValue) -> Cow<'static, str> {
    match (knob, value) {
        (_, KnobValue::Flag(true)) => Cow::Borrowed("yes"),
        (_, KnobValue::Flag(false)) => Cow::Borrowed("no"),
        (Knob::AntiEntropy | Knob::Gossip, KnobValue::Duration(None)) => Cow::Borrowed("never"),
        (Knob::ConnectTimeout, KnobValue::Duration(None)) => Cow::Borrowed("as a replica"),
        (_, KnobValue::Duration(None)) => Cow::Borrowed("for ever"),
        (_, KnobValue::Duration(Some(duration))) => Cow::Owned(long(duration)),
        (_, KnobValue::Count(None)) => Cow::Borrowed("no limit"),
        (_, KnobValue::Count(Some(count))) => Cow::Owned(count.to_string()),
        (_, KnobValue::Word(word)) => {
            choice(knob, word).map_or_else(|| Cow::Owned(word.replace('-', " ")), Cow::Borrowed)
        }
    }
}

/// What a word of a file means behind the name of its rule, where the word alone does not say it.
fn choice(knob: Knob, word: &str) -> Option<&'static str> {
    Some(match (knob, word) {
        (Knob::ReadContacts, "needed") => "as many as needed",
        (Knob::HintHolder, "stand-in") => "at a stand-in",
        (Knob::HintHolder, "coordinator") => "at the coordinator",
        (Knob::Detector, "lazy") => "by silence",
        (Knob::Detector, "phi") => "by heartbeats",
        (Knob::Actor, "node") => "by node",
        (Knob::Actor, "node-epoch") => "by node and epoch",
        (Knob::Actor, "client") => "by client",
        (Knob::ClientRetry, "none") => "give up",
        (Knob::ClientRetry, "silent") => "ask another node",
        (Knob::Boundary, "next") => "is the next token's",
        (Knob::Boundary, "own") => "is that token's",
        (Knob::Repeats, "skipped") => "is passed over",
        (Knob::Repeats, "kept") => "may stand in again",
        _ => return None,
    })
}

/// A length of time, in the largest unit of which it is a whole number.
fn long(duration: SimDuration) -> String {
    let seconds = duration.as_us() / 1_000_000;
    let is_whole = |unit: u64| seconds > 0 && duration.as_us().is_multiple_of(unit * 1_000_000);
    if is_whole(86_400) {
        format!("{} days", seconds / 86_400)
    } else if is_whole(3_600) {
        format!("{} h", seconds / 3_600)
    } else if is_whole(60) {
        format!("{} min", seconds / 60)
    } else {
        length(duration)
    }
}

/// What the preset says of a rule that was changed.
#[must_use]
pub fn usual(knob: Knob, value: KnobValue, preset_name: &str) -> String {
    format!("Differs from {}: {}.", preset(preset_name).0, knob_value(knob, value))
}

/// The preset and N, R and W in short, and how many rules differ.
#[must_use]
pub fn system_badge(preset_name: &str, (n, r, w): (u8, Level, Level), changes: usize) -> String {
    let (name, r, w) = (preset(preset_name).0, level(r), level(w));
    match changes {
        0 => format!("{name} · N {n} · R {r} · W {w}"),
        1 => format!("{name} · N {n} · R {r} · W {w} · 1 change"),
        _ => format!("{name} · N {n} · R {r} · W {w} · {changes} changes"),
    }
}

/// How many answers, as they are asked for: a number or a word.
#[must_use]
pub fn level(level: Level) -> Cow<'static, str> {
    level.word().map_or_else(|| Cow::Owned(level.of(0).to_string()), Cow::Borrowed)
}

/// A count of a quorum: its letters, and what is counted.
#[must_use]
pub const fn quorum_count_name(count: QuorumCount) -> (&'static str, &'static str) {
    match count {
        QuorumCount::W => ("W", "to write"),
        QuorumCount::R => ("R", "to read"),
        QuorumCount::Pw => ("PW", "primaries of W"),
        QuorumCount::Pr => ("PR", "primaries of R"),
        QuorumCount::Dw => ("DW", "have stored"),
    }
}

/// What a count can be made to say.
#[must_use]
pub fn count_choice(choice: Option<Level>) -> Cow<'static, str> {
    choice.map_or(Cow::Borrowed("not asked"), level)
}

/// A preset's name as people say it, and in one sentence what it is.
#[must_use]
pub fn preset(name: &str) -> (&'static str, &'static str) {
    match name {
        "riak" => (
            "Riak",
            "Any node coordinates; siblings are kept; nodes compare their trees, and deletes read first.",
        ),
        "cassandra" => (
            "Cassandra",
            "Any node coordinates; the last write by the clock wins, cell by cell; the coordinator stores hints.",
        ),
        "dynamodb" => (
            "DynamoDB",
            "A majority elects a leader for each partition, and its log orders all writes. Time-stamps matter only between regions.",
        ),
        "mysql" => (
            "MySQL",
            "One leader for all keys; followers apply its log, and reads of them may be old.",
        ),
        _ => (
            "Dynamo",
            "Any node coordinates, stand-ins count, and concurrent versions are siblings. Clocks have dots and no limit here: the paper's can lose writes or invent conflicts.",
        ),
    }
}

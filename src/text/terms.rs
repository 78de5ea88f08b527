//! The terminology of each kind of system. A sentence that can describe several systems takes its terms from here.

use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::Policy;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, Resolution};

#[derive(Debug)]
pub(crate) struct Terms {
    /// The noun for a write that is kept for a replica that missed it, such as "hint".
    pub backlog: &'static str,
    /// The words that follow "kept the write", such as "as a hint".
    pub kept_as: &'static str,
    /// Two nouns: one for the message that delivers a missed write (such as a hint), and one for its acknowledgement.
    handoff: [&'static str; 2],
    /// The noun for several versions of one key, such as "siblings".
    pub versions: &'static str,
    /// The noun for what a delete sends to the replicas, such as "tombstone".
    pub deletion: &'static str,
    /// The sentence about what a delete removes.
    pub delete_rule: &'static str,
    /// The sentence about a write that was stored although its request timed out.
    pub time_out_rule: &'static str,
    /// The names of a read from the leader, and of a read from any replica.
    pub reads: [&'static str; 2],
}

/// The words that the page uses to describe Dynamo and Riak.
const SIBLINGS: Terms = Terms {
    backlog: "hint",
    kept_as: "as a hint",
    handoff: [MessageKind::Handoff.noun(), MessageKind::HandoffAck.noun()],
    versions: "siblings",
    deletion: "tombstone",
    delete_rule: "Its tombstone replaces only the versions that were read first.",
    time_out_rule: "A time-out doesn't undo that.",
    reads: ["read", "read"],
};

/// The words that the page uses to describe Cassandra.
const TIMESTAMP: Terms = Terms {
    versions: "versions",
    delete_rule: "Its tombstone wins over every value with an older timestamp.",
    ..SIBLINGS
};

/// The words that the page uses to describe Riak with `last_write_wins`.
const ARRIVAL: Terms =
    Terms { delete_rule: "Its tombstone replaces whatever a replica holds.", ..TIMESTAMP };

/// The noun for a write that a leader sends again from its log.
pub(crate) const LOG_ENTRY: &str = "log entry";
pub(crate) const LOG_ACK: &str = "log acknowledgement";

/// The words that the page uses to describe MySQL.
const LEADER: Terms = Terms {
    backlog: LOG_ENTRY,
    kept_as: "in its log",
    handoff: [LOG_ENTRY, LOG_ACK],
    versions: "versions",
    deletion: "delete",
    delete_rule: "The leader's log puts it after all earlier writes.",
    time_out_rule: "It may still commit, or a new leader may discard it.",
    ..SIBLINGS
};

/// The words that the page uses to describe DynamoDB, such as "strongly consistent read".
const PARTITION_LEADER: Terms =
    Terms { reads: ["strongly consistent read", "eventually consistent read"], ..LEADER };

impl Terms {
    pub const DYNAMO: &'static Self = &SIBLINGS;

    /// Returns the vocabulary of the system that resolves conflicts this way. `has_clock` tells the two systems with
    /// leaders apart. It's true for MySQL, which counts writes like a GTID set, and false for DynamoDB.
    fn of(resolution: Resolution, has_clock: bool) -> &'static Self {
        match resolution {
            Resolution::Siblings => &SIBLINGS,
            Resolution::Timestamp => &TIMESTAMP,
            Resolution::Arrival => &ARRIVAL,
            Resolution::Leader if has_clock => &LEADER,
            Resolution::Leader => &PARTITION_LEADER,
        }
    }

    pub fn of_policy(policy: &Policy) -> &'static Self {
        Self::of(Resolution::of_policy(policy), policy.has_clocks())
    }

    /// Returns the vocabulary, such as "siblings", of the system that made a run's last write.
    pub fn of_ledger(ledger: &Ledger) -> &'static Self {
        ledger
            .iter()
            .rev()
            .find_map(|op| Some(Self::of(op.resolution?, op.dot.is_some())))
            .unwrap_or(Self::DYNAMO)
    }

    pub fn message(&self, kind: MessageKind) -> &'static str {
        match kind {
            MessageKind::Handoff => self.handoff[0],
            MessageKind::HandoffAck => self.handoff[1],
            other => other.noun(),
        }
    }
}

/// Returns the word for a kind of value.
pub(crate) fn noun(value: &Value) -> &'static str {
    match value {
        Value::Cart(_) => "cart",
        Value::Row(_) => "row",
        Value::Text(_) => "value",
        Value::Tombstone => "delete",
    }
}

//! The file format of expectations.

mod amount;
mod cluster;
mod judged;
mod keys;
mod nested;
mod operations;
mod ring;
mod traffic;
mod versions;

pub use crate::dynamo::message::RequestOutcome as OutcomeWord;
pub use amount::{Amount, Bounds};
pub use cluster::{BeliefWord, Knows, Messages, QuorumInForce};
pub use judged::{Resurrected, Session};
pub use keys::KeyCounts;
pub use nested::Trial;
pub(super) use nested::{form, forms, steps};
pub use operations::{KindWord, Order, SomeOperations, Stored, Written};
pub use ring::{Measure, MeasureBounds, Millionths, Moved, RingLoad};
pub use traffic::VisitCounts;
pub use versions::{LiveVersions, MostSiblings};

use super::given::{Nullable, given};
use super::value::{Clock, Value};
use crate::dynamo::clock;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// An assertion about the run so far. Each expectation checks one subject, such as `op`, `node` or `verdict`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"outcome\": \"ok\"}")]
#[schemars(transform = one_form)]
pub struct Expect {
    /// The id of an operation to check with `outcome`, `values`, `clock` or `acks`.
    pub op: Option<String>,
    /// A node to check with `values`, `clock`, `absent`, `tombstone` or `hints`.
    pub node: Option<String>,
    /// Checks which nodes a coordinator would contact for a key.
    pub plan: Option<Plan>,
    /// Checks a key's primary replicas, in order.
    pub preference_list: Option<PreferenceList>,
    /// Checks that this key's primaries hold the same data, ignoring those that are down.
    pub converged: Option<String>,
    /// Checks that this key's primaries hold different data, ignoring those that are down.
    pub diverged: Option<String>,
    /// The causal order of the versions that two writes created.
    pub relation: Option<Relation>,
    /// Checks a key's history for linearizability, regularity, stale reads and lost writes.
    pub verdict: Option<Verdict>,
    /// Checks how many siblings a key has across all nodes that are up.
    pub live_versions: Option<LiveVersions>,
    /// Checks the peak number of siblings that a key has had.
    pub most_siblings: Option<MostSiblings>,
    /// Checks that operations matching a filter exist.
    pub some: Option<SomeOperations>,
    /// Checks that certain nodes store a write's version.
    pub stored: Option<Stored>,
    /// Checks the vector clock of a write's version.
    pub written: Option<Written>,
    /// Checks that one operation returned before another started.
    pub order: Option<Order>,
    /// Checks how many messages have been sent.
    pub messages: Option<Messages>,
    /// Checks that exactly these nodes are on the ring, in any order.
    #[schemars(length(min = 1))]
    pub members: Option<Vec<String>>,
    /// Checks the current N, R and W.
    pub quorum: Option<QuorumInForce>,
    /// Checks whether a node believes a peer is up, down or not a member.
    pub knows: Option<Knows>,
    /// Checks session guarantees, such as read-your-writes.
    pub session: Option<Session>,
    /// Checks how many deleted values reappeared in reads.
    pub resurrected: Option<Resurrected>,
    /// Checks how the ring is divided among the nodes.
    pub ring: Option<RingLoad>,
    /// Checks how much of the ring has changed owner.
    pub moved: Option<Moved>,
    /// Checks how many stored keys have moved or lost their quorum.
    pub keys: Option<KeyCounts>,
    /// Checks how many of the cluster's nodes are down.
    pub nodes_down: Option<Amount>,
    /// Checks what became of the shop's visits.
    pub traffic: Option<Box<VisitCounts>>,
    /// Holds if all of these expectations hold.
    #[schemars(schema_with = "nested::forms")]
    pub all: Option<Vec<Expect>>,
    /// Holds if at least one of these expectations holds.
    #[schemars(schema_with = "nested::forms")]
    pub any: Option<Vec<Expect>>,
    /// Holds if this expectation held after at least one event so far.
    #[schemars(schema_with = "nested::form")]
    pub once: Option<Box<Expect>>,
    /// Holds if this expectation held after every event since the run started.
    #[schemars(schema_with = "nested::form")]
    pub always: Option<Box<Expect>>,
    /// Runs steps in a copy of the run and checks expectations there.
    pub trial: Option<Trial>,
    /// Holds if this expectation fails.
    #[schemars(schema_with = "nested::form")]
    pub not: Option<Box<Expect>>,
    /// With `op`: the operation's outcome.
    pub outcome: Option<OutcomeWord>,
    /// With `op` or `node`: the values returned or stored, one per sibling, in any order.
    pub values: Option<Vec<Value>>,
    /// With `op` or `node`: the vector clock of the whole copy, including siblings.
    pub clock: Option<Clock>,
    /// With `op`: the nodes that answered the coordinator, in any order.
    pub acks: Option<Vec<String>>,
    /// With `node`: the key to check. Optional if the script uses only one key.
    pub key: Option<String>,
    /// With `node`: true if the node should have no copy of the key.
    pub absent: Option<bool>,
    /// With `node`: whether its copy contains a tombstone.
    pub tombstone: Option<bool>,
    /// With `node`: checks the copy that it holds as a stand-in for this replica.
    pub hint_for: Option<String>,
    /// With `node`: the targets of its hints, one entry per hint.
    pub hints: Option<Vec<String>>,
}

/// The fields that make up one kind of expectation. All kinds are parsed into the one struct `Expect`, so that errors keep
/// their location in the file.
pub struct Form {
    /// The name of the field that identifies this kind of expectation, such as `op` or `node`.
    pub head: &'static str,
    /// The names of the optional fields that narrow down the expectation's subject. For example, `key` narrows an
    /// expectation about a node.
    pub about: &'static [&'static str],
    /// The names of the fields that say what is expected, such as `outcome` or `values`.
    pub claims: &'static [&'static str],
}

impl Expect {
    /// Every kind of expectation. If a kind has no `claims`, its `head` field holds the expected value.
    pub(crate) const FORMS: &[Form] = &[
        Form { head: "op", about: &[], claims: &["outcome", "values", "clock", "acks"] },
        Form {
            head: "node",
            about: &["key", "hint_for"],
            claims: &["values", "clock", "absent", "tombstone", "hints"],
        },
        Form { head: "plan", about: &[], claims: &[] },
        Form { head: "preference_list", about: &[], claims: &[] },
        Form { head: "converged", about: &[], claims: &[] },
        Form { head: "diverged", about: &[], claims: &[] },
        Form { head: "relation", about: &[], claims: &[] },
        Form { head: "verdict", about: &[], claims: &[] },
        Form { head: "live_versions", about: &[], claims: &[] },
        Form { head: "most_siblings", about: &[], claims: &[] },
        Form { head: "some", about: &[], claims: &[] },
        Form { head: "stored", about: &[], claims: &[] },
        Form { head: "written", about: &[], claims: &[] },
        Form { head: "order", about: &[], claims: &[] },
        Form { head: "messages", about: &[], claims: &[] },
        Form { head: "members", about: &[], claims: &[] },
        Form { head: "quorum", about: &[], claims: &[] },
        Form { head: "knows", about: &[], claims: &[] },
        Form { head: "session", about: &[], claims: &[] },
        Form { head: "resurrected", about: &[], claims: &[] },
        Form { head: "ring", about: &[], claims: &[] },
        Form { head: "moved", about: &[], claims: &[] },
        Form { head: "keys", about: &[], claims: &[] },
        Form { head: "nodes_down", about: &[], claims: &[] },
        Form { head: "traffic", about: &[], claims: &[] },
        Form { head: "all", about: &[], claims: &[] },
        Form { head: "any", about: &[], claims: &[] },
        Form { head: "not", about: &[], claims: &[] },
        Form { head: "once", about: &[], claims: &[] },
        Form { head: "always", about: &[], claims: &[] },
        Form { head: "trial", about: &[], claims: &[] },
    ];
}

/// Makes the schema require exactly one kind of expectation, with at least one assertion.
fn one_form(schema: &mut Schema) {
    let forms = Expect::FORMS.iter().map(|form| {
        let fields = [&[form.head], form.about, form.claims].concat();
        let claims = form.claims.iter().map(|claim| json!({"required": [claim]}));
        let mut schema = json!({"required": [form.head], "propertyNames": {"enum": fields}});
        if !form.claims.is_empty() {
            schema["anyOf"] = claims.collect();
        }
        schema
    });
    schema.insert("oneOf".to_owned(), forms.collect());
}

/// The nodes that a coordinator would contact.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"via\": \"A\", \"serves\": [[\"A\", \"A\"]]}"
)]
pub struct Plan {
    /// The coordinator.
    pub via: String,
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// `[holder, primary]` pairs, in order. The two differ if the holder is a stand-in.
    pub serves: Vec<(String, String)>,
}

/// The primaries of a key.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"nodes\": [\"A\", \"B\"]}")]
pub struct PreferenceList {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The primaries, in preference order.
    pub nodes: Vec<String>,
}

/// The expected causal order of two writes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"a\": \"w1\", \"b\": \"w2\", \"is\": \"before\"}"
)]
pub struct Relation {
    /// The id of the first write.
    pub a: String,
    /// The id of the second write.
    pub b: String,
    /// How `a` relates to `b`: `before`, `after`, `equal` or `concurrent`.
    pub is: RelationWord,
}

/// The causal order of two versions.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum RelationWord {
    /// The first is an ancestor of the second.
    Before,
    /// The second is an ancestor of the first.
    After,
    /// The versions are equal.
    Equal,
    /// Neither is an ancestor of the other.
    Concurrent,
}

impl From<clock::Relation> for RelationWord {
    fn from(relation: clock::Relation) -> Self {
        match relation {
            clock::Relation::Before => Self::Before,
            clock::Relation::After => Self::After,
            clock::Relation::Equal => Self::Equal,
            clock::Relation::Concurrent => Self::Concurrent,
        }
    }
}

/// The expected results of the consistency checks for one key.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"linearizable\": true}")]
pub struct Verdict {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The key's initial value, or null for none. Default: the value seeded before the first operation.
    pub initial: Option<Nullable<Value>>,
    /// Whether the key's history is linearizable.
    pub linearizable: Option<bool>,
    /// Whether the key's history is sequentially consistent. Fails either way if a read returned siblings.
    pub sequential: Option<bool>,
    /// Whether every read returned the latest completed write or a concurrent one.
    pub regular: Option<bool>,
    /// The number of reads that missed an acknowledged write.
    pub stale_reads: Option<Amount>,
    /// The number of acknowledged writes that were lost.
    pub lost_acknowledged_writes: Option<Amount>,
    /// The number of puts that dropped acknowledged items which their clients hadn't read or written.
    pub lost_updates: Option<Amount>,
}

//! The file format of expectations.

mod operations;
mod ring;

pub use crate::dynamo::message::RequestOutcome as OutcomeWord;
pub use operations::{KindWord, Order, SomeOperations, Stored, Written};
pub use ring::{Measure, MeasureBounds, Millionths, Moved, RingLoad};

use super::given::{Nullable, given};
use super::step::ScenarioStep;
use super::value::{Clock, Value};
use crate::dynamo::clock;
use crate::dynamo::message::MessageKind;
use crate::scenario::kinds;
use crate::scenario::kinds::FromJson;
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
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
    #[schemars(schema_with = "forms")]
    pub all: Option<Vec<Expect>>,
    /// Holds if at least one of these expectations holds.
    #[schemars(schema_with = "forms")]
    pub any: Option<Vec<Expect>>,
    /// Holds if this expectation held after at least one event so far.
    #[schemars(schema_with = "form")]
    pub once: Option<Box<Expect>>,
    /// Holds if this expectation held after every event since the run started.
    #[schemars(schema_with = "form")]
    pub always: Option<Box<Expect>>,
    /// Runs steps in a copy of the run and checks expectations there.
    pub trial: Option<Trial>,
    /// Holds if this expectation fails.
    #[schemars(schema_with = "form")]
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

/// An exact count or a range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Amount {
    /// An exact count.
    Exactly(u64),
    /// A range of counts.
    Within(Bounds),
}

/// A range with a lower bound, an upper bound or both.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"at_least\": 1}")]
#[schemars(extend("anyOf" = [{"required": ["at_least"]}, {"required": ["at_most"]}]))]
pub struct Bounds {
    /// The inclusive lower bound.
    pub at_least: Option<u64>,
    /// The inclusive upper bound.
    pub at_most: Option<u64>,
}

impl Amount {
    /// Returns true if `count` equals this amount, or lies within its bounds.
    pub(crate) fn includes(self, count: u64) -> bool {
        let Bounds { at_least, at_most } = match self {
            Self::Exactly(number) => return count == number,
            Self::Within(bounds) => bounds,
        };
        at_least.is_none_or(|least| count >= least) && at_most.is_none_or(|most| count <= most)
    }

    /// Returns an error message if the range matches everything or nothing.
    pub(crate) fn fault(self) -> Option<String> {
        let Self::Within(Bounds { at_least, at_most }) = self else { return None };
        match (at_least, at_most) {
            (None, None) => Some("add at_least, at_most or both".to_owned()),
            (Some(0), None) => {
                Some("this always holds; set at_least to 1 or more, or add at_most".to_owned())
            }
            (Some(least), Some(most)) if least > most => {
                Some(format!("at_least ({least}) is greater than at_most ({most}); swap them"))
            }
            _ => None,
        }
    }
}

impl<'de> FromJson<'de> for Amount {
    const EXPECTED: &'static str = "a number, or an object such as {\"at_least\": 1}";

    fn from_number(number: u64) -> Option<Self> {
        Some(Self::Exactly(number))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Within))
    }
}

kinds::deserialize!(Amount);

/// The expected number of messages sent so far.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"kind\": \"put\", \"count\": 2}")]
pub struct Messages {
    /// Counts only messages of this kind. Default: all kinds.
    #[schemars(extend("enum" = MessageKind::ALL.map(MessageKind::name).as_slice()))]
    pub kind: Option<String>,
    /// The number of messages sent, including lost ones.
    pub count: Amount,
}

/// The current N, R and W, with levels such as `quorum` resolved to numbers.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"n\": 3, \"overlap\": true}")]
#[schemars(extend("minProperties" = 1))]
pub struct QuorumInForce {
    /// The number of replicas per key.
    pub n: Option<Amount>,
    /// How many replies a get waits for.
    pub r: Option<Amount>,
    /// How many acknowledgments a put waits for.
    pub w: Option<Amount>,
    /// Whether R + W > N, or whether levels that count by data center always overlap. This doesn't guarantee an overlap if stand-ins count toward the quorum.
    pub overlap: Option<bool>,
}

/// A node's expected view of a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"A\", \"peer\": \"B\", \"is\": \"down\"}"
)]
pub struct Knows {
    /// The node whose view is checked.
    pub node: String,
    /// The peer to look up in that view.
    pub peer: String,
    /// The expected status: `up`, `down` or `no-member`.
    pub is: BeliefWord,
}

/// A peer's status as a node sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum BeliefWord {
    /// The peer is a member and isn't suspected.
    Up,
    /// The peer is a member, but the node suspects it and skips it.
    Down,
    /// The peer has left, or the node doesn't know yet that it joined.
    NoMember,
}

/// Whether each session guarantee should have held.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"monotonic_reads\": false}")]
#[schemars(extend("anyOf" = [
    {"required": ["read_your_writes"]}, {"required": ["monotonic_reads"]},
    {"required": ["monotonic_writes"]}, {"required": ["writes_follow_reads"]},
]))]
pub struct Session {
    /// The client to check. Default: all clients.
    pub client: Option<String>,
    /// The key to check. Default: all keys.
    pub key: Option<String>,
    /// Whether clients always read their own writes, or newer ones.
    pub read_your_writes: Option<bool>,
    /// Whether each read was at least as new as the client's earlier reads.
    pub monotonic_reads: Option<bool>,
    /// Whether seeing a client's write implied seeing its earlier writes. Not available under
    /// last-write-wins.
    pub monotonic_writes: Option<bool>,
    /// Whether seeing a client's write implied seeing what it had read before. Not available under
    /// last-write-wins.
    pub writes_follow_reads: Option<bool>,
}

/// Deleted values that were read again.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"count\": 0}")]
pub struct Resurrected {
    /// The key to check. Default: all keys.
    pub key: Option<String>,
    /// The expected number of resurrected deletes. Default: at least one.
    pub count: Option<Amount>,
}

/// Counts of stored keys.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"without_quorum\": 0}")]
pub struct KeyCounts {
    /// The keys whose first replica differs from the one on the run's first ring.
    pub displaced: Option<Amount>,
    /// The keys that have too few replicas up for a quorum.
    pub without_quorum: Option<Amount>,
}

/// A what-if check that runs in a copy and leaves the real run unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"do\": [{\"crash\": [\"A\"]}], \"expect\": [{\"converged\": \"x\"}]}"
)]
pub struct Trial {
    /// The steps to try. Names that they define are local to the trial.
    #[serde(rename = "do")]
    #[schemars(schema_with = "steps")]
    pub steps: Vec<ScenarioStep>,
    /// Expectations that must all hold after the steps.
    #[schemars(schema_with = "forms")]
    pub expect: Vec<Expect>,
}

/// The JSON pointer to the schema of a step.
const STEP: &str = "#/properties/script/items";

/// The JSON pointer to the schema of an expectation.
const FORM: &str = "#/properties/script/items/properties/expect";

pub(in crate::scenario::format) fn form(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"$ref": FORM})
}

/// Returns the schema of a non-empty list of expectations.
pub(in crate::scenario::format) fn forms(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "array", "items": {"$ref": FORM}, "minItems": 1})
}

/// Returns the schema of a non-empty list of steps.
pub(in crate::scenario::format) fn steps(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "array", "items": {"$ref": STEP}, "minItems": 1})
}

/// What became of the shop's visits. A visit counts in the second in which it began.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"stale\": 0}")]
pub struct VisitCounts {
    /// Counts only the visits from this whole second of the run on. Default: all visits.
    pub since: Option<SimDuration>,
    /// Counts only the visits from the second in which the shop last opened or changed its settings.
    pub latest: Option<bool>,
    /// The visits that have begun.
    pub visits: Option<Amount>,
    /// The visits whose put was acknowledged.
    pub saved: Option<Amount>,
    /// The visits whose first read or put failed.
    pub not_saved: Option<Amount>,
    /// The visits whose reload missed their put.
    pub stale: Option<Amount>,
    /// The saved visits whose item vanished later.
    pub lost: Option<Amount>,
    /// `saved` as a share of `saved` and `not_saved` together, from 0 to 1.
    pub saved_share: Option<Measure>,
    /// `stale` as a share of the reloads that succeeded, from 0 to 1.
    pub stale_share: Option<Measure>,
    /// `lost` as a share of `saved`, from 0 to 1.
    pub lost_share: Option<Measure>,
    /// The median latency of the successful puts, rounded to milliseconds.
    pub put_ms: Option<Amount>,
    /// The median latency of the successful gets, rounded to milliseconds.
    pub get_ms: Option<Amount>,
    /// The 99th percentile of the puts' latency, rounded to milliseconds.
    pub put_p99_ms: Option<Amount>,
    /// The 99th percentile of the gets' latency, rounded to milliseconds.
    pub get_p99_ms: Option<Amount>,
}

/// The expected number of siblings right now.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"key\": \"cart\", \"is\": 2}")]
pub struct LiveVersions {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The number of siblings left after reconciling the copies on all nodes that are up. Tombstones count
    /// too.
    pub is: Amount,
}

/// A limit on a key's peak number of siblings.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"key\": \"cart\", \"at_most\": 2}")]
pub struct MostSiblings {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The most siblings allowed at any point so far, across all nodes that are up.
    pub at_most: u64,
}

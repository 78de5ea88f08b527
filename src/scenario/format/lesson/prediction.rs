//! The file format of predictions and wrong answers.

use super::super::expect::{Expect, form, steps};
use super::super::given::given;
use super::super::step::ScenarioStep;
use super::KeysWord;
use crate::dynamo::policy::Quorum;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// What the learner predicts. It has one subject, such as `op`, `node` or `count`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"of\": \"values\"}")]
#[schemars(transform = one_form)]
pub struct Prediction {
    /// The id of the operation to ask about. Use with `of` or `count`.
    pub op: Option<String>,
    /// The node whose copy to ask about. Use with `of`.
    pub node: Option<String>,
    /// The key, for `node` or a count of siblings. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The property of `op`, `node` or `verdict` to predict.
    pub of: Option<FactWord>,
    /// Asks which nodes are this key's replicas.
    pub preference_list: Option<String>,
    /// The causal order of the versions that two writes created.
    pub relation: Option<OfTwo>,
    /// Asks for the number of `messages`, `siblings` or `holders`.
    pub count: Option<CountedWord>,
    /// Limits a count of messages to this kind.
    pub kind: Option<String>,
    /// The key whose consistency to ask about. Use with `of`.
    pub verdict: Option<String>,
    /// Asks how the ring is divided among the nodes.
    pub ring: Option<PartOfRing>,
    /// Asks how much of the ring changes owner in this step.
    pub moved: Option<PartMoved>,
    /// Asks what N, R and W allow, counting only the key's replicas.
    pub quorum: Option<QuorumWord>,
    /// Asks about the Keys view's picture at the end of this step.
    pub keys: Option<KeysWord>,
    /// Asks about the visits since the shop last opened.
    pub traffic: Option<TrafficWord>,
    /// Asks which clients succeed with all of their operations in this list of ids.
    pub served: Option<Vec<String>>,
    /// Asks which `hashes` anti-entropy compares in this step.
    pub compared: Option<ComparedWord>,
    /// Asks how consistent a history is.
    pub consistency: Option<OfHistory>,
    /// Asks whether this expectation holds.
    #[schemars(schema_with = "form")]
    pub holds: Option<Box<Expect>>,
}

pub struct PredictionForm {
    /// The field that identifies this kind of prediction.
    pub head: &'static str,
    /// The value that the prediction's `count` field must have for this kind of prediction, if any.
    pub counts: Option<CountedWord>,
    /// The fields that this kind of prediction requires besides `head`.
    pub needs: &'static [&'static str],
    /// The fields that this kind of prediction allows but doesn't require.
    pub may_have: &'static [&'static str],
}

impl Prediction {
    pub const FORMS: &[PredictionForm] = &[
        form_of("op", &["of"], &[]),
        form_of("node", &["of"], &["key"]),
        form_of("verdict", &["of"], &[]),
        form_of("preference_list", &[], &[]),
        form_of("relation", &[], &[]),
        form_of("ring", &[], &[]),
        form_of("moved", &[], &[]),
        form_of("keys", &[], &[]),
        form_of("traffic", &[], &[]),
        form_of("holds", &[], &[]),
        form_of("quorum", &[], &[]),
        form_of("served", &[], &[]),
        form_of("compared", &[], &[]),
        form_of("consistency", &[], &[]),
        count_of(CountedWord::Messages, &[], &["op", "kind"]),
        count_of(CountedWord::Siblings, &[], &["key"]),
        count_of(CountedWord::Holders, &["op"], &[]),
    ];
}

const fn form_of(
    head: &'static str,
    needs: &'static [&'static str],
    may_have: &'static [&'static str],
) -> PredictionForm {
    PredictionForm { head, counts: None, needs, may_have }
}

const fn count_of(
    what: CountedWord,
    needs: &'static [&'static str],
    may_have: &'static [&'static str],
) -> PredictionForm {
    PredictionForm { head: "count", counts: Some(what), needs, may_have }
}

/// Makes the schema require exactly one kind of prediction.
fn one_form(schema: &mut Schema) {
    let forms = Prediction::FORMS.iter().map(|form| {
        let needed = [&[form.head], form.needs].concat();
        let fields = [&needed[..], form.may_have].concat();
        let mut schema = json!({"required": needed, "propertyNames": {"enum": fields}});
        if let Some(counted) = form.counts {
            schema["properties"] = json!({"count": {"const": counted}});
        }
        schema
    });
    schema.insert("oneOf".to_owned(), forms.collect());
}

/// A property of an operation, a node or a key.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum FactWord {
    /// The values that the operation returned or the node stores.
    Values,
    /// The operation's outcome.
    Outcome,
    /// The nodes that answered the coordinator.
    Acks,
    /// The vector clock of a write's version, a read's result or a node's copy.
    Clock,
    /// The nodes that store the write.
    Holders,
    /// Whether the key behaved like a single copy.
    Linearizable,
    /// Whether every read returned the latest completed write or a concurrent one.
    Regular,
    /// The number of reads that missed an acknowledged write.
    StaleReads,
    /// The number of acknowledged writes that were lost.
    LostAcknowledgedWrites,
}

/// What anti-entropy compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ComparedWord {
    /// The hashes of the Merkle trees, each named by its first and last leaf.
    Hashes,
}

/// What to count.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum CountedWord {
    /// The messages sent in this step. With `op`, only that operation's.
    Messages,
    /// The key's siblings across all nodes that are up.
    Siblings,
    /// The nodes that store the write named in `op`.
    Holders,
}

/// A limit that follows from N, R and W. Stand-ins and leaders don't count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum QuorumWord {
    /// The smallest R at which every read overlaps every successful write.
    SmallestR,
    /// The smallest W at which every read overlaps every successful write.
    SmallestW,
    /// How many replicas a get doesn't need.
    SpareForGets,
    /// How many replicas a put doesn't need.
    SpareForPuts,
    /// How many replicas neither a get nor a put needs.
    SpareForBoth,
}

impl QuorumWord {
    /// Returns the number that this word asks for under `quorum`, such as the smallest R that overlaps every write.
    pub(crate) fn of(self, quorum: Quorum) -> u8 {
        match self {
            Self::SmallestR => quorum.smallest_r(),
            Self::SmallestW => quorum.smallest_w(),
            Self::SpareForGets => quorum.spare_for_gets(),
            Self::SpareForPuts => quorum.spare_for_puts(),
            Self::SpareForBoth => quorum.spare_for_gets().min(quorum.spare_for_puts()),
        }
    }
}

/// A property of the visits since the shop last opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TrafficWord {
    /// The share of the successful reloads that missed their put.
    Stale,
    /// The share of the visits whose first read or put failed.
    NotSaved,
    /// The share of the saved visits whose item vanished.
    Lost,
    /// The median put latency, as a multiple of that in the opening before.
    PutSlowdown,
    /// The same for gets.
    GetSlowdown,
    /// The same for the puts' 99th percentile.
    PutP99Slowdown,
    /// The share of the visits that fail in the same run on a cluster with one leader.
    LeaderNotSaved,
}

/// Two writes to compare.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"a\": \"p1\", \"b\": \"p2\"}")]
pub struct OfTwo {
    /// The id of the first write.
    pub a: String,
    /// The id of the second write.
    pub b: String,
}

/// A question about the requests for some keys, or about a typed history.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"keys\": [\"cart\"]}")]
pub struct OfHistory {
    /// The keys whose requests are judged together. Default: all keys.
    pub keys: Option<Vec<String>>,
    /// A history in the notation of `quorumscope history`. The History view shows it instead of the run.
    pub history: Option<String>,
    /// Asks whether this model holds. Without it, asks for the strongest that does.
    pub model: Option<ModelWord>,
}

/// A consistency model. Each implies those after it.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ModelWord {
    /// All requests fit into one order that agrees with real time.
    Linearizable,
    /// All requests fit into one order that agrees with each client's own order.
    Sequential,
    /// Each client sees causes before their effects.
    Causal,
    /// Each client sees each writer's writes in order.
    Pram,
    /// The history meets none of these models.
    None,
}

/// A share of the ring.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"node\": \"A\"}")]
pub struct PartOfRing {
    /// The node whose share to predict. If omitted, asks for the largest share divided by the mean.
    pub node: Option<String>,
    /// Counts all N replicas of each key instead of only the first. Default: false.
    pub copies: Option<bool>,
}

/// The fraction of the ring that changes owner in this step.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"copies\": false}")]
pub struct PartMoved {
    /// Counts all N replicas of each key instead of only the first. Default: false.
    pub copies: Option<bool>,
}

/// A plausible wrong answer, given by either `if` or `answer`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"answer\": \"ok\", \"because\": \"One node is down.\"}"
)]
#[schemars(extend("oneOf" = [{"required": ["if"]}, {"required": ["answer"]}]))]
pub struct OtherAnswer {
    /// Computes the wrong answer by running these steps before `do`, in a copy of the run.
    #[serde(rename = "if")]
    #[schemars(schema_with = "steps")]
    pub changed: Option<Vec<ScenarioStep>>,
    /// The literal answer, in the same format as in an expectation.
    pub answer: Option<Value>,
    /// The explanation shown to a learner who picks this answer.
    pub because: String,
}

//! Script steps, each with one action and an optional time.

use super::capacity::NodeCapacity;
use super::cluster::Cluster;
use super::expect::Expect;
use super::fault::{Belief, Drift, Heal, Lag, Link, Partition, Replace, Restore, Skew, Wipe};
use super::forms::variant;
use super::given::given;
use super::manual::{
    AntiEntropy, Delay, Deliver, Drop, Finish, Follow, Handoff, HeldMessages, OfMessage,
    OfOperation, Promote, Reply,
};
use super::network::Conditions;
use super::request::{Get, Merge, Put, Seed};
use super::story::Story;
use super::traffic::Shop;
use super::update::{Increment, ItemUpdate};
use crate::checked::ExpectOrDefault;
use crate::limits::KEYS_MAX;
use crate::scenario::kinds::{self, FromJson};
use crate::scenario::words::FieldName;
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Value, json};
use std::borrow::Cow;
use std::fmt;
use std::sync::LazyLock;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ScenarioStep {
    /// A note for people who read the file. It has no effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub comment: Option<String>,
    /// When the step runs, measured from the start of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<SimDuration>,
    /// The delay since the previous step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<SimDuration>,
    #[serde(flatten)]
    pub action: Action,
}

/// The action of a step.
#[derive(
    Clone,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    JsonSchema,
    strum::IntoStaticStr,
    strum::VariantNames,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[non_exhaustive]
pub enum Action {
    /// Writes a value.
    Put(Box<Put>),
    /// Deletes a key by writing a tombstone.
    Delete(Box<Put>),
    /// Reads a key.
    Get(Box<Get>),
    /// Merges the siblings that a client holds and writes the result.
    Merge(Box<Merge>),
    /// Stores a value directly on nodes, without sending messages.
    Seed(Box<Seed>),
    /// Kills these nodes. They lose memory and timers but keep stored data. Messages that they have sent still arrive.
    Kill(Vec<String>),
    /// Works like `kill`, but also loses the messages that these nodes were still sending.
    Crash(Vec<String>),
    /// Restarts these crashed nodes.
    Restart(Vec<String>),
    /// Erases data stored on nodes.
    Wipe(Wipe),
    /// Rolls the disks of crashed nodes back to an earlier time.
    Restore(Restore),
    /// Pauses these nodes. Incoming messages wait until they resume.
    Pause(Vec<String>),
    /// Resumes these paused nodes.
    Resume(Vec<String>),
    /// Splits the network into groups, or cuts it in one direction.
    Partition(Partition),
    /// Heals all partitions (`true`), or reconnects the listed nodes and clients.
    Heal(Heal),
    /// Changes network conditions. Omitted fields keep their values.
    Network(Box<Conditions>),
    /// Adds or clears rules on one direction of a link.
    Link(Box<Link>),
    /// Makes a node suspect that a peer is down.
    Suspect(Belief),
    /// Makes a node stop suspecting a peer.
    Trust(Belief),
    /// Skews the wall clock of a node or client.
    Skew(Skew),
    /// Makes the wall clock of a node or client gain or lose time.
    Drift(Drift),
    /// Adds new nodes with these names to the ring.
    Join(Vec<String>),
    /// Removes these nodes from the ring permanently.
    Leave(Vec<String>),
    /// Replaces a dead node with an empty one.
    Replace(Replace),
    /// Changes cluster settings, such as the quorum.
    Set(Box<Cluster>),
    /// Runs the simulation for this duration.
    Advance(SimDuration),
    /// Runs until the cluster is `idle`, an operation finishes, a time is reached or a key converges.
    RunUntil(RunUntil),
    /// Checks an expectation. The run continues even if it fails.
    Expect(Box<Expect>),
    /// Delivers an operation's requests (manual network only), or one message by number.
    Deliver(Deliver),
    /// Delivers replies to the coordinator (manual network only).
    Reply(Reply),
    /// Drops an operation's messages (manual network only), or one message by number.
    Drop(Drop),
    /// Holds one message, or `all` messages between nodes, until released or delivered.
    Hold(HeldMessages),
    /// Releases one held message. `all` releases them all and resumes automatic delivery.
    Release(HeldMessages),
    /// Sends a second copy of a message in flight.
    Duplicate(OfMessage),
    /// Changes when a message arrives.
    Delay(Delay),
    /// Makes an operation's coordinator time out (manual network only).
    Timeout(OfOperation),
    /// Finishes a read, triggering any read repair or tombstone purge (manual network only).
    Finish(Finish),
    /// Triggers hinted handoff from one node to another.
    Handoff(Handoff),
    /// Makes a node the leader (single-leader only).
    Promote(Promote),
    /// Makes a node discard its data and copy a leader's (single-leader only).
    Follow(Follow),
    /// Starts anti-entropy between two nodes.
    AntiEntropy(AntiEntropy),
    /// Purges expired tombstones on these nodes.
    Compact(Vec<String>),
    /// Deletes the copies that these nodes no longer own, like `nodetool cleanup`.
    Cleanup(Vec<String>),
    /// Stores this many carts on their replicas, named `cart:1`, `cart:2` and so on.
    Fill(#[schemars(range(min = 1, max = KEYS_MAX))] u32),
    /// Opens the shop, which starts a steady stream of visits, or closes it (`false`).
    Traffic(Shop),
    /// Adds an item to a set that merges itself (Riak).
    Add(Box<ItemUpdate>),
    /// Removes the adds of an item that the client's last reply had seen (Riak).
    Remove(Box<ItemUpdate>),
    /// Adds an amount to a counter (Riak, Cassandra and DynamoDB).
    Increment(Box<Increment>),
    /// Changes how many jobs one node serves a second.
    Capacity(NodeCapacity),
    /// Delays the copies that others send a node. It still answers reads at once.
    Lag(Lag),
    /// Lets this much time pass as a step of its own, and skips the background rounds that can change nothing.
    Wait(SimDuration),
    /// Holds the rows of **Steps** where the script alone doesn't give them. The page writes it, and it plays nothing.
    Story(Box<Story>),
}

/// When to stop running.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum RunUntil {
    /// Stops when the cluster is idle.
    Idle(Idle),
    /// Stops when a condition is met.
    Until(Until),
}

/// The keyword for running until the cluster is idle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Idle {
    /// No work is in progress.
    Idle,
}

/// A stopping condition: `op`, `time`, or `converged` with `within`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object")]
#[schemars(extend("oneOf" = [
    {"required": ["op"]}, {"required": ["time"]}, {"required": ["converged", "within"]},
]))]
pub struct Until {
    /// Stops when the operation with this id finishes.
    pub op: Option<String>,
    /// Stops at this time, measured from the start of the run.
    pub time: Option<SimDuration>,
    /// Stops when this key's primaries hold the same data, ignoring those that are down.
    pub converged: Option<String>,
    /// How long to wait for `converged` before the step fails.
    pub within: Option<SimDuration>,
}

impl<'de> FromJson<'de> for RunUntil {
    const EXPECTED: &'static str =
        "\"idle\", {\"op\": id}, {\"time\": T}, or {\"converged\": key, \"within\": D}";
    const WORDS: &'static [&'static str] = &["idle"];

    fn from_text(word: &str) -> Option<Self> {
        (word == "idle").then_some(Self::Idle(Idle::Idle))
    }

    fn from_spelling(text: &str) -> Option<Self> {
        let time = SimDuration::from_text(text).or_else(|| SimDuration::from_spelling(text))?;
        Some(Self::Until(Until { time: Some(time), ..Until::default() }))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Until))
    }
}

kinds::deserialize!(RunUntil);

/// The fields of a step other than its action.
const TIMES: [&str; 3] = ["at", "after", "comment"];

static FIELDS: LazyLock<Vec<&str>> =
    LazyLock::new(|| [&TIMES, <Action as strum::VariantNames>::VARIANTS].concat());

/// Implemented manually because serde can't combine `deny_unknown_fields` with `flatten`.
impl<'de> Deserialize<'de> for ScenarioStep {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(StepVisitor)
    }
}

struct StepVisitor;

impl<'de> Visitor<'de> for StepVisitor {
    type Value = ScenarioStep;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a step such as {\"crash\": [\"A\"]}")
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<ScenarioStep, M::Error> {
        let (mut at, mut after, mut comment) = (None, None, None);
        let mut action: Option<Action> = None;
        while let Some(FieldName(name)) = map.next_key()? {
            match name.as_str() {
                "at" if at.is_some() => return Err(Error::duplicate_field("at")),
                "after" if after.is_some() => return Err(Error::duplicate_field("after")),
                "comment" if comment.is_some() => return Err(Error::duplicate_field("comment")),
                "at" => at = Some(map.next_value()?),
                "after" => after = Some(map.next_value()?),
                "comment" => comment = Some(map.next_value()?),
                _ if !FIELDS.contains(&name.as_str()) => {
                    return Err(Error::unknown_field(&name, &FIELDS));
                }
                _ => {
                    let next = Action::deserialize(variant(name, &mut map))?;
                    if let Some(first) = &action {
                        let (first, next): (&str, &str) = (first.into(), (&next).into());
                        let sentence = format!(
                            "a step takes one action; put {first} and {next} in separate steps"
                        );
                        return Err(Error::custom(sentence));
                    }
                    action = Some(next);
                }
            }
        }
        let action = action
            .ok_or_else(|| Error::custom("a step needs an action, such as \"put\" or \"crash\""))?;
        Ok(ScenarioStep { comment, at, after, action })
    }
}

/// Describes a step as an object with exactly one action field.
impl JsonSchema for ScenarioStep {
    fn schema_name() -> Cow<'static, str> {
        "Step".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let time = |about: &str, generator: &mut SchemaGenerator| {
            let mut schema = generator.subschema_for::<SimDuration>();
            schema.insert("description".to_owned(), json!(about));
            schema.to_value()
        };
        let mut properties = json!({
            "comment": {
                "type": "string",
                "description": "A note for people who read the file. It has no effect.",
            },
            "at": time("When the step runs, measured from the start of the run.", generator),
            "after": time("The delay since the previous step. Default: none.", generator),
        });
        let actions = generator.subschema_for::<Action>();
        let forms = actions.get("oneOf").and_then(Value::as_array).cloned().expect_or_default();
        for form in &forms {
            for (name, schema) in form["properties"].as_object().into_iter().flatten() {
                let mut schema = schema.clone();
                schema["description"] = form["description"].clone();
                properties[name] = schema;
            }
        }
        let one: Vec<Value> =
            forms.iter().map(|form| json!({"required": form["required"]})).collect();
        schemars::json_schema!({
            "type": "object",
            "description": "A step: exactly one action, with an optional `at` or `after`.",
            "properties": properties,
            "additionalProperties": false,
            "oneOf": one,
            "not": {"required": ["at", "after"]},
        })
    }
}

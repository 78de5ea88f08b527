//! What a script expects to hold.

mod amount;
mod cluster;
mod judged;
mod nested;
mod operations;
mod ring;
mod versions;

pub use crate::dynamo::message::RequestOutcome as OutcomeWord;
pub use amount::{Amount, Bounds};
pub use cluster::{BeliefWord, Knows, Messages, QuorumInForce};
pub use judged::{Resurrected, Session};
pub use nested::Trial;
pub(super) use nested::{form, forms, steps};
pub use operations::{KindWord, Order, SomeOperations, Stored, Written};
pub use ring::{Measure, MeasureBounds, Millionths, Moved, RingLoad};
pub use versions::{LiveVersions, MostSiblings};

use super::given::{Nullable, given};
use super::value::{Clock, Value};
use crate::dynamo::clock;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// An expectation: exactly one form. All forms are fields of one object, so that a fault keeps its
/// place; [`Expect::FORMS`] says which fields belong together.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"outcome\": \"ok\"}")]
#[schemars(transform = one_form)]
pub struct Expect {
    /// Of an operation.
    pub op: Option<String>,
    /// Of a node.
    pub node: Option<String>,
    /// Of a coordinator's plan.
    pub plan: Option<Plan>,
    /// Of a key's primaries.
    pub preference_list: Option<PreferenceList>,
    /// All up primaries hold the same of this key.
    pub converged: Option<String>,
    /// They do not.
    pub diverged: Option<String>,
    /// How two written versions stand to each other.
    pub relation: Option<Relation>,
    /// What the checkers say.
    pub verdict: Option<Verdict>,
    /// How many versions of a key stand, over all nodes that are up.
    pub live_versions: Option<LiveVersions>,
    /// How many versions of a key have ever stood at once.
    pub most_siblings: Option<MostSiblings>,
    /// There are such operations.
    pub some: Option<SomeOperations>,
    /// Nodes hold what a write wrote.
    pub stored: Option<Stored>,
    /// The clock of what a write wrote.
    pub written: Option<Written>,
    /// One operation was answered before another was asked.
    pub order: Option<Order>,
    /// How many messages were sent so far.
    pub messages: Option<Messages>,
    /// Who is in the ring, in any order.
    #[schemars(length(min = 1))]
    pub members: Option<Vec<String>>,
    /// N, R and W in force.
    pub quorum: Option<QuorumInForce>,
    /// What a node believes of another.
    pub knows: Option<Knows>,
    /// What sessions could rely on.
    pub session: Option<Session>,
    /// Deletes that came back.
    pub resurrected: Option<Resurrected>,
    /// Who has how much of the ring.
    pub ring: Option<RingLoad>,
    /// How much of the ring has changed hands.
    pub moved: Option<Moved>,
    /// All of these hold.
    #[schemars(schema_with = "nested::forms")]
    pub all: Option<Vec<Expect>>,
    /// One of these holds, or several.
    #[schemars(schema_with = "nested::forms")]
    pub any: Option<Vec<Expect>>,
    /// This has held after some event of the run so far.
    #[schemars(schema_with = "nested::form")]
    pub once: Option<Box<Expect>>,
    /// This has held after every event of the run so far, from its beginning.
    #[schemars(schema_with = "nested::form")]
    pub always: Option<Box<Expect>>,
    /// What would hold after these steps.
    pub trial: Option<Trial>,
    /// This does not hold.
    #[schemars(schema_with = "nested::form")]
    pub not: Option<Box<Expect>>,
    /// The operation's outcome.
    pub outcome: Option<OutcomeWord>,
    /// The values, as a set.
    pub values: Option<Vec<Value>>,
    /// The clock.
    pub clock: Option<Clock>,
    /// Who acknowledged.
    pub acks: Option<Vec<String>>,
    /// Which key, of a node.
    pub key: Option<String>,
    /// Whether the node holds nothing.
    pub absent: Option<bool>,
    /// Whether it holds a tombstone.
    pub tombstone: Option<bool>,
    /// What it holds in this node's stead.
    pub hint_for: Option<String>,
    /// The targets of the hints it keeps.
    pub hints: Option<Vec<String>>,
}

/// A form of expectation.
pub struct Form {
    /// The field that only this form has.
    pub head: &'static str,
    /// What else it may have, which narrows down what it is about.
    pub about: &'static [&'static str],
    /// What else it may have, which can fail.
    pub claims: &'static [&'static str],
}

impl Expect {
    /// Its fields as they are written.
    ///
    /// # Panics
    /// If serializing fails, which is a bug.
    #[must_use]
    pub fn fields(&self) -> serde_json::Value {
        json!(self)
    }

    /// The forms. Where one has no claims, its head can fail.
    pub const FORMS: &[Form] = &[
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
        Form { head: "all", about: &[], claims: &[] },
        Form { head: "any", about: &[], claims: &[] },
        Form { head: "not", about: &[], claims: &[] },
        Form { head: "once", about: &[], claims: &[] },
        Form { head: "always", about: &[], claims: &[] },
        Form { head: "trial", about: &[], claims: &[] },
    ];
}

/// Adds to the schema that an object has the fields of one form, and one that can fail.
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

/// Whom a coordinator would ask.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"via\": \"A\", \"serves\": [[\"A\", \"A\"]]}"
)]
pub struct Plan {
    /// The coordinator.
    pub via: String,
    /// The key.
    pub key: Option<String>,
    /// Holder and primary.
    pub serves: Vec<(String, String)>,
}

/// The primaries of a key.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"nodes\": [\"A\", \"B\"]}")]
pub struct PreferenceList {
    /// The key.
    pub key: Option<String>,
    /// In walk order.
    pub nodes: Vec<String>,
}

/// Two written versions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"a\": \"w1\", \"b\": \"w2\", \"is\": \"before\"}"
)]
pub struct Relation {
    /// The first.
    pub a: String,
    /// The second.
    pub b: String,
    /// `before`, `after`, `equal`, `concurrent`.
    pub is: RelationWord,
}

/// How two clocks stand to each other.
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
    /// They are the same.
    Equal,
    /// Neither knows of the other.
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

/// What the checkers say.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"linearizable\": true}")]
pub struct Verdict {
    /// The key.
    pub key: Option<String>,
    /// What was there at the beginning; null for nothing. Left out, it is what was seeded before the
    /// first operation.
    pub initial: Option<Nullable<Value>>,
    /// Linearizable.
    pub linearizable: Option<bool>,
    /// Regular.
    pub regular: Option<bool>,
    /// Stale reads.
    pub stale_reads: Option<Amount>,
    /// Acknowledged writes that are gone.
    pub lost_acknowledged_writes: Option<Amount>,
}

//! Network settings.

use super::forms::one_form;
use super::given::given;
use crate::scenario::kinds::{self, FromJson};
use crate::sim::setup::Probability;
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize, Serializer};

/// Network conditions, or `manual` to let the script deliver each message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Network {
    /// Messages arrive only when a step delivers them.
    Manual(Manual),
    /// Messages arrive automatically.
    Conditions(Conditions),
}

/// The keyword for manual delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Manual {
    /// The script delivers each message.
    Manual,
}

impl<'de> FromJson<'de> for Network {
    const EXPECTED: &'static str =
        "\"manual\", or an object with latency, client_latency, loss, duplicate";
    const WORDS: &'static [&'static str] = &["manual"];

    fn from_text(word: &str) -> Option<Self> {
        (word == "manual").then_some(Self::Manual(Manual::Manual))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Conditions))
    }
}

kinds::deserialize!(Network);

/// Message latency, loss and duplication.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"loss\": \"1/100\"}")]
pub struct Conditions {
    /// The one-way latency between nodes.
    pub latency: Option<Latency>,
    /// The one-way latency between clients and nodes. Starts out equal to `latency` if omitted.
    pub client_latency: Option<Latency>,
    /// The one-way latency between data centers. Default: 40 to 50 ms.
    pub remote_latency: Option<Latency>,
    /// The probability that a message is lost, such as `1/100`.
    pub loss: Option<Probability>,
    /// The probability that a message arrives twice, such as `1/100`.
    pub duplicate: Option<Probability>,
}

impl Conditions {
    /// Returns the conditions that this has, and those of `other` for the rest.
    pub(in crate::scenario) fn or(self, other: Self) -> Self {
        Self {
            latency: self.latency.or(other.latency),
            client_latency: self.client_latency.or(other.client_latency),
            remote_latency: self.remote_latency.or(other.remote_latency),
            loss: self.loss.or(other.loss),
            duplicate: self.duplicate.or(other.duplicate),
        }
    }
}

/// A latency distribution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(remote = "Self", rename_all = "snake_case")]
pub enum Latency {
    /// A constant latency.
    Fixed(SimDuration),
    /// A uniform distribution over `[min, max]`.
    Uniform(SimDuration, SimDuration),
    /// An exponential distribution with a minimum and a mean.
    Exponential(Exponential),
    /// A weighted choice from `[latency, weight]` pairs.
    Table(Vec<(SimDuration, u32)>),
}

/// An exponential latency distribution.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"min\": \"1ms\", \"mean\": \"5ms\"}")]
pub struct Exponential {
    /// The minimum latency.
    pub min: SimDuration,
    /// The mean latency. Must be at least `min`.
    pub mean: SimDuration,
}

const LATENCY: &str = "one of {\"fixed\": \"5ms\"}, {\"uniform\": [\"5ms\", \"15ms\"]}, \
     {\"exponential\": {\"min\": \"1ms\", \"mean\": \"5ms\"}} and {\"table\": [[\"5ms\", 1], ...]}";

impl<'de> FromJson<'de> for Latency {
    const EXPECTED: &'static str = LATENCY;

    fn from_spelling(text: &str) -> Option<Self> {
        SimDuration::from_text(text).or_else(|| SimDuration::from_spelling(text)).map(Self::Fixed)
    }

    fn from_object<M: MapAccess<'de>>(forms: M) -> Option<Result<Self, M::Error>> {
        Some(one_form(forms, LATENCY, |form| Self::deserialize(form)))
    }
}

kinds::deserialize!(Latency);

impl Serialize for Latency {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, serializer)
    }
}

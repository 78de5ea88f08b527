//! Expectations about ring ownership.

use super::given;
use crate::limits::DECIMAL_PLACES_MAX;
use crate::scenario::kinds::{self, FromJson};
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize, Serializer};
use std::borrow::Cow;

/// A number with up to six decimal places, stored in millionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Millionths(pub u64);

impl Millionths {
    pub(crate) const ONE: u64 = 1_000_000;

    /// Returns the number of decimal places, without trailing zeros.
    pub(crate) const fn places(self) -> u32 {
        let (mut rest, mut places) = (self.0 % Self::ONE, 6);
        while places > 0 && rest.is_multiple_of(10) {
            (rest, places) = (rest / 10, places - 1);
        }
        places
    }
}

impl<'de> FromJson<'de> for Millionths {
    const EXPECTED: &'static str = "a number such as 0.25, with at most six decimal places";

    fn from_number(number: u64) -> Option<Self> {
        number.checked_mul(Self::ONE).map(Self)
    }

    fn from_fraction(number: f64) -> Option<Self> {
        // Formatting the float recovers the digits that were typed.
        let text = number.to_string();
        let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
        if fraction.len() > DECIMAL_PLACES_MAX {
            return None;
        }
        let fraction: u64 = format!("{fraction:0<6}").parse().ok()?;
        let whole: u64 = whole.parse().ok()?;
        whole.checked_mul(Self::ONE)?.checked_add(fraction).map(Self)
    }
}

kinds::deserialize!(Millionths);

impl Serialize for Millionths {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.0.is_multiple_of(Self::ONE) {
            return serializer.serialize_u64(self.0 / Self::ONE);
        }
        serializer.serialize_f64(self.0 as f64 / Self::ONE as f64)
    }
}

impl JsonSchema for Millionths {
    fn schema_name() -> Cow<'static, str> {
        "Millionths".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "number", "minimum": 0})
    }
}

/// A number or a range. A number is compared at its own precision, with at least two decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Measure {
    /// A number to match after rounding.
    About(Millionths),
    /// A range to match without rounding.
    Within(MeasureBounds),
}

/// A range with a lower bound, an upper bound or both.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"at_most\": 0.25}")]
#[schemars(extend("anyOf" = [{"required": ["at_least"]}, {"required": ["at_most"]}]))]
pub struct MeasureBounds {
    /// The inclusive lower bound.
    pub at_least: Option<Millionths>,
    /// The inclusive upper bound.
    pub at_most: Option<Millionths>,
}

impl<'de> FromJson<'de> for Measure {
    const EXPECTED: &'static str = "a number such as 0.25, with at most six decimal places, or an \
        object such as {\"at_most\": 0.25}";

    fn from_number(number: u64) -> Option<Self> {
        Millionths::from_number(number).map(Self::About)
    }

    fn from_fraction(number: f64) -> Option<Self> {
        Millionths::from_fraction(number).map(Self::About)
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Within))
    }
}

kinds::deserialize!(Measure);

/// The expected ring balance: either `node` with `share`, or `greatest_over_mean`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"greatest_over_mean\": {\"at_most\": 1.25}}"
)]
#[schemars(extend("oneOf" = [
    {"required": ["node", "share"], "not": {"required": ["greatest_over_mean"]}},
    {"required": ["greatest_over_mean"], "not": {"anyOf": [{"required": ["node"]}, {"required": ["share"]}]}},
]))]
pub struct RingLoad {
    /// The node whose `share` is checked.
    pub node: Option<String>,
    /// The fraction of keys that have this node as their first replica, from 0 to 1.
    pub share: Option<Measure>,
    /// The largest share divided by the mean share. A perfectly balanced ring has 1.
    pub greatest_over_mean: Option<Measure>,
    /// Counts all N replicas of each key instead of only the first. Default: false.
    pub copies: Option<bool>,
}

/// The expected change in ring ownership.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"since\": \"1s\", \"share\": {\"at_most\": 0.25}}"
)]
pub struct Moved {
    /// The time to compare against, measured from the start of the run.
    pub since: SimDuration,
    /// The fraction of keys whose first replica has changed, from 0 to 1.
    pub share: Measure,
    /// Counts all N replicas of each key instead of only the first. Default: false.
    pub copies: Option<bool>,
}

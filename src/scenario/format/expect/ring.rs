//! What is expected of the ring: who has how much of it, and how much has changed hands.

use super::given;
use crate::scenario::kinds::{self, OfKinds};
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize, Serializer};
use std::borrow::Cow;

/// Digits behind the point, at most.
const PLACES_MAX: usize = 6;

/// A number with at most six digits behind the point, in millionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Millionths(pub u64);

impl Millionths {
    /// One.
    pub const ONE: u64 = 1_000_000;

    /// How many digits behind the point it needs.
    #[must_use]
    pub const fn places(self) -> u32 {
        let (mut rest, mut places) = (self.0 % Self::ONE, 6);
        while places > 0 && rest.is_multiple_of(10) {
            (rest, places) = (rest / 10, places - 1);
        }
        places
    }
}

impl<'de> OfKinds<'de> for Millionths {
    const EXPECTED: &'static str =
        "a number such as 0.25, with at most six digits behind the point";

    fn from_number(number: u64) -> Option<Self> {
        number.checked_mul(Self::ONE).map(Self)
    }

    fn from_fraction(number: f64) -> Option<Self> {
        // Written out, it has the digits that were read.
        let text = number.to_string();
        let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
        if fraction.len() > PLACES_MAX {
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

/// How much: a number, which is meant as exactly as it is written and to hundredths at least, or
/// bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Measure {
    /// So much.
    About(Millionths),
    /// Not less, or not more, than so much.
    Within(MeasureBounds),
}

/// Bounds of a measure: one of them or both.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"at_most\": 0.25}")]
#[schemars(extend("anyOf" = [{"required": ["at_least"]}, {"required": ["at_most"]}]))]
pub struct MeasureBounds {
    /// Not less.
    pub at_least: Option<Millionths>,
    /// Not more.
    pub at_most: Option<Millionths>,
}

impl<'de> OfKinds<'de> for Measure {
    const EXPECTED: &'static str = "a number such as 0.25, with at most six digits behind the point, or an object such as \
         {\"at_most\": 0.25}";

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

/// Who has how much of the ring.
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
    /// Whose share.
    pub node: Option<String>,
    /// The part of all keys of which it is the first replica, from 0 to 1.
    pub share: Option<Measure>,
    /// How many times the mean share the greatest one is; 1 where all are alike.
    pub greatest_over_mean: Option<Measure>,
    /// Whether all copies count, N of each key, and not only the first.
    pub copies: Option<bool>,
}

/// How much of the ring has changed hands.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"since\": \"1s\", \"share\": {\"at_most\": 0.25}}"
)]
pub struct Moved {
    /// Beside the ring at this time of the run.
    pub since: SimDuration,
    /// The part of all keys whose first replica is another now, from 0 to 1.
    pub share: Measure,
    /// Whether all copies count, N of each key, and not only the first.
    pub copies: Option<bool>,
}

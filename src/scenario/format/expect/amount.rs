//! Expected counts.

use super::given;
use crate::scenario::kinds::{self, FromJson};
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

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

//! How many, where a script says so: a number, or bounds.

use super::given;
use crate::scenario::kinds::{self, OfKinds};
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

/// How many: a number, or bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Amount {
    /// So many.
    Exactly(u64),
    /// Not fewer, or not more, than so many.
    Within(Bounds),
}

/// Bounds of a count: one of them or both.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"at_least\": 1}")]
#[schemars(extend("anyOf" = [{"required": ["at_least"]}, {"required": ["at_most"]}]))]
pub struct Bounds {
    /// Not fewer.
    pub at_least: Option<u64>,
    /// Not more.
    pub at_most: Option<u64>,
}

impl Amount {
    /// True of so many.
    #[must_use]
    pub fn includes(self, count: u64) -> bool {
        let Bounds { at_least, at_most } = match self {
            Self::Exactly(number) => return count == number,
            Self::Within(bounds) => bounds,
        };
        at_least.is_none_or(|least| count >= least) && at_most.is_none_or(|most| count <= most)
    }

    /// Why nobody means that, if so.
    #[must_use]
    pub fn fault(self) -> Option<String> {
        let Self::Within(Bounds { at_least, at_most }) = self else { return None };
        match (at_least, at_most) {
            (None, None) => Some("say at_least, at_most or both".to_owned()),
            (Some(0), None) => Some("this always holds; write at_least 1, or at_most".to_owned()),
            (Some(least), Some(most)) if least > most => {
                Some(format!("no count is at least {least} and at most {most}"))
            }
            _ => None,
        }
    }
}

impl<'de> OfKinds<'de> for Amount {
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

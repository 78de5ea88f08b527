//! Data centers and their racks.

use super::given::given;
use crate::limits::REPLICAS_MAX;
use crate::scenario::kinds::{self, FromJson};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::de::MapAccess;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// A data center: its share of the replicas, its racks and its clients.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"n\": 3, \"racks\": {\"r1\": [\"A\", \"B\", \"C\"]}}"
)]
pub struct DataCenter {
    /// The number of replicas per key in this data center.
    #[schemars(range(min = 1, max = REPLICAS_MAX))]
    pub n: u8,
    /// Maps each rack to its nodes. May name nodes that join later.
    pub racks: InOrder<Vec<String>>,
    /// The clients that use this data center. All others use the first one.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    pub clients: Option<Vec<String>>,
}

/// An object that maps names to values and keeps the order of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InOrder<T>(pub Vec<(String, T)>);

impl<'de, T: Deserialize<'de>> FromJson<'de> for InOrder<T> {
    const EXPECTED: &'static str = "an object with a field for each name";

    fn from_object<M: MapAccess<'de>>(mut fields: M) -> Option<Result<Self, M::Error>> {
        let mut entries = Vec::new();
        loop {
            match fields.next_entry() {
                Ok(Some(entry)) => entries.push(entry),
                Ok(None) => return Some(Ok(Self(entries))),
                Err(error) => return Some(Err(error)),
            }
        }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for InOrder<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        kinds::read(deserializer)
    }
}

impl<T: Serialize> Serialize for InOrder<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

impl<T: JsonSchema> JsonSchema for InOrder<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        BTreeMap::<String, T>::schema_name()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        BTreeMap::<String, T>::json_schema(generator)
    }
}

//! How many jobs a node serves a second.

use super::given::Nullable;
use crate::checked::narrow;
use crate::limits::CAPACITY_MAX;
use crate::scenario::kinds::{self, FromJson};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Stored reads and writes a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(inline)]
pub struct JobRate(#[schemars(range(min = 1, max = CAPACITY_MAX))] pub u32);

impl FromJson<'_> for JobRate {
    const EXPECTED: &'static str =
        "a whole number of jobs a second from 1 to 1000000, such as 100, or null";

    fn from_number(number: u64) -> Option<Self> {
        (1..=CAPACITY_MAX.into()).contains(&number).then(|| Self(narrow(number)))
    }

    fn from_spelling(text: &str) -> Option<Self> {
        Self::from_number(text.trim().strip_suffix("/s")?.trim_end().parse().ok()?)
    }
}

kinds::deserialize!(JobRate);

impl From<Option<u32>> for Nullable<JobRate> {
    fn from(per_second: Option<u32>) -> Self {
        Self(per_second.map(JobRate))
    }
}

impl Nullable<JobRate> {
    pub(crate) fn per_second(self) -> Option<u32> {
        self.0.map(|rate| rate.0)
    }
}

/// One node's own capacity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"B\", \"per_second\": 20}, or a \"set\" step for all nodes"
)]
pub struct NodeCapacity {
    /// The node that becomes slower or faster.
    pub node: String,
    /// Its jobs a second. Null restores the cluster's `capacity`.
    #[serde(deserialize_with = "Deserialize::deserialize")]
    pub per_second: Nullable<JobRate>,
}

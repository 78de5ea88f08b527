//! Expectations about the shop's visits.

use super::{Amount, Measure, given};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What became of the shop's visits. A visit counts in the second in which it began.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"stale\": 0}")]
pub struct VisitCounts {
    /// Counts only the visits from this whole second of the run on. Default: all visits.
    pub since: Option<SimDuration>,
    /// Counts only the visits from the second in which the shop last opened or changed its settings.
    pub latest: Option<bool>,
    /// The visits that have begun.
    pub visits: Option<Amount>,
    /// The visits whose put was acknowledged.
    pub saved: Option<Amount>,
    /// The visits whose first read or put failed.
    pub not_saved: Option<Amount>,
    /// The visits whose reload missed their put.
    pub stale: Option<Amount>,
    /// The saved visits whose item vanished later.
    pub lost: Option<Amount>,
    /// `saved` as a share of `saved` and `not_saved` together, from 0 to 1.
    pub saved_share: Option<Measure>,
    /// `stale` as a share of the reloads that succeeded, from 0 to 1.
    pub stale_share: Option<Measure>,
    /// `lost` as a share of `saved`, from 0 to 1.
    pub lost_share: Option<Measure>,
    /// The median latency of the successful puts, rounded to milliseconds.
    pub put_ms: Option<Amount>,
    /// The median latency of the successful gets, rounded to milliseconds.
    pub get_ms: Option<Amount>,
    /// The 99th percentile of the puts' latency, rounded to milliseconds.
    pub put_p99_ms: Option<Amount>,
    /// The 99th percentile of the gets' latency, rounded to milliseconds.
    pub get_p99_ms: Option<Amount>,
}

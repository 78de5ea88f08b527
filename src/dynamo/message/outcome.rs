//! Request outcome names for files, reports, the trace and the UI.
//!
//! The protocol's [`Outcome`] has no `Pending` variant, because a reply is always final.

use super::Outcome;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How an operation ended.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum RequestOutcome {
    /// The operation succeeded.
    Ok,
    /// The operation was refused before anything was sent.
    Unavailable,
    /// Too few replicas answered. Anything already stored stays stored.
    Unknown,
    /// The operation hasn't finished.
    Pending,
    /// The contacted node isn't the leader.
    NotLeader,
    /// A put's condition didn't hold. Its `values` are the key's current ones.
    Refused,
}

impl RequestOutcome {
    /// Returns the outcome of a completed request.
    pub const fn of(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Ok => Self::Ok,
            Outcome::Unavailable => Self::Unavailable,
            Outcome::Unknown => Self::Unknown,
            Outcome::NotLeader => Self::NotLeader,
            Outcome::Refused => Self::Refused,
        }
    }

    /// Returns the serialized name and the UI label.
    const fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Ok => ("ok", "ok"),
            Self::Unavailable => ("unavailable", "refused"),
            Self::Unknown => ("unknown", "unknown"),
            Self::Pending => ("pending", "waiting"),
            Self::NotLeader => ("not-leader", "not the leader"),
            Self::Refused => ("refused", "condition failed"),
        }
    }

    /// Returns the name used in files, reports and the trace.
    pub const fn name(self) -> &'static str {
        self.words().0
    }

    /// Returns the UI label.
    pub const fn label(self) -> &'static str {
        self.words().1
    }
}

impl From<Option<Outcome>> for RequestOutcome {
    fn from(outcome: Option<Outcome>) -> Self {
        outcome.map_or(Self::Pending, Self::of)
    }
}

//! The names of a request's outcomes, for files, reports, the trace and the page.
//!
//! The protocol's own [`Outcome`] has no `Pending`, because a reply can't say that.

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
}

impl RequestOutcome {
    /// Returns the outcome of a request that has ended.
    #[must_use]
    pub const fn of(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Ok => Self::Ok,
            Outcome::Unavailable => Self::Unavailable,
            Outcome::Unknown => Self::Unknown,
            Outcome::NotLeader => Self::NotLeader,
        }
    }

    /// Returns the name in files and the trace, and the label on the page.
    const fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Ok => ("ok", "ok"),
            Self::Unavailable => ("unavailable", "refused"),
            Self::Unknown => ("unknown", "unknown"),
            Self::Pending => ("pending", "waiting"),
            Self::NotLeader => ("not-leader", "not the leader"),
        }
    }

    /// Returns the name in files, reports and the trace.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.words().0
    }

    /// Returns the label on the page.
    #[must_use]
    pub const fn label(self) -> &'static str {
        self.words().1
    }
}

impl From<Option<Outcome>> for RequestOutcome {
    fn from(outcome: Option<Outcome>) -> Self {
        outcome.map_or(Self::Pending, Self::of)
    }
}

//! The names of the stage's views, shared by links, files, the page and the command line.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An arrangement of the stage that makes one idea obvious.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    JsonSchema,
    strum::IntoStaticStr,
)]
#[cfg_attr(not(target_arch = "wasm32"), derive(clap::ValueEnum))]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum StageView {
    /// Who keeps the key. With a single leader, the leader and its followers.
    #[default]
    Ring,
    /// Whether the last read met the last write.
    Quorum,
    /// Which version came first, or neither.
    Versions,
    /// How many keys are spread over the nodes, and which of them move.
    Keys,
    /// How two replicas find the keys that differ, by comparing Merkle trees.
    Repair,
    /// Who knows about a change of members, and who suspects a silent node.
    Gossip,
    /// Which node is full, and whether more nodes would help.
    Load,
    /// What the clients saw, and how consistent that is.
    History,
    /// In what order things happened, and what each node held meanwhile.
    Sequence,
}

impl StageView {
    /// All views, in the order that the page's view switch lists them.
    pub(crate) const ALL: &[Self] = &[
        Self::Ring,
        Self::Sequence,
        Self::Quorum,
        Self::Versions,
        Self::Keys,
        Self::Repair,
        Self::Gossip,
        Self::Load,
        Self::History,
    ];

    /// Returns true if the view draws the copies of a single key.
    pub(crate) const fn shows_one_key(self) -> bool {
        matches!(self, Self::Ring | Self::Quorum | Self::Versions | Self::Sequence)
    }

    /// Returns the name used in links and files.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }
}

/// What a lesson draws of the shop's visits, in place of the traffic strip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Chart {
    /// How busy each node is, and how many visits failed.
    Load,
    /// One dot for each visit: fresh, stale or failed.
    Visits,
    /// One dot for each put, on a time axis.
    PutLatency,
    /// One dot for each get, on a time axis.
    GetLatency,
}

/// A rung of the History view's ladder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RungWord {
    /// One order of all requests keeps real time.
    Linearizable,
    /// One order keeps each client's own order.
    Sequential,
    /// Each client sees causes before their effects.
    Causal,
    /// Each client sees each writer's writes in order.
    Pram,
    /// No read misses its own client's write.
    ReadYourWrites,
    /// No client reads an older value after a newer one.
    MonotonicReads,
    /// The replicas agree now.
    Converged,
}

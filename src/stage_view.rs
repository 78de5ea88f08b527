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
}

impl StageView {
    /// In the order of the page's switch.
    pub(crate) const ALL: &[Self] = &[Self::Ring, Self::Quorum, Self::Versions, Self::Keys];

    /// Returns the name used in links and files.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }
}

/// Which copies of a key count toward a node's load.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Copies {
    /// Only the first replica's.
    #[default]
    First,
    All,
}

/// What the Keys view counts, and how its preview differs from the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeysChoice {
    pub copies: Copies,
    /// Previews a new ring with this many random tokens per node.
    pub tokens: Option<u16>,
    /// Previews nodes joining, or the newest leaving, until there are this many.
    pub nodes: Option<u16>,
    /// Previews hash mod N instead of a ring.
    pub is_modulo: bool,
}

impl KeysChoice {
    pub(crate) fn is_preview(self) -> bool {
        self != self.without_preview()
    }

    pub(crate) fn without_preview(self) -> Self {
        Self { copies: self.copies, ..Self::default() }
    }
}

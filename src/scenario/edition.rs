//! Says which release's rules a stored story or assignment was made under.

use serde::{Deserialize, Serialize};

/// The rules by which a story's words are read and practice questions are drawn. Whatever stores a story as text also stores
/// its edition, and `notation::migrated` rewords an older text so that it keeps its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub(crate) enum Edition {
    /// Up to 0.9, which stored no edition.
    First = 1,
    /// Since 0.10.
    Second = 2,
}

impl Edition {
    pub(crate) const CURRENT: Self = Self::Second;

    /// Returns the edition of data that names none.
    pub(crate) fn unnamed() -> Self {
        Self::First
    }

    /// Returns true if this edition is stored by leaving it out, which keeps the digests of old data.
    pub(crate) fn is_unnamed(&self) -> bool {
        *self == Self::First
    }
}

impl Default for Edition {
    fn default() -> Self {
        Self::CURRENT
    }
}

impl From<Edition> for u32 {
    fn from(edition: Edition) -> Self {
        edition as Self
    }
}

impl TryFrom<u32> for Edition {
    type Error = String;

    fn try_from(number: u32) -> Result<Self, String> {
        match number {
            1 => Ok(Self::First),
            2 => Ok(Self::Second),
            _ => Err(format!("edition {number} is unknown; open this in a newer Quorumscope")),
        }
    }
}

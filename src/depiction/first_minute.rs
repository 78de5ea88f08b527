//! The text and controls of the first-minute intro.

use super::Spotlight;
use std::rc::Rc;

/// One step of the first-minute intro.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Beat {
    /// The visitor is asked to kill a replica.
    Invite,
    /// Alice writes while the replica is down.
    Saving,
    /// Alice's write succeeded, and a stand-in holds a copy.
    Saved,
    /// The replica restarts and receives the copy through hinted handoff.
    Returning,
    /// The replica has the write.
    Returned,
    /// Bob reads the cart.
    Opening,
    /// Alice and Bob write concurrently.
    Editing,
    /// Alice reads.
    Reading,
    /// Alice's read returned two siblings.
    Conflict,
    /// Alice writes the union of the siblings.
    Merging,
    /// The conflict is resolved.
    Merged,
}

impl Beat {
    /// Returns true if this step waits for user input.
    pub const fn waits(self) -> bool {
        matches!(self, Self::Invite | Self::Saved | Self::Returned | Self::Conflict | Self::Merged)
    }
}

/// The text and highlights for one step (beat) of the first-minute intro.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstMinuteDepiction {
    pub beat: Beat,
    pub headline: Rc<str>,
    /// An explanation or instruction.
    pub detail: Rc<str>,
    /// The label of the button that continues the intro. `None` in the first step, which has no button.
    pub onward: Option<Rc<str>>,
    pub light: Spotlight,
}

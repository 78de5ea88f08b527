//! What a first-time visitor sees around the stage.

use super::Spotlight;
use std::rc::Rc;

/// A step in the first-minute story.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Beat {
    /// The visitor is asked to kill a replica.
    Invite,
    /// Alice writes while it is down.
    Saving,
    /// Her write succeeded, and a stand-in keeps a copy.
    Saved,
    /// The replica restarts, and the stand-in hands the copy over.
    Returning,
    /// The replica has the write.
    Returned,
    /// Bob reads the cart.
    Opening,
    /// Both write at once.
    Editing,
    /// Alice reads.
    Reading,
    /// She has two siblings.
    Conflict,
    /// She writes their union.
    Merging,
    /// One cart is left.
    Merged,
}

impl Beat {
    /// Returns true if the story waits for the visitor here.
    #[must_use]
    pub const fn waits(self) -> bool {
        matches!(self, Self::Invite | Self::Saved | Self::Returned | Self::Conflict | Self::Merged)
    }
}

/// A beat's text and highlights.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstMinuteScene {
    pub beat: Beat,
    pub headline: Rc<str>,
    /// An explanation or instruction.
    pub detail: Rc<str>,
    /// The button's label. The first beat has no button.
    pub onward: Option<Rc<str>>,
    pub light: Spotlight,
}

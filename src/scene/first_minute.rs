//! What a first-time visitor sees around the stage.

use super::Spotlight;
use std::rc::Rc;

/// A moment in the story of the first minute.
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

/// The words and highlights of a beat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstMinuteScene {
    /// Where the story is.
    pub beat: Beat,
    /// What is happening.
    pub headline: Rc<str>,
    /// Why, or what to do.
    pub detail: Rc<str>,
    /// The label of the one button. The first beat has none.
    pub onward: Option<Rc<str>>,
    /// What the words are about.
    pub light: Spotlight,
}

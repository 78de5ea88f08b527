//! The words around the workbench's stage: the headline, and the card of a lecture's scene.

use super::CardTone;
use std::rc::Rc;

/// What just happened. A problem stays until somebody acts again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// The reason first; further sentences add detail.
    pub text: Rc<str>,
    /// `Idle` unless something went wrong.
    pub tone: CardTone,
}

/// Where the lecturer is among the ready-made scenes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureCard {
    /// The scene's place in the lecture, from 0.
    pub number: usize,
    /// What to watch, until the scene starts.
    pub watch: Option<Rc<str>>,
    /// The label of the one thing to press, unless the scene is over or the run was changed.
    pub cue: Option<&'static str>,
    /// Whether it was played to its end, unchanged.
    pub is_over: bool,
    /// Whether a cue is playing.
    pub is_playing: bool,
}

//! The headline and the lecture card around the workbench's stage.

use super::{CardTone, Question};
use std::rc::Rc;

/// A summary of the latest event. Problems stay visible until the next command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// The first sentence gives the reason, and the rest add detail.
    pub text: Rc<str>,
    /// The headline's tone. `Idle` unless something went wrong.
    pub tone: CardTone,
    /// What **Why?** asks. `None` if the headline needs no explanation, such as a crash that the user caused.
    pub question: Option<Question>,
    pub(crate) cure: Option<Cure>,
}

#[cfg(target_arch = "wasm32")]
impl Headline {
    pub(crate) fn is_about_lost_update(&self) -> bool {
        matches!(self.question, Some(Question::LostUpdate(_)))
    }
}

/// A remedy that a headline names, and that the page offers with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cure {
    /// Conditional writes. The page links to the lesson about them.
    Conditions,
    AntiEntropy,
    /// A strict quorum from the run's start, which shows what the stand-ins changed.
    Strict,
    /// A strict quorum from this moment on. A run with traffic can't be replayed.
    StrictFromNow,
}

/// The presenter's position in the prepared lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureCard {
    /// Zero-based depiction index.
    pub number: usize,
    /// A text that tells the audience what to watch for. It's shown until the depiction starts.
    pub watch: Option<Rc<str>>,
    /// The label of the button that plays the next part of the scene. `None` if the scene is over or the run was changed.
    pub cue: Option<&'static str>,
    /// Whether the depiction played to the end without changes.
    pub is_over: bool,
    /// Whether a cue is playing.
    pub is_playing: bool,
}

//! An explanation, and a fork next to its run.

use super::{End, Headline, Spotlight, Stage};
pub use crate::check::why::Question;
use crate::time::SimTime;
use std::rc::Rc;

/// A question that the user can ask about the run, to get an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prompt {
    pub question: Question,
    pub text: Rc<str>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhyPanel {
    pub asked: Prompt,
    /// The answer in one sentence. `None` while the causes are being tested.
    pub(crate) lead: Option<Rc<str>>,
    /// A description of the key's replicas and their faults. `None` while replays are still testing the causes.
    pub setting: Option<Rc<str>>,
    /// The result's causes, and what to highlight for them. Empty while replays are still testing the causes.
    pub light: Spotlight,
    pub alternatives: Vec<Alternative>,
    /// Whether replays are still trying out changes that might alter the result. `alternatives` is empty until that's done.
    pub is_trying: bool,
    /// Related questions about the same key.
    pub related: Vec<Prompt>,
}

/// A step of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The step's number, counted from 1.
    pub number: u8,
    pub event: u32,
    pub at: SimTime,
    pub places: Vec<End>,
    pub text: Rc<str>,
    pub is_background: bool,
    /// Whether the cause lasted for a while, so that `at` is only when it began.
    pub(crate) is_lasting: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alternative {
    pub change: Rc<str>,
    /// The result with this change. `None` until a replay has tried the change.
    pub result: Option<Rc<str>>,
    pub differs: bool,
    pub can_open: bool,
}

/// A run and its fork, shown at the same simulated time. In each pair, the original run comes first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub change: Rc<str>,
    pub stages: [(Stage, Option<Headline>); 2],
    pub now: SimTime,
    pub end: SimTime,
    pub is_playing: bool,
    pub difference: Option<Difference>,
    pub outcomes: Vec<OutcomeRow>,
}

impl Comparison {
    /// Returns the row of answers to show with the two runs' pictures. It's usually the last row in which the runs differ.
    /// A replay on another database uses the first such row in two cases: it has traffic totals, or playback hasn't passed
    /// the first difference.
    pub(crate) fn deciding_row<'a>(
        &'a self,
        replay: Option<&'a SystemReplay>,
    ) -> Option<&'a OutcomeRow> {
        let totals = replay.map_or(&[][..], |it| &it.totals);
        let mut differing =
            totals.iter().chain(&self.outcomes).filter(|row| row.answers[0] != row.answers[1]);
        let is_early = replay.and(self.difference.as_ref()).is_some_and(|it| self.now <= it.at);
        let row =
            if is_early || !totals.is_empty() { differing.next() } else { differing.next_back() };
        row.or(totals.first()).or(self.outcomes.last())
    }
}

/// The first event that only one of two runs has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub at: SimTime,
    pub text: Rc<str>,
    pub light: Spotlight,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeRow {
    pub subject: Rc<str>,
    pub answers: [Rc<str>; 2],
}

/// The extra data of a [`Comparison`] whose second run uses another database's preset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SystemReplay {
    pub presets: [&'static str; 2],
    /// How much of the two runs has been played, in percent. There is no comparison until both are complete.
    pub percent: u64,
    pub titles: [Rc<str>; 2],
    /// The totals of the background traffic, up to the moment that both runs show. Empty if there's never any traffic.
    pub totals: Vec<OutcomeRow>,
    pub notes: Rc<[Rc<str>]>,
    pub skipped: Rc<[SkippedStep]>,
}

/// A step that is skipped or done differently when the run is replayed on another system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SkippedStep {
    pub step: Rc<str>,
    pub reason: Rc<str>,
}

//! What lies over the run: an explanation, or two runs side by side. Their replays run between frames.

use crate::app::document::Document;
use crate::app::state::other_system::OtherSystem;
use crate::app::state::side_by_side::SideBySide;
use crate::app::state::why::{Comparison, Why};
use crate::app::{Speed, TimeMsg};
use crate::check::why::{Inquiry, Precomputed, Question};
use crate::depiction::{self, SystemReplay, WhyPanel};
use crate::projection::{Selection, systems};
use crate::sim::history::History;
use crate::text::why as words;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// How many slices of forks run at once where no clock limits them. That's enough for most explanations of a short run.
const SLICES: u32 = 6;

/// In a run with at most this many events, the replays that answer "why?" start in the first frame. In a longer run,
/// collecting the possible causes fills that frame, so the replays start in the next.
const SHORT_RUN_EVENTS: u32 = 2_000;

#[derive(Debug, Default)]
pub(crate) struct Overlays {
    pub(super) why: Option<Box<Why>>,
    pub(super) other_system: Option<Box<OtherSystem>>,
    /// The run before and after the last edit.
    pub(super) editions: Option<Box<SideBySide>>,
}

impl Overlays {
    pub(crate) fn why(&self) -> Option<Rc<WhyPanel>> {
        self.why.as_ref().map(|why| Rc::clone(&why.panel))
    }

    pub(crate) fn comparison(&self) -> Option<Rc<depiction::Comparison>> {
        self.sides()?.depiction.clone()
    }

    /// Returns true if the playback controls and animation frames drive the side-by-side view instead of the run.
    pub(crate) fn shares_clock(&self) -> bool {
        self.other_system.is_some() || self.comparison().is_some()
    }

    pub(crate) fn shows_other_system(&self) -> bool {
        self.other_system.is_some()
    }

    /// Returns the titles, totals and notes that the side-by-side view shows for a replay on another system.
    pub(crate) fn system_replay(&self) -> Option<SystemReplay> {
        let it = self.other_system.as_deref()?;
        let worlds = it.sides.runs.each_ref().map(|run| &**run.history.world());
        let is_built = it.sides.depiction.is_some();
        let has_traffic = it.sides.runs[0].history.edge_world().shop().is_some();
        Some(SystemReplay {
            presets: it.presets,
            percent: it.percent(),
            titles: systems::titles(it.presets, worlds),
            totals: if is_built && has_traffic { systems::totals(worlds) } else { Vec::new() },
            notes: Rc::clone(&it.notes),
            skipped: Rc::clone(&it.skipped),
        })
    }

    /// Returns the titles of the side-by-side view, if it shows the run before and after an edit.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn compared_editions(&self, document: &Document) -> Option<[Rc<str>; 2]> {
        self.editions.as_ref()?;
        Some(document.editions().last_action(document.history())?.summary.sides.clone())
    }

    fn sides(&self) -> Option<&SideBySide> {
        let of_why = || Some(&self.why.as_ref()?.comparison.as_ref()?.sides);
        self.other_system.as_ref().map(|it| &it.sides).or(self.editions.as_deref()).or_else(of_why)
    }

    /// Returns true while `WhyMsg::Work` has something to do.
    pub(crate) fn has_forks_to_run(&self) -> bool {
        self.why.as_ref().is_some_and(|why| why.has_news() || !why.inquiry.is_done())
            || self.is_building_sides()
    }

    fn is_building_sides(&self) -> bool {
        self.sides().is_some_and(|sides| sides.depiction.is_none())
    }

    /// Returns true if the next work is an explanation's forks, which change nothing on screen until they have news.
    pub(crate) fn is_searching(&self) -> bool {
        self.why.as_ref().is_some_and(|why| !why.has_news() && !why.inquiry.is_done())
            && !self.is_building_sides()
    }

    /// Opens the explanation that answers `question` at the playhead. Returns false if there is none.
    pub(super) fn explain(
        &mut self,
        question: Question,
        document: &Document,
        known: Precomputed<'_>,
    ) -> bool {
        let history = document.history();
        let Some(inquiry) = Inquiry::knowing(history, document.time(), question, known) else {
            return false;
        };
        self.why = Some(Box::new(Why::new(inquiry, document)));
        self.other_system = None;
        if history.world().trace_length() <= SHORT_RUN_EVENTS {
            self.run_forks(history);
        }
        true
    }

    /// Closes the uppermost overlay.
    pub(super) fn close(&mut self) {
        if self.editions.take().is_none() && self.other_system.take().is_none() {
            self.why.take_if(|why| why.comparison.take().is_none());
        }
    }

    /// Closes what was worked out for other commands than the document now has.
    pub(super) fn close_outdated(&mut self, document: &Document) {
        let stamp = document.run_stamp();
        self.why.take_if(|why| why.run != stamp);
        self.other_system.take_if(|replay| replay.run != stamp);
    }

    /// Moves the playhead of the side-by-side view, for a playback control or an animation frame. Both runs share that
    /// playhead.
    pub(super) fn move_shared_clock(&mut self, msg: TimeMsg, speed: Speed) {
        let us_per_second = speed.us_a_second();
        self.change_comparison(|it| match msg {
            TimeMsg::Frame(us) => {
                let length = |unit| SimDuration::from_us(us.saturating_mul(us_per_second) / unit);
                it.pass(length(1_000_000), length(Speed::COMMON_US_A_SECOND));
            }
            TimeMsg::Tick | TimeMsg::StepForward => it.now = it.next_event(),
            TimeMsg::TogglePlay => it.toggle(),
            TimeMsg::JumpToStart => it.now = SimTime::ZERO,
            TimeMsg::JumpToEnd => it.now = SimTime(u64::MAX),
            _ => it.is_playing = false,
        });
    }

    pub(super) fn run_forks(&mut self, history: &History) {
        if let Some(replay) = &mut self.other_system
            && replay.sides.depiction.is_none()
        {
            return replay.build(history);
        }
        let Some(why) = self.why.as_deref_mut() else { return };
        if let Some(comparison) = &mut why.comparison
            && comparison.sides.depiction.is_none()
        {
            return comparison.build(&why.inquiry);
        }
        if !why.has_news() {
            (0..SLICES).for_each(|_| why.search(history));
        }
        why.show_news(history);
    }

    pub(super) fn open_fork(
        &mut self,
        index: usize,
        history: &History,
        selection: &Selection,
    ) -> Option<()> {
        let why = self.why.as_deref_mut()?;
        let words = words::Wording::new(why.inquiry.world(), why.inquiry.ledger());
        let (label, trial) =
            words.what_ifs(&why.inquiry, history.whole_trace()).into_iter().nth(index)?;
        let change = label.into();
        let trial = trial.clone();
        let selection = Selection { request: None, ..selection.clone() };
        why.comparison =
            Some(Comparison::new(history, why.inquiry.answered_at(), trial, change, selection));
        self.run_forks(history);
        Some(())
    }

    pub(super) fn change_comparison(&mut self, change: impl FnOnce(&mut SideBySide)) {
        let of_why = self.why.as_mut().and_then(|why| Some(&mut why.comparison.as_mut()?.sides));
        let of_system = self.other_system.as_mut().map(|it| &mut it.sides);
        if let Some(sides) = of_system.or(self.editions.as_deref_mut()).or(of_why) {
            change(sides);
            sides.draw();
        }
    }
}

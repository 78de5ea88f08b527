//! The open explanation, and the fork that is compared with its run.

use super::side_by_side::{Replay, SideBySide, Summary};
use crate::app::document::Document;
use crate::check::why::{Inquiry, Trial};
use crate::depiction::WhyPanel;
use crate::projection::{Selection, why};
use crate::sim::history::{BranchId, History};
use crate::text;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// How many simulator steps a fork or a replay takes at a time. That's about a millisecond in the page.
const SLICE_STEPS: u32 = 250;

#[derive(Debug)]
pub(in crate::app) struct Why {
    pub inquiry: Inquiry,
    /// The branch that was asked about, and its number of commands. If either changes, the explanation closes.
    pub run: (BranchId, usize),
    pub panel: Rc<WhyPanel>,
    pub comparison: Option<Comparison>,
    /// How far the inquiry had got when `panel` was made.
    shown: Found,
}

/// What an inquiry has found so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Found {
    Nothing,
    Causes,
    Alternatives,
}

impl Found {
    fn by(inquiry: &Inquiry) -> Self {
        if inquiry.is_done() {
            Self::Alternatives
        } else if inquiry.steps().is_some() {
            Self::Causes
        } else {
            Self::Nothing
        }
    }
}

impl Why {
    pub fn new(inquiry: Inquiry, document: &Document) -> Self {
        Self {
            run: document.run_stamp(),
            panel: Rc::new(why::panel(&inquiry, document.history())),
            comparison: None,
            shown: Found::by(&inquiry),
            inquiry,
        }
    }

    /// Runs one slice of the forks, and leaves the panel as it is.
    pub fn search(&mut self, history: &History) {
        self.inquiry.advance(history, SLICE_STEPS);
    }

    /// Returns true if the forks have found something that the panel lacks.
    pub fn has_news(&self) -> bool {
        Found::by(&self.inquiry) != self.shown
    }

    pub fn show_news(&mut self, history: &History) {
        if self.has_news() {
            self.panel = Rc::new(why::panel(&self.inquiry, history));
            self.shown = Found::by(&self.inquiry);
        }
    }
}

#[derive(Debug)]
pub(in crate::app) struct Comparison {
    change: Rc<str>,
    trial: Trial,
    /// The two runs that are shown side by side: first the original, then its fork.
    pub sides: SideBySide,
}

impl Comparison {
    pub fn new(
        run: &History,
        asked_at: SimTime,
        trial: Trial,
        change: Rc<str>,
        selection: Selection,
    ) -> Self {
        let runs = [
            Replay::of(run, asked_at, run.restarted()),
            Replay::new(run.restarted(), trial.commands.iter().cloned().collect()),
        ];
        let sides = SideBySide::new(runs, asked_at.max(trial.end), selection);
        Self { change, trial, sides }
    }

    /// Advances two replays by one slice each: the original run, and the run with one change. Draws them once
    /// both are complete.
    pub fn build(&mut self, inquiry: &Inquiry) {
        let SideBySide { runs, end, summary, .. } = &mut self.sides;
        if runs.each_mut().map(|run| run.build(*end, SLICE_STEPS)) == [true; 2] {
            let mut difference = why::first_difference(&runs[0].history, &runs[1].history);
            if let Some(it) = difference.as_mut().filter(|_| self.trial.delay > SimDuration::ZERO) {
                it.text = text::why::with_delay(&it.text, self.trial.delay).into();
            }
            let played = runs
                .each_mut()
                .map(|Replay { history, cache, .. }| (&**history.world(), cache.ledger(history)));
            *summary = Some(Summary {
                change: Rc::clone(&self.change),
                outcomes: why::outcomes(inquiry, &self.trial, played),
                difference,
            });
            self.sides.draw();
        }
    }
}

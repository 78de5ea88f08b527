//! The open explanation, and the fork that is compared with its run.

use super::side_by_side::{Replay, SideBySide, Summary};
use crate::check::why::{Inquiry, Trial};
use crate::depiction::WhyPanel;
use crate::projection::{Selection, why};
use crate::sim::history::{BranchId, History};
use crate::text;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct Why {
    pub inquiry: Inquiry,
    /// The branch that was asked about, and its number of commands. If either changes, the explanation closes.
    pub run: (BranchId, usize),
    pub panel: Rc<WhyPanel>,
    pub comparison: Option<Comparison>,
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

    /// Advances two replays by up to `steps` steps each: the original run, and the run with one change. Draws them once
    /// both are complete.
    pub fn build(&mut self, inquiry: &Inquiry, steps: u32) {
        let SideBySide { runs, end, summary, .. } = &mut self.sides;
        if runs.each_mut().map(|run| run.build(*end, steps)) == [true; 2] {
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

//! The open explanation, and the fork that is compared with its run.

use crate::check::why::{Inquiry, Trial};
use crate::projection::{SceneCache, Selection, View, why};
use crate::scene::{self, Difference, OutcomeRow, WhyPanel};
use crate::sim::command::Command;
use crate::sim::history::{BranchId, History};
use crate::time::{SimDuration, SimTime};
use std::collections::VecDeque;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct Why {
    pub inquiry: Inquiry,
    /// The branch that was asked about, and its number of commands. A change ends the inquiry.
    pub run: (BranchId, usize),
    pub panel: Rc<WhyPanel>,
    pub comparison: Option<Comparison>,
}

#[derive(Debug)]
pub(in crate::app) struct Comparison {
    change: Rc<str>,
    trial: Trial,
    /// The run, then its fork.
    runs: [Replay; 2],
    end: SimTime,
    summary: Option<(Option<Difference>, Vec<OutcomeRow>)>,
    pub selection: Selection,
    pub now: SimTime,
    pub is_playing: bool,
    /// `None` until both runs have been played.
    pub scene: Option<Rc<scene::Comparison>>,
}

/// A run with its own cursor, which is first played in slices.
#[derive(Debug)]
struct Replay {
    history: History,
    script: VecDeque<(SimTime, Rc<Command>)>,
    cache: SceneCache,
}

impl Replay {
    /// Takes one step toward `end`. Returns false once it's there.
    fn step(&mut self, end: SimTime) -> bool {
        let until = self.script.front().map_or(end, |(at, _)| *at);
        if self.history.next_at().is_some_and(|next| next <= until) {
            return self.history.step();
        }
        self.script
            .pop_front()
            .is_some_and(|(at, command)| self.history.act(at, Rc::unwrap_or_clone(command)))
    }
}

impl Comparison {
    pub fn new(
        run: &History,
        asked_at: SimTime,
        trial: Trial,
        change: Rc<str>,
        selection: Selection,
    ) -> Self {
        let script = run.commands().iter().take_while(|logged| logged.at <= asked_at);
        let script = script.map(|logged| (logged.at, Rc::clone(&logged.command))).collect();
        let runs = [script, trial.commands.iter().cloned().collect()].map(|script| Replay {
            history: run.restarted(),
            script,
            cache: SceneCache::default(),
        });
        let end = asked_at.max(trial.end);
        Self {
            change,
            trial,
            runs,
            end,
            summary: None,
            selection,
            now: end,
            is_playing: false,
            scene: None,
        }
    }

    /// Plays up to `steps` more steps of each run.
    pub fn build(&mut self, inquiry: &Inquiry, steps: u32) {
        let mut is_built = true;
        for run in &mut self.runs {
            is_built &= !(0..steps).all(|_| run.step(self.end));
            // Indexes the new events now, so that the first picture doesn't index them all.
            run.cache.ledger(&run.history);
        }
        if is_built {
            let [run, Replay { history: fork, cache, .. }] = &mut self.runs;
            let outcomes = why::outcomes(inquiry, &self.trial, fork.world(), cache.ledger(fork));
            self.summary = Some((why::first_difference(&run.history, fork), outcomes));
        }
    }

    /// Starts or stops the clock. From the end, it restarts at the last command before the runs part.
    pub fn toggle(&mut self) {
        self.is_playing = !self.is_playing;
        if self.now >= self.end {
            let parted = self.summary.as_ref().and_then(|(first, _)| Some(first.as_ref()?.at));
            let mut times = self.runs[0].history.commands().iter().map(|logged| logged.at);
            self.now = times.rfind(|at| Some(*at) <= parted).unwrap_or(SimTime::ZERO);
        }
    }

    /// Moves the clock, and skips ahead while no message is on its way in either run.
    pub fn pass(&mut self, length: SimDuration) {
        let mut flights = self.runs.iter().flat_map(|run| run.history.world().flights());
        let is_idle = flights.all(|flight| flight.envelope.message.kind().is_background());
        self.now = if is_idle { self.next_event() } else { self.now + length };
    }

    pub fn next_event(&self) -> SimTime {
        let next = self.runs.iter().filter_map(|run| {
            let mut future = run.history.whole_trace()[run.history.trace().len()..].iter();
            future.find(|event| {
                event.flight().is_some_and(|it| !it.envelope.message.kind().is_background())
            })
        });
        next.map(|event| event.at).min().unwrap_or(self.end)
    }

    pub fn draw(&mut self) {
        let Some((difference, outcomes)) = self.summary.clone() else { return };
        self.now = self.now.min(self.end);
        self.is_playing &= self.now < self.end;
        let Self { now, end, is_playing, ref selection, .. } = *self;
        let stages = self.runs.each_mut().map(|Replay { history, cache, .. }| {
            history.seek_time(now);
            let scene = cache.scene(&View { history, time: now, selection });
            (scene.stage, scene.headline)
        });
        let change = Rc::clone(&self.change);
        self.scene = Some(Rc::new(scene::Comparison {
            change,
            stages,
            now,
            end,
            is_playing,
            difference,
            outcomes,
        }));
    }
}

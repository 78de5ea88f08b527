//! The state for showing two runs side by side, with a shared playhead. Both are first played in slices, and then drawn
//! at any time.

use crate::depiction::{self, Difference, Headline, OutcomeRow, Stage};
use crate::dynamo::ids::OpId;
use crate::projection::systems::Counterparts;
use crate::projection::{DepictionCache, Headlines, Selection, View};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::{Second, Shop};
use crate::time::{SimDuration, SimTime};
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of simulator steps that each run takes per frame while simulated shoppers send traffic. Such a step costs
/// only about 3 µs in the page, because it leaves no trace events to index.
const TRAFFIC_SLICE_STEPS: u32 = 2_500;

#[derive(Debug)]
pub(in crate::app) struct SideBySide {
    /// The two runs, with the user's own first.
    pub runs: [Replay; 2],
    pub end: SimTime,
    /// What the view says about both runs. `None` until both have been played.
    pub summary: Option<Summary>,
    /// The IDs, one per run, of the request at which the two runs first differ. Both pictures show that request.
    pub differing: Counterparts,
    pub selection: Selection,
    pub now: SimTime,
    pub is_playing: bool,
    /// The picture of both runs. `None` until there is a summary.
    pub depiction: Option<Rc<depiction::Comparison>>,
}

/// How the two runs compare overall: what was changed, where they differ, and their outcomes.
#[derive(Clone, Debug)]
pub(in crate::app) struct Summary {
    pub change: Rc<str>,
    pub difference: Option<Difference>,
    pub outcomes: Vec<OutcomeRow>,
}

/// A run with its own cursor, and the commands that it has yet to apply.
#[derive(Debug)]
pub(in crate::app) struct Replay {
    pub history: History,
    pub script: VecDeque<(SimTime, Rc<Command>)>,
    pub cache: DepictionCache,
}

impl Replay {
    pub fn new(history: History, script: VecDeque<(SimTime, Rc<Command>)>) -> Self {
        Self { history, script, cache: DepictionCache::default() }
    }

    /// Creates a replay that will apply the commands of `run`, up to the time `until`, to the empty run `history`.
    pub fn of(run: &History, until: SimTime, history: History) -> Self {
        let script = run.commands().iter().take_while(|logged| logged.at <= until);
        Self::new(history, script.map(|logged| (logged.at, Rc::clone(&logged.command))).collect())
    }

    /// Returns how many simulator steps to take in one frame. That's `steps`, raised to at least `TRAFFIC_SLICE_STEPS`
    /// while simulated shoppers' traffic is shown.
    pub fn slice(&self, steps: u32) -> u32 {
        if self.has_traffic() { TRAFFIC_SLICE_STEPS.max(steps) } else { steps }
    }

    /// Takes one simulator step, or applies the next command, on the way to the time `end`. Returns false once the run has
    /// reached `end`.
    pub fn step(&mut self, end: SimTime) -> bool {
        let until = self.script.front().map_or(end, |(at, _)| *at);
        if self.history.next_at().is_some_and(|next| next <= until) {
            return self.history.step();
        }
        self.script
            .pop_front()
            .is_some_and(|(at, command)| self.history.act(at, Rc::unwrap_or_clone(command)))
    }

    /// Plays one frame's worth of simulator steps. Returns true if the run has reached `end`.
    pub fn build(&mut self, end: SimTime, steps: u32) -> bool {
        let is_built = !(0..self.slice(steps)).all(|_| self.step(end));
        // Indexes the new events now, so that the first picture doesn't index them all.
        self.cache.ledger(&self.history);
        is_built
    }

    /// Draws the run at `time`. If `request` is given, selects that request, and stops before any later action at the
    /// same time.
    fn draw(
        &mut self,
        time: SimTime,
        selection: &Selection,
        request: Option<OpId>,
    ) -> (Stage, Option<Headline>) {
        let Self { history, cache, .. } = self;
        history.seek_time(time);
        let Some(request) = request.and_then(|op| cache.ledger(history).get(op)).cloned() else {
            let depiction = cache.depiction(&View { history, time, selection });
            return (depiction.stage, depiction.headline);
        };
        let end = request.completed_event.filter(|_| request.completed_at <= Some(time));
        history.seek_event(end.unwrap_or(request.invoked_event));
        let later = &history.commands()[history.done().len()..];
        match later.iter().find(|it| it.at == time).map(|it| it.after) {
            Some(before_next) => history.seek(before_next),
            None => history.seek_time(time),
        }
        let names = history.world().names();
        let key = Rc::clone(names.key(request.key));
        let selection = &Selection { request: Some(request.op.0), key, ..selection.clone() };
        let depiction = cache.depiction(&View { history, time, selection });
        let (key, lost) = (names.key_or_unused(&selection.key), &depiction.versions.lost);
        let headlines =
            Headlines { index: cache.index(history), history, key, lost, offers_repair: false };
        let result = end.and_then(|_| headlines.of_request(request.op));
        (depiction.stage, result.or(depiction.headline))
    }

    /// Returns true if the picture shows all simulated shoppers' traffic, rather than one shopper's requests.
    fn has_traffic(&self) -> bool {
        self.history.watched().is_none() && self.history.world().shop().is_some_and(Shop::is_busy)
    }
}

impl SideBySide {
    pub fn new(runs: [Replay; 2], end: SimTime, selection: Selection) -> Self {
        // Nobody can act on these stages.
        let selection = Selection { offers_settings: false, ..selection };
        Self {
            runs,
            end,
            summary: None,
            differing: [None; 2],
            selection,
            now: end,
            is_playing: false,
            depiction: None,
        }
    }

    /// Starts or stops playback of both runs. At the end, it rewinds first. It goes back to the last command before the
    /// runs diverge.
    pub fn toggle(&mut self) {
        self.is_playing = !self.is_playing;
        if self.now >= self.end {
            let parted = self.summary.as_ref().and_then(|it| Some(it.difference.as_ref()?.at));
            let mut times = self.runs[0].history.commands().iter().map(|logged| logged.at);
            self.now = times.rfind(|at| Some(*at) <= parted).unwrap_or(SimTime::ZERO);
        }
    }

    /// Advances both runs' shared playhead by one frame. It moves by `real` if simulated shoppers' traffic is shown, and
    /// otherwise by `slow`. Without traffic, it skips ahead while no message is in flight in either run.
    pub fn pass(&mut self, slow: SimDuration, real: SimDuration) {
        let mut flights = self.runs.iter().flat_map(|run| run.history.world().flights());
        self.now = if self.has_traffic() {
            self.now + real
        } else if flights.all(|flight| flight.envelope.message.kind().is_background()) {
            self.next_event()
        } else {
            self.now + slow
        };
    }

    /// Returns the time of the next message event in either run. If the shop's traffic is shown, returns the time one
    /// second from now instead.
    pub fn next_event(&self) -> SimTime {
        if self.has_traffic() {
            return self.now + Second::LENGTH;
        }
        let is_shown = |event: &&TraceEvent| match &event.kind {
            TraceKind::Commanded(command) => matches!(**command, Command::Traffic(_)),
            _ => event.flight().is_some_and(|it| !it.envelope.message.kind().is_background()),
        };
        let next = self.runs.iter().filter_map(|run| {
            run.history.whole_trace()[run.history.trace().len()..].iter().find(is_shown)
        });
        next.map(|event| event.at).min().unwrap_or(self.end)
    }

    fn has_traffic(&self) -> bool {
        self.runs.iter().any(Replay::has_traffic)
    }

    pub fn draw(&mut self) {
        let Some(Summary { change, difference, outcomes }) = self.summary.clone() else { return };
        self.now = self.now.min(self.end);
        self.is_playing &= self.now < self.end;
        let Self { now, end, is_playing, ref selection, .. } = *self;
        let is_at_difference = difference.as_ref().is_some_and(|it| it.at == now);
        let stages = [0, 1].map(|side| {
            self.runs[side].draw(now, selection, self.differing[side].filter(|_| is_at_difference))
        });
        self.depiction = Some(Rc::new(depiction::Comparison {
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

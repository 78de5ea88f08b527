//! Divides a run into steps, and picks an animation's moments. Delays are hundredths of a second, as in a GIF.

use crate::depiction::StageView;
use crate::dynamo::ids::KeyId;
use crate::projection::{Selection, View};
use crate::sim::history::{Cursor, History};
use crate::sim::trace::{Trace, TraceEvent, TraceKind};
use crate::sim::traffic::Shop;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

const FRAME: u16 = 6;
/// How long to show an event that takes no simulated time, such as a crash or a delivery by hand, in hundredths of a
/// second.
const INSTANT: u16 = 50;
/// How long the animation pauses on a step's result, in hundredths of a second.
const REST: u16 = 100;
/// How long the animation pauses on the last result before it repeats, in hundredths of a second.
const LAST_REST: u16 = 300;
const LENGTH_MAX: u16 = 6_000;
/// The simulated microseconds per frame. A long wait is sped up, so that it takes only `GAP_FRAMES_MAX` frames.
const FRAME_US: u64 = 1_000;
const GAP_FRAMES_MAX: u64 = 14;
/// The most simulated microseconds per frame while traffic runs or the gossip view is shown.
const BUSY_FRAME_US: u64 = 250_000;

/// A request or a fault, and all that happens until the next one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExportedStep {
    /// The position in the run just after the step's command was applied.
    start: Cursor,
    pub end: Cursor,
    pub ends_at: SimTime,
    /// The request's key, or `None` if the step isn't a request.
    pub key: Option<KeyId>,
}

impl ExportedStep {
    /// Lists the user's steps, up to the run's current position.
    pub fn all(history: &History, playhead: SimTime) -> Vec<Self> {
        let (mut end, mut ends_at) = (history.cursor(), playhead);
        let (mut steps, names) = (Vec::new(), history.edge_world().names());
        for logged in history.done().iter().rev().filter(|it| it.command.is_numbered()) {
            let key = logged.command.request().map(|it| names.key_or_unused(&it.key).id);
            steps.push(Self { start: Cursor(logged.after.0 + 1), end, ends_at, key });
            (end, ends_at) = (logged.after, logged.at);
        }
        steps.reverse();
        steps
    }

    /// Returns the index in `steps` of the last request for the selected key, or else of the last request for any key.
    pub fn last_request(view: &View<'_>, steps: &[Self]) -> Option<usize> {
        let shown = view.history.edge_world().names().key_or_unused(&view.selection.key).id;
        let own = steps.iter().rposition(|it| it.key == Some(shown));
        own.or_else(|| steps.iter().rposition(|it| it.key.is_some()))
    }

    /// Returns the number of the trace event that records the step's command.
    pub fn event(&self, history: &History) -> u32 {
        history.world_at(Cursor(self.start.0 - 1)).trace_length()
    }

    pub(super) fn result(&self, history: &History) -> Shot {
        let step = Some(self.event(history));
        Shot { step, key: self.key, ..Shot::new(Position::Cursor(self.end), self.ends_at, REST) }
    }
}

/// Returns the steps from the last request until no client is waiting any more.
pub(super) fn last_request<'a>(
    view: &View<'_>,
    steps: &'a [ExportedStep],
) -> Option<&'a [ExportedStep]> {
    let (history, steps) = (view.history, &steps[ExportedStep::last_request(view, steps)?..]);
    let is_answered = |step: &ExportedStep| {
        history.world_at(step.end).clients().iter().all(|it| it.pending.is_empty())
    };
    Some(steps.iter().position(is_answered).map_or(steps, |last| &steps[..=last]))
}

/// The point in the run that an exported picture shows. A time isn't enough, because several events can share one.
#[derive(Clone, Copy, Debug)]
enum Position {
    Cursor(Cursor),
    Event(u32),
    Latest,
}

/// One picture's moment, and how long an animation shows it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shot {
    place: Position,
    pub time: SimTime,
    pub delay: u16,
    /// If the shot shows a step's result, the trace event of that step's command.
    pub step: Option<u32>,
    /// The key of the step's request.
    pub key: Option<KeyId>,
}

impl Shot {
    const fn new(place: Position, time: SimTime, delay: u16) -> Self {
        Self { place, time, delay, step: None, key: None }
    }

    /// Returns a shot of the moment just after `event` and its effects, with `key` selected.
    pub fn after(event: &TraceEvent, key: KeyId) -> Self {
        Self { key: Some(key), ..Self::new(Position::Event(event.number), event.at, REST) }
    }

    /// Returns the view to draw for this picture. It first moves `run` to the picture's moment, and selects the picture's
    /// key if it has one.
    pub fn view<'a>(&self, run: &'a mut History, selection: &'a mut Selection) -> View<'a> {
        if let Some(key) = self.key {
            selection.key = Rc::clone(run.edge_world().names().key(key));
            selection.client_keys.fill(Rc::clone(&selection.key));
        }
        match self.place {
            Position::Cursor(cursor) => run.seek(cursor),
            Position::Event(event) => run.seek_event(event),
            Position::Latest => run.seek_time(self.time),
        }
        View { history: run, time: self.time, selection }
    }
}

/// Returns the shots that animate `steps`, or `None` if the animation would last over a minute.
pub(super) fn animate(view: &View<'_>, steps: &[ExportedStep]) -> Option<Vec<Shot>> {
    let events = Trace::eventful(view.history.trace());
    let mut film = Film { shots: Vec::new(), left: LENGTH_MAX - (LAST_REST - REST) };
    for step in steps {
        let [first, last] = [step.start, step.end].map(|it| view.history.world_at(it));
        let is_busy =
            view.selection.view == StageView::Gossip || first.shop().is_some_and(Shop::is_busy);
        let earlier = film.shots.len();
        let mut delay = INSTANT;
        let mut place = Position::Cursor(step.start);
        let mut time = first.now();
        let own = first.trace_length()..last.trace_length();
        for event in events.iter().filter(|it| own.contains(&it.number)) {
            let Some(next_delay) = delay_of(event) else { continue };
            if next_delay == INSTANT || event.at.since(time).as_us() >= FRAME_US {
                film.add(Shot::new(place, time, delay))?;
                film.pass(time, event.at, is_busy)?;
                (time, delay) = (event.at, next_delay);
            }
            if event.at == time {
                place = Position::Event(event.number);
            }
        }
        film.add(Shot::new(place, time, delay))?;
        film.pass(time, step.ends_at, is_busy)?;
        film.add(step.result(view.history))?;
        film.shots[earlier..].iter_mut().for_each(|shot| shot.key = step.key);
    }
    film.shots.last_mut()?.delay = LAST_REST;
    Some(film.shots)
}

/// Returns how long to show an event, in hundredths of a second, or `None` if it needs no frame of its own.
fn delay_of(event: &TraceEvent) -> Option<u16> {
    match &event.kind {
        _ if event.flight().is_some_and(|it| it.envelope.message.kind().is_background()) => None,
        TraceKind::Commanded(_) => Some(INSTANT),
        TraceKind::Delivered(flight) if !flight.takes_time() => Some(INSTANT),
        TraceKind::Fired(..) | TraceKind::Noted(..) | TraceKind::Job(..) => None,
        _ => Some(FRAME),
    }
}

struct Film {
    shots: Vec<Shot>,
    /// How much is left of the minute that an animation may last, in hundredths of a second.
    left: u16,
}

impl Film {
    fn add(&mut self, shot: Shot) -> Option<()> {
        self.left = self.left.checked_sub(shot.delay)?;
        self.shots.push(shot);
        Some(())
    }

    /// Adds an animation's frames strictly between `from` and `to`. A long gap gets a limited number of frames, unless
    /// `is_busy` is true. Returns `None` if the animation would get too long.
    fn pass(&mut self, from: SimTime, to: SimTime, is_busy: bool) -> Option<()> {
        let gap = to.since(from).as_us();
        let least = if is_busy { gap / BUSY_FRAME_US } else { 0 };
        let frames = (gap / FRAME_US).min(GAP_FRAMES_MAX).max(least);
        (1..frames).try_for_each(|frame| {
            let time = from + SimDuration::from_us(gap / frames * frame);
            self.add(Shot::new(Position::Latest, time, FRAME))
        })
    }
}

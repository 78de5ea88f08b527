//! Reads from the trace what each replica held, and when it answered a read. Times are event numbers.

use crate::check::consistency::RunHistory;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::projection::facts::stored;
use crate::projection::views::ViewMoment;
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::text::log;
use crate::text::page::history as words;
use std::ops::Range;
use std::rc::Rc;

const BANDS_MAX: usize = 5;

pub(in super::super) struct Replicas {
    pub(super) bands: Vec<Band>,
    pub(super) answers: Vec<ReadReply>,
    pub(super) now: u32,
}

pub(super) struct Band {
    pub name: Rc<str>,
    pub holdings: Vec<Holding>,
}

pub(super) struct Holding {
    pub events: Range<u32>,
    pub state: State,
    value: String,
    /// The index of the request that wrote the value that the replica holds.
    pub written_by: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Current,
    /// Another replica has a write that this one lacks.
    Lagging,
    /// A leader has the write, but it has no quorum yet.
    Unconfirmed,
    Down,
}

pub(super) struct ReadReply {
    pub request: usize,
    pub band: usize,
    pub event: u32,
}

impl Holding {
    /// Returns alternative labels for what a replica held, longest first. `is_last` is true for the last segment of the
    /// replica's band in the chart.
    pub fn texts(&self, is_last: bool) -> Vec<String> {
        match self.state {
            State::Lagging if !is_last => words::lagged(&self.value),
            State::Current => vec![self.value.clone()],
            State::Lagging => words::lagging(&self.value),
            State::Unconfirmed => words::unconfirmed(&self.value),
            State::Down => vec![words::DOWN.to_owned()],
        }
    }
}

/// One replica's state, tracked while the trace is read.
struct Followed {
    node: NodeId,
    copy: Option<Rc<Record>>,
    is_down: bool,
}

impl Replicas {
    /// Reads what each replica held over time. Returns `None` if the requests have several keys, or if a copy changed
    /// without a trace event, as it does when a disk is wiped.
    pub fn of(moment: ViewMoment<'_>, run: &RunHistory) -> Option<Self> {
        let (world, key) = (moment.history.world(), run.ops.first()?.key);
        let now = world.trace_length();
        let place = world.names().key_or_unused(world.names().key(key));
        let nodes = stored::replicas(world, place);
        if nodes.len() > BANDS_MAX || run.ops.iter().any(|op| op.key != key) {
            return None;
        }
        let mut all =
            Vec::from_iter(nodes.iter().map(|&node| Followed { node, copy: None, is_down: false }));
        let band = |node: &NodeId| Band {
            name: Rc::clone(world.names().node(*node)),
            holdings: Vec::new(),
        };
        let mut found = Self { bands: nodes.iter().map(band).collect(), answers: Vec::new(), now };
        found.note(moment, run, &all, 0);
        let events = || moment.history.trace().iter().take_while(|it| it.number < now);
        for event in events() {
            let mut has_changed = run.ops.iter().any(|op| op.met_event == Some(event.number));
            for one in &mut all {
                match &event.kind {
                    TraceKind::Noted(
                        node,
                        Note::Stored { key: of, replica, before, record, .. },
                    ) if (*node, *of) == (one.node, key) && !replica.is_stand_in() => {
                        (*before == one.copy).then_some(())?;
                        one.copy = Some(Rc::clone(record));
                    }
                    TraceKind::Commanded(command) => match &**command {
                        Command::Crash(nodes) | Command::Kill(nodes)
                            if nodes.contains(&one.node) =>
                        {
                            one.is_down = true
                        }
                        Command::Restart(nodes) if nodes.contains(&one.node) => one.is_down = false,
                        _ => continue,
                    },
                    _ => continue,
                }
                has_changed = true;
            }
            if has_changed {
                found.note(moment, run, &all, event.number);
            }
        }
        let reads = run.ops.iter().enumerate();
        for (request, op) in
            reads.filter(|(_, op)| !op.is_write() && op.outcome == Some(Outcome::Ok))
        {
            for (band, node) in nodes.iter().enumerate() {
                let has_answered = op.told_by.iter().any(|it| it.holder == *node);
                let sent = events().find(|it| has_answered && is_sent_for(it, *node, op));
                found.answers.extend(sent.map(|it| ReadReply { request, band, event: it.number }));
            }
        }
        let is_true = |one: &Followed| stored::own_copy(world, one.node, key) == one.copy.as_ref();
        all.iter().all(is_true).then_some(found)
    }

    /// Records what each replica holds at `event`. If a replica's value or state has changed, a new segment begins on its
    /// band in the History view.
    fn note(&mut self, moment: ViewMoment<'_>, run: &RunHistory, all: &[Followed], event: u32) {
        let policy = &moment.history.world().cluster().policy;
        let copies = all.iter().filter_map(|it| it.copy.as_ref());
        let waits = policy.has_leaders() && policy.quorum.writes() > 1;
        let whole = reconcile::of_answers(policy.versioning_of_copies(), copies);
        for (band, Followed { node, copy, is_down }) in self.bands.iter_mut().zip(all) {
            let (value, written_by) = match copy.as_ref().map_or(&[][..], |it| &it.siblings) {
                [] => (words::NOTHING.to_owned(), None),
                [one] => {
                    (log::value(&one.value), run.ops.iter().position(|it| it.op == one.origin))
                }
                several => (words::siblings(several.len()), None),
            };
            let is_waiting = |write: &OpRecord| {
                write.coordinator == Some(*node) && write.met_event.is_none_or(|met| met > event)
            };
            let state = if *is_down {
                State::Down
            } else if whole.iter().any(|whole| copy.as_ref().is_none_or(|it| !it.same_as(whole))) {
                State::Lagging
            } else if waits && written_by.is_some_and(|at| is_waiting(&run.ops[at])) {
                State::Unconfirmed
            } else {
                State::Current
            };
            match band.holdings.last_mut() {
                Some(last) if last.state == state && last.value == value => continue,
                Some(last) => last.events.end = event,
                None => {}
            }
            band.holdings.push(Holding { events: event..self.now, state, value, written_by });
        }
    }

    /// Says what each replica holds now.
    pub fn description(&self) -> impl Iterator<Item = String> {
        let last =
            |band: &Band| Some(words::lane(&band.name, &band.holdings.last()?.texts(true)[..1]));
        self.bands.iter().filter_map(last)
    }
}

/// Returns true if `event` is a message that `node` sends for `read`. The first such message marks when the node read
/// its copy.
fn is_sent_for(event: &TraceEvent, node: NodeId, read: &OpRecord) -> bool {
    let TraceKind::Sent(flight) = &event.kind else { return false };
    flight.envelope.from == node.into() && flight.envelope.message.op() == Some(read.op)
}

//! Compares a run with its replay, on another system or after an edit.

use crate::check::why::{Answer, Question};
use crate::depiction::{Difference, OutcomeRow, SkippedStep, Spotlight};
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::{Second, Shop, Totals};
use crate::sim::translator::Remark;
use crate::sim::world::World;
use crate::text::page::{self, NOT_SENT, other_system as words};
use crate::text::why::Wording;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The most rows in a comparison's lists. A list of requests drops its oldest rows, and a list of skipped steps drops its
/// newest. A note reports the omission.
const ROWS_MAX: usize = 100;

/// One of the two runs in a comparison of systems. It's complete, with its cursor at the end.
#[derive(Clone, Copy)]
pub(crate) struct Side<'a> {
    pub history: &'a History,
    pub ledger: &'a Ledger,
}

/// The two runs being compared. In each array, the user's run comes first.
pub(crate) struct Both<'a> {
    pub presets: [&'static str; 2],
    pub sides: [Side<'a>; 2],
    /// Maps each request of the user's run to the same request in the other run, if it's there too.
    pub counterparts: &'a BTreeMap<OpId, OpId>,
    pub remarks: &'a [Remark],
}

/// One request's ID in the user's run, and its ID in the other run if it was sent there too.
pub(crate) type Counterparts = [Option<OpId>; 2];

impl<'a> Side<'a> {
    fn words(self) -> Wording<'a> {
        Wording::new(self.history.world(), self.ledger)
    }

    fn is_lost(self, op: OpId) -> bool {
        let world = self.history.world();
        let holds =
            |it: Question| it.answer(self.ledger, world, world.now()) == Answer::Holds(true);
        let is_write = self.ledger.get(op).is_some_and(OpRecord::is_write);
        is_write && (holds(Question::LostWrite(op)) || holds(Question::LostUpdate(op)))
    }

    fn outcome(self, op: OpId) -> String {
        match self.is_lost(op) {
            true => words::LOST.to_owned(),
            false => self.words().outcome(op, self.history.world()),
        }
    }

    /// Returns the names of the nodes that store `key` at the start of the run. Returns `None` if the system has a single
    /// leader, since every node then stores every key.
    fn replicas(self, key: &str) -> Option<Vec<&'a Rc<str>>> {
        let world = self.history.beginning();
        let (cluster, names) = (world.cluster(), world.names());
        let nodes = cluster.view.ring.primaries(names.key_or_unused(key), cluster.policy.quorum.n);
        let nodes = nodes.into_iter().map(|node| names.node(node));
        world.newest_leader().is_none().then(|| nodes.collect())
    }
}

impl Both<'_> {
    /// Lists each request of a named client, with its result in the run and in the replay.
    pub fn outcomes(&self) -> Vec<OutcomeRow> {
        let [run, other] = self.sides;
        let row = |request: &OpRecord| {
            let same = self.counterparts.get(&request.op);
            let answer = same.map_or_else(|| NOT_SENT.to_owned(), |op| other.outcome(*op));
            let subject = run.words().detailed(request.op);
            OutcomeRow {
                subject: words::step_at(&subject, request.invoked_at).into(),
                answers: [run.outcome(request.op).into(), answer.into()],
            }
        };
        let added = other
            .ledger
            .iter()
            .filter(|it| !self.counterparts.values().any(|counterpart| *counterpart == it.op));
        let added = added.map(|request| OutcomeRow {
            subject: words::step_at(&other.words().detailed(request.op), request.invoked_at).into(),
            answers: [NOT_SENT.into(), other.outcome(request.op).into()],
        });
        run.ledger.iter().skip(self.unlisted_requests()).map(row).chain(added).collect()
    }

    fn unlisted_requests(&self) -> usize {
        self.sides[0].ledger.iter().count().saturating_sub(ROWS_MAX)
    }

    pub fn skipped(&self) -> Vec<SkippedStep> {
        let (names, preset) = (self.sides[0].history.world().names(), self.presets[1]);
        let line = |remark: &Remark| SkippedStep {
            step: words::step(names, remark).into(),
            reason: words::reason(preset, remark.incompatibility).into(),
        };
        self.remarks.iter().take(ROWS_MAX).map(line).collect()
    }

    /// Returns the notes on a comparison: where the other system stores `key`, and what the lists leave out.
    pub fn notes(&self, key: &str) -> Vec<Rc<str>> {
        let ([run, other], preset) = (self.sides, self.presets[1]);
        let (start, end) = (other.history.beginning(), other.history.world());
        let placement = match (start.newest_leader(), other.replicas(key)) {
            (Some(leader), _) => words::led_by(preset, start.names().node(leader)),
            (None, replicas) => {
                let is_same = replicas == run.replicas(key);
                words::stored_on(preset, key, &replicas.unwrap_or_default(), is_same)
            }
        };
        let is_waiting = end.clients().iter().any(|client| !client.pending.is_empty());
        let held = is_waiting && end.held().next().is_some();
        let more = self.remarks.len().saturating_sub(ROWS_MAX);
        let notes = [
            Some(placement),
            held.then(|| words::still_held(preset)),
            other.history.is_full().then(|| words::stopped(preset, end.now())),
            (more > 0).then(|| words::more_steps(more)),
            (self.unlisted_requests() > 0).then(|| words::last_requests(ROWS_MAX)),
        ];
        notes.into_iter().flatten().map(Rc::from).collect()
    }

    /// Finds the first request whose result differs between the runs. It doesn't compare messages, because different
    /// systems send different ones from the very start.
    fn first_other_result(&self) -> Option<(Difference, Counterparts)> {
        let [run, other] = self.sides;
        let same = |request: &OpRecord| other.ledger.get(*self.counterparts.get(&request.op)?);
        let unlisted = self.unlisted_requests();
        // Finding out whether a write was lost is too slow for every request of a long run.
        let outcome = |side: Side<'_>, op, place| match place < unlisted {
            true => side.words().outcome(op, side.history.world()),
            false => side.outcome(op),
        };
        let (_, request) = run.ledger.iter().enumerate().find(|(place, it)| {
            same(it)
                .is_none_or(|same| outcome(run, it.op, *place) != outcome(other, same.op, *place))
        })?;
        let ends = [Some(request), same(request)].map(|it| it?.completed_at);
        let ended = ends[0].max(ends[1]).unwrap_or_else(|| run.history.world().now());
        // The slower side may still wait when the next action changes what made it wait.
        let first_end = ends.into_iter().flatten().min().unwrap_or(ended);
        let next = run.history.commands().iter().find(|it| {
            it.at >= first_end && !matches!(*it.command, Command::Deliver(_) | Command::Handle(..))
        });
        let (name, is_saved) = (run.words().request(request.op), OpRecord::is_acknowledged);
        let text = match same(request).filter(|same| is_saved(same) && is_saved(request)) {
            _ if self.presets[0] == self.presets[1] => words::ends_differently(&name),
            Some(same) if other.is_lost(same.op) => words::lost_later(&name, self.presets[1]),
            Some(_) if run.is_lost(request.op) => words::lost_later(&name, self.presets[0]),
            _ => words::ends_differently(&name),
        };
        let difference = Difference {
            at: next.map_or(ended, |it| it.at.min(ended)),
            text: text.into(),
            light: Spotlight { clients: vec![request.client.0], ..Spotlight::default() },
        };
        Some((difference, [Some(request.op), same(request).map(|it| it.op)]))
    }

    /// Finds the first result that differs between the runs. Simulated shoppers leave no trace events, so for them it
    /// compares the outcome counts of each second.
    pub fn first_difference(&self) -> Option<(Difference, Counterparts)> {
        let [run, other] = self.sides.map(|side| side.history);
        let [ours, theirs] =
            [run, other].map(|it| it.world().shop().map_or(&[][..], Shop::seconds));
        let counts = |seconds: &[Rc<Second>], place: usize| {
            let Second { number, totals: it, .. } = &**seconds.get(place)?;
            Some((*number, [it.saved, it.not_saved, it.stale, it.lost]))
        };
        // Visits that are still under way don't count, so the last second of an open shop says little.
        let is_busy = |it: &History| it.world().shop().is_some_and(Shop::is_busy);
        let whole = ours.len().saturating_sub(usize::from(is_busy(run) || is_busy(other)));
        let second = (0..whole).find(|place| counts(ours, *place) != counts(theirs, *place));
        let second = second.map(|place| Difference {
            at: SimTime((ours[place].number + 1) * Second::LENGTH.as_us()).min(run.world().now()),
            text: words::VISITS_DIFFER.into(),
            light: Spotlight::default(),
        });
        match (self.first_other_result(), second) {
            (Some(event), Some(second)) if second.at < event.0.at => Some((second, [None; 2])),
            (event, second) => event.or(second.map(|it| (it, [None; 2]))),
        }
    }
}

/// Names each side's system with its current N, R and W.
pub(crate) fn titles(presets: [&str; 2], worlds: [&World; 2]) -> [Rc<str>; 2] {
    [0, 1].map(|side| {
        let policy = &worlds[side].cluster().policy;
        let counts = (policy.quorum.n, policy.quorum.r, policy.quorum.w);
        page::badge(presets[side], counts, policy.effective_mode(), 0).into()
    })
}

/// Returns the rows that compare both runs' visits so far (a visit is one shopper's get, put and reload). The rows show
/// saved, not saved, stale and lost visits, and the latency of puts.
pub(crate) fn totals(worlds: [&World; 2]) -> Vec<OutcomeRow> {
    let totals = worlds.map(|world| world.shop().map(Shop::totals).unwrap_or_default());
    let row = |subject: &str, cell: fn(&Totals) -> String| OutcomeRow {
        subject: subject.into(),
        answers: totals.each_ref().map(|side| cell(side).into()),
    };
    vec![
        row(words::SAVED, |it| words::share(it.saved, it.saved + it.not_saved)),
        row(words::NOT_SAVED, |it| words::share(it.not_saved, it.saved + it.not_saved)),
        row(words::STALE, |it| words::share(it.stale, it.reloads)),
        row(words::LOST_VISITS, |it| words::share(it.lost, it.saved)),
        row(words::LATENCY, |it| words::latency(it.put_latency().map(|all| all.typical))),
    ]
}

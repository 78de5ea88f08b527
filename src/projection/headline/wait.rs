//! Headlines about elapsed time: what a wait changed, and reads that missed a delete because its tombstone expired.

use super::Headlines;
use crate::check::forecast::{REPAIR_TIME, awaits_anti_entropy};
use crate::depiction::{CardTone, Cure, Headline};
use crate::dynamo::ids::{NodeId, OpId, by_number};
use crate::dynamo::note::{HintFate, Note};
use crate::projection::trace_index::Subject;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::sim::world::World;
use crate::text::log::{self, Lapses};
use crate::time::SimTime;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Counts the hints, tombstones and values that expired or were purged during a wait's `events`.
fn lapses(history: &History, world: &World, events: &[TraceEvent], end: &TraceEvent) -> Lapses {
    let (mut lapses, mut values) = (Lapses::default(), BTreeSet::<OpId>::new());
    for event in events {
        match &event.kind {
            TraceKind::Noted(_, Note::Hint { fate: HintFate::Expired, .. }) => lapses.hints += 1,
            TraceKind::Noted(_, Note::Reaped { .. }) => lapses.reaped += 1,
            TraceKind::Noted(_, Note::Expired { writes, .. }) => values.extend(writes.iter()),
            _ => {}
        }
    }
    // A hint expires a while before its holder drops it, and no event marks a tombstone's expiry.
    let start = events.first().unwrap_or(end);
    let since = start.at;
    lapses.hints += expired_hints(world, end.at);
    if lapses.hints > 0 {
        let before = expired_hints(&history.world_with_events(start.number), since);
        lapses.hints = lapses.hints.saturating_sub(before);
    }
    for node in world.hosts().iter().map(|host| &host.node) {
        let versions = node.store().own().flat_map(|(_, copy)| &copy.siblings);
        let expiries = versions.filter_map(|it| world.tombstone_expiry(node.id(), it));
        lapses.tombstones += expiries.filter(|at| since < *at && *at <= end.at).count();
    }
    let gains = world.clocks().map(|(of, clock)| {
        let gained_us =
            clock.rounded_offset_us(end.at).saturating_sub(clock.rounded_offset_us(since));
        (Rc::clone(world.names().endpoint(of)), gained_us)
    });
    Lapses { values: values.len(), drifts: gains.filter(|it| it.1 != 0).collect(), ..lapses }
}

/// Counts what expired or was purged during the wait whose command is at index `start` of the trace. Returns `None`
/// until the wait has ended.
pub(crate) fn lapses_of_wait(history: &History, start: usize) -> Option<Lapses> {
    let events = &history.whole_trace()[start..];
    let length = events.iter().position(|it| matches!(it.kind, TraceKind::Waited(_)))?;
    let end = &events[length];
    Some(lapses(history, &history.world_with_events(end.number + 1), &events[..length], end))
}

/// Returns a headline with the progress of a wait that is still being simulated. Returns `None` early in the wait, for the
/// length of a request time-out, so that earlier requests can end.
pub(crate) fn wait_under_way(history: &History) -> Option<Headline> {
    let world = history.world();
    let (passed, length) = world.wait_progress().filter(|_| history.is_at_edge())?;
    (passed > world.cluster().policy.request_timeout).then(|| {
        let text = log::waiting(passed, length).into();
        Headline { cure: None, text, tone: CardTone::Idle, question: None }
    })
}

impl Headlines<'_> {
    /// Returns a headline that sums up the last command, if that command is a wait. After the wait, returns `None` if
    /// another headline takes priority: one about a problem, or about a later event.
    pub(super) fn of_wait(self) -> Option<Headline> {
        let Command::Wait(_) = self.history.last_command()? else { return None };
        let (trace, world) = (self.history.trace(), self.history.world());
        if world.wait_end().is_some() {
            return wait_under_way(self.history);
        }
        let (end, passed) = trace.iter().rev().find_map(|event| match event.kind {
            TraceKind::Waited(passed) => Some((event, passed)),
            _ => None,
        })?;
        let pin = self.index.pins.standing(world.trace_length());
        if pin.is_some_and(|pin| pin.tone != CardTone::Idle || pin.event > end.number) {
            return None;
        }
        let start = end.cause?;
        let events = &trace[place(trace, start)..place(trace, end.number)];
        let later = log::later(passed);
        let lapsed = match log::lapsed(lapses(self.history, world, events, end)) {
            Some(lapsed) => Some(format!("{later} {lapsed}")),
            None if has_drift_ended(self.history) => Some(format!("{later} {}", log::NO_DRIFT)),
            None => None,
        };
        let repairs = Vec::from_iter(self.index.pins.repairs_during(start..end.number));
        let repaired = self.with_latest_repair(lapsed.as_ref().unwrap_or(&later), &repairs);
        let news = repaired.or(lapsed).or_else(|| match pin {
            Some(pin) if matches!(pin.subject, Subject::Request(_) | Subject::Merge(_)) => {
                Some(log::then_passed(&self.of_pin(pin).text, passed))
            }
            Some(pin) => Some(format!("{later} {}", self.of_pin(pin).text)),
            None => events
                .iter()
                .any(TraceEvent::changes_copy)
                .then(|| format!("{later} {}", log::COPIES_CHANGED)),
        });
        let question = pin.and_then(|pin| self.question(pin.subject));
        if passed < REPAIR_TIME || !awaits_anti_entropy(world, self.key) {
            let text = news.unwrap_or_else(|| format!("{later} {}", log::NOTHING_LAPSED));
            return Some(Headline {
                cure: None,
                text: text.into(),
                tone: CardTone::Idle,
                question,
            });
        }
        let differ = log::STILL_DIFFER[usize::from(news.is_some())];
        let cluster = world.cluster();
        let mut replicas =
            cluster.view.ring.primaries(self.key, cluster.policy.quorum.n).into_iter();
        let why = if self.offers_repair { log::WE_SWITCHED_IT_OFF } else { log::ANTI_ENTROPY_OFF };
        Some(Headline {
            cure: Some(Cure::AntiEntropy),
            text: format!("{} {differ} {why}", news.unwrap_or(later)).into(),
            tone: CardTone::Idle,
            question: replicas.find_map(|node| self.question(Subject::Standing(node))).or(question),
        })
    }

    /// Explains why the read `op` returned a deleted value. Only one cause is covered: the tombstone had expired on every
    /// answering node that had stored the delete. Otherwise returns `None`.
    pub(super) fn deleted_but_back(self, op: OpId) -> Option<String> {
        let (ledger, world) = (&self.index.ledger, self.history.world());
        let (read, delete) =
            (ledger.get(op)?, ledger.get(self.index.stale.get(&op)?.missed.write)?);
        let tombstone = delete.written.as_ref()?;
        let [version] = &read.record.as_ref().filter(|it| !it.is_deleted())?.siblings[..] else {
            return None;
        };
        let (had, missed): (Vec<NodeId>, Vec<NodeId>) =
            by_number(read.told_by.iter().map(|replica| replica.holder).collect())
                .into_iter()
                .partition(|node| delete.was_stored_on(*node, read.invoked_event));
        let had_expired = |node: &NodeId| {
            world.tombstone_expiry(*node, tombstone).is_some_and(|at| Some(at) <= read.completed_at)
        };
        if had.is_empty() || !had.iter().all(had_expired) {
            return None;
        }
        let names = world.names();
        let missed = Vec::from_iter(missed.into_iter().map(|node| names.node(node)));
        let tombstones = delete.stores_before(read.invoked_event).count();
        let value = log::quoted(&version.value);
        Some(log::deleted_but_back(names.client(read.client), &value, tombstones, &missed))
    }
}

/// Returns true if a clock drifted earlier in the run, and none does now.
fn has_drift_ended(history: &History) -> bool {
    history.done().iter().any(|it| matches!(*it.command, Command::Drift(..)))
        && history.world().clocks().all(|(_, clock)| clock.drift.us_per_day == 0)
}

/// Counts the stored hints that have expired by `at`.
fn expired_hints(world: &World, at: SimTime) -> usize {
    let hints = world.hosts().iter().flat_map(|host| host.node.store().hints().iter());
    hints.filter(|hint| !hint.life.lasts(at, world.cluster().policy.hint_grace())).count()
}

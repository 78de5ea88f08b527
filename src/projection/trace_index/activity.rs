//! Indexes messages by time, so the timeline can find visible messages and idle periods without scanning the
//! run.

use crate::dynamo::ids::Endpoint;
use crate::projection::timeline::{FoldedTime, Folds};
use crate::sim::flight::Flight;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::FIRST_SHOPPER;
use crate::time::SimTime;
use std::collections::BTreeMap;

/// Number of messages between snapshots of the in-flight set.
const SNAPSHOT_INTERVAL: usize = 128;

/// Message activity over time, optionally including background traffic.
#[derive(Debug, Default)]
pub struct Activity {
    has_background: bool,
    /// Each message's send time and ID.
    sent: Vec<(SimTime, u64)>,
    /// Snapshots of the in-flight set, one per [`SNAPSHOT_INTERVAL`] messages.
    noted: Vec<Vec<u64>>,
    /// Maps the ID of each in-flight message to true if it's moving, or false if it's held.
    under_way: BTreeMap<u64, bool>,
    moving: usize,
    /// The time of the latest activity.
    last: SimTime,
    folds: Folds,
    /// The times at which each endpoint sent or received a message.
    touched: BTreeMap<Endpoint, Vec<SimTime>>,
}

/// Returns the endpoint whose lane shows `end`. All shoppers share one lane.
fn lane(end: Endpoint) -> Endpoint {
    match end {
        Endpoint::Client(client) => Endpoint::Client(client.min(FIRST_SHOPPER)),
        node => node,
    }
}

/// Returns true if a message between two different endpoints arrives or is lost at `at` without spending time in transit,
/// as under manual delivery.
fn ends_at_once(flight: &Flight, at: SimTime) -> bool {
    let moves_since = flight.resumed.map_or(flight.sent_at, |(since, _)| since);
    flight.envelope.from != flight.envelope.to && (flight.ends_at.is_none() || moves_since == at)
}

impl Activity {
    pub fn new(has_background: bool) -> Self {
        Self { has_background, ..Self::default() }
    }

    pub(super) fn take(&mut self, event: &TraceEvent, is_landmark: bool) {
        let flight = event.flight().filter(|flight| self.counts(flight));
        if flight.is_none() && !is_landmark {
            return;
        }
        if self.moving == 0 {
            self.folds.add_idle(self.last, event.at);
        }
        self.last = event.at;
        let Some(flight) = flight else { return };
        match &event.kind {
            TraceKind::Sent(_) => self.begin(flight, event.at),
            TraceKind::Handled(..) if self.end(flight) => self.set_under_way(flight),
            TraceKind::Handled(..) => {}
            _ => {
                if self.end(flight) && ends_at_once(flight, event.at) {
                    self.folds.add_step(event.at, event.number);
                }
                self.touched.entry(lane(flight.envelope.to)).or_default().push(event.at);
            }
        }
    }

    fn begin(&mut self, flight: &Flight, at: SimTime) {
        if self.sent.len().is_multiple_of(SNAPSHOT_INTERVAL) {
            self.noted.push(self.under_way.keys().copied().collect());
        }
        self.folds.note_latency(flight.ends_at.unwrap_or(at).since(at));
        self.sent.push((at, flight.id.0));
        self.set_under_way(flight);
        self.touched.entry(lane(flight.envelope.from)).or_default().push(at);
    }

    fn set_under_way(&mut self, flight: &Flight) {
        let moves = flight.ends_at.is_some();
        self.under_way.insert(flight.id.0, moves);
        self.moving += usize::from(moves);
    }

    /// Removes a message from the in-flight set. Returns true if it was present.
    fn end(&mut self, flight: &Flight) -> bool {
        let ended = self.under_way.remove(&flight.id.0);
        self.moving -= usize::from(ended == Some(true));
        ended.is_some()
    }

    fn counts(&self, flight: &Flight) -> bool {
        self.has_background || !flight.envelope.message.kind().is_background()
    }

    pub fn folded_time(&self, edge: SimTime) -> FoldedTime<'_> {
        self.folds.time((self.moving == 0).then_some(self.last), edge)
    }

    /// Counts the messages sent before `time`.
    pub fn sent_before(&self, time: SimTime) -> usize {
        self.sent.partition_point(|(at, _)| *at < time)
    }

    /// Counts the messages an endpoint sent or received before `time`.
    pub fn touched_before(&self, end: Endpoint, time: SimTime) -> usize {
        self.touched.get(&end).map_or(0, |times| times.partition_point(|at| *at < time))
    }

    /// Returns the messages in flight between `from` and `to`, as two lists, oldest first. The first has the IDs in the
    /// last snapshot before `from`. The second has the (send time, ID) of each message sent from that snapshot until `to`.
    /// Both may include a few messages that ended before `from`.
    pub fn in_flight_between(&self, from: SimTime, to: SimTime) -> (&[u64], &[(SimTime, u64)]) {
        let Some(last) = self.noted.len().checked_sub(1) else { return (&[], &[]) };
        // A later snapshot would miss messages that ended inside the range.
        let noted = (self.sent_before(from).saturating_sub(1) / SNAPSHOT_INTERVAL).min(last);
        let next = self.sent.partition_point(|(at, _)| *at <= to);
        let first = noted * SNAPSHOT_INTERVAL;
        (&self.noted[noted], &self.sent[first..next.max(first)])
    }
}

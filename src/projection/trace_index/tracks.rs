//! Tracks each message from sending to delivery or loss.

use super::{EventContext, TraceIndex};
use crate::depiction::FlightRole;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::MessageKind;
use crate::projection::messages::role;
use crate::sim::flight::Flight;
use crate::time::SimTime;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// In flight or held.
    Open,
    Arrived,
    Lost,
}

/// The lifetime of one message.
#[derive(Clone, Copy, Debug)]
pub struct Track {
    /// The number of the trace event at which the message was sent.
    pub event: u32,
    pub id: u64,
    pub from: Endpoint,
    pub to: Endpoint,
    pub role: FlightRole,
    pub kind: MessageKind,
    pub sent: SimTime,
    /// Actual or scheduled end time. `None` while held.
    pub ended: Option<SimTime>,
    pub end: End,
    /// When the message entered its receiver's queue. A queued message ends when it leaves the queue.
    pub queued: Option<SimTime>,
    pub end_event: Option<u32>,
    /// How far the message gets, in thousandths of its route.
    pub gone: u16,
}

impl TraceIndex {
    pub(super) fn track(&mut self, context: &EventContext<'_>, flight: &Flight) {
        self.tracks.push(Track {
            event: context.event,
            id: flight.id.0,
            from: flight.envelope.from,
            to: flight.envelope.to,
            role: role(&flight.envelope.message),
            kind: flight.envelope.message.kind(),
            sent: flight.sent_at,
            ended: flight.ends_at,
            end: End::Open,
            queued: None,
            end_event: None,
            gone: flight.way(),
        });
    }

    /// Returns the record of a message's journey, or `None` if it was dropped to save memory.
    pub fn track_of(&self, id: u64) -> Option<&Track> {
        self.place_of_track(id).map(|place| &self.tracks[place])
    }

    fn place_of_track(&self, id: u64) -> Option<usize> {
        self.tracks.binary_search_by_key(&id, |track| track.id).ok()
    }

    /// Updates the record of a message's journey after the message is rescheduled or held.
    pub(super) fn reschedule_track(&mut self, flight: &Flight) {
        let Some(place) = self.place_of_track(flight.id.0) else { return };
        let track = &mut self.tracks[place];
        track.ended = flight.ends_at;
        track.gone = flight.way();
    }

    pub(super) fn queue_track(&mut self, flight: &Flight, at: SimTime) {
        if let Some(place) = self.place_of_track(flight.id.0) {
            self.tracks[place].queued = Some(at);
        }
    }

    pub(super) fn end_track(&mut self, context: &EventContext<'_>, flight: &Flight, end: End) {
        let at = context.at;
        if end == End::Lost {
            self.losses.push((context.event, at));
        }
        let Some(place) = self.place_of_track(flight.id.0) else { return };
        let track = &mut self.tracks[place];
        track.end = end;
        track.end_event = Some(context.event);
        track.gone = if end == End::Arrived { Flight::WHOLE_WAY } else { flight.gone_at(at) };
        track.ended = Some(at);
    }
}

//! Thins background traffic out of the trace. An idle cluster keeps gossiping, running anti-entropy and
//! retrying hinted handoff to nodes that are down. Without thinning, those events would use up a run's memory
//! within hours.
//!
//! A *round* is one background timer plus every event it causes. A round is *quiet* if its messages were lost
//! or carried nothing new, and no node stored, learned, suspected or answered anything. Old quiet rounds are
//! removed whole and other rounds are kept whole, so the remaining events keep their causes. The
//! [`Summary`](super::summary::Summary) still counts removed events.

use super::flight::Loss;
use super::trace::{Trace, TraceEvent, TraceKind, find, place};
use crate::dynamo::message::{ExchangeStep, GossipMessage, Message};
use crate::dynamo::node::Timer;
use crate::dynamo::note::Note;

/// The number of recent events exempt from thinning, so that the user can inspect them.
pub(super) const RECENT_EVENTS: u32 = 2_048;

impl Trace {
    /// Returns the event number at which the unthinned part of the trace starts.
    pub fn whole_from(&self) -> u32 {
        self.summary.until
    }

    /// Lists the events that stay when the trace is thinned out. Only the events of background rounds that changed nothing
    /// are dropped.
    pub(crate) fn eventful(events: &[TraceEvent]) -> Vec<&TraceEvent> {
        events
            .iter()
            .zip(stays(&[], events))
            .filter_map(|(it, stays)| stays.then_some(it))
            .collect()
    }

    /// Adds the events before `until` to the summary.
    pub(super) fn sum_up(&mut self, until: u32) {
        let Self { events, summary, .. } = self;
        let news = place(events, summary.until)..place(events, until);
        events[news].iter().for_each(|event| summary.take(event));
        summary.until = summary.until.max(until);
    }

    /// Drops the background events that changed nothing, and returns the bytes freed. Starts at event number `from`, and
    /// stops after the last event that the trace's summary covers.
    pub(super) fn thin(&mut self, from: u32) -> u64 {
        let first = place(&self.events, from);
        let stays = stays(&self.events[..first], &self.events[first..]);
        let until = self.summary.until;
        let mut freed = 0;
        let (mut place, mut next) = (0, stays.into_iter());
        self.events.retain(|event| {
            place += 1;
            let stays = place <= first || next.next().unwrap_or(true) || event.number >= until;
            freed += if stays { 0 } else { event.bytes() };
            stays
        });
        freed
    }
}

/// Returns one flag for each of `events`: true if it stays when the trace is thinned out. `events` must have no gaps,
/// except for the shop traffic's events. `before` is the earlier trace, already thinned.
fn stays(before: &[TraceEvent], events: &[TraceEvent]) -> Vec<bool> {
    let from = events.first().map_or(0, |first| first.number);
    let place_of = |number: u32| {
        let guess = number.checked_sub(from)? as usize;
        match events.get(guess) {
            Some(event) if event.number == number => Some(guess),
            _ => events.binary_search_by_key(&number, |event| event.number).ok(),
        }
    };
    // `firsts` maps each event to the first event of its round, which indexes `keep_round`.
    let mut firsts: Vec<usize> = Vec::with_capacity(events.len());
    let mut keep_round = vec![false; events.len()];
    let mut is_open = vec![false; events.len()];
    for (place, event) in events.iter().enumerate() {
        let cause = event.cause.filter(|_| !starts_round(event));
        let first = match cause.map(|cause| (cause, place_of(cause))) {
            Some((_, Some(cause))) => firsts[cause],
            // The round started before `events`, so follow the earlier decision.
            Some((cause, None)) => {
                keep_round[place] = find(before, cause).is_some();
                place
            }
            None => place,
        };
        firsts.push(first);
        keep_round[first] |= !is_quiet(event);
        match (&event.kind, event.cause.and_then(place_of)) {
            (TraceKind::Sent(_), _) => is_open[place] = true,
            (TraceKind::Delivered(_) | TraceKind::Lost(..), Some(sent)) => is_open[sent] = false,
            _ => {}
        }
    }
    // A message in flight may still change something.
    for (place, _) in is_open.iter().enumerate().filter(|(_, is_open)| **is_open) {
        keep_round[firsts[place]] = true;
    }
    firsts.into_iter().map(|first| keep_round[first]).collect()
}

/// Returns true if the event is a periodic background timer.
fn starts_round(event: &TraceEvent) -> bool {
    let TraceKind::Fired(_, timer) = &event.kind else { return false };
    matches!(timer, Timer::Gossip | Timer::AntiEntropy | Timer::Handoff)
}

/// Returns true if the event changes no state.
fn is_quiet(event: &TraceEvent) -> bool {
    match &event.kind {
        TraceKind::Fired(_, Timer::Exchange(_)) => true,
        TraceKind::Fired(..) => starts_round(event),
        // The delivery event determines whether a message is quiet.
        TraceKind::Sent(_) => event.cause.is_some(),
        TraceKind::Lost(_, loss) => *loss != Loss::Dropped,
        TraceKind::Delivered(flight) => says_nothing_new(&flight.envelope.message),
        TraceKind::Noted(_, note) => match note {
            Note::Compares(_) | Note::ExchangeGivenUp(_) => true,
            Note::KeysDiffer { keys, .. } => keys.is_empty(),
            Note::ExchangeDone { keys, .. } => *keys == 0,
            _ => false,
        },
        _ => false,
    }
}

/// Returns true for plain heartbeats and hash comparisons. A hash mismatch gets a separate note.
fn says_nothing_new(message: &Message) -> bool {
    match message {
        Message::Gossip(news) => match news.as_ref() {
            GossipMessage::Syn { .. } => true,
            GossipMessage::Ack { view, .. } | GossipMessage::Ack2 { view, .. } => view.is_none(),
            GossipMessage::Ring(_) | GossipMessage::StaleRing { .. } => false,
        },
        Message::Compare { step, .. } => {
            matches!(step, ExchangeStep::Ask(_) | ExchangeStep::Answer(..))
        }
        _ => false,
    }
}

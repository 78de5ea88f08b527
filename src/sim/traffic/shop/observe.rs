//! What the shop learns from events before they are dropped: message counts, load and losses.

use super::Shop;
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::message::{Message, MessageKind};
use crate::dynamo::note::{HintFate, Note};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::{Fate, Sample, Second, Subject, visit_of};
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Observed {
    /// How many messages the traffic has sent, indexed by message kind.
    sent: [u64; MessageKind::ALL.len()],
    /// How many of the traffic's messages were sent, and neither delivered nor lost yet.
    outstanding: u32,
    /// A hash of when and how each of the traffic's requests ended. The trace drops the traffic's events, so the run's
    /// fingerprint uses this hash instead.
    digest: u64,
    /// The number of the latest shop traffic event that triggered a node's action.
    trigger: Option<u32>,
    /// The messages that each node received in the second `load_second`, and in the one before.
    load: [Vec<u32>; 2],
    load_second: u64,
    /// The indexes of the carts that may have lost an item in this simulation step.
    doubts: Vec<usize>,
}

impl Default for Observed {
    fn default() -> Self {
        let (load, load_second, doubts) = Default::default();
        Self { sent: [0; _], outstanding: 0, digest: 0, trigger: None, load, load_second, doubts }
    }
}

impl Observed {
    pub fn digest(&mut self, now: SimTime, op: OpId, fate: Fate) {
        for word in [now.as_us(), u64::from(op.0) << 2 | fate as u64] {
            // One round of FxHash.
            self.digest = (self.digest.rotate_left(5) ^ word).wrapping_mul(0x517c_c1b7_2722_0a95);
        }
    }

    pub fn doubt(&mut self, cart: usize) {
        self.doubts.push(cart);
    }

    fn end_message(&mut self) {
        // A message about a cart may be older than the shop.
        self.outstanding = self.outstanding.saturating_sub(1);
    }

    fn count_load(&mut self, node: NodeId, now: SimTime) {
        let second = Second::number_at(now);
        for _ in 0..(second - self.load_second).min(2) {
            self.load.swap(0, 1);
            self.load[0].clear();
        }
        self.load_second = second;
        let (counts, place) = (&mut self.load[0], usize::from(node.0));
        if counts.len() <= place {
            counts.resize(place + 1, 0);
        }
        counts[place] += 1;
    }
}

impl Shop {
    /// Returns how many messages of each kind the shop's traffic has sent, leaving out kinds with none.
    pub(crate) fn sent(&self) -> impl Iterator<Item = (MessageKind, u64)> {
        MessageKind::ALL.into_iter().zip(self.observed.sent).filter(|(_, count)| *count > 0)
    }

    pub(in crate::sim) fn outstanding_messages(&self) -> usize {
        self.observed.outstanding as usize
    }

    pub(in crate::sim) fn digest(&self) -> u64 {
        self.observed.digest
    }

    /// Returns how many of the traffic's messages each node received in the last whole second before `now`, by node ID.
    /// Trailing zeros are left out.
    pub(crate) fn load(&self, now: SimTime) -> &[u32] {
        match Second::number_at(now).saturating_sub(self.observed.load_second) {
            0 => &self.observed.load[1],
            1 => &self.observed.load[0],
            _ => &[],
        }
    }

    /// Returns true if the message is part of the shop's traffic.
    pub(crate) fn owns(&self, message: &Message) -> bool {
        self.is_own(Subject::of_message(message), None)
    }

    fn is_own(&self, subject: Subject, cause: Option<u32>) -> bool {
        match subject {
            Subject::Request(op) => visit_of(op).is_some(),
            Subject::Key(key) => self.has_key(key),
            Subject::Belief => cause.is_some() && cause == self.observed.trigger,
            Subject::Cluster => false,
        }
    }

    /// Updates the shop's statistics with the next trace event. Returns true if the event belongs to the shop's traffic.
    pub(in crate::sim) fn observe(&mut self, event: &TraceEvent) -> bool {
        let is_own = self.is_own(Subject::of(&event.kind), event.cause);
        match &event.kind {
            TraceKind::Noted(_, note) => self.observe_note(note),
            TraceKind::Commanded(command) if command.may_destroy_copies() => self.doubt_all(),
            _ if !is_own => {}
            TraceKind::Sent(flight) => {
                self.observed.sent[flight.envelope.message.kind() as usize] += 1;
                self.observed.outstanding += 1;
                if let Message::Request(request) = &flight.envelope.message {
                    self.note_sent(request.op, event.at);
                }
            }
            TraceKind::Lost(..) => self.observed.end_message(),
            TraceKind::Delivered(flight) => {
                self.observed.end_message();
                self.observed.trigger = Some(event.number);
                if let Endpoint::Node(node) = flight.envelope.to {
                    self.observed.count_load(node, event.at);
                }
            }
            TraceKind::Fired(..) | TraceKind::NoConnection(_) | TraceKind::Job(..) => {
                self.observed.trigger = Some(event.number);
            }
            _ => {}
        }
        is_own
    }

    fn observe_note(&mut self, note: &Note) {
        match note {
            Note::Stored { key, before: Some(before), record, .. } => {
                let place = self.place_of(*key);
                if let Some(place) = place.filter(|it| self.carts[*it].misses_item(before, record))
                {
                    self.cart_mut(place).follow_store(before, record);
                    self.observed.doubt(place);
                }
            }
            Note::Hint { fate: HintFate::Kept | HintFate::Refused, .. } => {}
            Note::Hint { key, .. } | Note::HintDelivered { key, .. } | Note::Forgot { key, .. } => {
                self.observed.doubts.extend(self.place_of(*key));
            }
            Note::DiscardsLog { .. } | Note::Follows { .. } | Note::RingChanged { .. } => {
                self.doubt_all();
            }
            _ => {}
        }
    }

    fn doubt_all(&mut self) {
        self.observed.doubts.extend(0..self.carts.len());
    }

    pub(in crate::sim) fn has_doubts(&self) -> bool {
        !self.observed.doubts.is_empty()
    }

    /// Counts the saved items that went missing in this simulation step. `is_held` returns true if any copy of the given
    /// key has the given item.
    pub(in crate::sim) fn count_losses(
        &mut self,
        now: SimTime,
        is_held: impl Fn(Key, &Rc<str>) -> bool,
    ) {
        while let Some(place) = self.observed.doubts.pop() {
            let cart = &self.carts[place];
            let lost = cart.lost_visits(|item| is_held(cart.key, item));
            if !lost.is_empty() {
                for sample @ Sample { began, .. } in self.cart_mut(place).take_lost(now, &lost) {
                    self.seconds.at(began).count(Fate::Lost, sample);
                }
            }
        }
    }
}

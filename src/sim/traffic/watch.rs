//! Picks the traffic's events about one cart, so that a visit can be shown and explained like any request.

use super::{Phase, Subject, visit_of};
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Message;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Watch {
    pub key: KeyId,
    pub first_visit: u32,
    /// The numbers of the visits to the watched cart, from `first_visit` on. A visit is one shopper's get, put and reload.
    /// Most events name a request but no key, so this set tells which are about the cart.
    visits: Rc<BTreeSet<u32>>,
}

/// Returns the request that an event belongs to.
pub(crate) fn request_of(event: &TraceEvent) -> Option<OpId> {
    if let Subject::Request(op) = Subject::of(&event.kind) { Some(op) } else { None }
}

impl Watch {
    pub(crate) fn new(key: KeyId, first_visit: u32) -> Self {
        Self { key, first_visit, visits: Rc::default() }
    }

    /// Returns true if the message concerns the watched cart, or a watched visit to it. A visit is one shopper's get, put
    /// and reload.
    pub(crate) fn covers(&self, message: &Message) -> bool {
        self.is_about(Subject::of_message(message))
    }

    /// Returns true if the event is a command, or concerns the watched cart or a visit to it. A visit is one shopper's get,
    /// put and reload.
    pub(crate) fn is_step(&self, event: &TraceEvent) -> bool {
        matches!(event.kind, TraceKind::Commanded(_)) || self.is_about(Subject::of(&event.kind))
    }

    fn is_about(&self, subject: Subject) -> bool {
        match subject {
            Subject::Request(op) => visit_of(op).is_some_and(|it| self.visits.contains(&it.0)),
            Subject::Key(key) => key == self.key,
            Subject::Belief | Subject::Cluster => false,
        }
    }

    /// Returns true if the background traffic's next `event` concerns the watched cart, and so should be kept. `kept` has
    /// the events kept so far.
    pub(in crate::sim) fn takes(&mut self, event: &TraceEvent, kept: &[TraceEvent]) -> bool {
        if let TraceKind::Invoked(request, _) = &event.kind
            && let Some((visit, Phase::Read)) = visit_of(request.op)
            && request.key.id == self.key
            && visit >= self.first_visit
        {
            Rc::make_mut(&mut self.visits).insert(visit);
        }
        match Subject::of(&event.kind) {
            Subject::Belief => event.cause.is_some_and(|cause| find(kept, cause).is_some()),
            subject => self.is_about(subject),
        }
    }
}

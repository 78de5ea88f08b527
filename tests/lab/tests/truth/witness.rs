//! Looks up evidence for an explanation's step in the replayed world and the raw trace.

use crate::check::why::{Inquiry, Step};
use crate::dynamo::crdt::{Applied, Update};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Envelope, Outcome};
use crate::dynamo::note::{DecisionStep, Note};
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::{Record, Version};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::sim::world::{Health, World};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) struct Run<'a> {
    pub history: &'a History,
    pub notes: Vec<(u32, NodeId, &'a Note)>,
    pub requests: BTreeMap<OpId, (u32, &'a ClientRequest)>,
    /// How each request ended for its client: the trace event's number, the outcome, and the reply if there was one.
    pub endings: BTreeMap<OpId, (u32, Outcome, Option<&'a ClientReply>)>,
    /// The events of each request's messages.
    messages: BTreeMap<OpId, Vec<&'a TraceEvent>>,
    worlds: RefCell<BTreeMap<u32, Rc<World>>>,
}

/// A node or client (`place`) at one trace event. Tests use it to check what a step of an explanation claims about that
/// place and event.
#[derive(Clone, Copy)]
pub(super) struct Witness<'a> {
    pub run: &'a Run<'a>,
    pub inquiry: &'a Inquiry,
    pub step: &'a Step,
    pub place: Endpoint,
    pub event: u32,
}

pub(super) fn stored(note: &Note) -> Option<(KeyId, &Record)> {
    if let Note::Stored { key, record, .. } = note { Some((*key, record)) } else { None }
}

impl<'a> Run<'a> {
    pub fn new(history: &'a History) -> Self {
        let (notes, requests, endings, messages, worlds) = Default::default();
        let mut run = Self { history, notes, requests, endings, messages, worlds };
        for event in history.trace() {
            match &event.kind {
                TraceKind::Noted(node, note) => run.notes.push((event.number, *node, note)),
                TraceKind::Invoked(request, _) => {
                    _ = run.requests.insert(request.op, (event.number, request))
                }
                TraceKind::Answered(_, reply, true) => {
                    _ = run.endings.insert(reply.op, (event.number, reply.outcome, Some(reply)))
                }
                TraceKind::GaveUp(_, op, outcome) => {
                    _ = run.endings.insert(*op, (event.number, *outcome, None))
                }
                _ => {}
            }
            if let Some(op) = event.flight().and_then(|it| it.envelope.message.op()) {
                run.messages.entry(op).or_default().push(event);
            }
        }
        run
    }

    /// Looks for a counterexample to the claim in an explanation's `step`. Returns (node or client, trace event) where the
    /// claim is false. A claim without evidence counts as false.
    pub fn refute(&self, inquiry: &Inquiry, step: &Step) -> Option<(Endpoint, u32)> {
        let unlisted =
            step.places.iter().filter(|place| step.moments.iter().all(|it| it.0 != **place));
        let mut claims =
            step.moments.iter().copied().chain(unlisted.map(|place| (*place, step.event)));
        claims.find(|&(place, event)| {
            Witness { run: self, inquiry, step, place, event }.confirms() != Some(true)
        })
    }

    /// Lists the words in `text` that don't fit the run, such as "leader" in a cluster without leaders.
    pub fn foreign_words(&self, text: &str) -> impl Iterator<Item = &'static str> {
        let has_condition = self.requests.values().any(|(_, it)| it.condition().is_some());
        let words = [
            ("leader", self.policies().any(Policy::has_leaders)),
            ("Paxos", self.policies().any(Policy::runs_paxos)),
            ("condition", has_condition),
            ("You ", false),
        ];
        words.into_iter().filter(move |(word, fits)| !fits && text.contains(word)).map(|it| it.0)
    }

    pub fn policies(&self) -> impl Iterator<Item = &'a Policy> {
        let later = self.history.commands().iter().filter_map(|it| {
            if let Command::Set(policy) = &*it.command { Some(&**policy) } else { None }
        });
        later.chain([&self.history.beginning().cluster().policy])
    }

    /// Returns the world at the end of the step that recorded an event.
    pub fn after(&self, event: u32) -> Rc<World> {
        let count = event.saturating_add(1).min(self.history.world().trace_length());
        Rc::clone(
            self.worlds
                .borrow_mut()
                .entry(count)
                .or_insert_with(|| self.history.world_with_events(count)),
        )
    }

    pub fn request(&self, op: OpId) -> Option<&'a ClientRequest> {
        Some(self.requests.get(&op)?.1)
    }

    pub fn outcome(&self, op: OpId) -> Option<Outcome> {
        Some(self.endings.get(&op)?.1)
    }

    pub fn result(&self, op: OpId) -> Option<&'a Record> {
        self.endings.get(&op)?.2?.record.as_deref()
    }

    pub fn sent(&self, op: OpId, until: u32) -> impl Iterator<Item = &'a Envelope> {
        self.envelopes(op, until, |kind| matches!(kind, TraceKind::Sent(_)))
    }

    pub fn delivered(&self, op: OpId, until: u32) -> impl Iterator<Item = &'a Envelope> {
        self.envelopes(op, until, |kind| matches!(kind, TraceKind::Delivered(_)))
    }

    fn envelopes(
        &self,
        op: OpId,
        until: u32,
        fits: fn(&TraceKind) -> bool,
    ) -> impl Iterator<Item = &'a Envelope> {
        let events = self.messages.get(&op).into_iter().flatten().copied();
        events
            .filter(move |it| it.number <= until && fits(&it.kind))
            .filter_map(|it| Some(&it.flight()?.envelope))
    }

    /// Lists the versions that coordinators made of a write. A retry makes another.
    pub fn versions(&self, write: OpId) -> impl Iterator<Item = &'a Rc<Version>> {
        let copies = self.notes.iter().filter_map(|&(.., note)| match note {
            Note::Coordinates { writes, .. } => writes.as_ref(),
            Note::Decides(_, decision) => match &decision.0 {
                DecisionStep::Begins { update, .. } => update.as_ref(),
                _ => None,
            },
            Note::Stored { record, .. } => Some(record),
            _ => None,
        });
        copies.flat_map(|copy| &copy.siblings).filter(move |it| it.origin == write)
    }

    /// Lists each node that applied `update`, with the note that says how.
    pub fn runs(&self, update: OpId) -> impl Iterator<Item = (NodeId, &'a Applied)> {
        self.notes.iter().filter_map(move |&(_, node, note)| match note {
            Note::Applied(applied) if applied.op == update => Some((node, &**applied)),
            _ => None,
        })
    }

    pub fn holds(&self, copy: &Record, write: OpId) -> bool {
        match &copy.crdt {
            Some(state) => self.runs(write).any(|(_, run)| state.has_run(run)),
            None => copy.siblings.iter().any(|version| version.standing().contains(&write)),
        }
    }
}

impl<'a> Witness<'a> {
    pub fn at(self, event: u32) -> Self {
        Self { event, ..self }
    }

    pub fn on(self, place: impl Into<Endpoint>) -> Self {
        Self { place: place.into(), ..self }
    }

    pub fn node(self) -> Option<NodeId> {
        Some(self.place.acting_node())
            .filter(|it| it.client().is_none() || self.world().node(*it).is_some())
    }

    pub fn key(self) -> Option<KeyId> {
        Some(self.inquiry.key()?.id)
    }

    pub fn asked(self) -> Option<OpId> {
        self.inquiry.question().op()
    }

    pub fn world(self) -> Rc<World> {
        self.run.after(self.event)
    }

    pub fn record(self) -> Option<&'a TraceEvent> {
        find(self.run.history.trace(), self.event)
    }

    /// Returns the event's note, if this node reported it.
    pub fn note(self) -> Option<&'a Note> {
        let TraceKind::Noted(by, note) = &self.record()?.kind else { return None };
        (self.place == (*by).into()).then_some(note)
    }

    /// Lists the notes that this node has reported so far.
    pub fn notes(self) -> impl DoubleEndedIterator<Item = &'a Note> {
        let own =
            self.run.notes.iter().filter(move |it| it.0 <= self.event && self.place == it.1.into());
        own.map(|it| it.2)
    }

    pub fn command(self) -> Option<&'a Command> {
        if let TraceKind::Commanded(command) = &self.record()?.kind { Some(command) } else { None }
    }

    /// Returns the message that caused the event.
    pub fn carrier(self) -> Option<&'a Envelope> {
        Some(&self.at(self.record()?.cause?).record()?.flight()?.envelope)
    }

    pub fn is(self, health: Health) -> bool {
        self.world()
            .hosts()
            .iter()
            .any(|host| self.place == host.node.id().into() && host.health == health)
    }

    pub fn suspects(self, peer: NodeId) -> Option<bool> {
        let world = self.world();
        Some(!world.node(self.node()?)?.failure_detector().trusts(peer, world.now()))
    }

    pub fn leads(self) -> Option<bool> {
        let world = self.world();
        let node = world.node(self.node()?)?;
        Some(node.leads() || node.leads_in(self.key()?).is_some())
    }

    pub fn has_led(self) -> bool {
        self.leads() == Some(true)
            || self
                .notes()
                .any(|it| matches!(it, Note::LeadsKey { key, .. } if Some(*key) == self.key()))
    }

    pub fn replicas(self) -> Option<Vec<NodeId>> {
        let world = self.world();
        Some(
            world
                .cluster()
                .view
                .ring
                .primaries(self.inquiry.key()?, world.cluster().policy.quorum.n),
        )
    }

    pub fn is_replica(self) -> Option<bool> {
        Some(self.replicas()?.contains(&self.node()?))
    }

    pub fn copy(self) -> Option<Rc<Record>> {
        self.world()
            .node(self.node()?)?
            .store()
            .get(self.key()?, Replica::own(self.node()?))
            .cloned()
    }

    pub fn lacks(self, write: OpId) -> bool {
        // A copy that never had the item looks as if it had its remove.
        if let Some(Update::Remove(_)) = self.run.request(write).and_then(|it| it.update()) {
            return !self
                .notes()
                .any(|it| matches!(it, Note::Stored { op, .. } if *op == Some(write)))
                || self.copy().is_none_or(|copy| !self.run.holds(&copy, write));
        }
        self.copy().is_none_or(|copy| !self.run.holds(&copy, write))
    }

    /// Returns true if this node has stored a write, or started with it.
    pub fn has_kept(self, write: OpId) -> bool {
        self.has_stored(write)
            || self.copy().is_some_and(|copy| copy.siblings.iter().any(|it| it.origin == write))
    }

    pub fn has_stored(self, write: OpId) -> bool {
        self.stored().any(|copy| self.run.holds(copy, write))
    }

    /// Lists the copies of the key that this node has stored.
    pub fn stored(self) -> impl Iterator<Item = &'a Record> {
        self.notes().filter_map(stored).filter(move |it| Some(it.0) == self.key()).map(|it| it.1)
    }

    /// Lists the copies of the key that any node has stored.
    pub fn stored_anywhere(self) -> impl Iterator<Item = &'a Record> {
        let notes = self.run.notes.iter().filter(move |it| it.0 <= self.event);
        notes
            .filter_map(|it| stored(it.2))
            .filter(move |it| Some(it.0) == self.key())
            .map(|it| it.1)
    }

    /// Lists the writes that this node has coordinated.
    pub fn coordinated(self) -> impl Iterator<Item = &'a ClientRequest> {
        self.notes().filter_map(|note| match note {
            Note::Coordinates { request, writes: Some(_), .. } => Some(&**request),
            _ => None,
        })
    }

    /// Returns true if the client `place` made the request `op`, for the key being explained. Returns `None` if the run has
    /// no such request.
    pub fn has_invoked(self, op: OpId) -> Option<bool> {
        let request = self.run.request(op)?;
        Some(self.place == Endpoint::Client(request.client) && Some(request.key.id) == self.key())
    }

    /// Lists the copies that this client had received in replies before this event, each with its request.
    pub fn seen(self) -> impl Iterator<Item = (OpId, &'a Record)> {
        let ended = self
            .run
            .endings
            .iter()
            .filter(move |(op, it)| it.0 < self.event && self.has_invoked(**op) == Some(true));
        ended.filter_map(move |(op, _)| Some((*op, self.run.result(*op)?)))
    }
}

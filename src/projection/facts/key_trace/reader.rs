//! Reads the trace's new events into a key trace.

use super::gaps::Gaps;
use super::holdings::needs_world;
use super::{Call, Column, Custody, Entry, KeyTrace, Span, ToldFlight};
use crate::depiction::{Order, QuorumResult};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, MessageKind, RequestBody};
use crate::dynamo::note::{DecisionStep, HintFate, Note};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::projection::clocks;
use crate::projection::facts::stored;
use crate::projection::request::RequestView;
use crate::projection::views::ViewMoment;
use crate::projection::why::end;
use crate::sim::command::{ClientOp, Invocation};
use crate::sim::flight::{Flight, FlightId, Loss};
use crate::sim::story::CartChange;
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use crate::sim::world::{Health, World};
use crate::text::page::sequence::Incident;
use crate::time::SimTime;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::projection) struct Reader {
    pub key_trace: KeyTrace,
    pub(super) key: KeyId,
    /// The Sequence diagram's column that is being built: one trace event with its immediate effects.
    pub(super) column: Column,
    /// The index of each node's latest entry in the key trace's `holdings`.
    pub(super) current: BTreeMap<NodeId, usize>,
    pub(super) latest_write: Option<OpId>,
    /// What the latest command does to its client's cart.
    cart_change: Option<CartChange>,
    flights: BTreeMap<FlightId, usize>,
    pending_calls: Vec<usize>,
    /// The start of the newest request among those that have ended, as a trace event.
    latest_ended: Option<u32>,
    /// Whether the message in the diagram column being built has counted toward a quorum.
    has_counted: bool,
    /// A node that timed out after its request's outcome was already decided. It belongs to the diagram column being built.
    /// The diagram reports the time-out only if a stand-in is then asked in that node's place.
    silent: Option<NodeId>,
    /// The world after the step being read. It's set only if the step may have changed copies in ways that the trace
    /// doesn't record.
    outcome: Option<Rc<World>>,
    /// The world just after the latest command. Its protocol settings are the ones in force.
    pub(super) world: Rc<World>,
    /// When the next stored tombstone expires.
    pub(super) next_expiry: Option<SimTime>,
    pub(super) gaps: Gaps,
    pub(super) changed_links: Option<super::commands::ChangedLinks>,
    /// The node that most recently became the key's leader.
    leader: Option<NodeId>,
    /// The number of the next trace event to read.
    next: u32,
}

/// Returns true if the event belongs to the column that begins with `first`. A request always begins a new one,
/// even if a reply causes it.
fn is_effect(event: &TraceEvent, first: &TraceEvent) -> bool {
    use TraceKind::{Answered, Invoked, Noted, Sent};
    // A client that coordinates can refuse its own request at once, and the bar needs two ends.
    let is_own_refusal = matches!((&first.kind, &event.kind), (Invoked(..), Answered(..)));
    matches!(event.kind, Answered(..) | Noted(..) | Sent(_))
        && event.cause >= Some(first.number)
        && !is_own_refusal
}

/// Returns what `request`, which the command at `event` sends, does to its client's copy of the shown cart.
fn cart_change(
    moment: ViewMoment<'_>,
    request: &Invocation,
    event: &TraceEvent,
) -> Option<CartChange> {
    let is_cart = matches!(request.operation.written(), Some(Value::Cart(_)));
    if !is_cart || request.key != moment.selection.key {
        return None;
    }
    CartChange::guess(
        request,
        &moment.index.ledger,
        &moment.history.world_with_events(event.number),
    )
}

/// Returns true if the Sequence view draws this message from the moment it's sent, whether or not it turns out to have an
/// effect.
fn is_foreground(flight: &Flight) -> bool {
    use MessageKind::{ForwardAck, Handoff, HandoffAck, Promise, RepairAck, TakeOver};
    let message = &flight.envelope.message;
    match message.kind() {
        ForwardAck | Handoff | HandoffAck | RepairAck => false,
        // They belong to no request, but one waits for them.
        TakeOver | Promise => true,
        _ => message.op().is_some(),
    }
}

impl Reader {
    pub fn new(beginning: &Rc<World>, key: KeyId) -> Self {
        let mut reader = Self {
            key_trace: KeyTrace::default(),
            key,
            column: Column::default(),
            current: BTreeMap::new(),
            latest_write: None,
            cart_change: None,
            flights: BTreeMap::new(),
            pending_calls: Vec::new(),
            latest_ended: None,
            has_counted: false,
            silent: None,
            outcome: None,
            world: Rc::clone(beginning),
            next_expiry: None,
            gaps: Gaps::default(),
            changed_links: None,
            leader: None,
            next: 0,
        };
        reader.read_copies(beginning);
        reader.key_trace.columns.push(std::mem::take(&mut reader.column));
        reader
    }

    /// Reads the trace's new events up to the cursor, and adds them to the `KeyTrace`.
    pub fn catch_up(&mut self, moment: ViewMoment<'_>) {
        let trace = moment.history.trace();
        let mut rest = &trace[place(trace, self.next)..];
        while let [first, later @ ..] = rest {
            let effects = later.iter().take_while(|it| is_effect(it, first)).count();
            self.next = rest[effects].number + 1;
            self.column =
                Column { events: first.number..self.next, at: first.at, entries: Vec::new() };
            (self.has_counted, self.silent) = (false, None);
            rest[..=effects].iter().for_each(|event| self.read(moment, event));
            rest = &later[effects..];
            let is_over = |world: &mut Rc<World>| {
                rest.first().is_none_or(|it| it.number >= world.trace_length())
            };
            if let Some(world) = self.outcome.take_if(is_over) {
                self.read_copies(&world);
            }
            if let TraceKind::Delivered(flight) = &first.kind {
                self.arrive(moment, flight);
            }
            // During a wait, an expiry shares the next column instead of taking its own.
            let is_shown = !self.gaps.is_waiting() || !self.column.entries.is_empty();
            if is_shown && self.next_expiry.is_some_and(|at| at <= first.at) {
                self.read_expiries();
            }
            if !self.column.entries.is_empty() {
                self.mark_gap();
                self.key_trace.columns.push(std::mem::take(&mut self.column));
            }
        }
    }

    /// Returns the index of the Sequence diagram's column that is being built.
    pub(super) fn now(&self) -> usize {
        self.key_trace.columns.len()
    }

    pub(super) fn enter(&mut self, endpoint: Endpoint) {
        let (lane, now) = (end(endpoint), self.now());
        if self.key_trace.entrances.iter().all(|(known, _)| *known != lane) {
            self.key_trace.entrances.push((lane, now));
        }
    }

    fn read(&mut self, moment: ViewMoment<'_>, event: &TraceEvent) {
        let history = moment.history;
        // The visits before a watched one have left copies, but no events.
        let is_visit = history.watched().is_some() && matches!(event.kind, TraceKind::Invoked(..));
        let before = matches!(event.kind, TraceKind::Commanded(_)).then(|| Rc::clone(&self.world));
        if self.outcome.is_none()
            && (is_visit || needs_world(&event.kind, self.key, moment.index.has_log()))
        {
            let world = history.world_with_events(event.number + 1);
            if before.is_some() {
                self.world = Rc::clone(&world);
            }
            self.read_faults(&world);
            self.read_partition(moment, &world);
            self.outcome = Some(world);
        }
        match &event.kind {
            TraceKind::Commanded(command) => {
                before.iter().for_each(|before| self.read_command(moment, command, before));
                self.cart_change = command.request().and_then(|it| cart_change(moment, it, event));
            }
            TraceKind::Waited(passed) => {
                self.end_wait(*passed);
                self.tell_drifted(moment, event.at);
            }
            TraceKind::Invoked(request, _) if request.key.id == self.key => {
                self.call(request, event.cause.and_then(|it| find(history.trace(), it)));
            }
            TraceKind::Sent(flight) if is_foreground(flight) && self.is_about_key(flight) => {
                self.show(flight)
            }
            TraceKind::Handled(flight, _) if self.is_about_key(flight) => self.show(flight),
            TraceKind::Lost(flight, loss) => {
                let is_by_hand = matches!(
                    find(history.trace(), event.number - 1).map(|it| &it.kind),
                    Some(TraceKind::Commanded(_))
                );
                if *loss == Loss::Dropped && is_by_hand && self.is_about_key(flight) {
                    self.show(flight);
                }
                if let Some(told) = self.finish(flight) {
                    told.loss = Some(*loss);
                }
            }
            TraceKind::Noted(node, note) => self.read_note(moment, *node, note),
            TraceKind::Answered(_, reply, true) => self.end_call(moment, reply.op),
            TraceKind::GaveUp(_, op, _) => self.end_call(moment, *op),
            TraceKind::NoConnection(link) if self.key_trace.call_of(link.op).is_some() => {
                self.enter(link.to.into());
                self.report(link.from, Incident::CannotReach(link.to));
            }
            _ => {}
        }
    }

    fn read_note(&mut self, moment: ViewMoment<'_>, node: NodeId, note: &Note) {
        let now = self.now();
        match note {
            Note::Stored { key, replica, record, .. } if *key == self.key => {
                self.store(*replica, record)
            }
            Note::Coordinates { request, writes, .. } => {
                let Some(call) = self.call_mut(request.op) else { return };
                call.is_decided = false;
                let made =
                    writes.iter().flat_map(|it| &it.siblings).find(|it| it.origin == request.op);
                if call.written.is_none() && call.span.end.is_none() {
                    call.written = made.map(|version| (Rc::clone(version), now));
                }
            }
            Note::Answered { op, counts: true, .. }
            | Note::HeardDigest { op, counts: true, .. }
            | Note::Mended { op, .. } => {
                self.has_counted |= self.is_undecided(*op);
            }
            Note::Decides(op, decision) if matches!(decision.0, DecisionStep::Counts { .. }) => {
                self.has_counted |= self.is_undecided(*op);
            }
            Note::QuorumMet { op, .. } | Note::QuorumFailed { op, .. } => {
                self.call_mut(*op).into_iter().for_each(|call| call.is_decided = true);
            }
            Note::Silent { op, replica } if self.is_undecided(*op) => {
                self.report(node.into(), Incident::NoReplyFrom(replica.holder));
            }
            Note::Silent { replica, .. } => self.silent = Some(replica.holder),
            Note::AsksStandIn { op, .. } if self.key_trace.call_of(*op).is_some() => {
                if let Some(silent) = self.silent.take() {
                    self.report(node.into(), Incident::NoReplyFrom(silent));
                }
            }
            Note::Repairs { op, replicas, .. } => self.mark_old_answers(*op, replicas),
            Note::Leads { .. } => self.report(node.into(), Incident::Leads),
            Note::LeadsKey { key, .. } if *key == self.key => {
                let key = self.world.names().key_or_unused(&moment.selection.key);
                let first = stored::replicas(&self.world, key).first().copied();
                if self.leader.replace(node).or(first) != Some(node) {
                    self.report(node.into(), Incident::Leads);
                }
            }
            Note::Hint { key, fate: HintFate::Expired, .. } if *key == self.key => {
                self.report(node.into(), Incident::HintExpired);
            }
            Note::Hint { key, target, fate: HintFate::Refused, .. } if *key == self.key => {
                let is_down = self.world.hosts()[usize::from(target.0)].health == Health::Down;
                if let Some(window) = self.world.cluster().policy.hint_window() {
                    self.report((*target).into(), Incident::NoHint { window, is_down });
                }
            }
            Note::DigestsDiffer { op } if self.is_undecided(*op) => {
                self.report(node.into(), Incident::DigestsDiffer);
            }
            Note::Forgot { key, replica } if *key == self.key && !replica.is_stand_in() => {
                self.report(node.into(), Incident::Released);
            }
            Note::Follows { leader, dropped: 1.. } => {
                self.report(node.into(), Incident::Rebuilt(*leader));
            }
            Note::Purged { key } | Note::Reaped { key, .. } if *key == self.key => {
                self.report(node.into(), Incident::Purged)
            }
            _ => {}
        }
    }

    /// Marks messages as answered if they passed between the get `op` and one of the `stale` replicas. Those messages
    /// explain the read repair, even if the answers came too late to count toward the quorum.
    fn mark_old_answers(&mut self, op: OpId, stale: &[Replica]) {
        let (now, Some(call)) = (self.now(), self.key_trace.call_of(op)) else { return };
        let start = self.key_trace.calls[call].span.start;
        for told in self.key_trace.flights.iter_mut().rev().take_while(|it| it.appears >= start) {
            if let Message::ReplicaGet { op: of, replica, .. }
            | Message::ReplicaGetDone { op: of, replica, .. } = &told.flight.envelope.message
                && *of == op
                && stale.contains(replica)
            {
                told.answered.get_or_insert(now);
            }
        }
    }

    pub(super) fn report(&mut self, place: Endpoint, incident: Incident) {
        let (entry, now) = (Entry::Incident(place, incident), self.now());
        if incident == Incident::ReadRepair {
            self.key_trace.first_comparison.get_or_insert(now);
        }
        if !self.column.entries.contains(&entry) {
            self.column.entries.push(entry);
        }
    }

    fn call_mut(&mut self, op: OpId) -> Option<&mut Call> {
        self.key_trace.call_of(op).map(|at| &mut self.key_trace.calls[at])
    }

    fn is_undecided(&self, op: OpId) -> bool {
        self.key_trace.call_of(op).is_some_and(|at| !self.key_trace.calls[at].is_decided)
    }

    fn call(&mut self, request: &Rc<ClientRequest>, cause: Option<&TraceEvent>) {
        let lane = |request: &ClientRequest| end(Endpoint::Client(request.client));
        self.enter(Endpoint::Client(request.client));
        if matches!(request.ask, RequestBody::Put { .. }) {
            // The retry of a refused put keeps its color.
            let KeyTrace { calls, colors, .. } = &mut self.key_trace;
            let refused = calls.last().filter(|it| {
                it.request.ask == request.ask && it.written.is_none() && it.span.end.is_some()
            });
            let color = refused.and_then(|it| colors.get(&it.request.op).copied());
            colors.extend(color.map(|it| (request.op, it)));
            self.give_color(request.op, request.client.0);
        }
        let is_merge = matches!(cause.map(|it| &it.kind), Some(TraceKind::Commanded(command))
            if command.request().is_some_and(|it| matches!(it.operation, ClientOp::Merge(_))));
        let is_plain = request.condition().is_none();
        let change = self.cart_change.take().filter(|it| it.added.is_empty() && is_plain);
        let span = Span::open(self.now());
        let calls = &mut self.key_trace.calls;
        let others = self
            .pending_calls
            .iter()
            .map(|at| &calls[*at])
            .filter(|it| lane(&it.request) == lane(request));
        let is_free = |row: &usize| others.clone().all(|it| it.row != *row);
        let row = (0..=self.pending_calls.len()).find(is_free).unwrap_or_default();
        self.pending_calls.push(calls.len());
        self.column.entries.push(Entry::Calls(calls.len()));
        calls.push(Call {
            request: Rc::clone(request),
            span,
            is_merge,
            removed: change.map(|it| it.removed).unwrap_or_default(),
            cluster: Rc::clone(self.world.cluster()),
            row,
            quorum: None,
            written: None,
            is_decided: false,
        });
    }

    fn end_call(&mut self, ViewMoment { index, history, .. }: ViewMoment<'_>, op: OpId) {
        let Some(at) = self.key_trace.call_of(op).filter(|it| self.pending_calls.contains(it))
        else {
            return;
        };
        let (trace, now) = (history.trace(), self.now());
        let view = RequestView::of(index, &trace[..place(trace, self.next)], Some(op.0));
        let quorum = view.map(|it| it.quorum(index, history.world()));
        if quorum.as_ref().is_some_and(|it| matches!(it.result, QuorumResult::Found(2..))) {
            self.key_trace.first_siblings.get_or_insert(now);
        }
        self.key_trace.calls[at].span.end = Some(now);
        self.key_trace.calls[at].quorum = quorum;
        self.pending_calls.retain(|other| *other != at);
        self.latest_ended = self.latest_ended.max(index.ledger.get(op).map(|it| it.invoked_event));
        self.column.entries.push(Entry::Returns(at));
    }

    fn is_about_key(&self, flight: &Flight) -> bool {
        flight.envelope.message.key().is_some_and(|key| key.id == self.key)
    }

    fn show(&mut self, flight: &Rc<Flight>) {
        if flight.envelope.from != flight.envelope.to {
            self.add_flight(flight);
        }
    }

    fn add_flight(&mut self, flight: &Rc<Flight>) {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        if self.flights.contains_key(&flight.id) {
            return;
        }
        self.enter(from);
        self.enter(to);
        let (at, appears) = (self.key_trace.flights.len(), self.now());
        let start = if self.column.events.contains(&flight.event) {
            appears
        } else {
            self.key_trace.columns.partition_point(|it| it.events.start <= flight.event) - 1
        };
        self.flights.insert(flight.id, at);
        self.column.entries.push(Entry::Appears(at));
        self.key_trace.flights.push(ToldFlight {
            flight: Rc::clone(flight),
            span: Span::open(start),
            appears,
            loss: None,
            has_counted: false,
            has_changed_copy: false,
            has_note: false,
            answered: None,
        });
    }

    fn finish(&mut self, flight: &Flight) -> Option<&mut ToldFlight> {
        let (at, now) = (*self.flights.get(&flight.id)?, self.now());
        self.column.entries.push(Entry::Ends(at));
        let told = &mut self.key_trace.flights[at];
        told.span.end = Some(now);
        Some(told)
    }

    /// Records a message's arrival. Call it after the arrival's effects have been read.
    fn arrive(&mut self, moment: ViewMoment<'_>, flight: &Rc<Flight>) {
        let has_counted = self.has_counted;
        let has_changed_copy = self.column.entries.iter().any(|it| matches!(it, Entry::Holds(_)));
        // Even a handoff that brings nothing new makes its sender drop the hint.
        let is_handoff = flight.envelope.message.kind() == MessageKind::Handoff
            && self.is_about_key(flight)
            && !moment.index.has_log();
        let incident = self.incident(flight, has_changed_copy || is_handoff);
        if has_counted || has_changed_copy || is_handoff {
            self.show(flight);
        }
        if let Some(incident) = incident {
            if incident == Incident::ReadRepair {
                // A coordinator can repair itself.
                self.add_flight(flight);
            }
            self.report(flight.envelope.to, incident);
        }
        let is_source = self.is_repair_source(flight);
        let Some(told) = self.finish(flight) else { return };
        told.has_note = incident.is_some() || is_source;
        told.has_counted = has_counted;
        told.has_changed_copy = has_changed_copy;
        let trace = moment.history.trace();
        let question =
            find(trace, flight.event).and_then(|sent| find(trace, sent.cause?)?.flight());
        let ends_hint =
            has_changed_copy && flight.envelope.message.kind() == MessageKind::HandoffAck;
        if (has_counted || ends_hint || is_source)
            && let Some(at) = question.and_then(|it| self.flights.get(&it.id))
        {
            let now = self.now();
            self.key_trace.flights[*at].answered.get_or_insert(now);
        }
    }

    /// Returns a note for a message's arrival if its arrow alone wouldn't explain it, such as a late write or an
    /// ignored repair.
    fn incident(&self, flight: &Flight, has_effect: bool) -> Option<Incident> {
        let message = &flight.envelope.message;
        match message.kind() {
            MessageKind::Put if !has_effect => {
                self.rejection(flight).filter(|_| clocks::order(&self.world) == Order::Time)
            }
            MessageKind::Repair if !has_effect => {
                self.is_undecided(message.op()?).then_some(Incident::RepairIgnored)
            }
            _ if !has_effect => None,
            MessageKind::Put if self.latest_ended? > flight.event => Some(Incident::Late),
            MessageKind::Repair => Some(Incident::ReadRepair),
            MessageKind::Handoff => Some(match flight.envelope.from {
                Endpoint::Node(leader) if self.world.cluster().policy.has_leaders() => {
                    Incident::FromLog(leader)
                }
                _ => Incident::Handoff,
            }),
            kind => kind.is_anti_entropy().then_some(Incident::AntiEntropy),
        }
    }

    /// Returns why the receiver kept its own copy instead of the write in the message.
    fn rejection(&self, flight: &Flight) -> Option<Incident> {
        let Endpoint::Node(node) = flight.envelope.to else { return None };
        let call = &self.key_trace.calls[self.key_trace.call_of(flight.envelope.message.op()?)?];
        let own = &self.versions(node).iter().find(|it| it.custody == Custody::Own)?.version;
        let written = &call.written.as_ref()?.0;
        match written.timestamp_us.cmp(&own.timestamp_us) {
            Ordering::Less => Some(Incident::OlderTimestamp),
            Ordering::Equal if !own.holds_of(written) && own.value != written.value => {
                Some(Incident::LostTie)
            }
            Ordering::Equal | Ordering::Greater => None,
        }
    }
}

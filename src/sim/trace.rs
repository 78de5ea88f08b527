//! The trace: a run's events in order, each with its cause. Provenance, the space-time diagram, exports and
//! the log all read it. A run's fingerprint is a hash of the trace's text.

mod routing;

use super::command::{Command, List};
use super::flight::{Flight, Handling, Loss};
use super::job::{Job, JobStep};
pub use super::summary::{Summary, fingerprint};
use super::traffic::Watch;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Message, Outcome, Part};
use crate::dynamo::node::{Effects, Timer};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::time::SimTime;
use std::fmt;
use std::rc::Rc;

/// A connection attempt that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connection {
    pub from: Endpoint,
    pub to: NodeId,
    /// The operation that needed the connection.
    pub op: OpId,
    /// When the attempt times out.
    pub until: SimTime,
}

/// What happened in an event. New features add variants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceKind {
    Commanded(Rc<Command>),
    /// A client started a request through this node.
    Invoked(Rc<ClientRequest>, NodeId),
    Sent(Rc<Flight>),
    Delivered(Rc<Flight>),
    Lost(Rc<Flight>, Loss),
    /// A command held, released, duplicated or delayed a message. Carries the updated message.
    Handled(Rc<Flight>, Handling),
    Fired(NodeId, Timer),
    /// A node reported an action or a decision.
    Noted(NodeId, Note),
    /// A client received a reply. The flag is false if it had stopped waiting.
    Answered(ClientId, Rc<ClientReply>, bool),
    /// A client retried on another node after a time-out or a failed connection.
    AsksAnother(Rc<ClientRequest>, NodeId),
    /// A client or node started a connection attempt that will fail.
    Connects(Connection),
    /// A connection attempt timed out. Nothing was sent.
    NoConnection(Connection),
    /// A client stopped waiting. The outcome is unknown, or unavailable if nothing was sent.
    GaveUp(ClientId, OpId, Outcome),
    /// A job entered a node's queue, left it, or found no room.
    Job(Job, JobStep),
}

/// One thing that happened in a run, with its time and cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceEvent {
    /// The sequence number, starting at 0. It equals the event's index until the trace is thinned
    /// or the run has traffic.
    pub number: u32,
    pub at: SimTime,
    /// The triggering event. See [`Self::further_causes`] for secondary causes.
    pub cause: Option<u32>,
    pub kind: TraceKind,
}

/// Estimated size of an event, including its message, request or note.
const EVENT_BYTES: u64 = 256;
/// Estimated size of one sibling or clock entry.
const PART_BYTES: u64 = 64;
/// Estimated size of one copy on a restored disk, in units of `PART_BYTES`.
const COPY_PARTS: usize = 16;

impl TraceEvent {
    /// Returns the event's message, if it has one.
    pub fn flight(&self) -> Option<&Rc<Flight>> {
        match &self.kind {
            TraceKind::Sent(flight)
            | TraceKind::Delivered(flight)
            | TraceKind::Lost(flight, _)
            | TraceKind::Handled(flight, _) => Some(flight),
            _ => None,
        }
    }

    /// Estimates the memory this event adds to the run.
    pub fn bytes(&self) -> u64 {
        let record = match &self.kind {
            TraceKind::Noted(_, Note::Stored { record, .. }) => Some(record),
            TraceKind::Answered(_, reply, _) => reply.record.as_ref(),
            _ => None,
        };
        let beats = match &self.kind {
            TraceKind::Sent(flight) => match &flight.envelope.message {
                Message::Gossip(news) => news.beats(),
                _ => 0,
            },
            _ => 0,
        };
        // Sixteen write IDs count as one part.
        let parts = record.map_or(0, |record| {
            let taken = record.taken_count().div_ceil(16);
            record.siblings.len()
                + record.clock.entries().len()
                + taken
                + record.crdt.as_ref().map_or(0, |it| it.size())
        });
        let copies = match &self.kind {
            TraceKind::Commanded(command) => match command.as_ref() {
                Command::Restore(restoration) => restoration.copies(),
                _ => 0,
            },
            _ => 0,
        };
        // Four heartbeats count as one part.
        let parts = parts + beats / 4 + copies * COPY_PARTS;
        EVENT_BYTES + parts as u64 * PART_BYTES
    }
}

/// A run's event list. Old events that changed nothing are thinned out ([`super::thin`]).
#[derive(Debug, Default)]
pub struct Trace {
    pub(super) events: Vec<TraceEvent>,
    pub(super) summary: Summary,
    muted: bool,
    /// Picks the traffic's events to record. Without it, none are.
    watch: Option<Watch>,
    pub(super) effects: Effects,
}

impl Trace {
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a trace that discards its events, so that a replay doesn't record them twice.
    pub fn muted() -> Self {
        Self { muted: true, ..Self::default() }
    }

    /// Creates a trace from existing events. Only the part covered by `summary` may have gaps.
    pub fn from_events(events: Vec<TraceEvent>, summary: Summary) -> Self {
        Self { events, summary, ..Self::default() }
    }

    /// Returns the events that haven't been thinned out.
    pub fn events(&self) -> &[TraceEvent] {
        &self.events
    }

    pub(crate) fn watching(self, watch: Option<Watch>) -> Self {
        Self { watch, ..self }
    }

    /// Drops the events so far, for a caller that has read them.
    pub(crate) fn clear(&mut self) {
        self.events.clear();
    }

    pub(super) fn watch(&self) -> Option<&Watch> {
        self.watch.as_ref()
    }

    pub(super) fn push_traffic(&mut self, event: TraceEvent) {
        if self.watch.as_mut().is_some_and(|watch| watch.takes(&event, &self.events)) {
            self.events.push(event);
        }
    }

    #[inline]
    pub(super) fn push(&mut self, event: TraceEvent) {
        if !self.muted {
            self.events.push(event);
        }
    }
}

/// Returns the event with this number, unless it was thinned out.
pub fn find(events: &[TraceEvent], number: u32) -> Option<&TraceEvent> {
    match events.get(number as usize) {
        Some(event) if event.number == number => Some(event),
        _ => {
            let place = events.binary_search_by_key(&number, |event| event.number).ok()?;
            events.get(place)
        }
    }
}

/// Returns the index of the first event numbered `number` or higher.
pub fn place(events: &[TraceEvent], number: u32) -> usize {
    match events.get(number as usize) {
        Some(event) if event.number == number => number as usize,
        _ => events.partition_point(|event| event.number < number),
    }
}

impl fmt::Display for TraceEvent {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} ", self.at.as_us())?;
        match self.cause {
            Some(cause) => write!(formatter, "<{cause} ")?,
            None => formatter.write_str("- ")?,
        }
        self.kind.fmt(formatter)
    }
}

impl fmt::Display for TraceKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Commanded(command) => write!(formatter, "command {command}"),
            Self::Invoked(request, node) => {
                write!(formatter, "invoke {} {} via {node}", request.op, request.key.id)
            }
            Self::Sent(flight) => {
                let Flight { id, envelope, ends_at, .. } = flight.as_ref();
                let kind = envelope.message.kind().name();
                write!(formatter, "send m{} {} {} {kind}", id.0, envelope.from, envelope.to)?;
                write_end(formatter, *ends_at)?;
                envelope.message.record().map_or(Ok(()), |record| write!(formatter, " {record}"))
            }
            Self::Delivered(flight) => write!(formatter, "deliver m{}", flight.id.0),
            Self::Lost(flight, loss) => write!(formatter, "lose m{} {loss}", flight.id.0),
            Self::Handled(flight, handling) => {
                write!(formatter, "{handling} m{}", flight.id.0)?;
                write_end(formatter, flight.ends_at)
            }
            Self::Job(job, step) => write!(formatter, "{} {job}", <&str>::from(step)),
            Self::Fired(node, timer) => write!(formatter, "fire {node} {timer}"),
            Self::Noted(node, note) => write_note(formatter, *node, note),
            Self::Answered(client, reply, awaited) => {
                write!(formatter, "answer {client} {} {} {awaited}", reply.op, name(reply.outcome))
            }
            Self::AsksAnother(request, node) => {
                write!(formatter, "ask {} {} via {node}", request.op, request.attempt)
            }
            Self::Connects(Connection { from, to, op, until }) => {
                write!(formatter, "connect {from} {to} for {op} until {}", until.as_us())
            }
            Self::NoConnection(Connection { from, to, op, .. }) => {
                write!(formatter, "no connection {from} {to} for {op}")
            }
            Self::GaveUp(client, op, Outcome::Unknown) => {
                write!(formatter, "give up {client} {op}")
            }
            Self::GaveUp(client, op, outcome) => {
                write!(formatter, "give up {client} {op} {}", name(*outcome))
            }
        }
    }
}

fn write_end(formatter: &mut fmt::Formatter<'_>, ends_at: Option<SimTime>) -> fmt::Result {
    match ends_at {
        Some(at) => write!(formatter, " until {}", at.as_us()),
        None => formatter.write_str(" held"),
    }
}

fn write_replicas(formatter: &mut fmt::Formatter<'_>, replicas: &[Replica]) -> fmt::Result {
    for replica in replicas {
        write!(formatter, " {}/{}", replica.holder, replica.primary)?;
    }
    Ok(())
}

fn write_note(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Coordinates { .. }
        | Note::Forwards { .. }
        | Note::Relays { .. }
        | Note::Unheard { .. }
        | Note::GoesOn { .. }
        | Note::AsksStandIn { .. } => routing::write_routing(formatter, node, note),
        Note::Answered { .. }
        | Note::HeardDigest { .. }
        | Note::DigestsDiffer { .. }
        | Note::Refused { .. }
        | Note::Silent { .. }
        | Note::WaitsNoMore { .. }
        | Note::Repairs { .. }
        | Note::Mended { .. } => write_answer(formatter, node, note),
        Note::QuorumMet { op, filled } => write!(formatter, "{node} met {op} with {filled}"),
        Note::QuorumFailed { op, outcome, filled, needed, shortfall } => {
            write!(formatter, "{node} failed {op} {filled}/{needed} {}", name(*outcome))?;
            write_shortfall(formatter, *shortfall)
        }
        Note::NoTerm { op } => write!(formatter, "{node} has no term for {op}"),
        Note::Stored { key, replica, record, .. } => {
            write!(formatter, "{node} stores {key} for {}: {record}", replica.primary)
        }
        Note::HasRead { .. }
        | Note::HasReadBack { .. }
        | Note::Reaps { .. }
        | Note::Reaped { .. }
        | Note::Expired { .. }
        | Note::Purged { .. } => write_delete(formatter, node, note),
        Note::HintDelivered { .. } | Note::Hint { .. } => write_hint(formatter, node, note),
        Note::Leads { .. }
        | Note::StepsDown { .. }
        | Note::DiscardsLog { .. }
        | Note::Follows { .. }
        | Note::Detaches { .. }
        | Note::SemiSync { .. }
        | Note::SettlesFor { .. }
        | Note::TakesOver { .. }
        | Note::LeadsKey { .. }
        | Note::Deposed { .. }
        | Note::BeginsAnew { .. }
        | Note::Withholds { .. }
        | Note::Shows { .. }
        | Note::Defers { .. }
        | Note::Ignores { .. } => write_leadership(formatter, node, note),
        Note::Compares(_)
        | Note::HashesDiffer { .. }
        | Note::KeysDiffer { .. }
        | Note::StreamsLeaves { .. }
        | Note::ExchangeDone { .. }
        | Note::ExchangeGivenUp(_) => write_exchange(formatter, node, note),
        Note::Moved { .. }
        | Note::MovesDone(_)
        | Note::Forgot { .. }
        | Note::KeepsLeftover { .. }
        | Note::ServesLeftover { .. }
        | Note::DropsJoiner(_)
        | Note::ChangeWaits(_)
        | Note::RingChanged { .. }
        | Note::LearnsRing { .. } => write_members(formatter, node, note),
        Note::Suspects(peer) => write!(formatter, "{node} suspects {peer}"),
        Note::Applied(it) => write!(formatter, "{node} applies {}: {}", it.op, it.after),
        Note::NoItem { op } => write!(formatter, "{node} has no item for {op}"),
        Note::Trusts(peer) => write!(formatter, "{node} trusts {peer}"),
        Note::Decides(op, decision) => write!(formatter, "{node} decides {op}: {decision}"),
    }
}

fn write_hint(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::HintDelivered { key, replica } => {
            write!(formatter, "{node} delivered {key} to {}", replica.primary)
        }
        Note::Hint { key, target, fate, .. } => {
            write!(formatter, "{node} hint {key} for {target} {fate}")
        }
        _ => Ok(()),
    }
}

/// Returns the verb that the trace prints for this request phase.
const fn coordinates(part: Part) -> &'static str {
    match part {
        Part::Request | Part::Writes => "coordinates",
        Part::ReadsFirst => "reads before",
        Part::ReadsBack => "reads back",
    }
}

/// Writes why a quorum failed, unless it simply had too few answers.
fn write_shortfall(formatter: &mut fmt::Formatter<'_>, shortfall: Shortfall) -> fmt::Result {
    match shortfall {
        Shortfall::Answers | Shortfall::Majority => Ok(()),
        Shortfall::Primaries { filled, needed } => {
            write!(formatter, " primaries {filled}/{needed}")
        }
        Shortfall::DataCenter { center, filled, needed } => {
            write!(formatter, " center {center} {filled}/{needed}")
        }
        Shortfall::Siblings { most } => write!(formatter, " over {most} siblings"),
        Shortfall::MoreThanN { n, asked } => write!(formatter, " {asked} of n={n}"),
    }
}

fn write_delete(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::HasRead { op, record } => {
            write!(formatter, "{node} has read before {op}:")?;
            record.as_ref().map_or(Ok(()), |record| write!(formatter, " {record}"))
        }
        Note::HasReadBack { op, is_everywhere } => {
            write!(formatter, "{node} has read back {op}, everywhere: {is_everywhere}")
        }
        Note::Reaps { op, key } => write!(formatter, "{node} reaps {key} after {op}"),
        Note::Reaped { key, replica } => {
            write!(formatter, "{node} reaped {key} of {}", replica.primary)
        }
        Note::Expired { key, record, .. } => {
            write!(formatter, "{node} sees {key} expire: {record}")
        }
        Note::Purged { key } => write!(formatter, "{node} purges {key}"),
        _ => Ok(()),
    }
}

fn write_members(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Moved { key, to } => write!(formatter, "{node} moved {key} to {to}"),
        Note::MovesDone(version) => write!(formatter, "{node} is done with {}", version.0),
        Note::Forgot { key, replica } => {
            write!(formatter, "{node} forgot {key} of {}", replica.primary)
        }
        Note::KeepsLeftover { key } => write!(formatter, "{node} keeps leftover {key}"),
        Note::ServesLeftover { key } => write!(formatter, "{node} serves leftover {key}"),
        Note::DropsJoiner(joiner) => write!(formatter, "{node} drops joiner {joiner}"),
        Note::ChangeWaits(nodes) => write!(formatter, "{node} waits for {}", List(nodes)),
        Note::RingChanged { version, .. } => write!(formatter, "{node} makes ring {}", version.0),
        Note::LearnsRing { version, .. } => write!(formatter, "{node} learns ring {}", version.0),
        _ => Ok(()),
    }
}

fn write_answer(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Answered { op, replica, .. } => {
            write!(formatter, "{node} hears {}/{} of {op}", replica.holder, replica.primary)
        }
        Note::HeardDigest { op, replica, .. } => {
            let (holder, primary) = (replica.holder, replica.primary);
            write!(formatter, "{node} hears a digest of {holder}/{primary} of {op}")
        }
        Note::DigestsDiffer { op } => write!(formatter, "{node} reads {op} again"),
        Note::Refused { op, replica } => {
            write!(formatter, "{node} is refused {op} by {}/{}", replica.holder, replica.primary)
        }
        Note::Silent { op, replica } => {
            write!(formatter, "{node} misses {}/{} of {op}", replica.holder, replica.primary)
        }
        Note::WaitsNoMore { op, replicas } => {
            write!(formatter, "{node} waits no more for {op}:")?;
            write_replicas(formatter, replicas)
        }
        Note::Repairs { op, replicas, .. } => {
            write!(formatter, "{node} repairs after {op}:")?;
            write_replicas(formatter, replicas)
        }
        Note::Mended { op, replica, filled } => {
            write!(
                formatter,
                "{node} mended {}/{} for {op}: {filled}",
                replica.holder, replica.primary
            )
        }
        _ => Ok(()),
    }
}

fn write_exchange(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Compares(peer) => write!(formatter, "{node} compares with {peer}"),
        Note::HashesDiffer { peer, level, index } => {
            write!(formatter, "{node} differs from {peer} at {level}.{index}")
        }
        Note::KeysDiffer { peer, keys } => {
            write!(formatter, "{node} differs from {peer} in {}", keys.len())
        }
        Note::ExchangeDone { peer, keys } => {
            write!(formatter, "{node} has mended {keys} with {peer}")
        }
        Note::StreamsLeaves { peer, keys } => write!(formatter, "{node} adds {keys} for {peer}"),
        Note::ExchangeGivenUp(peer) => write!(formatter, "{node} gives up {peer}"),
        _ => Ok(()),
    }
}

fn write_leadership(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Leads { term } => write!(formatter, "{node} leads in term {term}"),
        Note::StepsDown { leader } => write!(formatter, "{node} steps down for {leader}"),
        Note::DiscardsLog { leader, dropped } => {
            write!(formatter, "{node} discards {dropped} for {leader}")
        }
        Note::Follows { leader, dropped } => {
            write!(formatter, "{node} follows {leader} without {dropped}")
        }
        Note::Detaches { leader, writes } => {
            write!(formatter, "{node} keeps {writes} that {leader} lacks")
        }
        Note::SemiSync { is_on: true } => write!(formatter, "{node} waits for followers again"),
        Note::SemiSync { is_on: false } => write!(formatter, "{node} waits for no follower"),
        Note::SettlesFor { op, needed } => write!(formatter, "{node} settles {op} for {needed}"),
        Note::Defers { key, missing, .. } => write!(formatter, "{node} defers {key} for {missing}"),
        Note::Ignores { key, from } => write!(formatter, "{node} ignores {key} of {from}"),
        Note::TakesOver { key, term } => write!(formatter, "{node} takes over {key} in {term}"),
        Note::LeadsKey { key, term } => write!(formatter, "{node} leads {key} in {term}"),
        Note::Deposed { key, term } => write!(formatter, "{node} is deposed of {key} by {term}"),
        Note::BeginsAnew { key } => write!(formatter, "{node} begins {key} anew"),
        Note::Withholds { op, key } => write!(formatter, "{node} withholds {key} from {op}"),
        Note::Shows { op, key } => write!(formatter, "{node} shows {key} of {op}"),
        _ => Ok(()),
    }
}

/// Returns the outcome's name in scenarios and exports.
pub const fn name(outcome: Outcome) -> &'static str {
    crate::dynamo::message::RequestOutcome::of(outcome).name()
}

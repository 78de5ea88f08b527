//! What a trace event is about. That decides whether it belongs to the traffic or to the run's trace.

use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Message;
use crate::dynamo::node::Timer;
use crate::dynamo::note::Note;
use crate::sim::trace::TraceKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) enum Subject {
    Request(OpId),
    /// Work on a key outside any request, such as a handoff.
    Key(KeyId),
    /// An event about a node's opinion of a peer. It counts as background traffic if the event that caused it does.
    Belief,
    Cluster,
}

impl Subject {
    pub fn of(kind: &TraceKind) -> Self {
        match kind {
            TraceKind::Sent(flight)
            | TraceKind::Delivered(flight)
            | TraceKind::Lost(flight, _)
            | TraceKind::Handled(flight, _) => Self::of_message(&flight.envelope.message),
            TraceKind::Job(job, _) => {
                job.op().map(Self::Request).or(job.key().map(Self::Key)).unwrap_or(Self::Cluster)
            }
            TraceKind::Noted(_, note) => Self::of_note(note),
            TraceKind::Invoked(request, _) | TraceKind::AsksAnother(request, _) => {
                Self::Request(request.op)
            }
            TraceKind::Answered(_, reply, _) => Self::Request(reply.op),
            TraceKind::Connects(link) | TraceKind::NoConnection(link) => Self::Request(link.op),
            TraceKind::GaveUp(_, op, _)
            | TraceKind::Fired(_, Timer::Replicas(op) | Timer::Request(op) | Timer::Forward(op)) => {
                Self::Request(*op)
            }
            TraceKind::Fired(_, Timer::Term(key) | Timer::Reap(key)) => Self::Key(*key),
            TraceKind::Fired(..) | TraceKind::Commanded(_) | TraceKind::Waited(_) => Self::Cluster,
        }
    }

    pub fn of_message(message: &Message) -> Self {
        match message.op() {
            Some(op) => Self::Request(op),
            None => message.key().map_or(Self::Cluster, |key| Self::Key(key.id)),
        }
    }

    fn of_note(note: &Note) -> Self {
        match *note {
            Note::Coordinates { ref request, .. } => Self::Request(request.op),
            Note::Applied(ref applied) => Self::Request(applied.op),
            Note::Forwards { op, .. }
            | Note::Relays { op, .. }
            | Note::Unheard { op, .. }
            | Note::AsksStandIn { op, .. }
            | Note::GoesOn { op, .. }
            | Note::Answered { op, .. }
            | Note::HeardDigest { op, .. }
            | Note::DigestsDiffer { op }
            | Note::Refused { op, .. }
            | Note::Silent { op, .. }
            | Note::WaitsNoMore { op, .. }
            | Note::QuorumMet { op, .. }
            | Note::QuorumFailed { op, .. }
            | Note::NoTerm { op }
            | Note::NoItem { op }
            | Note::Decides(op, _)
            | Note::Repairs { op, .. }
            | Note::Mended { op, .. }
            | Note::HasRead { op, .. }
            | Note::HasReadBack { op, .. }
            | Note::Reaps { op, .. }
            | Note::SettlesFor { op, .. }
            | Note::Withholds { op, .. }
            | Note::Shows { op, .. } => Self::Request(op),
            Note::Stored { op, key, .. }
            | Note::Hint { op, key, .. }
            | Note::Defers { op, key, .. } => op.map_or(Self::Key(key), Self::Request),
            Note::Reaped { key, .. }
            | Note::Expired { key, .. }
            | Note::Purged { key }
            | Note::HintDelivered { key, .. }
            | Note::TakesOver { key, .. }
            | Note::LeadsKey { key, .. }
            | Note::Deposed { key, .. }
            | Note::BeginsAnew { key }
            | Note::Ignores { key, .. }
            | Note::Moved { key, .. }
            | Note::KeepsLeftover { key }
            | Note::ServesLeftover { key }
            | Note::Forgot { key, .. } => Self::Key(key),
            Note::Suspects(_) | Note::Trusts { .. } => Self::Belief,
            Note::Leads { .. }
            | Note::StepsDown { .. }
            | Note::DiscardsLog { .. }
            | Note::Detaches { .. }
            | Note::SemiSync { .. }
            | Note::Follows { .. }
            | Note::Compares(_)
            | Note::HashesDiffer { .. }
            | Note::KeysDiffer { .. }
            | Note::ExchangeDone { .. }
            | Note::ExchangeGivenUp(_)
            | Note::MovesDone(_)
            | Note::StreamsLeaves { .. }
            | Note::DropsJoiner(_)
            | Note::ChangeWaits(_)
            | Note::RingChanged { .. }
            | Note::LearnsRing { .. } => Self::Cluster,
        }
    }
}

//! The jobs of a node that has a capacity. It serves one at a time, in arrival order, and a job takes effect
//! when its time is up.

use super::flight::Flight;
use crate::dynamo::capacity::{JobKind, queue_limit};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::{Message, MessageKind};
use crate::dynamo::node::OwnWrite;
use crate::time::{SimDuration, SimTime};
use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

/// One read or write of storage, queued or being served at a node with a capacity (a limit on jobs a second).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub(crate) node: NodeId,
    pub(crate) work: Work,
    pub(crate) kind: JobKind,
    pub(crate) arrived: SimTime,
    /// How many jobs were waiting when this one arrived, not counting the job being served.
    pub(crate) waiting: u32,
    /// The trace event at which the job arrived at its node.
    pub(crate) event: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    Message(Rc<Flight>),
    Own(Rc<OwnWrite>),
}

/// What happened to a job in a node's queue. When a job leaves the queue, its message, if it has one, is delivered or lost
/// in the next trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum JobStep {
    Queued,
    /// The job was dropped because its node's queue was full.
    Dropped,
    Served,
    /// The job was lost because its node crashed.
    Wiped,
}

impl Job {
    pub(crate) fn flight(&self) -> Option<&Rc<Flight>> {
        if let Work::Message(flight) = &self.work { Some(flight) } else { None }
    }

    pub(crate) fn op(&self) -> Option<OpId> {
        match &self.work {
            Work::Message(flight) => flight.envelope.message.op(),
            Work::Own(write) => Some(write.request.op),
        }
    }

    pub(crate) fn key(&self) -> Option<KeyId> {
        match &self.work {
            Work::Message(flight) => flight.envelope.message.key().map(|key| key.id),
            Work::Own(write) => Some(write.request.key.id),
        }
    }

    /// Returns the kind of the message that brought this job, or `Put` for a node's own write, which has no message.
    pub(crate) fn message_kind(&self) -> MessageKind {
        self.flight().map_or(MessageKind::Put, |flight| flight.envelope.message.kind())
    }
}

impl fmt::Display for Job {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.work {
            Work::Message(flight) => write!(formatter, "m{}", flight.id.0)?,
            Work::Own(write) => write!(formatter, "store {}", write.request.op)?,
        }
        write!(formatter, " at {} behind {}", self.node, self.waiting)
    }
}

/// A node's jobs. The first is being served.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct JobQueue {
    jobs: VecDeque<Job>,
    /// When the first job ends, or would have ended if the node hadn't been paused.
    pub(super) ends_at: SimTime,
    /// The time lost by rounding earlier jobs' durations down, which carries over to the next job. The value is that time
    /// in microseconds, multiplied by the node's capacity.
    remainder: u32,
}

impl JobQueue {
    pub(crate) fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Job> {
        self.jobs.iter()
    }

    /// Counts the jobs behind the one being served.
    pub(crate) fn waiting(&self) -> usize {
        self.jobs.len().saturating_sub(1)
    }

    pub(super) fn serving(&self) -> Option<&Job> {
        self.jobs.front()
    }

    /// Returns the kind of job that a message becomes in this queue, if any. When a follower is rebuilt, the leader's data
    /// must wait behind the queued log entries. If those entries ran later, they would bring back writes that the leader
    /// has lost.
    pub(super) fn kind_of(&self, message: &Message) -> Option<JobKind> {
        match message {
            Message::LeaderAnnounce { asked: Some(_), .. } => {
                self.jobs.iter().any(|job| job.kind != JobKind::Read).then_some(JobKind::Write)
            }
            _ => JobKind::of(message),
        }
    }

    pub(super) fn has_room(&self, kind: JobKind, capacity: Option<u32>) -> bool {
        let weight = if kind == JobKind::Handoff { 2 } else { 1 };
        capacity.is_none_or(|per_second| weight * self.waiting() < queue_limit(per_second))
    }

    pub(super) fn push(&mut self, job: Job) {
        self.jobs.push_back(job);
    }

    pub(super) fn pop(&mut self) -> Option<Job> {
        self.jobs.pop_front()
    }

    /// Returns how long the next job takes. Durations differ by up to a microsecond, so that despite rounding the node
    /// serves exactly `capacity` jobs a second.
    pub(super) fn next_length(&mut self, capacity: Option<u32>) -> SimDuration {
        let Some(per_second) = capacity else { return SimDuration::ZERO };
        let due = 1_000_000 + self.remainder % per_second;
        self.remainder = due % per_second;
        SimDuration::from_us((due / per_second).into())
    }
}

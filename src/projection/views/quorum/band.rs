//! Which nodes counted for a request, as its coordinator reported them up to the cursor.

use super::super::ViewMoment;
use crate::depiction::Omit;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Level;
use crate::dynamo::quorum::level::{Required, Shortfall};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::projection::request::{QuorumProgress, RequestView};
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, find};
use crate::text::page::quorum::Progress;

/// The quorums of the write and of the read that the Quorum view shows.
pub(super) struct Bands<'a> {
    pub write: Option<Band<'a>>,
    pub read: Option<Band<'a>>,
}

/// One request's quorum, as the Quorum view draws it.
pub(super) struct Band<'a> {
    /// The request's record. It covers the whole branch, including what happens after the cursor.
    pub record: &'a OpRecord,
    /// The nodes whose answers counted toward the request's quorum, in order of arrival. Answers after the coordinator's
    /// decision are left out.
    pub members: Vec<Member<'a>>,
    /// The request's progress toward its quorum, as drawn in the row of slots for answers.
    pub quorum: QuorumProgress,
    /// The request's W or R.
    pub level: u8,
    /// How many answers the request needs. This can differ from its R or W during a membership change, or once a leader
    /// stops waiting for followers.
    pub needed: u8,
    /// Whether it is a write at level ANY.
    pub accepts_hint: bool,
    pub progress: Progress,
    /// The request's consistency level, if there are several data centers.
    pub counting: Option<Counting>,
    /// How the request ended for its client: the trace event and the outcome.
    pub ended: Option<(u32, Outcome)>,
}

pub(super) struct Member<'a> {
    pub replica: Replica,
    /// The trace event at which the coordinator got the answer.
    pub event: u32,
    pub answer: ReplyContent<'a>,
}

#[derive(Clone, Copy)]
pub(super) enum ReplyContent<'a> {
    /// The copy with which a node answered a read. `None` if the node has no copy, or if the request is a write.
    Copy(Option<&'a Record>),
    Digest,
}

/// One coordinator's work on a request. A retry starts another.
struct Attempt<'a> {
    node: NodeId,
    members: Vec<Member<'a>>,
    needed: u8,
    progress: Progress,
}

/// Returns the name of the client that will next read the selected key in this lesson step. If `is_read` is false, returns
/// the next writer instead.
pub(super) fn upcoming(moment: ViewMoment<'_>, is_read: bool) -> Option<&str> {
    let mut requests = moment.extras.focus.upcoming_requests();
    let next =
        requests.find(|it| it.key == moment.selection.key && it.operation.is_read() == is_read)?;
    Some(moment.history.world().names().client(next.client))
}

impl<'a> Bands<'a> {
    /// Picks the key's last write and last read, or the inspected request and its counterpart. A stale read's
    /// counterpart is the write that it missed.
    pub fn of(moment: ViewMoment<'a>) -> Self {
        let ViewMoment { index, history, selection, key, .. } = moment;
        let now = history.world().trace_length();
        let begun = || index.ledger.iter().filter(|it| it.key == key.id && it.invoked_event < now);
        let reads = || begun().filter(|it| it.kind == OpKind::Get && !index.is_transaction(it.op));
        // A delete that found nothing wrote nothing, but that's unknown until it ends.
        let is_open = |it: &OpRecord| it.completed_event.is_none_or(|event| event >= now);
        // A write that was refused in an earlier step of a lesson explains no copy.
        let is_moot = |it: &OpRecord| {
            moment.extras.focus.is_earlier(it.op) && it.outcome == Some(Outcome::Unavailable)
        };
        let wrote = |it: &OpRecord| it.is_write() && !it.has_failed_condition() && !is_moot(it);
        let writes = || begun().filter(|it| it.kind != OpKind::Get && (wrote(it) || is_open(it)));
        let chosen = selection.request.and_then(|op| begun().find(|it| it.op == OpId(op)));
        let missed_by = |read: &OpRecord| {
            let stale = index.stale.get(&read.op).filter(|stale| stale.event < now)?;
            index.ledger.get(stale.missed.write)
        };
        let (write, read) = match chosen {
            Some(read) if read.kind == OpKind::Get => {
                let end = read.completed_event.unwrap_or(now);
                let before = || writes().rfind(|write| write.invoked_event < end);
                (missed_by(read).or_else(before).or_else(|| writes().next()), Some(read))
            }
            Some(write) if wrote(write) => {
                let after = reads().find(|read| read.invoked_event > write.invoked_event);
                (Some(write), after.or_else(|| reads().next_back()))
            }
            _ => {
                let (write, read) = (writes().next_back(), reads().next_back());
                let is_last = |read: &&OpRecord| write.is_none_or(|it| it.op < read.op);
                (read.filter(is_last).and_then(missed_by).or(write), read)
            }
        };
        // A lesson's step replaces the requests of the steps before it.
        let is_earlier = |it: &OpRecord| chosen.is_none() && moment.extras.focus.is_earlier(it.op);
        let is_replaced = |is_read| moment.extras.focus.replaces_earlier(&selection.key, is_read);
        let write = write.filter(|it| !(is_earlier(it) && is_replaced(false)));
        let has_moved_on = is_replaced(true) || write.is_some_and(|it| !is_earlier(it));
        let read = read.filter(|it| !(is_earlier(it) && has_moved_on));
        let band = |record| Band::of(moment, record);
        let bands = Self { write: write.and_then(band), read: read.and_then(band) };
        let is_beside_the_point =
            moment.omitted.has(Omit::EarlierRequests) && chosen.is_none() && bands.is_read_first();
        Self { read: bands.read.filter(|_| !is_beside_the_point), write: bands.write }
    }

    pub fn both(&self) -> impl Iterator<Item = &Band<'a>> {
        self.write.iter().chain(&self.read)
    }

    /// Returns true if the read was over before the write began, so their overlap means nothing.
    pub fn is_read_first(&self) -> bool {
        let ended = self.read.as_ref().and_then(|read| read.ended);
        ended.zip(self.write.as_ref()).is_some_and(|((end, _), it)| end < it.record.invoked_event)
    }

    /// Returns the nodes that counted toward both the read's quorum and the write's.
    pub fn shared(&self) -> impl Iterator<Item = &Member<'a>> {
        let members = self.read.iter().flat_map(|read| &read.members);
        members.filter(|it| self.write.as_ref().is_some_and(|write| write.has(it.replica.holder)))
    }
}

impl<'a> Band<'a> {
    fn of(moment: ViewMoment<'a>, record: &'a OpRecord) -> Option<Self> {
        let (world, trace) = (moment.history.world(), moment.history.trace());
        let operation = moment.index.operations.get(&record.op)?;
        let mut request = &operation.request;
        let mut attempts = Vec::new();
        for event in operation.events.iter().filter_map(|event| find(trace, *event)) {
            let TraceKind::Noted(node, note) = &event.kind else { continue };
            if let Note::Coordinates { request: accepted, .. } = note {
                request = accepted;
            }
            take(&mut attempts, (*node, event.number), note);
        }
        let quorum = request.counts_by(&world.cluster().policy);
        let level = match record.kind {
            OpKind::Get => Required::of_read(request.needed, quorum).answers,
            _ => Required::of_write(request.needed, quorum).answers,
        };
        let accepts_hint =
            record.kind != OpKind::Get && request.level(&world.cluster().policy) == Level::Any;
        let met = attempts.iter().position(|attempt| attempt.progress == Progress::Met);
        attempts.truncate(met.map_or(attempts.len(), |at| at + 1));
        let Attempt { members, needed, progress, .. } =
            attempts.pop().unwrap_or_else(|| Attempt::new(NodeId::default(), level));
        let ended = record.completed_event.zip(record.outcome);
        let ended = ended.filter(|(event, _)| *event < world.trace_length());
        let progress = match (progress, ended) {
            (Progress::Waiting, Some((_, Outcome::Unknown))) => Progress::TimedOut,
            (Progress::Waiting, Some(_)) if record.is_unsent() => Progress::Unsent,
            (Progress::Waiting, Some((_, Outcome::Unavailable | Outcome::NotLeader))) => {
                Progress::Refused(None)
            }
            _ => progress,
        };
        // A node refuses a request before any coordinator has reported its counts.
        let is_refused =
            matches!(progress, Progress::Refused(Some(why)) if why != Shortfall::Majority);
        let level = if is_refused { needed } else { level };
        let (centers, client) = (world.several_centers(), Endpoint::Client(record.client));
        let counting =
            operation.counting.or(Counting::of(centers, request, &world.cluster().policy, client));
        let quorum =
            RequestView::of(moment.index, trace, Some(record.op.0))?.quorum(moment.index, world);
        Some(Self {
            accepts_hint,
            record,
            members,
            quorum,
            level,
            needed,
            progress,
            counting,
            ended,
        })
    }

    pub fn member(&self, node: NodeId) -> Option<&Member<'a>> {
        self.members.iter().find(|member| member.replica.holder == node)
    }

    pub fn has(&self, node: NodeId) -> bool {
        self.member(node).is_some()
    }
}

fn take<'a>(attempts: &mut Vec<Attempt<'a>>, (node, event): (NodeId, u32), note: &'a Note) {
    let last = attempts.iter_mut().rfind(|attempt| attempt.node == node);
    match (note, last.filter(|attempt| attempt.progress == Progress::Waiting)) {
        // A delete's own reads don't count toward W.
        (Note::Coordinates { part, .. } | Note::Answered { part, .. }, _)
            if part.is_read_of_delete() => {}
        // Neither does the read of a put whose condition failed.
        (Note::Coordinates { request, writes: None, .. }, _) if request.condition().is_some() => {}
        (Note::Coordinates { needed, .. }, _) => attempts.push(Attempt::new(node, *needed)),
        (_, Some(open)) => open.take(event, note),
        (Note::QuorumFailed { needed, .. }, None) => {
            let mut refused = Attempt::new(node, *needed);
            refused.take(event, note);
            attempts.push(refused);
        }
        _ => {}
    }
}

impl<'a> Attempt<'a> {
    const fn new(node: NodeId, needed: u8) -> Self {
        Self { node, members: Vec::new(), needed, progress: Progress::Waiting }
    }

    fn take(&mut self, event: u32, note: &'a Note) {
        match note {
            Note::Answered { replica, record, counts: true, .. } => {
                let answer = ReplyContent::Copy(record.as_deref());
                self.members.push(Member { replica: *replica, event, answer });
            }
            Note::HeardDigest { replica, counts: true, .. } => {
                self.members.push(Member {
                    replica: *replica,
                    event,
                    answer: ReplyContent::Digest,
                });
            }
            Note::DigestsDiffer { .. } => self.members.clear(),
            Note::GoesOn { kept, needed, .. } => {
                self.members.retain(|member| kept.contains(&member.replica));
                self.needed = *needed;
            }
            Note::SettlesFor { needed, .. } => self.needed = *needed,
            Note::QuorumMet { .. } => self.progress = Progress::Met,
            Note::QuorumFailed { outcome: Outcome::Unknown, .. } | Note::NoTerm { .. } => {
                self.progress = Progress::TimedOut;
            }
            Note::QuorumFailed { outcome, shortfall, .. } => {
                let reason = (*outcome == Outcome::Unavailable).then_some(*shortfall);
                self.progress = Progress::Refused(reason);
            }
            _ => {}
        }
    }
}

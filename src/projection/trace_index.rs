//! What the trace says, digested once: it grows as the trace of its branch grows, and is cut at
//! the cursor when it is read. So a step costs what the step brought, never the whole run.

mod activity;
mod answers;
mod deletes;
mod exchanges;
mod faults;
mod lines;
mod members;
mod notes;
mod operations;
mod path;
mod pins;
mod stale;
mod tracks;
mod versions;

pub use activity::Activity;
pub use operations::RequestRecord;
pub use stale::Stale;
pub use tracks::{End, Track};
pub use versions::WrittenVersion;

use crate::dynamo::clock::Dot;
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::policy::Policy;
use crate::dynamo::version::Version;
use crate::scene::{Importance, LandmarkKind, LogLine, NodeState};
use crate::sim::command::{Command, Seed};
use crate::sim::history::{BranchId, History};
use crate::sim::ledger::Ledger;
use crate::sim::names::Names;
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A moment worth jumping to, before it has a place on the timeline.
#[derive(Clone, Debug)]
pub struct LandmarkEvent {
    pub event: u32,
    pub at: SimTime,
    pub kind: LandmarkKind,
    pub text: Rc<str>,
}

/// A time at which a node was down or stalled.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    pub state: NodeState,
    pub from: SimTime,
    pub to: Option<SimTime>,
}

/// The digest of one branch, up to the event that was read last.
#[derive(Debug)]
pub struct TraceIndex {
    branch: BranchId,
    /// Events so far, and from which on they were all kept when they were read.
    read: u32,
    whole_from: u32,
    policy: Policy,
    /// The nodes' names by now: a name may pass to another node.
    nodes: Vec<Rc<str>>,
    /// The number that the next operation gets.
    next_op: OpId,
    pub operations: BTreeMap<OpId, RequestRecord>,
    /// The same operations, as the checkers judge them.
    pub ledger: Ledger,
    /// What each key held before its first operation.
    seeds: BTreeMap<KeyId, Seed>,
    /// The stale reads.
    pub stale: BTreeMap<OpId, Stale>,
    /// Messages, in the order of their numbers.
    pub tracks: Vec<Track>,
    /// Whether somebody cannot reach somebody.
    is_cut: bool,
    /// The events that told of a loss.
    pub losses: Vec<(u32, SimTime)>,
    pub lines: Vec<LogLine>,
    /// Those of them that tell more than a single message.
    pub steps: Vec<LogLine>,
    pub pins: Vec<pins::Pin>,
    /// What to say when the changes of members are complete. Once two overlap, neither is named.
    changes: Vec<String>,
    /// The sentence of the last key that moved in this change.
    last_move: Option<String>,
    pub moments: Vec<LandmarkEvent>,
    /// The places of the landmarks in that list, by how grave they are.
    pub by_gravity: [Vec<usize>; LandmarkKind::GRAVITIES],
    /// What moves when: without the talk of nodes that never ends, and with it.
    activities: [Activity; 2],
    pub versions: BTreeMap<KeyId, Vec<WrittenVersion>>,
    /// By node; only the last one of a node can be open.
    pub outages: Vec<Vec<Outage>>,
    /// Acknowledged writes that no replica has kept.
    unkept: BTreeSet<OpId>,
    /// What each write's coordinator made of it.
    made: BTreeMap<OpId, Rc<Version>>,
    /// Where each version stands in the list of its key. A request that was coordinated twice has
    /// written two, with an event each.
    places: BTreeMap<(OpId, Option<Dot>), usize>,
    /// The operations of which a version is known.
    written: BTreeSet<OpId>,
    /// Sets of siblings that were told of, so that one conflict is one landmark however many
    /// replicas come to hold it. A set is known by its fingerprint.
    conflicts: BTreeSet<(KeyId, u64)>,
    /// Writes that were told to supersede siblings.
    mergers: BTreeSet<OpId>,
}

/// What an event is read with.
#[derive(Clone, Copy)]
struct EventContext<'a> {
    names: &'a Names,
    /// The events before the one that is read.
    read: &'a [TraceEvent],
    /// The events from the one that is read on, to the end of the trace.
    rest: &'a [TraceEvent],
    event: u32,
    at: SimTime,
}

impl TraceIndex {
    /// The digest of nothing yet.
    #[must_use]
    pub fn new(history: &History) -> Self {
        let beginning = history.beginning();
        Self {
            branch: history.current(),
            read: 0,
            whole_from: 0,
            policy: beginning.cluster().policy.clone(),
            nodes: beginning.names().nodes.clone(),
            next_op: OpId(0),
            operations: BTreeMap::new(),
            ledger: Ledger::default(),
            seeds: BTreeMap::new(),
            stale: BTreeMap::new(),
            tracks: Vec::new(),
            changes: Vec::new(),
            last_move: None,
            pins: Vec::new(),
            is_cut: false,
            losses: Vec::new(),
            lines: Vec::new(),
            steps: Vec::new(),
            moments: Vec::new(),
            by_gravity: Default::default(),
            activities: [false, true].map(Activity::new),
            versions: BTreeMap::new(),
            outages: vec![Vec::new(); beginning.hosts().len()],
            unkept: BTreeSet::new(),
            made: BTreeMap::new(),
            places: BTreeMap::new(),
            written: BTreeSet::new(),
            conflicts: BTreeSet::new(),
            mergers: BTreeSet::new(),
        }
    }

    /// True if this is the digest of another branch.
    #[must_use]
    pub fn is_of_another(&self, history: &History) -> bool {
        self.branch != history.current()
    }

    /// Reads what was not read yet.
    pub fn extend(&mut self, history: &History) {
        let trace = history.whole_trace();
        self.forget(trace, history.whole_from());
        let mut names = Rc::clone(history.edge_world().names());
        if names.nodes != self.nodes {
            Rc::make_mut(&mut names).nodes.clone_from(&self.nodes);
        }
        for at in place(trace, self.read)..trace.len() {
            let (read, rest) = trace.split_at(at);
            let TraceEvent { number: event, at, .. } = rest[0];
            self.ledger.catch_up(&trace[..=read.len()]);
            if let TraceKind::Commanded(command) = &rest[0].kind
                && matches!(**command, Command::Join(_) | Command::Replace(..))
                && Rc::make_mut(&mut names).follow(command)
            {
                self.nodes.clone_from(&names.nodes);
            }
            self.take(&EventContext { names: &names, read, rest, event, at });
            let is_landmark = self.moments.last().is_some_and(|moment| moment.event == event);
            self.activities.iter_mut().for_each(|one| one.take(&rest[0], is_landmark));
            self.read = event + 1;
        }
    }

    /// Forgets what has been thinned out of the trace since it was read.
    fn forget(&mut self, trace: &[TraceEvent], whole_from: u32) {
        if whole_from == self.whole_from {
            return;
        }
        let is_whole = self.whole_from..whole_from;
        let stays = |event: u32| !is_whole.contains(&event) || find(trace, event).is_some();
        self.tracks.retain(|track| stays(track.event));
        self.losses.retain(|(event, _)| stays(*event));
        self.lines.retain(|line| stays(line.event));
        self.steps.retain(|line| stays(line.event));
        self.whole_from = whole_from;
        self.activities = [false, true].map(Activity::new);
        for event in &trace[..place(trace, self.read)] {
            let landmark = self.moments.binary_search_by_key(&event.number, |moment| moment.event);
            self.activities.iter_mut().for_each(|one| one.take(event, landmark.is_ok()));
        }
    }

    /// What moves when, with the talk of nodes that never ends or without it.
    #[must_use]
    pub fn activity(&self, has_background: bool) -> &Activity {
        &self.activities[usize::from(has_background)]
    }

    fn push_line(&mut self, context: &EventContext<'_>, importance: Importance, text: String) {
        let EventContext { event, at, .. } = *context;
        let line = LogLine { event, at, text: Rc::from(text), importance };
        if importance > Importance::Detail {
            self.steps.push(line.clone());
        }
        self.lines.push(line);
    }

    /// Tells of what is a landmark too.
    fn push_landmark(
        &mut self,
        context: &EventContext<'_>,
        importance: Importance,
        kind: LandmarkKind,
        text: String,
    ) {
        self.push_line(context, importance, text);
        if let Some(line) = self.lines.last() {
            let text = Rc::clone(&line.text);
            self.by_gravity[kind.gravity()].push(self.moments.len());
            self.moments.push(LandmarkEvent { event: line.event, at: line.at, kind, text });
        }
    }

    fn is_down(&mut self, node: NodeId) -> bool {
        self.open_outage(node).is_some_and(|outage| outage.state == NodeState::Down)
    }

    fn open_outage(&mut self, node: NodeId) -> Option<&mut Outage> {
        let outages = self.outages.get_mut(usize::from(node.0))?;
        outages.last_mut().filter(|outage| outage.to.is_none())
    }
}

impl<'a> EventContext<'a> {
    fn of(&self) -> &'a TraceEvent {
        &self.rest[0]
    }

    /// The event that this one followed from.
    fn cause(&self) -> Option<&'a TraceEvent> {
        self.of().cause.and_then(|cause| find(self.read, cause))
    }

    /// The events that came next without one between them that was thinned out.
    fn next(&self) -> impl Iterator<Item = &'a TraceEvent> + use<'a> {
        let numbers = self.event..;
        self.rest.iter().zip(numbers).skip(1).map_while(|(event, number)| {
            let is_next = event.number == number;
            is_next.then_some(event)
        })
    }

    /// The event just before.
    fn previous(&self) -> Option<&'a TraceEvent> {
        self.read.last().filter(|event| event.number + 1 == self.event)
    }

    fn node(&self, node: NodeId) -> &'a Rc<str> {
        self.names.node(node)
    }

    fn nodes(&self, nodes: &[NodeId]) -> Vec<&'a Rc<str>> {
        nodes.iter().map(|node| self.names.node(*node)).collect()
    }
}

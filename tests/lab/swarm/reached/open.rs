//! What happened to one request so far, and whether it could have succeeded.

use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::message::{ClientRequest, RequestBody};
use crate::dynamo::note::DecisionStep;
use crate::dynamo::policy::{HintHolder, Policy, ReadContacts, ReadRepair, Topology};
use crate::dynamo::quorum::level::{Needed, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::sim::world::{Health, World};
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A coordinator's target replicas, its required reply count, and whether it is still in the read phase.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub replicas: Vec<Replica>,
    pub needed: u8,
    pub reads: bool,
}

/// A request awaiting a reply.
#[derive(Clone, Debug)]
pub(super) struct Open {
    pub request: Rc<ClientRequest>,
    pub asked: Vec<NodeId>,
    /// Whether the request's command chose its coordinator explicitly.
    pub is_named: bool,
    /// Whether a node refused the request because too many replicas were suspected.
    pub is_refused: bool,
    /// Whether a replica timed out during a read phase.
    pub has_read_slowly: bool,
    /// Whether a coordinator stored its own copy late or never, because its job queue delayed or dropped that job.
    pub is_stored_late: bool,
    /// For each node that coordinated the request, the replicas that it targeted and the number of replies that it
    /// required.
    pub plans: BTreeMap<NodeId, Plan>,
    /// The nodes that accepted the forwarded request. They may still be waiting for a leader's term to begin.
    pub takers: BTreeSet<NodeId>,
    /// How many times the request was forwarded.
    pub forwards: u64,
    /// Pairs of a relay node and a replica that gets the write only through that relay.
    pub relays: Vec<(NodeId, NodeId)>,
    /// The nodes that were down or paused at any point during the request.
    pub failed: BTreeSet<NodeId>,
    /// Endpoint pairs that were partitioned at any point, in either direction.
    pub cut: BTreeSet<(Endpoint, Endpoint)>,
    /// Endpoint pairs where one of the request's messages was lost, held or slow.
    pub troubled: BTreeSet<(Endpoint, Endpoint)>,
    /// The number of leadership terms that began for the request's key while the request was open.
    pub terms: u32,
    pub is_deposed: bool,
    /// Each phase of Paxos, with its coordinator.
    pub phases: Vec<(NodeId, Plan)>,
    /// Whether the request waited for a lock, or its Paxos met a competing proposer or needed more than the usual four
    /// round trips.
    pub is_contended: bool,
}

impl Open {
    pub fn new(request: &Rc<ClientRequest>, asked: NodeId, is_named: bool) -> Self {
        Self {
            request: Rc::clone(request),
            asked: vec![asked],
            is_named,
            is_refused: false,
            has_read_slowly: false,
            is_stored_late: false,
            plans: BTreeMap::new(),
            takers: BTreeSet::new(),
            forwards: 0,
            relays: Vec::new(),
            failed: BTreeSet::new(),
            cut: BTreeSet::new(),
            troubled: BTreeSet::new(),
            terms: 0,
            is_deposed: false,
            phases: Vec::new(),
            is_contended: false,
        }
    }

    pub fn trouble(&mut self, from: Endpoint, to: Endpoint) {
        self.troubled.insert((from.min(to), from.max(to)));
    }

    /// Returns true if a coordinator has started the operation. A delete that was forwarded after its initial
    /// read hasn't started yet.
    pub fn is_begun(&self) -> bool {
        let only_reads = self.plans.values().all(|plan| plan.reads);
        let is_between = self.writes() && self.forwards > 0 && only_reads;
        !self.plans.is_empty() && !is_between || !self.phases.is_empty()
    }

    pub fn decide(&mut self, node: NodeId, step: &DecisionStep) {
        match step {
            DecisionStep::Begins { asked, needed, is_inherited, .. } => {
                let replicas = asked.iter().copied().map(Replica::own).collect();
                self.phases.push((node, Plan { replicas, needed: *needed, reads: false }));
                self.is_contended |= is_inherited;
            }
            DecisionStep::Queues { .. }
            | DecisionStep::Rejected { .. }
            | DecisionStep::StartsOver(_) => self.is_contended = true,
            _ => {}
        }
    }

    pub fn writes(&self) -> bool {
        matches!(self.request.ask, RequestBody::Put { .. })
    }

    pub fn look_at(&mut self, world: &World) {
        let down = world.hosts().iter().filter(|host| host.health != Health::Up);
        self.failed.extend(down.map(|host| host.node.id()));
        for cut in &world.faults().cuts {
            let pairs = cut.from.iter().flat_map(|from| cut.to.iter().map(move |to| (*from, *to)));
            self.cut.extend(pairs.map(|(from, to)| (from.min(to), from.max(to))));
        }
    }

    /// Returns true if both endpoints stayed up and connected, and their messages arrived on time.
    fn is_good(&self, one: Endpoint, other: Endpoint) -> bool {
        let is_up = |end: Endpoint| match end {
            Endpoint::Node(node) => !self.failed.contains(&node),
            Endpoint::Client(_) => true,
        };
        let pair = (one.min(other), one.max(other));
        is_up(one) && is_up(other) && !self.cut.contains(&pair) && !self.troubled.contains(&pair)
    }

    /// Returns true if a coordinator and a replica could talk, and any relay between them worked.
    fn reaches(&self, by: Endpoint, replica: NodeId) -> bool {
        let mut relays = self.relays.iter().filter(|(_, to)| *to == replica);
        self.is_good(by, replica.into())
            && relays.all(|(relay, _)| {
                self.is_good(by, (*relay).into()) && self.is_good((*relay).into(), replica.into())
            })
    }

    /// Returns false if a digest read can't get a full copy. That happens when it asks all replicas, and the one that
    /// should send the full copy is unreachable: no replica is left to ask instead.
    fn gets_copy(&self, by: Endpoint, plan: &Plan, policy: &Policy) -> bool {
        let needs_first =
            plan.reads && policy.digest_reads && policy.read_contacts == ReadContacts::All;
        !needs_first || plan.replicas.first().is_some_and(|first| self.reaches(by, first.holder))
    }

    /// Returns true if the primaries that stayed up could all talk to each other.
    fn all_talk(&self, primaries: &[NodeId]) -> bool {
        primaries.iter().all(|one| {
            let others = primaries.iter().filter(|other| *other != one);
            others.clone().all(|other| {
                let bad = self.failed.contains(one) || self.failed.contains(other);
                bad || self.is_good(Endpoint::Node(*one), Endpoint::Node(*other))
            })
        })
    }

    /// Returns a text that says why the request should have succeeded, or `None` if it was allowed to fail.
    pub fn could_be_done(
        &self,
        client: ClientId,
        at: SimTime,
        world: &World,
        policy: &Policy,
    ) -> Option<String> {
        // Skip single-leader clusters: there may be no leader, and followers may ignore writes.
        let has_one_leader = policy.topology == Topology::SingleLeader;
        let is_held_up = self.is_stored_late || self.is_contended;
        if has_one_leader || self.is_refused || is_held_up || self.asked.len() > 1 {
            return None;
        }
        let entry = self.asked[0];
        let (client, entry_end) = (Endpoint::Client(client), Endpoint::from(entry));
        if !self.is_good(client, entry_end) || !outwaits(policy, self.forwards) {
            return None;
        }
        let is_get = !self.writes();
        // A time-out in a delete's read phase uses up time that its write needs.
        let leaves_time = policy.request_timeout.as_us() >= 2 * policy.replica_timeout.as_us();
        if !is_get && self.has_read_slowly && !leaves_time {
            return None;
        }
        let n = policy.quorum.n;
        let required = self.request.required(policy);
        // A delete's initial read uses the cluster's R, regardless of the request's level.
        let reading = if is_get { required } else { Required::of_read(Needed::default(), policy) };
        let primaries = world.cluster().view.ring.primaries(self.request.key, n);
        let is_led =
            policy.topology == Topology::LeaderPerPartition && self.request.is_for_leader(policy);
        // If the request needs a leader, this node must reach a majority.
        let is_backed = |by: Endpoint| {
            let good = |node: &&NodeId| self.is_good(by, Endpoint::Node(**node));
            !is_led || primaries.iter().filter(good).count() > primaries.len() / 2
        };
        // A node waiting for its term owns the request even before it coordinates.
        let is_lost = self.takers.iter().any(|taker| self.failed.contains(taker));
        if is_led && (is_lost || self.is_deposed || self.terms > 1) {
            return None;
        }
        let reads = is_get || self.plans.values().any(|plan| plan.reads);
        if reads && !policy.notfound_ok {
            // "Not found" doesn't count as an answer under this policy.
            return None;
        }
        if self.plans.is_empty() && self.phases.is_empty() {
            // No node coordinated it. That is a violation if enough primaries were reachable.
            let good =
                primaries.iter().filter(|node| self.is_good(entry_end, Endpoint::Node(**node)));
            let least = required.answers.max(required.primaries).max(reading.primaries);
            let enough = good.count() >= usize::from(least) && is_backed(entry_end);
            return (enough && self.all_talk(&primaries))
                .then(|| format!("timed out at {at:?}: sent to {entry} but never coordinated"));
        }
        let needs_all = is_get && policy.read_repair == ReadRepair::Blocking
            || self.request.level(policy).names_data_centers();
        let counts = |plan: &Plan, replica: &Replica| {
            plan.reads
                || policy.hints_count
                || policy.hint_holder == HintHolder::Coordinator
                || !replica.is_stand_in()
        };
        let phases = self.phases.iter().map(|(node, plan)| (node, plan));
        let all_could = self.plans.iter().chain(phases).all(|(node, plan)| {
            let by = Endpoint::from(*node);
            let is_good = |replica: &&Replica| self.reaches(by, replica.holder);
            let replicas = &plan.replicas;
            let good = replicas.iter().filter(|it| counts(plan, it)).filter(is_good).count();
            let whole = !needs_all || replicas.iter().filter(is_good).count() == replicas.len();
            let told = self.is_good(client, by) && self.is_good(entry_end, by);
            let primaries = replicas.iter().filter(|replica| !replica.is_stand_in());
            let least_primaries = if plan.reads { reading } else { required }.primaries;
            let has_primaries = primaries.filter(is_good).count() >= usize::from(least_primaries);
            let has_enough = good >= usize::from(plan.needed) && self.gets_copy(by, plan, policy);
            told && whole && has_primaries && has_enough && is_backed(by)
        });
        all_could.then(|| format!("timed out at {at:?} despite a viable plan: {:?}", self.plans))
    }
}

/// Returns true if `forwards` forwarding hops take at most half the request time-out. They then fit within the client
/// time-out, which is twice the request time-out.
fn outwaits(policy: &Policy, forwards: u64) -> bool {
    let each = policy.connect_timeout().max(policy.replica_timeout).as_us();
    forwards * each <= policy.request_timeout.as_us() / 2
}

//! Coordinator logic shared by reads and writes (section 4.5): choosing replicas, replying to the client and
//! handling time-outs. A silent replica is replaced by the next healthy node (section 4.6), so one slow node
//! doesn't block all of its keys.

use super::forward::Refusal;
use super::{Coordination, Effects, Env, Node, RequestInFlight, Timer};
use crate::dynamo::failure_detector::Beliefs;
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::message::{
    ClientReply, ClientRequest, Message, Outcome, Part, ReadsFirst, RequestBody,
};
use crate::dynamo::note::{Goal, Note};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::quorum::level::{Level, Required, Shortfall};
use crate::dynamo::quorum::plan::{self, Replica};
use crate::dynamo::quorum::put::{Asked, AskedReplica};
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// Records the cluster's current N, R and W in a request, unless a forwarding node already did. Levels such as
/// `LOCAL_QUORUM` then refer to the data center of `node`. A single leader records N, R and W again for a put that has
/// waited, because W is the leader's own setting.
fn pin_quorum(
    request: &Rc<ClientRequest>,
    cluster: &super::Cluster,
    node: NodeId,
) -> Rc<ClientRequest> {
    if request.quorum.is_some() && cluster.policy.topology != Topology::SingleLeader {
        return Rc::clone(request);
    }
    let local = cluster.data_centers.as_ref().map_or(0, |centers| centers.center_of(node));
    let quorum = Some(cluster.policy.quorum.at(local));
    Rc::new(ClientRequest { quorum, ..ClientRequest::clone(request) })
}

impl Node {
    /// Returns the replicas that this node would contact for a key now.
    pub fn plan(&self, now: SimTime, cluster: &super::Cluster, key: Key) -> Vec<Replica> {
        self.plan_without(now, &cluster.policy, key, cluster.policy.quorum.n, &[])
    }

    /// Returns the replicas to contact, using the request's N.
    pub(super) fn plan_of(&self, env: Env<'_>, request: &ClientRequest) -> Vec<Replica> {
        let policy = &env.cluster.policy;
        self.plan_without(env.now, policy, request.key, request.counts_by(policy).n, &[])
    }

    /// Returns the replicas to contact, treating the nodes in `but` as down.
    fn plan_without(
        &self,
        now: SimTime,
        policy: &Policy,
        key: Key,
        n: u8,
        but: &[NodeId],
    ) -> Vec<Replica> {
        let trusts = |peer: NodeId| {
            peer == self.id
                || (self.volatile.failure_detector.trusts(peer, now) && !but.contains(&peer))
        };
        let ring = &self.view.ring;
        let is_stand_in = |node: &NodeId| !ring.primaries(key, n).contains(node);
        let avoided = self.avoided(but.iter().any(is_stand_in));
        let mut plan = plan::plan_avoiding(ring, key, n, policy.stand_ins(), trusts, avoided);
        if self.leads() && policy.topology == Topology::SingleLeader {
            // A node that hasn't confirmed this leader may have a different write history. It gets no writes
            // until it has the leader's data.
            plan.retain(|replica| {
                replica.holder != self.id && !self.leadership().leaves_out(replica.holder)
            });
            plan.insert(0, Replica::own(self.id));
        }
        plan
    }

    /// Returns the peers that this node believes are down, so that a request can skip them. Returns `None` until one of the
    /// request's stand-ins (substitute replicas) has failed. A node remembers a failed peer until it hears from that peer
    /// (section 4.8.3). If requests retried all such peers, a long row of dead nodes would use up every request's time-out.
    fn avoided(&self, has_lost_stand_in: bool) -> Option<&Beliefs> {
        has_lost_stand_in.then_some(&self.volatile.failure_detector)
    }

    /// Returns the reason to refuse a request up front, if any. `able` is the number of available replicas.
    pub(super) fn refusal(
        &self,
        n: u8,
        required: Required,
        plan: &[Replica],
        able: usize,
    ) -> Option<Shortfall> {
        let primaries = plan.iter().filter(|replica| !replica.is_stand_in()).count();
        required.refusal(n, able, primaries)
    }

    fn leader_of(&self, topology: Topology, plan: &[Replica]) -> Option<NodeId> {
        match topology {
            Topology::Masterless => None,
            Topology::SingleLeader => self.leadership().leader(),
            Topology::LeaderPerPartition => {
                plan.iter().find(|replica| !replica.is_stand_in()).map(|first| first.holder)
            }
        }
    }

    pub(super) fn coordinate(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let request = &pin_quorum(request, env.cluster, self.id);
        let n = request.counts_by(policy).n;
        let mut plan = self.plan_without(env.now, policy, request.key, n, tried);
        if Self::has_terms(env) && request.is_for_leader(policy) {
            return self.take_as_leader(env, from, request, &plan, tried, effects);
        }
        if request.needs_agreement() && !policy.has_leaders() {
            return self.begin_transaction(env, from, request, &plan, effects);
        }
        let leader = self.leader_of(policy.topology, &plan);
        match &request.ask {
            RequestBody::Put { reads_first: ReadsFirst::Yes, .. }
                if policy.reads_before_deletes() =>
            {
                self.read_first(env, from, request, plan, effects);
            }
            RequestBody::Put { .. } => match leader.filter(|leader| *leader != self.id) {
                // Ignore duplicates, as a TCP connection would. Applying one could overwrite later writes.
                None if policy.has_leaders()
                    && !self.volatile.applied_requests.insert(request.write_id()) =>
                {
                    self.confirm_request(env, from, request, effects);
                }
                None => self.coordinate_put(env, from, request, plan, tried, effects),
                Some(_) => {
                    let needed = request.required(policy).answers;
                    let why = Refusal {
                        outcome: Outcome::NotLeader,
                        needed,
                        shortfall: Shortfall::Answers,
                    };
                    self.refuse(env, from, request, why, effects);
                }
            },
            RequestBody::Get { .. } => {
                if request.reads_from_leader(policy) {
                    plan.retain(|replica| Some(replica.holder) == leader);
                }
                self.coordinate_get(env, from, request, plan, effects);
            }
        }
    }

    /// Registers a request, logs it and starts its timer.
    pub(super) fn begin(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        part: Part,
        plan: &[Replica],
        coordination: Coordination,
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let writes = match &coordination {
            Coordination::Put { record, .. } => Some(Rc::clone(record)),
            Coordination::Get { .. } => None,
        };
        let work = RequestInFlight {
            request: Rc::clone(request),
            part,
            coordination,
            // The client doesn't wait for a delete's read-back.
            replied: part == Part::ReadsBack,
            deadline: env.now + policy.request_timeout,
            view: Rc::clone(&self.view),
        };
        let (needed, _) = work.progress();
        let first = policy.replica_timeout.min(policy.request_timeout);
        effects.timer(Timer::Replicas(request.op), first);
        let n = request.counts_by(policy).n;
        let primaries: Rc<[NodeId]> = work.view.ring.primaries(request.key, n).into();
        let goal = if writes.is_some() { Goal::Write } else { Goal::Read };
        let skips_any =
            primaries.iter().any(|node| !self.volatile.failure_detector.trusts(*node, env.now));
        let reason =
            skips_any.then(|| self.belief(env, request, (goal, needed), primaries.to_vec()));
        self.volatile.work.insert(request.op, work);
        let (request, plan) = (Rc::clone(request), plan.into());
        let note = Note::Coordinates { request, part, plan, primaries, needed, writes };
        effects.note_because(note, reason);
    }

    pub(super) fn reply(
        &self,
        request: &ClientRequest,
        outcome: Outcome,
        record: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let reply = self.reply_to(request, outcome, record);
        let to = Endpoint::Client(request.client);
        effects.send(self.id, to, Message::Reply(Rc::new(reply)));
    }

    pub(super) fn reply_to(
        &self,
        request: &ClientRequest,
        outcome: Outcome,
        record: Option<Rc<Record>>,
    ) -> ClientReply {
        let refuses = outcome == Outcome::NotLeader;
        let leader = self.leadership().leader().filter(|_| refuses);
        let (op, key, attempt) = (request.op, request.key, request.attempt);
        ClientReply { op, key, outcome, record, leader, attempt }
    }

    /// Suspects the replicas that timed out, and contacts replacements if the policy allows it.
    pub(super) fn replicas_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(mut work) = self.volatile.work.remove(&op) else { return };
        let timeout = env.cluster.policy.replica_timeout;
        let asked_by = match env.now < work.deadline {
            true => SimTime(env.now.as_us().saturating_sub(timeout.as_us())),
            false => env.now,
        };
        let silent = match &mut work.coordination {
            Coordination::Put { put, .. } => put.give_up_on_waiting(asked_by),
            Coordination::Get { get, .. } => get.give_up_on_waiting(asked_by),
        };
        for replica in &silent {
            effects.note(Note::Silent { op, replica: *replica });
            if !super::gossip::uses_phi(env) {
                self.suspect(env, replica.holder, effects);
            }
            self.ask_another(env, &mut work, *replica, effects);
        }
        self.send_extra_repair(env, &mut work, effects);
        let left = work.deadline.since(env.now);
        if work.awaits_replicas() {
            effects.timer(Timer::Replicas(op), env.cluster.policy.replica_timeout.min(left));
        }
        if !work.replied {
            effects.timer(Timer::Request(op), left);
        }
        self.volatile.work.insert(op, work);
        for replica in silent {
            self.keep_late_hint(env, op, replica.primary, effects);
        }
        self.answer_put_if_met(env, op, effects);
        self.settle(env, op, effects);
    }

    fn ask_another(
        &self,
        env: Env<'_>,
        work: &mut RequestInFlight,
        silent: Replica,
        effects: &mut Effects,
    ) {
        let cluster = env.cluster;
        if env.now >= work.deadline || work.request.names_replicas() {
            return;
        }
        let key = work.request.key;
        let all_asked = match &work.coordination {
            Coordination::Put { put, .. } => put.asked(),
            Coordination::Get { get, .. } => get.asked(),
        };
        let asked = |peer: NodeId| all_asked.iter().any(|one| one.replica.holder == peer);
        // Don't retry a node that already timed out on this request, even if it's trusted again.
        let is_silent = |peer: NodeId| {
            all_asked.iter().any(|one| one.replica.holder == peer && one.state == Asked::Silent)
        };
        let trusts = |peer: NodeId| {
            peer == self.id
                || (!is_silent(peer) && self.volatile.failure_detector.trusts(peer, env.now))
        };
        let n = work.request.counts_by(&cluster.policy).n;
        let (ring, version) = (&work.view.ring, work.view.version);
        let next = if let Some(repeats) = cluster.policy.stand_ins() {
            let is_lost =
                |one: &AskedReplica| one.state == Asked::Silent && one.replica.is_stand_in();
            let avoided = self.avoided(all_asked.iter().any(is_lost));
            let wanted = (silent.primary, repeats);
            plan::next_stand_in_avoiding(ring, key, n, wanted, all_asked, trusts, avoided)
        } else if work.request.reads_from_leader(&cluster.policy) {
            // Only the leader can answer, but the leader may have changed.
            let plan = self.plan_of(env, &work.request);
            let leader = self.leader_of(cluster.policy.topology, &plan);
            leader.filter(|leader| !asked(*leader)).map(Replica::own)
        } else if let Coordination::Get { get, .. } = &work.coordination {
            // Cassandra asks one extra replica in a round, and none at EACH_QUORUM (`AbstractReadExecutor`).
            let is_each = work.request.level(&cluster.policy) == Level::EachQuorum;
            if !cluster.policy.has_leaders() && (get.has_speculated() || is_each) {
                return;
            }
            // If answers count by data center, only a neighbor can make up for the silent replica.
            let centers = get.by_center().and(cluster.data_centers.as_ref());
            let helps = |peer| centers.is_none_or(|it| !it.are_apart(peer, silent.holder));
            let primaries = ring.primaries(key, n).into_iter();
            let mut free = primaries.filter(|peer| trusts(*peer) && !asked(*peer) && helps(*peer));
            self.nearest(env, &mut free).map(Replica::own)
        } else {
            None
        };
        let Some(replica) = next else { return };
        let op = work.request.op;
        let message = match &mut work.coordination {
            Coordination::Put { put, record } => {
                put.ask(replica, env.now);
                self.write_to(env, &work.request, replica, record, version)
            }
            Coordination::Get { get, .. } => {
                get.ask(replica, env.now);
                let digest = get.wants_digests() && !get.copies().is_empty();
                let asked_under = (n, version, self.wall_clock_us(env.now));
                super::coordinate_get::read_of(
                    &work.request,
                    work.part,
                    replica,
                    digest,
                    asked_under,
                )
            }
        };
        effects.note(Note::AsksStandIn { op, replica });
        effects.send(self.id, Endpoint::Node(replica.holder), message);
    }

    /// Ends a request that has timed out.
    pub(super) fn request_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        if self.volatile.work.get(&op).is_some_and(|work| !env.is_due(work.deadline)) {
            return;
        }
        self.keep_hints_for_silent(env, op, effects);
        self.answer_put_if_met(env, op, effects);
        self.give_up(op, effects);
        if !env.cluster.manual {
            self.repair_after_read(env, op, effects);
            self.volatile.work.remove(&op);
        }
    }

    /// Tells the client that the quorum wasn't reached, unless it already has a reply.
    pub(super) fn give_up(&mut self, op: OpId, effects: &mut Effects) {
        let Some(work) = self.volatile.work.get_mut(&op).filter(|work| !work.replied) else {
            return;
        };
        work.replied = true;
        let (needed, filled) = work.progress();
        let request = Rc::clone(&work.request);
        let record = match &work.coordination {
            Coordination::Put { record, .. } => Some(Rc::clone(record)),
            Coordination::Get { .. } => None,
        };
        let (outcome, shortfall) = (Outcome::Unknown, work.shortfall());
        let reason =
            work.reason_to_give_up(self.volatile.tenures.await_confirmation(op, request.key.id));
        effects.note_because(Note::QuorumFailed { op, outcome, filled, needed, shortfall }, reason);
        self.reply(&request, outcome, record, effects);
    }

    /// Finishes a request once the client has its reply and no answers are outstanding.
    pub(super) fn settle(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let done =
            self.volatile.work.get(&op).is_some_and(|work| work.replied && !work.awaits_replicas());
        if done && !env.cluster.manual && !self.read_back(env, op, effects) {
            self.repair_after_read(env, op, effects);
            self.volatile.work.remove(&op);
        }
    }
}

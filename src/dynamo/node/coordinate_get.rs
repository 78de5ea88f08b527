//! Coordinates a read (sections 4.5 and 5). After R replies, the coordinator returns all versions that aren't
//! superseded. `read_repair.rs` then updates the stale copies.

use super::data_centers::center_quorum;
use super::forward::Refusal;
use super::read_repair::blocking_repair;
use super::{Coordination, Effects, Env, Node, RequestInFlight, Timer};
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::{ClientRequest, Message, Outcome, Part, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::ReadContacts;
use crate::dynamo::quorum::get::{Decision, GetQuorum};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::iter::{once, repeat};
use std::rc::Rc;

/// Builds the read message for one replica.
pub(super) fn read_of(
    request: &ClientRequest,
    part: Part,
    replica: Replica,
    digest: bool,
    (n, version, clock_us): (u8, RingVersion, i64),
) -> Message {
    let cells = match &request.ask {
        RequestBody::Get { cells, .. } => cells.clone(),
        RequestBody::Put { .. } => None,
    };
    let (op, key) = (request.op, request.key);
    Message::ReplicaGet { op, key, replica, cells, digest, part, n, version, clock_us }
}

impl Node {
    pub(super) fn coordinate_get(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        plan: Vec<Replica>,
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let (n, required) = (request.counts_by(policy).n, request.required(policy));
        let needed = required.answers;
        let plan = match request.names_replicas() {
            true => self.contacts(env, request, plan, needed),
            false => plan,
        };
        let by_center = center_quorum(env, request);
        let refusal = match &by_center {
            Some(each) => each.shortfall(&mut plan.iter().map(|replica| replica.holder)),
            None => self.refusal(n, required, &plan, plan.len()),
        };
        if let Some(shortfall) = refusal {
            let why = Refusal::unavailable(needed, shortfall);
            return self.refuse(env, from, request, why, effects);
        }
        let plan = self.contacts(env, request, plan, needed.max(required.primaries));
        let mut get = GetQuorum::new(policy, needed, &plan, env.now)
            .of_replicas(n)
            .with_primaries(required.primaries);
        get.count_by_center(by_center);
        if env.cluster.manual {
            get = get.without_digests();
        }
        let wants_digests = get.wants_digests();
        let coordination = Coordination::Get { get, repairing: None };
        self.begin(env, request, Part::Request, &plan, coordination, effects);
        self.ask_for_copies(env, request, Part::Request, &plan, wants_digests, effects);
    }

    pub(super) fn ask_for_copies(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        part: Part,
        plan: &[Replica],
        wants_digests: bool,
        effects: &mut Effects,
    ) {
        let asked_under = (
            request.counts_by(&env.cluster.policy).n,
            self.view.version,
            self.wall_clock_us(env.now),
        );
        for (replica, digest) in plan.iter().zip(once(false).chain(repeat(wants_digests))) {
            let message = read_of(request, part, *replica, digest, asked_under);
            effects.send(self.id, Endpoint::Node(replica.holder), message);
        }
    }

    /// Selects the replicas in the plan that this read contacts.
    pub(super) fn contacts(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        mut plan: Vec<Replica>,
        needed: u8,
    ) -> Vec<Replica> {
        if let RequestBody::Get { contact: Some(only), .. } = &request.ask {
            plan.retain(|replica| only.contains(&replica.holder));
            return plan;
        }
        let policy = &env.cluster.policy;
        if env.cluster.data_centers.is_some() {
            let needed = (policy.read_contacts == ReadContacts::Needed).then_some(needed);
            return self.nearest_replicas(env, request, plan, needed);
        }
        if policy.read_contacts == ReadContacts::Needed {
            // Rotate through the replicas. Otherwise the leader would answer every read and none would ever
            // be stale.
            if policy.has_leaders() && !plan.is_empty() {
                let turn = request.op.0 as usize % plan.len();
                plan.rotate_left(turn);
            }
            // Prefer the coordinator's own copy, which is the closest.
            if let Some(own) = plan.iter().position(|replica| replica.holder == self.id) {
                plan[..=own].rotate_right(1);
            }
            plan.truncate(usize::from(needed));
        }
        plan
    }

    pub(super) fn get_done(
        &mut self,
        env: Env<'_>,
        op: OpId,
        part: Part,
        replica: Replica,
        record: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let is_meant = |work: &&mut RequestInFlight| work.part == part;
        let Some(work) = self.volatile.work.get_mut(&op).filter(is_meant) else { return };
        let Coordination::Get { get, repairing } = &mut work.coordination else { return };
        if !get.add_copy(replica, record.clone(), env.now) {
            return;
        }
        let counts = repairing.is_none() && get.counts(replica, record.is_some());
        let (_, filled) = work.progress();
        effects.note(Note::Answered { op, part, replica, record, counts, filled });
        self.decide(env, op, effects);
        self.settle(env, op, effects);
    }

    pub(super) fn digest_done(
        &mut self,
        env: Env<'_>,
        op: OpId,
        replica: Replica,
        digest: Option<u64>,
        effects: &mut Effects,
    ) {
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let Coordination::Get { get, repairing } = &mut work.coordination else { return };
        if !get.add_digest(replica, digest, env.now) {
            return;
        }
        let found = digest.is_some();
        let counts = repairing.is_none() && get.counts(replica, found);
        let (_, filled) = work.progress();
        effects.note(Note::HeardDigest { op, replica, found, counts, filled });
        self.decide(env, op, effects);
        self.settle(env, op, effects);
    }

    /// Requests full copies after a digest mismatch.
    fn read_again(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let clock_us = self.wall_clock_us(env.now);
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let Coordination::Get { get, .. } = &mut work.coordination else { return };
        effects.note(Note::DigestsDiffer { op });
        let n = work.request.counts_by(&env.cluster.policy).n;
        let asked_under = (n, work.view.version, clock_us);
        for replica in get.ask_again(env.now) {
            let message = read_of(&work.request, work.part, replica, false, asked_under);
            effects.send(self.id, Endpoint::Node(replica.holder), message);
        }
        let left = work.deadline.since(env.now);
        effects.timer(Timer::Replicas(op), env.cluster.policy.replica_timeout.min(left));
    }

    pub(super) fn decide(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let Coordination::Get { get, repairing } = &mut work.coordination else { return };
        let is_waiting = self.volatile.tenures.await_confirmation(op, work.request.key.id);
        if work.replied || repairing.is_some() || is_waiting {
            return;
        }
        let record = match get.decision() {
            Decision::Waiting => return,
            Decision::NotFound => None,
            Decision::Hopeless => return self.give_up(op, effects),
            Decision::Mismatch => return self.read_again(env, op, effects),
            Decision::Enough => get.reconciled(),
        };
        if work.part == Part::ReadsFirst {
            return self.has_read_first(env, op, record, effects);
        }
        if let Some(repair) = blocking_repair(env, get, record.as_ref()) {
            let (key, current, stale) = (work.request.key, repair.current, repair.open.clone());
            *repairing = Some(repair);
            let left = work.deadline.since(env.now);
            effects.timer(Timer::Replicas(op), env.cluster.policy.replica_timeout.min(left));
            return self.send_repairs(op, key, &stale, Some(current), false, effects);
        }
        let request = Rc::clone(&work.request);
        work.replied = true;
        effects.note(Note::QuorumMet { op, filled: get.filled() });
        // A conditional put only reads to report that its condition failed.
        let outcome = request.condition().map_or(Outcome::Ok, |_| Outcome::Refused);
        self.reply(&request, outcome, record, effects);
    }
}

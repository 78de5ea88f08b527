//! Read repair (section 5). After its reply, the coordinator waits for the stragglers and updates the stale
//! copies, which `quorum/read_repair.rs` finds. Blocking read repair (Cassandra) runs before the reply, so a
//! version returned by one quorum read can't be missing from the next.

use super::in_flight::Repairing;
use super::{Coordination, Effects, Env, Node, RequestInFlight, Timer};
use crate::checked::saturate;
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::message::{Outcome, Part, Purpose};
use crate::dynamo::note::Note;
use crate::dynamo::policy::ReadRepair;
use crate::dynamo::quorum::get::{GetQuorum, Repair};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

/// Returns the repair that must finish before the read may reply with `record`, if any.
pub(super) fn blocking_repair(
    env: Env<'_>,
    get: &GetQuorum,
    record: Option<&Rc<Record>>,
) -> Option<Repairing> {
    let stale = match env.cluster.policy.read_repair {
        ReadRepair::Blocking => get.repairs(),
        ReadRepair::Async | ReadRepair::None => return None,
    };
    let record = Rc::clone(record.filter(|_| !stale.is_empty())?);
    let all = saturate::<u8>(get.answers().count());
    let open = saturate::<u8>(stale.len());
    let mut holders = Vec::new();
    if env.cluster.data_centers.is_some() {
        let is_current = |node: &NodeId| stale.iter().all(|it| it.replica.holder != *node);
        holders.extend(get.holders().filter(is_current));
    }
    let current = match get.by_center() {
        Some(each) => each.filled(&mut holders.iter().copied()),
        None => all.saturating_sub(open),
    };
    Some(Repairing { record, current, open: stale, sent_at: env.now, holders })
}

impl Node {
    pub(super) fn send_repairs(
        &self,
        op: OpId,
        key: Key,
        stale: &[Repair],
        current: Option<u8>,
        is_extra: bool,
        effects: &mut Effects,
    ) {
        let replicas = stale.iter().map(|repair| repair.replica).collect();
        effects.note(Note::Repairs { op, replicas, current, is_extra });
        for repair in stale {
            let (replica, record) = (repair.replica, Rc::clone(&repair.record));
            let message = self.replica_put(Some(op), key, replica, record, Purpose::Repair, None);
            effects.send(self.id, Endpoint::Node(replica.holder), message);
        }
    }

    /// Sends an overdue blocking repair to one more replica, whose acknowledgement also counts (Cassandra's
    /// `additional_write_policy`).
    pub(super) fn send_extra_repair(
        &self,
        env: Env<'_>,
        work: &mut RequestInFlight,
        effects: &mut Effects,
    ) {
        let (op, key, is_over) = (work.request.op, work.request.key, env.now >= work.deadline);
        if work.request.names_replicas() {
            return;
        }
        let Coordination::Get { get, repairing: Some(repairing) } = &mut work.coordination else {
            return;
        };
        let timeout = env.cluster.policy.replica_timeout;
        let is_early = env.now < repairing.sent_at + timeout;
        if work.replied || is_over || is_early || repairing.open.is_empty() {
            return;
        }
        let is_asked = |peer: NodeId| {
            let open = repairing.open.iter().map(|repair| repair.replica.holder);
            get.asked().iter().map(|asked| asked.replica.holder).chain(open).any(|one| one == peer)
        };
        let trusts = |peer: NodeId| self.volatile.failure_detector.trusts(peer, env.now);
        let n = work.request.counts_by(&env.cluster.policy).n;
        let primaries = work.view.ring.primaries(key, n);
        let helps = |peer: NodeId| {
            let mut holders = repairing.holders.iter().copied();
            !repairing.holders.contains(&peer)
                && get.by_center().is_none_or(|each| each.has_room(peer, &mut holders))
        };
        let mut free =
            primaries.into_iter().filter(|it| trusts(*it) && !is_asked(*it) && helps(*it));
        let Some(replica) = self.nearest(env, &mut free).map(Replica::own) else { return };
        let repair = Repair { replica, record: Rc::clone(&repairing.record) };
        repairing.open.push(repair.clone());
        repairing.sent_at = env.now;
        effects.timer(Timer::Replicas(op), timeout.min(work.deadline.since(env.now)));
        self.send_repairs(op, key, &[repair], Some(repairing.current), true, effects);
    }

    /// Handles the acknowledgement of a blocking repair.
    pub(super) fn repair_answered(
        &mut self,
        env: Env<'_>,
        op: OpId,
        replica: Replica,
        effects: &mut Effects,
    ) {
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let Coordination::Get { get, repairing: Some(repairing) } = &mut work.coordination else {
            return;
        };
        let before = repairing.open.len();
        repairing.open.retain(|repair| repair.replica != replica);
        if repairing.open.len() < before {
            repairing.holders.extend(env.cluster.data_centers.as_ref().map(|_| replica.holder));
            repairing.current = match get.by_center() {
                Some(each) => each.filled(&mut repairing.holders.iter().copied()),
                None => repairing.current.saturating_add(1),
            };
            effects.note(Note::Mended { op, replica, filled: repairing.current });
        }
        if repairing.current >= get.needed() && !work.replied {
            work.replied = true;
            effects.note(Note::QuorumMet { op, filled: repairing.current });
            let record = Some(Rc::clone(&repairing.record));
            let request = Rc::clone(&work.request);
            self.reply(&request, Outcome::Ok, record, effects);
        }
        self.settle(env, op, effects);
    }

    /// Repairs stale copies after a read, or reaps a tombstone that all replicas hold.
    pub(super) fn repair_after_read(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(work) = self.volatile.work.get(&op) else { return };
        let Coordination::Get { get, .. } = &work.coordination else { return };
        let key = work.request.key;
        if work.part == Part::ReadsBack {
            let is_everywhere = get.reapable().is_some();
            effects.note(Note::HasReadBack { op, is_everywhere });
        }
        let stale = get.repairs();
        if !stale.is_empty() {
            if env.cluster.policy.read_repair == ReadRepair::Async {
                self.send_repairs(op, key, &stale, None, false, effects);
            }
            return;
        }
        self.reap(env, op, effects);
    }
}

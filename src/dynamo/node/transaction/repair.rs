//! Read repair in a transaction. Its read is an ordinary quorum read (`legacyCas` and `legacyReadWithPaxos` in
//! Cassandra). Paxos knows nothing about plain puts, so without a repair, the next majority could miss a value
//! that this one found.

use super::super::{Effects, Env, Node};
use super::{Next, Transaction};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{ReadRepair, Versioning};
use crate::dynamo::quorum::get::Repair;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use std::rc::Rc;

impl Transaction {
    /// Returns the repair that a copy needs, if it lacks anything that the read found.
    fn repair_for(&self, node: NodeId, copy: Option<&Rc<Record>>) -> Option<Repair> {
        let found = self.found.as_ref()?;
        let has_it = |copy| reconcile::absorb(Versioning::LastWriteWins, copy, found).same_as(copy);
        (!copy.is_some_and(has_it))
            .then(|| Repair { replica: Replica::own(node), record: Rc::clone(found) })
    }
}

impl Node {
    /// Merges the copies that a majority of replicas returned, and repairs the stale replicas according to the read repair
    /// setting.
    pub(super) fn on_copies(
        &self,
        env: Env<'_>,
        mut it: Transaction,
        effects: &mut Effects,
    ) -> Next {
        let copies = it.copies.iter().filter_map(|(_, copy)| copy.as_ref());
        it.found = reconcile::of_answers(Versioning::LastWriteWins, copies);
        let stale = it.copies.iter().filter_map(|(node, copy)| it.repair_for(*node, copy.as_ref()));
        let (stale, op, key) = (Vec::from_iter(stale), it.request.op, it.request.key);
        match env.cluster.policy.read_repair {
            _ if stale.is_empty() => {}
            ReadRepair::None => {}
            ReadRepair::Async => self.send_repairs(op, key, &stale, None, false, effects),
            ReadRepair::Blocking => {
                it.repairing = stale.iter().map(|repair| repair.replica.holder).collect();
                it.agreed.retain(|node| !it.repairing.contains(node));
                it.asked_at = env.now;
                self.send_repairs(op, key, &stale, Some(it.filled()), false, effects);
                return Some(it);
            }
        }
        self.on_read(env, it, effects)
    }

    /// Handles a replica's copy that arrives while the read waits for repairs. That replica can count toward the quorum in
    /// place of one that hasn't acknowledged its repair. If the copy is stale, the replica is repaired first.
    pub(super) fn on_late_copy(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        from: NodeId,
        copy: Option<&Rc<Record>>,
        effects: &mut Effects,
    ) -> Next {
        if it.repairing.contains(&from) {
            return Some(it);
        }
        let Some(repair) = it.repair_for(from, copy) else {
            return self.count(env, it, from, effects);
        };
        it.repairing.push(from);
        let (op, key) = (it.request.op, it.request.key);
        self.send_repairs(op, key, &[repair], Some(it.filled()), false, effects);
        Some(it)
    }

    #[cold]
    pub(in crate::dynamo::node) fn transaction_repaired(
        &mut self,
        env: Env<'_>,
        op: OpId,
        replica: Replica,
        effects: &mut Effects,
    ) {
        let Some(mut it) = self.volatile.transactions.remove(&op) else { return };
        if !it.repairing.contains(&replica.holder) || it.agreed.contains(&replica.holder) {
            return self.keep_transaction(Some(it));
        }
        it.agreed.push(replica.holder);
        effects.note(Note::Mended { op, replica, filled: it.filled() });
        let next = if it.filled() < it.needed { Some(it) } else { self.on_read(env, it, effects) };
        self.keep_transaction(next);
    }
}

//! Hides a leader's writes until they're acknowledged ([`super::super::store::Unacknowledged`]). A write
//! stays open until it reaches the requested quorum, no matter how long that takes. Until then, reads return
//! the previous copy. Followers serve whatever they have stored.

use super::{Coordination, Effects, Env, Node};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::store::OpenWrite;
use crate::dynamo::version::Record;
use std::rc::Rc;

impl Node {
    /// Records a write as "open" just before the leader stores it. An open write stays hidden from reads until it's
    /// acknowledged. The write is visible at once if the leader's own copy is enough and no earlier write is open.
    pub(super) fn open_write(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        needed: u8,
        record: &Rc<Record>,
    ) {
        let (op, key) = (request.op, request.key.id);
        let is_answered = self.volatile.work.get(&op).is_none_or(|work| work.replied);
        let needed = if is_answered { 1 } else { needed };
        let is_met = needed <= 1 && !self.store.unacknowledged().withholds(key);
        if !env.cluster.policy.has_leaders() || is_met {
            return;
        }
        let before = self.store.get(key, Replica::own(self.id)).cloned();
        let (holders, since) = (vec![self.id], env.now);
        let uses_cluster_w = request.needed == Needed::default();
        let write =
            OpenWrite { op, record: Rc::clone(record), needed, holders, since, uses_cluster_w };
        self.store.unacknowledged_mut().begin(key, before, write);
    }

    /// Records a replica's acknowledgement of a leader's write that hasn't reached its quorum yet.
    pub(super) fn record_write_ack(
        &mut self,
        key: KeyId,
        op: OpId,
        replica: Replica,
        effects: &mut Effects,
    ) {
        if !replica.is_stand_in() {
            let shown = self.store.unacknowledged_mut().holds(key, op, replica.holder);
            self.note_visible(key, shown, effects);
        }
    }

    /// Records that `node` holds `copy`. If the write behind that copy is still waiting for its quorum, this counts as an
    /// acknowledgement.
    pub(super) fn record_copy_ack(
        &mut self,
        key: KeyId,
        copy: &Record,
        node: NodeId,
        effects: &mut Effects,
    ) {
        let shown = self.store.unacknowledged_mut().holds_copy(key, copy, node);
        self.note_visible(key, shown, effects);
    }

    /// Logs that the write `shown` became visible to reads. Skips a write whose client is still waiting, because such a
    /// write is logged when it reaches its quorum.
    pub(super) fn note_visible(&self, key: KeyId, shown: Option<OpId>, effects: &mut Effects) {
        let Some(op) = shown else { return };
        let waits = self.volatile.work.get(&op).is_some_and(|work| {
            !work.replied && matches!(work.coordination, Coordination::Put { .. })
        });
        if !waits {
            effects.note(Note::Shows { op, key });
        }
    }
}

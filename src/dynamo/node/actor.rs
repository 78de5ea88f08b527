//! Chooses the vector clock actor for a write. Clocks only work if no actor reuses a counter (section 4.4),
//! so a node that has lost its history starts a new epoch, as in Riak. Otherwise a write from a wiped node
//! would carry a dot that readers have already seen, and would be dropped.

use super::Node;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::KeyId;
use crate::dynamo::message::{ClientRequest, RequestBody};
use crate::dynamo::policy::ActorRule;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::time::SimTime;

/// A node's write counter for one key and epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ActorCounter {
    pub(super) epoch: u16,
    pub(super) counter: u64,
}

/// The counter for a key that was transferred away. It exceeds the counter in any copy, which forces a new
/// epoch if the key comes back.
pub(super) const FORGOTTEN: u64 = u64::MAX;

impl Node {
    /// Remembers this node's counter in `clock`, which comes from a scenario's initial data. Does nothing if the node has a
    /// copy of the key. The node's next write of the key then detects that its earlier writes are missing.
    pub fn has_counted(&mut self, key: KeyId, clock: &VectorClock) {
        let role = Replica::own(self.id);
        let own = clock.entries().iter().filter_map(|entry| {
            let Actor::Node(node, epoch) = entry.actor else { return None };
            (node == self.id).then_some((epoch, entry.counter))
        });
        if let (None, Some((epoch, counter))) = (self.store.get(key, role), own.max()) {
            self.counted.entry((key, self.id)).or_insert(ActorCounter { epoch, counter });
        }
    }

    pub(super) fn actor(
        &self,
        rule: ActorRule,
        request: &ClientRequest,
        role: Replica,
        local: Option<&Record>,
    ) -> Actor {
        if rule == ActorRule::Client {
            return Actor::Client(request.client);
        }
        let key = request.key.id;
        let last = self.counted.get(&(key, role.primary));
        let Some(ActorCounter { epoch, counter }) = last.copied() else {
            return Actor::Node(self.id, self.fresh_epoch(key));
        };
        let actor = Actor::Node(self.id, epoch);
        // A former leader may have discarded its writes to follow another node.
        let has_dropped =
            counter == FORGOTTEN || self.leadership.asked() > 0 || self.leadership.term() > 0;
        let may_renew = rule == ActorRule::NodeEpoch || role.is_stand_in() || has_dropped;
        if may_renew && has_lost(request, local, actor, counter) {
            return Actor::Node(self.id, self.fresh_epoch(key));
        }
        actor
    }

    /// Returns the local copy with this node's counter restored in its vector clock. Clock truncation may have dropped that
    /// entry, which would make the node reuse a dot.
    pub(super) fn with_own_count(
        &self,
        key: KeyId,
        role: Replica,
        actor: Actor,
        local: &Record,
    ) -> Record {
        let mut local = local.clone();
        if let Some(ActorCounter { epoch, counter }) =
            self.counted.get(&(key, role.primary)).copied()
            && actor == Actor::Node(self.id, epoch)
            && counter != FORGOTTEN
        {
            local.clock.learn(Dot { actor, counter }, SimTime::ZERO);
        }
        local
    }

    /// Returns an epoch that this node hasn't used for the key, in any role.
    fn fresh_epoch(&self, key: KeyId) -> u16 {
        let roles = self.counted.iter().filter(|((counted, _), _)| *counted == key);
        roles.map(|(_, counted)| counted.epoch.saturating_add(1)).max().unwrap_or(0)
    }
}

/// Returns true if this node's counter in the local copy is behind `counter` or the client's context (Riak's
/// `maybe_new_key_epoch`). That happens after a wipe, a reaped tombstone or a handoff. Keeping the old epoch
/// would reuse dots, and readers would drop the new write.
fn has_lost(request: &ClientRequest, local: Option<&Record>, actor: Actor, counter: u64) -> bool {
    let here = local.map_or(0, |record| record.clock.counter(actor));
    let claimed = match &request.ask {
        RequestBody::Put { context, .. } => context.counter(actor),
        RequestBody::Get { .. } => 0,
    };
    here < counter || claimed > here
}

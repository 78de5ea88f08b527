//! Leftover copies, and `nodetool cleanup`. A Cassandra node keeps the keys of a range that it has handed over.
//! Nothing reads, updates or streams them, so they miss later deletes. If the range comes back first, the node
//! serves them again.

use super::{Effects, Env, Node};
use crate::dynamo::ids::{Key, KeyId};
use crate::dynamo::note::Note;

impl Node {
    fn is_replica(&self, key: Key, n: u8) -> bool {
        self.view.ring.primaries(key, n).contains(&self.id)
    }

    /// Returns the keys that this node has handed over to other nodes and no longer replicates.
    pub(crate) fn leftovers(&self, n: u8) -> impl Iterator<Item = Key> {
        self.store.handed_over().filter(move |key| !self.is_replica(*key, n))
    }

    pub(crate) fn is_leftover(&self, key: KeyId, n: u8) -> bool {
        self.store.handed_over_key(key).is_some_and(|key| !self.is_replica(key, n))
    }

    /// Reviews the copies that this node has handed over but still stores. If the node has left the cluster, it drops them
    /// all. Otherwise it resumes serving each key for which it has become a replica again.
    pub(super) fn review_leftovers(&mut self, env: Env<'_>, effects: &mut Effects) {
        for key in self.store.handed_over().collect::<Vec<Key>>() {
            if self.has_left() {
                self.forget(key.id, effects);
            } else if self.is_replica(key, env.cluster.policy.quorum.n) {
                self.store.set_handed_over(key.id, false);
                effects.note(Note::ServesLeftover { key: key.id });
            }
        }
    }

    /// Deletes the copies that the node doesn't own, including those left from when N was larger. Keeps any that a
    /// change of members may still need.
    pub(super) fn clean_up(&mut self, env: Env<'_>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        let is_spare = |key: &Key| match self.store.is_handed_over(key.id) {
            true => !self.view.besides(*key, n).contains(&self.id),
            false => self.knows_the_ring() && !self.volatile.moves.owes(key.id),
        };
        let keys = self.store.placed().map(|(key, _)| key);
        let spare: Vec<Key> =
            keys.filter(|key| !self.is_replica(*key, n) && is_spare(key)).collect();
        for key in spare {
            self.forget(key.id, effects);
        }
    }
}

//! Tombstone purging during compaction (Cassandra's `CompactionIterator`). A tombstone is kept for a grace
//! period so that every replica can learn of the delete. Purging it frees the space, but a replica that was
//! down for longer can then resurrect the value. Each node measures the grace period with its own clock.

use super::{Effects, Env, Node};
use crate::dynamo::note::Note;

impl Node {
    /// Purges tombstones whose grace period has passed. Without a grace period, they're kept forever.
    pub(super) fn compact(&mut self, env: Env<'_>, effects: &mut Effects) {
        self.store.seal_expired();
        let Some(grace) = env.cluster.policy.tombstone_grace else { return };
        for key in self.store.purge(self.wall_clock(env.now), grace) {
            effects.note(Note::Purged { key });
        }
    }
}

//! A leader's writes that aren't visible yet (semi-synchronous replication with
//! `rpl_semi_sync_source_wait_point = AFTER_SYNC`). The leader logs a write before its followers have it, but
//! serves the last acknowledged copy. Otherwise readers could see data that a failover loses.
//!
//! Each copy includes all earlier writes to its key, so acknowledging it acknowledges them too. A write that
//! timed out stays open until the followers get it or the leader restarts. Crash recovery commits everything
//! in the log (MySQL bug 99370).

use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A leader's write that is waiting for acknowledgements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenWrite {
    pub op: OpId,
    /// The leader's copy after the write.
    pub record: Rc<Record>,
    /// How many nodes must hold the write before it becomes visible.
    pub needed: u8,
    /// The distinct nodes that hold the write.
    pub holders: Vec<NodeId>,
    pub since: SimTime,
    /// False if the request chose its own W.
    pub(crate) uses_cluster_w: bool,
}

impl OpenWrite {
    fn is_met(&self) -> bool {
        self.holders.len() >= usize::from(self.needed)
    }
}

/// A key's writes that still wait for acknowledgements, oldest first, and the copy that readers see in the meantime.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct OpenWrites {
    shown: Option<Rc<Record>>,
    writes: Vec<OpenWrite>,
}

/// The keys whose newest copy isn't visible yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unacknowledged(BTreeMap<KeyId, OpenWrites>);

impl Unacknowledged {
    /// Returns true if the key's newest copy is hidden from readers.
    pub fn withholds(&self, key: KeyId) -> bool {
        self.0.contains_key(&key)
    }

    /// Returns the copy that readers see, or `None` if the key has no unacknowledged writes. `Some(None)` means that
    /// readers see no copy.
    pub fn shown(&self, key: KeyId) -> Option<Option<&Rc<Record>>> {
        self.0.get(&key).map(|open| open.shown.as_ref())
    }

    /// Returns a key's writes that still wait for acknowledgements, oldest first.
    pub fn writes(&self, key: KeyId) -> &[OpenWrite] {
        self.0.get(&key).map_or(&[], |open| &open.writes)
    }

    /// Returns the start time of the oldest write that still waits for acknowledgements.
    pub fn oldest(&self) -> Option<SimTime> {
        self.oldest_write().map(|write| write.since)
    }

    pub(crate) fn oldest_write(&self) -> Option<&OpenWrite> {
        self.0.values().filter_map(|open| open.writes.first()).min_by_key(|write| write.since)
    }

    /// Counts the writes that still wait for acknowledgements, over all keys.
    pub fn count(&self) -> usize {
        self.0.values().map(|open| open.writes.len()).sum()
    }

    /// Counts the keys that have writes waiting for acknowledgements.
    pub(crate) fn keys(&self) -> usize {
        self.0.len()
    }

    /// Changes the cluster's W for the writes that still wait for acknowledgements. Returns the writes that became visible
    /// as a result.
    pub(crate) fn set_cluster_w(&mut self, needed: u8) -> Vec<(KeyId, OpId)> {
        let mut changed = Vec::new();
        for (key, open) in &mut self.0 {
            for write in open.writes.iter_mut().filter(|write| write.uses_cluster_w) {
                write.needed = needed;
                changed.push((*key, write.op));
            }
        }
        changed
            .into_iter()
            .filter_map(|(key, op)| Some((key, self.show_if_met(key, op)?)))
            .collect()
    }

    /// Starts tracking a write that waits for acknowledgements. `before` is the copy that readers see meanwhile, unless
    /// an earlier write still waits. A write that needs no followers is visible immediately.
    pub fn begin(&mut self, key: KeyId, before: Option<Rc<Record>>, write: OpenWrite) {
        let op = write.op;
        let open =
            self.0.entry(key).or_insert_with(|| OpenWrites { shown: before, writes: vec![] });
        open.writes.push(write);
        self.show_if_met(key, op);
    }

    /// Records that `node` holds this write. Returns the newest write that became visible, if any.
    pub fn holds(&mut self, key: KeyId, op: OpId, node: NodeId) -> Option<OpId> {
        let open = self.0.get_mut(&key)?;
        let at = open.writes.iter().position(|write| write.op == op)?;
        for write in &mut open.writes[..=at] {
            if !write.holders.contains(&node) {
                write.holders.push(node);
            }
        }
        self.show_if_met(key, op)
    }

    /// Records that `node` holds a write, like [`Self::holds`]. The write is identified by its `copy` instead of its ID.
    pub fn holds_copy(&mut self, key: KeyId, copy: &Record, node: NodeId) -> Option<OpId> {
        let made = self.writes(key).iter().rfind(|write| write.record.same_as(copy));
        let op = made.map(|write| write.op)?;
        self.holds(key, op, node)
    }

    /// Makes a write visible to readers, and stops tracking the key's earlier writes.
    pub fn show(&mut self, key: KeyId, op: OpId) {
        let Some(open) = self.0.get_mut(&key) else { return };
        let Some(at) = open.writes.iter().position(|write| write.op == op) else { return };
        open.shown = open.writes.drain(..=at).next_back().map(|write| write.record);
        if open.writes.is_empty() {
            self.0.remove(&key);
        }
    }

    /// Makes the key's newest fully acknowledged write visible, and returns it. Ignores writes later than `up_to`.
    fn show_if_met(&mut self, key: KeyId, up_to: OpId) -> Option<OpId> {
        let writes = self.writes(key);
        let end = writes.iter().position(|write| write.op == up_to)?;
        let met = writes[..=end].iter().rfind(|write| write.is_met())?.op;
        self.show(key, met);
        Some(met)
    }

    /// Restores unacknowledged writes from the backup `from`, for the keys that `is_meant` accepts.
    pub fn restore(&mut self, from: &Self, is_meant: impl Fn(KeyId) -> bool) {
        let open = from.0.iter().filter(|(key, _)| is_meant(**key));
        self.0.extend(open.map(|(key, open)| (*key, open.clone())));
    }

    /// Stops tracking the unacknowledged writes of `key`, or of all keys for `None`. That makes the stored copies visible.
    pub fn forget(&mut self, key: Option<KeyId>) {
        self.0.retain(|held, _| key.is_some_and(|key| *held != key));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::value::Value;
    use crate::dynamo::version::plain;
    use proptest::prelude::*;

    const KEY: KeyId = KeyId(0);

    fn copy(number: u32) -> Rc<Record> {
        Rc::new(Record::single(plain(number, Value::Text(number.to_string().into()))))
    }

    fn write(number: u32, needed: u8) -> OpenWrite {
        let holders = vec![NodeId(0)];
        OpenWrite {
            op: OpId(number),
            record: copy(number),
            needed,
            holders,
            since: SimTime::ZERO,
            uses_cluster_w: true,
        }
    }

    /// Returns the number of the write that readers see after `begun` writes.
    fn shown(open: &Unacknowledged, begun: u32) -> Option<u32> {
        match open.shown(KEY) {
            None => begun.checked_sub(1),
            Some(shown) => shown.map(|record| record.siblings[0].origin.0),
        }
    }

    #[test]
    fn acknowledging_a_write_acknowledges_earlier_ones() {
        let mut open = Unacknowledged::default();
        open.begin(KEY, None, write(0, 2));
        open.begin(KEY, Some(copy(0)), write(1, 3));
        assert_eq!(open.holds(KEY, OpId(1), NodeId(1)), Some(OpId(0)));
        assert_eq!(shown(&open, 2), Some(0));
        assert_eq!(open.holds(KEY, OpId(1), NodeId(1)), None, "one node counts once");
        assert_eq!(open.holds_copy(KEY, &copy(1), NodeId(2)), Some(OpId(1)));
        assert!(!open.withholds(KEY));
    }

    #[test]
    fn a_local_write_makes_earlier_writes_visible() {
        let mut open = Unacknowledged::default();
        open.begin(KEY, None, write(0, 2));
        open.begin(KEY, Some(copy(0)), write(1, 1));
        assert!(!open.withholds(KEY));
        open.begin(KEY, Some(copy(1)), write(2, 2));
        open.forget(Some(KEY));
        assert!(!open.withholds(KEY));
    }

    proptest! {
        /// Checks that reads are monotonic and return the newest fully acknowledged write, in any message
        /// order.
        #[test]
        fn the_newest_acknowledged_write_is_visible(
            acts in prop::collection::vec((0u32..8, 1u16..4, any::<bool>()), 1..40),
            needed in prop::collection::vec(1u8..4, 8),
        ) {
            let (mut open, mut begun, mut last) = (Unacknowledged::default(), 0_u32, None);
            let mut acknowledged = vec![vec![NodeId(0)]; 8];
            for (number, node, begins) in acts {
                if begins && begun < 8 {
                    let before = begun.checked_sub(1).map(copy);
                    open.begin(KEY, before, write(begun, needed[begun as usize]));
                    begun += 1;
                } else if number < begun {
                    open.holds(KEY, OpId(number), NodeId(node));
                    for holders in &mut acknowledged[..=number as usize] {
                        if !holders.contains(&NodeId(node)) {
                            holders.push(NodeId(node));
                        }
                    }
                }
                let is_met = |of: &u32| {
                    acknowledged[*of as usize].len() >= usize::from(needed[*of as usize])
                };
                let expected = (0..begun).rfind(is_met);
                prop_assert_eq!(shown(&open, begun), expected);
                prop_assert!(expected >= last);
                last = expected;
            }
        }
    }
}

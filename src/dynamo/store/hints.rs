//! Storage for coordinator hints (Cassandra's `HintsService`, `StorageProxy`). A hint is a missed write,
//! queued for later delivery. It isn't a copy: reads can't see it, and it doesn't count as a replica. Without
//! hints, writes during a short outage would have to wait for read repair or anti-entropy.

use crate::dynamo::ids::{Key, KeyId, NodeId};
use crate::dynamo::version::Record;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// A write queued for a replica that missed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub target: NodeId,
    pub key: Key,
    /// The write, with its original timestamp.
    pub record: Rc<Record>,
    pub life: HintLife,
    /// Whether the hint is in flight.
    pub is_sent: bool,
}

/// The lifetime of a hint. A hint that outlived a tombstone could resurrect deleted data. An operator may
/// lower the grace period, so the smaller of its values at creation and at delivery applies (Cassandra's
/// `Hint.isLive`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HintLife {
    pub kept_at: SimTime,
    /// The tombstone grace period when the hint was created. `None` means forever.
    pub grace: Option<SimDuration>,
}

impl HintLife {
    /// Returns true if the hint hasn't expired. `grace` is the current tombstone grace period.
    #[must_use]
    pub fn lasts(self, now: SimTime, grace: Option<SimDuration>) -> bool {
        let graces = [self.grace, grace].into_iter().flatten();
        graces.min().is_none_or(|grace| now < self.kept_at + grace)
    }
}

/// One node's hints, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints(Vec<Hint>);

impl Hints {
    pub fn keep(&mut self, hint: Hint) {
        self.0.push(hint);
    }

    pub fn iter(&self) -> impl Iterator<Item = &Hint> {
        self.0.iter()
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns true if a hint for this target is older than the window. A node that has been unreachable that
    /// long needs a repair instead of more hints (CASSANDRA-14309).
    #[must_use]
    pub fn is_overdue(&self, target: NodeId, now: SimTime, window: SimDuration) -> bool {
        let is_old = |hint: &Hint| now.since(hint.life.kept_at) > window;
        self.0.iter().any(|hint| hint.target == target && is_old(hint))
    }

    /// Removes and returns the matching hints.
    pub fn take_where(&mut self, is_taken: impl Fn(&Hint) -> bool) -> Vec<Hint> {
        if !self.0.iter().any(&is_taken) {
            return Vec::new();
        }
        let (taken, rest) = std::mem::take(&mut self.0).into_iter().partition(is_taken);
        self.0 = rest;
        taken
    }

    #[must_use]
    pub fn has(&self, target: NodeId, key: KeyId, record: &Record) -> bool {
        let is_it = |hint: &Hint| {
            hint.target == target && hint.key.id == key && hint.record.same_as(record)
        };
        self.0.iter().any(is_it)
    }

    /// Returns the target's unsent hints and marks them as sent.
    pub fn send(&mut self, target: NodeId) -> Vec<(Key, Rc<Record>, HintLife)> {
        let due = self.0.iter_mut().filter(|hint| hint.target == target && !hint.is_sent);
        due.map(|hint| {
            hint.is_sent = true;
            (hint.key, Rc::clone(&hint.record), hint.life)
        })
        .collect()
    }

    /// Marks all hints as unsent, because the messages may have been lost.
    pub fn send_again(&mut self) {
        for hint in &mut self.0 {
            hint.is_sent = false;
        }
    }

    /// Removes an acknowledged hint. Returns true if it existed.
    pub fn delivered(&mut self, target: NodeId, key: KeyId, record: &Record) -> bool {
        let before = self.0.len();
        self.0.retain(|hint| {
            hint.target != target || hint.key.id != key || !hint.record.same_as(record)
        });
        self.0.len() < before
    }

    /// Removes the hints for one key, or all hints if `key` is `None`.
    pub fn wipe(&mut self, key: Option<KeyId>) {
        self.0.retain(|hint| key.is_some_and(|key| hint.key.id != key));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::Position;

    fn hint(target: u16, key: u32) -> Hint {
        let life = HintLife { kept_at: SimTime(10), grace: None };
        let key = Key { id: KeyId(key), position: Position(0) };
        Hint { target: NodeId(target), key, record: Rc::default(), life, is_sent: false }
    }

    fn kept(hints: &Hints) -> Vec<(u16, u32)> {
        hints.iter().map(|hint| (hint.target.0, hint.key.id.0)).collect()
    }

    #[test]
    fn wipe_and_delivery_remove_only_matching_hints() {
        let mut hints = Hints::default();
        for (target, key) in [(1, 1), (1, 2), (2, 1)] {
            hints.keep(hint(target, key));
        }
        assert!(!hints.delivered(NodeId(2), KeyId(2), &Record::default()));
        assert!(hints.delivered(NodeId(1), KeyId(1), &Record::default()));
        assert_eq!(kept(&hints), [(1, 2), (2, 1)]);
        hints.wipe(Some(KeyId(1)));
        assert_eq!(kept(&hints), [(1, 2)]);
        hints.wipe(None);
        assert!(hints.is_empty());
    }

    #[test]
    fn a_hint_is_overdue_after_its_window() {
        let window = SimDuration::from_us(5);
        let mut hints = Hints::default();
        hints.keep(hint(1, 1));
        assert!(!hints.is_overdue(NodeId(1), SimTime(15), window));
        assert!(hints.is_overdue(NodeId(1), SimTime(16), window));
        assert!(!hints.is_overdue(NodeId(3), SimTime(99), window));
    }

    #[test]
    fn take_where_removes_only_matching_hints() {
        let mut hints = Hints::default();
        for (target, key) in [(1, 1), (2, 1)] {
            hints.keep(hint(target, key));
        }
        assert!(hints.take_where(|hint| hint.target == NodeId(3)).is_empty());
        assert!(hints.has(NodeId(1), KeyId(1), &Record::default()));
        let taken = hints.take_where(|hint| hint.target == NodeId(1));
        assert_eq!(taken, [hint(1, 1)]);
        assert!(!hints.has(NodeId(1), KeyId(1), &Record::default()));
        assert_eq!(kept(&hints), [(2, 1)]);
    }

    #[test]
    fn a_hint_expires_after_the_shorter_grace_period() {
        let (short, long) = (Some(SimDuration::from_us(5)), Some(SimDuration::from_us(9)));
        let ends = |then, now| {
            let life = HintLife { kept_at: SimTime(10), grace: then };
            (0..100).map(SimTime).find(|time| !life.lasts(*time, now)).map(|end| end.0)
        };
        assert_eq!([ends(short, long), ends(long, short)], [Some(15); 2]);
        assert_eq!([ends(long, None), ends(None, long)], [Some(19); 2]);
        assert_eq!(ends(None, None), None);
    }
}

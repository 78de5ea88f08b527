//! Storage for coordinator hints (Cassandra's `HintsService`, `StorageProxy`). A hint is a missed write,
//! queued for later delivery. It isn't a copy: reads can't see it, and it doesn't count as a replica. Without
//! hints, writes during a short outage would have to wait for read repair or anti-entropy.

mod queue;

use crate::dynamo::ids::{Key, KeyId, NodeId, OpId};
use crate::dynamo::ring::Ring;
use crate::dynamo::version::Record;
use crate::sort::Sorted;
use crate::time::{SimDuration, SimTime};
use queue::{Page, Queue};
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
    pub(crate) fn lasts(self, now: SimTime, grace: Option<SimDuration>) -> bool {
        self.end(grace).is_none_or(|end| now < end)
    }

    /// Returns when the hint expires, or `None` if it never does. `grace` is the current tombstone grace period.
    pub(crate) fn end(self, grace: Option<SimDuration>) -> Option<SimTime> {
        [self.grace, grace].into_iter().flatten().min().map(|grace| self.kept_at + grace)
    }

    /// Returns a lifetime that ends no later than `self` or `other`.
    fn or_shorter(self, other: Self) -> Self {
        let grace = [self.grace, other.grace].into_iter().flatten().min();
        Self { kept_at: self.kept_at.min(other.kept_at), grace }
    }
}

/// One node's hints, oldest first.
#[derive(Clone, Debug, Default)]
pub struct Hints {
    /// One queue for each target that has hints, sorted by target. No queue is empty.
    queues: Vec<Queue>,
    /// How many hints the node has ever stored, including those since removed.
    kept: u64,
    /// The ring, N and `kept` as they were at the last search for stray hints. A hint is stray if its target is no longer a
    /// replica of its key.
    searched: Option<(Rc<Ring>, u8, u64)>,
}

impl PartialEq for Hints {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Hints {}

impl Hints {
    pub fn keep(&mut self, hint: Hint) {
        let place = self.place_of(hint.target).unwrap_or_else(|place| {
            self.queues.insert(place, Queue::new(&hint));
            place
        });
        self.queues[place].push(self.kept, hint);
        self.kept += 1;
    }

    fn place_of(&self, target: NodeId) -> Result<usize, usize> {
        self.queues.binary_search_by_key(&target, |queue| queue.target)
    }

    fn queue(&self, target: NodeId) -> Option<&Queue> {
        self.place_of(target).ok().map(|place| &self.queues[place])
    }

    pub fn iter(&self) -> impl Iterator<Item = &Hint> {
        let mut queues: Vec<_> = self.queues.iter().map(|queue| queue.iter().peekable()).collect();
        std::iter::from_fn(move || {
            let heads = queues.iter_mut().filter_map(|queue| Some((queue.peek()?.0, queue)));
            heads.min_by_key(|(number, _)| *number)?.1.next().map(|(_, hint)| hint)
        })
    }

    /// Returns one target's hints, oldest first.
    pub(crate) fn of(&self, target: NodeId) -> impl Iterator<Item = &Hint> {
        self.queue(target).into_iter().flat_map(Queue::iter).map(|(_, hint)| hint)
    }

    /// Returns each target once, in order.
    pub(crate) fn targets(&self) -> impl Iterator<Item = NodeId> {
        self.queues.iter().map(|queue| queue.target)
    }

    pub(crate) fn len(&self) -> usize {
        self.queues.iter().map(|queue| queue.len).sum()
    }

    /// Counts the hints whose memory isn't shared with `other`, an earlier state of the same node.
    pub(crate) fn len_beside(&self, other: &Self) -> usize {
        self.queues.iter().map(|queue| queue.len_beside(other.queue(queue.target))).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.queues.is_empty()
    }

    /// Returns true if a hint for this target is older than the window. A node that has been unreachable that
    /// long needs a repair instead of more hints (CASSANDRA-14309).
    pub fn is_overdue(&self, target: NodeId, now: SimTime, window: SimDuration) -> bool {
        let is_old = |life: HintLife| now.since(life.kept_at) > window;
        self.queue(target).is_some_and(|queue| is_old(queue.shortest))
            && self.of(target).any(|hint| is_old(hint.life))
    }

    /// Removes and returns the matching hints.
    pub fn take_where(&mut self, is_taken: impl Fn(&Hint) -> bool) -> Vec<Hint> {
        self.take_from(0, &is_taken)
    }

    /// Removes and returns the hints that match `is_taken`. Hints numbered below `from` must not match, so that their
    /// pages can be skipped.
    fn take_from(&mut self, from: u64, is_taken: &dyn Fn(&Hint) -> bool) -> Vec<Hint> {
        let mut taken = Vec::new();
        for queue in &mut self.queues {
            queue.take(&mut |page| page.reaches_number(from), is_taken, &mut taken);
        }
        self.queues.retain(|queue| queue.len > 0);
        let mut in_order: Vec<Option<Hint>> = vec![None; taken.len()];
        let mut numbers: Vec<u64> = taken.iter().map(|(number, _)| *number).collect();
        // Sorting only the numbers keeps another sort function out of the page.
        numbers.order();
        for (number, hint) in taken {
            in_order[numbers.partition_point(|other| *other < number)] = Some(hint);
        }
        in_order.into_iter().flatten().collect()
    }

    pub(crate) fn take_expired(&mut self, now: SimTime, grace: Option<SimDuration>) -> Vec<Hint> {
        if self.queues.iter().all(|queue| queue.shortest.lasts(now, grace)) {
            return Vec::new();
        }
        let expired = self.take_where(|hint| !hint.life.lasts(now, grace));
        self.queues.iter_mut().for_each(Queue::measure_lives);
        expired
    }

    /// Removes and returns the hints whose target isn't a replica of their key.
    pub(crate) fn take_stray(&mut self, ring: &Rc<Ring>, n: u8) -> Vec<Hint> {
        let last = self.searched.replace((Rc::clone(ring), n, self.kept));
        let last = last.filter(|last| Rc::ptr_eq(&last.0, ring) && last.1 == n);
        let is_stray = |hint: &Hint| !ring.primaries(hint.key, n).contains(&hint.target);
        self.take_from(last.map_or(0, |(.., kept)| kept), &is_stray)
    }

    pub fn has(&self, target: NodeId, key: KeyId, record: &Record) -> bool {
        self.of(target).any(|hint| hint.key.id == key && hint.record.same_as(record))
    }

    /// Finds the target's last hinted write before the log position `position`, ignoring writes to `key`. Returns its
    /// log position, key and ID.
    pub(crate) fn last_before(
        &self,
        target: NodeId,
        position: u64,
        key: KeyId,
    ) -> Option<(u64, (KeyId, OpId))> {
        self.queue(target)?.last_before(position, key)
    }

    /// Marks the target's first `count` hints as sent, along with any that come earlier in a single leader's log.
    /// Returns the newly marked hints.
    pub(crate) fn send_first(&mut self, count: usize, target: NodeId) -> Vec<Hint> {
        self.place_of(target).map(|place| self.queues[place].send(count)).unwrap_or_default()
    }

    /// Works like [`Self::send_first`], but never has more than `count` hints in flight, because the target would drop
    /// the rest.
    pub(crate) fn send_at_most(&mut self, count: usize, target: NodeId) -> Vec<Hint> {
        self.place_of(target)
            .map(|place| self.queues[place].send_at_most(count))
            .unwrap_or_default()
    }

    /// Marks all hints as unsent, because the messages may have been lost.
    pub fn send_again(&mut self) {
        self.queues.iter_mut().for_each(Queue::send_again);
    }

    /// Removes an acknowledged hint. Returns true if it existed.
    pub fn delivered(&mut self, target: NodeId, key: KeyId, record: &Record) -> bool {
        self.delivered_of_first(usize::MAX, target, key, record)
    }

    /// Removes an acknowledged hint that [`Self::send_first`] sent with the same `count`, and returns true if it existed.
    /// Unlike [`Self::delivered`], it searches only where such a hint can be.
    pub(crate) fn delivered_of_first(
        &mut self,
        count: usize,
        target: NodeId,
        key: KeyId,
        record: &Record,
    ) -> bool {
        let Ok(place) = self.place_of(target) else { return false };
        let is_it = |hint: &Hint| hint.key.id == key && hint.record.same_as(record);
        let (mut taken, mut seen) = (Vec::new(), 0);
        let mut may_match = |page: &Page| {
            seen += page.len();
            seen - page.len() < count || page.spans(record.log_position)
        };
        self.queues[place].take(&mut may_match, &is_it, &mut taken);
        self.queues.retain(|queue| queue.len > 0);
        !taken.is_empty()
    }

    /// Removes the hints for one key, or all hints if `key` is `None`.
    pub fn wipe(&mut self, key: Option<KeyId>) {
        self.take_where(|hint| key.is_none_or(|key| hint.key.id == key));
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
    fn many_pages_behave_like_one_list() {
        let (mut hints, mut plain) = (Hints::default(), Vec::<Hint>::new());
        for turn in 0..1_500_u32 {
            let (target, key) = (NodeId((turn % 3 / 2) as u16), KeyId(turn * 7 % 11));
            let (log_position, now) = (u64::from(turn + turn * 13 % 40), SimTime(turn.into()));
            let taken = Some(Rc::new(vec![OpId(turn)]));
            let record = Rc::new(Record { log_position, taken, ..Record::default() });
            let life = HintLife { kept_at: now, grace: Some(SimDuration::from_us(700)) };
            plain.push(Hint { record, life, ..hint(target.0, key.0) });
            hints.keep(plain[plain.len() - 1].clone());
            if turn % 97 != 0 {
                continue;
            }
            let expired: Vec<_> = plain.extract_if(.., |it| !it.life.lasts(now, None)).collect();
            assert_eq!(hints.take_expired(now, None), expired);
            let position = log_position * 2 / 3;
            let others = plain.iter().filter(|it| it.target == target && it.key.id != key);
            let last = others.filter_map(|it| it.record.logged_before(it.key.id, position)).max();
            assert_eq!(hints.last_before(target, position, key), last);
            let own = || plain.iter().filter(|it| it.target == target);
            let highest = own().take(150).map(|it| it.record.log_position).max();
            let own = plain.iter_mut().filter(|it| it.target == target).enumerate();
            let first = own.filter(|(at, it)| *at < 150 || Some(it.record.log_position) < highest);
            let due =
                first.map(|(_, it)| std::mem::replace(&mut it.is_sent, true)).filter(|was| !was);
            assert_eq!(hints.send_first(150, target).len(), due.count());
            if turn % 4 == 0 {
                hints.send_again();
                plain.iter_mut().for_each(|it| it.is_sent = false);
                hints.delivered(target, key, &Record::default());
                plain.retain(|it| (it.target, it.key.id) != (target, key));
            }
            assert!(hints.iter().eq(&plain) && hints.len() == plain.len(), "turn {turn}");
        }
        let before = hints.clone();
        hints.keep(hint(0, 0));
        assert!(hints.len_beside(&before) * 4 < hints.len(), "a copy shares full pages");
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

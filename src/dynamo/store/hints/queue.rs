//! The hints for one target. Under traffic there can be tens of thousands, so they're stored in pages.
//! Checkpoints share the pages that didn't change, and searches skip the pages that can't match.

use super::{Hint, HintLife};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::sort::Sorted;
use std::rc::Rc;

const PAGE_HINTS: usize = 128;

/// A hint with its sequence number among all of the node's hints.
pub(super) type Numbered = (u64, Hint);

#[derive(Clone, Debug)]
pub(super) struct Page {
    /// The page's hints, oldest first. Never empty.
    hints: Rc<Vec<Numbered>>,
    may_have_sent: bool,
    /// A lower bound on the log positions of the page's hints. `highest` is the upper bound.
    lowest: u64,
    highest: u64,
}

impl Page {
    pub fn len(&self) -> usize {
        self.hints.len()
    }

    pub fn reaches_number(&self, number: u64) -> bool {
        self.hints.last().is_some_and(|(last, _)| *last >= number)
    }

    /// Returns true if this page of hints may contain the write at `position` in a single leader's log.
    pub fn spans(&self, position: u64) -> bool {
        position > 0 && (self.lowest..=self.highest).contains(&position)
    }
}

#[derive(Clone, Debug)]
pub(super) struct Queue {
    pub target: NodeId,
    /// A lifetime that ends no later than that of any hint in the queue.
    pub shortest: HintLife,
    pub len: usize,
    pages: Vec<Page>,
}

impl Queue {
    pub fn new(first: &Hint) -> Self {
        Self { target: first.target, shortest: first.life, len: 0, pages: Vec::new() }
    }

    pub fn push(&mut self, number: u64, hint: Hint) {
        let position = hint.record.log_position;
        if self.pages.last().is_none_or(|last| last.hints.len() == PAGE_HINTS) {
            let hints = Rc::default();
            self.pages.push(Page { hints, may_have_sent: false, lowest: position, highest: 0 });
        }
        let Some(page) = self.pages.last_mut() else { return };
        (page.lowest, page.highest) = (page.lowest.min(position), page.highest.max(position));
        page.may_have_sent |= hint.is_sent;
        self.shortest = self.shortest.or_shorter(hint.life);
        self.len += 1;
        Rc::make_mut(&mut page.hints).push((number, hint));
    }

    pub fn iter(&self) -> impl Iterator<Item = &Numbered> {
        self.pages.iter().flat_map(|page| page.hints.iter())
    }

    /// Moves the hints that match `is_taken` to `taken`. It searches only the pages for which `may_match` is true.
    pub fn take(
        &mut self,
        may_match: &mut dyn FnMut(&Page) -> bool,
        is_taken: &dyn Fn(&Hint) -> bool,
        taken: &mut Vec<Numbered>,
    ) {
        let before = taken.len();
        for page in self.pages.iter_mut().filter(|page| may_match(page)) {
            if page.hints.iter().any(|(_, hint)| is_taken(hint)) {
                taken.extend(Rc::make_mut(&mut page.hints).extract_if(.., |it| is_taken(&it.1)));
            }
        }
        if taken.len() > before {
            self.len -= taken.len() - before;
            self.pages.retain(|page| !page.hints.is_empty());
        }
    }

    /// Recomputes [`Self::shortest`], the shortest lifetime of any hint in the queue, after hints were removed.
    pub fn measure_lives(&mut self) {
        let shortest = self.iter().map(|(_, hint)| hint.life).reduce(HintLife::or_shorter);
        self.shortest = shortest.unwrap_or(self.shortest);
    }

    /// Marks the first `count` hints as sent, and returns the newly marked ones. It also marks any that come earlier in
    /// a single leader's log, because the follower would wait for them.
    pub fn send(&mut self, count: usize) -> Vec<Hint> {
        self.send_before(count, self.highest_of_first(count))
    }

    /// Works like [`Self::send`], but never has more than `count` hints in flight. Hints from a single leader's log go
    /// in log order.
    pub fn send_at_most(&mut self, count: usize) -> Vec<Hint> {
        let highest = self.highest_of_first(count);
        if highest == 0 {
            return self.send_before(count, 0);
        }
        let pages = self.pages.iter().filter(|page| page.lowest <= highest);
        let mut oldest: Vec<u64> =
            pages.flat_map(|page| &*page.hints).map(|(_, hint)| hint.record.log_position).collect();
        oldest.order();
        self.send_before(0, oldest.get(count - 1).map_or(highest, |last| *last) + 1)
    }

    fn highest_of_first(&self, count: usize) -> u64 {
        self.iter().take(count).map(|(_, hint)| hint.record.log_position).max().unwrap_or(0)
    }

    /// Marks as sent the first `count` hints and those below the log position `highest`. Returns the newly marked
    /// hints.
    fn send_before(&mut self, count: usize, highest: u64) -> Vec<Hint> {
        let (mut due, mut first) = (Vec::new(), 0);
        for page in &mut self.pages {
            let is_due = |place: usize, hint: &Hint| {
                !hint.is_sent && (first + place < count || hint.record.log_position < highest)
            };
            let mut hints = page.hints.iter().enumerate();
            if (first < count || page.lowest < highest) && hints.any(|(at, it)| is_due(at, &it.1)) {
                page.may_have_sent = true;
                for (place, (_, hint)) in Rc::make_mut(&mut page.hints).iter_mut().enumerate() {
                    if is_due(place, hint) {
                        hint.is_sent = true;
                        due.push(hint.clone());
                    }
                }
            }
            first += page.len();
        }
        due
    }

    pub fn send_again(&mut self) {
        for page in self.pages.iter_mut().filter(|page| page.may_have_sent) {
            page.may_have_sent = false;
            Rc::make_mut(&mut page.hints).iter_mut().for_each(|(_, hint)| hint.is_sent = false);
        }
    }

    /// Finds the last hinted write before the log position `position`, ignoring writes to `key`. Returns its log
    /// position, key and ID.
    pub fn last_before(&self, position: u64, key: KeyId) -> Option<(u64, (KeyId, OpId))> {
        let mut last: Option<(u64, (KeyId, OpId))> = None;
        for page in self.pages.iter().rev() {
            if page.lowest < position && last.is_none_or(|(last, _)| last <= page.highest) {
                let writes = page.hints.iter().filter_map(|(_, hint)| {
                    hint.record.logged_before(hint.key.id, position).filter(|_| hint.key.id != key)
                });
                last = last.max(writes.max());
            }
        }
        last
    }

    /// Counts the hints in pages that `other` doesn't share.
    pub fn len_beside(&self, other: Option<&Self>) -> usize {
        let others = other.map_or(&[][..], |other| &other.pages);
        let first = |page: &Page| page.hints.first().map(|(number, _)| *number);
        let is_shared = |page: &Page| {
            let place = others.partition_point(|other| first(other) < first(page));
            others.get(place).is_some_and(|other| Rc::ptr_eq(&other.hints, &page.hints))
        };
        self.pages.iter().filter(|page| !is_shared(page)).map(|page| page.hints.len()).sum()
    }
}

//! The event queue, ordered by time and then by insertion. Most events go near the front (messages) or the
//! back (client time-outs), so a sorted deque moves few elements and is cheap to clone.

use super::Event;
use crate::time::SimTime;
use std::collections::VecDeque;

/// A scheduled event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Due {
    pub at: SimTime,
    pub event: Event,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Queue(VecDeque<Due>);

impl Queue {
    /// Inserts an event after all others due at the same time.
    pub fn insert(&mut self, at: SimTime, event: Event) {
        let comes_before = |other: &Due| other.at <= at;
        if self.0.back().is_none_or(comes_before) {
            return self.0.push_back(Due { at, event });
        }
        if !self.0.front().is_some_and(comes_before) {
            return self.0.push_front(Due { at, event });
        }
        // Messages land near the front, so use an exponential search from there.
        let mut near = 1;
        while self.0.get(near - 1).is_some_and(comes_before) {
            near *= 2;
        }
        let (mut low, mut high) = (near / 2, self.0.len().min(near - 1));
        while low < high {
            let middle = usize::midpoint(low, high);
            if comes_before(&self.0[middle]) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        self.0.insert(low, Due { at, event });
    }

    pub fn pop(&mut self) -> Option<Due> {
        self.0.pop_front()
    }

    pub fn iter(&self) -> impl Iterator<Item = &Due> {
        self.0.iter()
    }

    pub fn retain(&mut self, keep: impl Fn(&Event) -> bool) {
        self.0.retain(|due| keep(&due.event));
    }

    /// Removes and returns the first matching event.
    pub fn take(&mut self, is_match: impl Fn(&Event) -> bool) -> Option<Event> {
        let place = self.0.iter().position(|due| is_match(&due.event))?;
        self.0.remove(place).map(|due| due.event)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::{ClientId, OpId};
    use crate::sim::random::{Stream, StreamPurpose};

    #[test]
    fn events_are_ordered_by_time_then_insertion() {
        let mut stream = Stream::new(1, StreamPurpose::Link(1, 2));
        let mut queue = Queue::default();
        let mut expected = Vec::new();
        for number in 0..500 {
            let at = SimTime(stream.below(40));
            let event = Event::ClientTimeout {
                client: ClientId(0),
                op: OpId(number),
                attempt: 0,
                event: 0,
            };
            expected.push((at, event.clone()));
            queue.insert(at, event);
        }
        expected.sort_by_key(|(at, _)| *at);
        let popped = std::iter::from_fn(|| queue.pop()).map(|due| (due.at, due.event));
        assert!(popped.eq(expected));
    }
}

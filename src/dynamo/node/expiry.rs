//! Values with a time to live (Cassandra's `USING TTL`). The coordinator adds the TTL to its wall clock. A
//! replica shows the value as a tombstone once its own clock reaches that time, and sends no message. Without
//! the tombstone, a replica that was down could resurrect an older value.
//!
//! A read carries its coordinator's time, and every replica answers as of that time (`ReadCommand`). So a
//! replica with a fast clock hides nothing from other coordinators, unless it compacts.

use super::{Effects, Env, Node, Timer};
use crate::checked::saturate;
use crate::dynamo::note::Note;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// Returns the copy as it is at the wall-clock time `clock_us`: a value is expired if and only if its TTL has run out by
/// then. `clock_us` can be negative on a slow clock.
pub(super) fn as_of(record: &Rc<Record>, clock_us: i64) -> Rc<Record> {
    let record = record.revived(clock_us);
    let expired = u64::try_from(clock_us).ok().and_then(|us| record.expired(SimTime(us)));
    expired.map_or(record, |(expired, _)| Rc::new(expired))
}

impl Node {
    /// Turns expired values into tombstones. Runs before the node handles an input.
    pub(super) fn expire(&mut self, env: Env<'_>, effects: &mut Effects) {
        let Some(first) = self.store.expires_at() else { return };
        if !self.clock_has_reached(env.now, first) {
            return;
        }
        for (key, record, writes) in self.store.expire(self.wall_clock(env.now)) {
            effects.note(Note::Expired { key, record, writes: writes.into_iter().collect() });
        }
    }

    /// Sets a timer for the next expiry.
    pub(super) fn arm_expiry(&mut self, env: Env<'_>, effects: &mut Effects) {
        self.expire(env, effects);
        let Some(next) = self.store.expires_at() else { return };
        // A due timer may have been dropped if another input came first at the same instant.
        let is_ahead = |armed| !self.clock_has_reached(env.now, armed);
        if self.volatile.expires_next.is_some_and(|armed| is_ahead(armed) && armed <= next) {
            return;
        }
        self.volatile.expires_next = Some(next);
        effects.timer(Timer::Expiry, self.clock.time_of(saturate(next.as_us())).since(env.now));
    }

    /// Invalidates the expiry timer so that it's set again.
    pub(super) fn reset_expiry_timer(&mut self) {
        self.volatile.expires_next = None;
    }

    /// Returns true if the wall clock shows `time` or later. A slow clock can show a negative time.
    fn clock_has_reached(&self, now: SimTime, time: SimTime) -> bool {
        u64::try_from(self.wall_clock_us(now)).is_ok_and(|shown_us| shown_us >= time.as_us())
    }

    pub(super) fn wall_clock(&self, now: SimTime) -> SimTime {
        SimTime(saturate(self.wall_clock_us(now)))
    }
}

//! Cassandra's phi accrual failure detector (Hayashibara et al. 2004; `FailureDetector.java`,
//! `ArrivalWindow`).
//!
//! No fixed time-out suits every network. This detector learns how often a peer's heartbeats arrive and
//! measures the current silence in mean intervals. Each node decides for itself and doesn't gossip the
//! result, as in the Dynamo paper (section 4.8.3). If the detector is wrong, a healthy node gets no requests,
//! or a dead one costs every request a time-out.
//!
//! `phi = silence / mean`. A peer is convicted when `phi * log10(e) > threshold`. With the usual threshold of
//! 8, that takes `8 * ln 10 = 18.42` mean intervals. Omitting the factor would convict in less than half that
//! time. All math uses integers, and the mean is stored as a sum and a count to avoid rounding before the
//! comparison.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::checked::saturate;
use crate::time::{SimDuration, SimTime};

/// `log10(e)` in units of 10^-9.
const LOG10_E_NANO: u128 = 434_294_482;
const NANO: u128 = 1_000_000_000;

/// Cassandra's window size, in intervals.
pub const WINDOW: u16 = 1000;
/// Longer intervals are ignored, so that an outage doesn't inflate the mean. This is also the interval
/// assumed at the first heartbeat. It errs on the long side, because a false suspicion costs more than a late
/// one.
pub const LONGEST_INTERVAL: SimDuration = SimDuration::from_ms(2000);
/// The suspicion level above which a peer counts as down. It matches `phi_convict_threshold` in `cassandra.yaml`.
pub const THRESHOLD: u16 = 8;
/// The longest that a node may pause and still trust its failure detector. After a longer pause, it marks no peers as down
/// until it has run this long again.
pub const LONGEST_LOCAL_PAUSE: SimDuration = SimDuration::from_s(5);

/// The number of heartbeat intervals in each chunk that clones of an `ArrivalWindow` share.
const PIECE: usize = 64;
/// A window's fixed overhead, in 8-byte words.
const OWN_WORDS: usize = 16;

/// The recent intervals between one peer's heartbeats. A run keeps many nearly identical clones of a window,
/// so full chunks are shared and only the newest one is copied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArrivalWindow {
    /// The full chunks of heartbeat intervals, oldest first.
    pieces: VecDeque<Rc<Vec<u64>>>,
    /// The newest heartbeat intervals, which don't fill a chunk yet.
    newest: Vec<u64>,
    /// The number of intervals evicted from the front of the window.
    gone: u16,
    /// The number of intervals in the window.
    count: u16,
    sum_us: u128,
    capacity: u16,
    longest: SimDuration,
    last: Option<SimTime>,
}

impl Default for ArrivalWindow {
    fn default() -> Self {
        Self::new(WINDOW)
    }
}

impl ArrivalWindow {
    /// Creates an empty window for `capacity` intervals (at least one).
    pub fn new(capacity: u16) -> Self {
        Self::with_longest(capacity, LONGEST_INTERVAL)
    }

    /// Creates a window for a heartbeat period other than one second. `longest` replaces
    /// [`LONGEST_INTERVAL`].
    pub fn with_longest(capacity: u16, longest: SimDuration) -> Self {
        let capacity = capacity.max(1);
        let (pieces, newest) = (VecDeque::new(), Vec::new());
        Self { pieces, newest, gone: 0, count: 0, sum_us: 0, capacity, longest, last: None }
    }

    /// Returns the memory not shared with an earlier clone, in 8-byte words.
    pub fn words_beside(&self, earlier: &Self) -> usize {
        let last = earlier.pieces.back();
        let is_later = |piece: &&Rc<Vec<u64>>| last.is_none_or(|last| !Rc::ptr_eq(last, piece));
        let later = self.pieces.iter().rev().take_while(is_later).count();
        OWN_WORDS + self.pieces.len() + (1 + later) * PIECE
    }

    /// Records a heartbeat that arrived at `now`.
    pub fn heartbeat(&mut self, now: SimTime) {
        let interval = match self.last {
            None => self.longest,
            Some(last) => now.since(last),
        };
        self.last = Some(now);
        if interval > self.longest {
            return;
        }
        if self.count == self.capacity {
            self.forget_oldest();
        }
        self.newest.push(interval.as_us());
        self.count += 1;
        self.sum_us += u128::from(interval.as_us());
        if self.newest.len() == PIECE {
            self.pieces.push_back(Rc::new(std::mem::take(&mut self.newest)));
        }
    }

    /// Returns when the latest heartbeat arrived.
    pub(crate) const fn last(&self) -> Option<SimTime> {
        self.last
    }

    /// Moves the latest heartbeat `length` later, but not past `now`.
    pub(crate) fn skip(&mut self, length: SimDuration, now: SimTime) {
        self.last = self.last.map(|last| now.min(last + length));
    }

    fn forget_oldest(&mut self) {
        let first = self.pieces.front().map_or(&self.newest, Rc::as_ref);
        let Some(oldest) = first.get(usize::from(self.gone)) else { return };
        self.sum_us -= u128::from(*oldest);
        self.count -= 1;
        self.gone += 1;
        if usize::from(self.gone) == PIECE {
            self.pieces.pop_front();
            self.gone = 0;
        }
    }

    /// Returns phi in thousandths, rounded down and not yet multiplied by `log10(e)`. Returns `None` before
    /// the first heartbeat, and `u64::MAX` if the mean interval is zero.
    pub fn phi_milli(&self, now: SimTime) -> Option<u64> {
        let silence_us = u128::from(now.since(self.last?).as_us());
        let phi = (silence_us * self.count() * 1000).checked_div(self.sum_us);
        Some(phi.map_or(u64::MAX, saturate))
    }

    /// Returns `phi * log10(e)`, the value compared with the threshold, in thousandths and rounded down.
    /// Returns `None` before the first heartbeat.
    pub fn suspicion_milli(&self, now: SimTime) -> Option<u64> {
        let phi = u128::from(self.phi_milli(now)?);
        Some(saturate(phi * LOG10_E_NANO / NANO))
    }

    /// Returns true if the silence exceeds the threshold. Always false before the first heartbeat, so the
    /// caller has to handle peers that never sent one.
    pub fn convicts(&self, now: SimTime, threshold: u16) -> bool {
        let Some(last) = self.last else {
            return false;
        };
        let silence_us = u128::from(now.since(last).as_us());
        silence_us * self.count() * LOG10_E_NANO > u128::from(threshold) * self.sum_us * NANO
    }

    fn count(&self) -> u128 {
        u128::from(self.count)
    }
}

/// Returns the longest tolerated silence: `threshold * ln 10 * mean`, rounded down to microseconds. That's
/// 18.42 s for a mean of 1 s and a threshold of 8.
pub fn convict_after(mean: SimDuration, threshold: u16) -> SimDuration {
    let scaled = u128::from(threshold) * u128::from(mean.as_us()) * NANO;
    SimDuration::from_us(saturate(scaled / LOG10_E_NANO))
}

/// A detector for pauses of the local node, based on the gaps between its checks.
///
/// After a long pause, every peer looks silent. The node therefore convicts no peers until it has run again
/// for [`LONGEST_LOCAL_PAUSE`] or two rounds, whichever is longer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LocalPause {
    last_asked: SimTime,
    last_pause: Option<SimTime>,
}

impl LocalPause {
    pub const fn new(now: SimTime) -> Self {
        Self { last_asked: now, last_pause: None }
    }

    /// Moves the last check `length` later, so that skipped gossip rounds don't count as a pause.
    pub(crate) fn skip(&mut self, length: SimDuration) {
        self.last_asked += length;
    }

    /// Returns true if the node may mark peers as down now. Call it once per round. `every` is the normal time between
    /// rounds.
    pub fn allows_verdict(&mut self, now: SimTime, every: SimDuration) -> bool {
        let longest = LONGEST_LOCAL_PAUSE.max(every + every);
        let silence = now.since(self.last_asked);
        self.last_asked = now;
        if silence > longest {
            self.last_pause = Some(now);
            return false;
        }
        self.last_pause.is_none_or(|pause| now.since(pause) >= longest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn at_ms(ms: u64) -> SimTime {
        SimTime::ZERO + SimDuration::from_ms(ms)
    }

    #[test]
    fn a_peer_never_heard_of_is_not_suspected() {
        let window = ArrivalWindow::default();
        assert!(!window.convicts(at_ms(1_000_000), THRESHOLD));
        assert_eq!(window.phi_milli(at_ms(1)), None);
        assert_eq!(usize::from(window.count), 0);
    }

    #[test]
    fn suspicion_is_shown_on_the_scale_of_the_threshold() {
        let mut window = ArrivalWindow::new(4);
        for ms in [1000, 2000, 3000] {
            window.heartbeat(at_ms(ms));
        }
        // 10 s of silence with a mean of 4/3 s, including the assumed first interval.
        assert_eq!(window.phi_milli(at_ms(13_000)), Some(7_500));
        assert_eq!(window.suspicion_milli(at_ms(13_000)), Some(3_257));
    }

    #[test]
    fn an_outage_does_not_inflate_the_mean() {
        let mut window = ArrivalWindow::new(4);
        for ms in [1000, 2000, 3000, 4000, 5000, 60_000] {
            window.heartbeat(at_ms(ms));
        }
        assert_eq!(window.sum_us, 4 * u128::from(SimDuration::from_ms(1000).as_us()));
        assert_eq!(usize::from(window.count), 4);
    }

    #[test]
    fn only_the_last_intervals_count_and_copies_share_the_others() {
        let mut window = ArrivalWindow::new(200);
        let (mut at, mut intervals) = (SimTime::ZERO, vec![LONGEST_INTERVAL.as_us()]);
        window.heartbeat(at);
        let mut earlier = window.clone();
        for beat in 1..2_000_u64 {
            let interval = SimDuration::from_us(beat * 7_919 % 1_999_000 + 1);
            at += interval;
            intervals.push(interval.as_us());
            window.heartbeat(at);
            let recent = &intervals[intervals.len().saturating_sub(200)..];
            assert_eq!(usize::from(window.count), recent.len());
            assert_eq!(window.sum_us, recent.iter().map(|us| u128::from(*us)).sum());
            if beat % 50 == 0 {
                assert!(window.words_beside(&earlier) <= OWN_WORDS + 4 + 2 * PIECE);
                earlier = window.clone();
            }
        }
    }

    #[test]
    fn silence_exactly_at_the_threshold_is_tolerated() {
        // With a mean of 1000 * log10(e) seconds, 1000 seconds of silence reach threshold 1.
        let mut window =
            ArrivalWindow::with_longest(1, SimDuration::from_us(saturate(LOG10_E_NANO)));
        window.heartbeat(SimTime::ZERO);
        assert!(!window.convicts(at_ms(1_000_000), 1));
        assert!(window.convicts(at_ms(1_000_000) + SimDuration::from_us(1), 1));
    }

    #[test]
    fn a_paused_node_convicts_no_peers_for_five_seconds() {
        let mut pause = LocalPause::new(SimTime::ZERO);
        let mut allows = |ms: u64| pause.allows_verdict(at_ms(ms), SimDuration::from_s(1));
        assert!(allows(1000));
        assert!(!allows(7000));
        assert!(!allows(11_999));
        assert!(allows(12_000));
        assert!(allows(17_000), "five seconds isn't a pause");
        assert!(!allows(22_001));
    }

    #[test]
    fn a_slow_round_is_not_a_pause() {
        let mut pause = LocalPause::new(SimTime::ZERO);
        let mut allows = |ms: u64| pause.allows_verdict(at_ms(ms), SimDuration::from_s(30));
        assert!((1..10).all(|round| allows(round * 30_000)));
        assert!(!allows(9 * 30_000 + 60_001), "the node missed a round");
    }

    proptest! {
        #[test]
        fn conviction_comes_exactly_after_the_forgiven_silence(
            interval_ms in 1u64..2000,
            threshold in 1u16..20,
        ) {
            let mut window = ArrivalWindow::new(3);
            for beat in 0..10 {
                window.heartbeat(at_ms(beat * interval_ms));
            }
            let forgiven = convict_after(SimDuration::from_ms(interval_ms), threshold);
            let last = at_ms(9 * interval_ms);
            prop_assert!(!window.convicts(last + forgiven, threshold));
            let later = last + forgiven + SimDuration::from_us(1);
            prop_assert!(window.convicts(later, threshold));
        }
    }
}

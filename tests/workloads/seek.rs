//! Rewinding in a long run of quorum writes.

use super::puts;
use crate::sim::history::{Cursor, History};
use std::hint::black_box;

pub struct LongRun(History);

impl LongRun {
    /// Builds a run of at least `events` events, stopping early if it fills up.
    pub fn new(nodes: u16, latency_ms: u64, events: u64) -> Self {
        let mut history = History::new(&puts::setup(nodes, latency_ms));
        let mut requests = puts::Requests::new(history.world());
        while history.edge() < Cursor(events) && !history.is_full() {
            history.act(history.world().now(), requests.next());
            while !history.world().clients()[0].pending.is_empty() && history.step() {}
        }
        Self(history)
    }

    pub fn events(&self) -> u64 {
        self.0.edge().0
    }

    /// Seeks to the event `to`, and back to the end.
    pub fn there_and_back(&mut self, to: u64) {
        self.0.seek(Cursor(to));
        black_box(self.0.world());
        self.0.seek(self.0.edge());
    }
}

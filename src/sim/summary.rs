//! A trace's fingerprint and message counts, which include the events later dropped from the trace.

use super::trace::{TraceEvent, TraceKind, place};
use super::traffic::Shop;
use crate::dynamo::message::MessageKind;
use std::collections::BTreeMap;
use std::fmt::{self, Write};

/// Returns a run's fingerprint: the 64-bit FNV-1a hash of its trace's text.
#[cfg(test)]
pub(crate) fn fingerprint(events: &[TraceEvent]) -> u64 {
    let mut hash = Fnv::default();
    events.iter().for_each(|event| hash.take(event));
    hash.0
}

/// Returns the 64-bit FNV-1a hash of a text.
pub(crate) fn hash_of(text: &str) -> u64 {
    let mut hash = Fnv::default();
    // Writing to a hash cannot fail.
    let _ = hash.write_str(text);
    hash.0
}

/// An incremental FNV-1a hash.
#[derive(Clone, Copy, Debug)]
struct Fnv(u64);

impl Default for Fnv {
    fn default() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }
}

impl Fnv {
    fn take(&mut self, event: &TraceEvent) {
        // Writing to a hash cannot fail.
        let _ = writeln!(self, "{event}");
    }
}

impl Write for Fnv {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for byte in text.bytes() {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
        }
        Ok(())
    }
}

/// Totals for a prefix of the trace, including events that were later thinned out.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    /// How many trace events, from the start of the run, this summary covers.
    pub until: u32,
    fingerprint: Fnv,
    sent: BTreeMap<MessageKind, u64>,
}

impl Summary {
    /// Adds the next event.
    pub fn take(&mut self, event: &TraceEvent) {
        self.until = event.number + 1;
        self.fingerprint.take(event);
        if let TraceKind::Sent(flight) = &event.kind {
            *self.sent.entry(flight.envelope.message.kind()).or_insert(0) += 1;
        }
    }

    /// Returns a copy of this summary with `events` added. Events that it already covers are skipped.
    #[must_use]
    pub fn and_then(&self, events: &[TraceEvent]) -> Self {
        let mut summary = self.clone();
        events[place(events, self.until)..].iter().for_each(|event| summary.take(event));
        summary
    }

    /// Adds the message counts and hash of the shoppers' background traffic, whose events aren't in the trace. Don't add
    /// further events to the result.
    pub(crate) fn with_traffic(mut self, shop: Option<&Shop>) -> Self {
        if let Some(shop) = shop {
            let _ = writeln!(self.fingerprint, "traffic {}", shop.digest());
            shop.sent().for_each(|(kind, count)| *self.sent.entry(kind).or_insert(0) += count);
        }
        self
    }

    pub fn fingerprint(&self) -> u64 {
        self.fingerprint.0
    }

    /// Returns the number of messages sent, by kind.
    pub fn sent(&self) -> &BTreeMap<MessageKind, u64> {
        &self.sent
    }
}

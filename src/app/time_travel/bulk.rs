//! Speeds up playback while many keys move or are repaired. The protocol sends a few messages at a time, and
//! each hop takes a second on screen, so that would otherwise take minutes.

use crate::app::Speed;
use crate::dynamo::merkle::Shape;
use crate::dynamo::message::{Message, MessageKind};
use crate::dynamo::node::KEYS_AT_ONCE;
use crate::limits::KEYS_NAMED_MAX;
use crate::sim::flight::Flight;
use crate::sim::world::World;

/// The most real seconds that a key transfer or a Merkle tree exchange should take at the default playback speed.
const SECONDS: u64 = 12;

/// The size of a transfer of keys or a Merkle tree exchange, including the part that is already done.
pub(super) struct Bulk {
    /// The number of messages in the longest chain, in which each message waits for the one before.
    hops: u64,
    messages: u64,
    /// The mean latency of the messages in flight.
    hop_us: u64,
}

impl Bulk {
    /// Measures the transfer or repair of many keys that is under way. Returns `None` if there is none, or if a
    /// client's request is in flight.
    pub(super) fn of(world: &World) -> Option<Self> {
        if !world.names().has_many_keys() {
            return None;
        }
        let mut flights = 0;
        let mut total_us = 0;
        for flight in world.flights() {
            if flight.envelope.message.op().is_some() {
                return None;
            }
            if let Some(ends_at) = flight.ends_at.filter(|_| is_bulk(flight)) {
                flights += 1;
                total_us += ends_at.since(flight.sent_at).as_us();
            }
        }
        let hop_us = total_us.checked_div(flights)?;
        let mut hops = 0;
        let mut messages = 0;
        for host in world.hosts() {
            let (moved, owed) = host.node.moves().progress();
            hops = hops.max(2 * (moved + owed).div_ceil(KEYS_AT_ONCE));
            messages += 2 * (moved + owed);
            let exchange = host.node.anti_entropy().last().filter(|last| last.is_under_way());
            let keys = exchange.map_or(0, |last| last.exchange.differences().len());
            if keys > KEYS_NAMED_MAX {
                let asked = exchange_hops(world.cluster().policy.merkle_tree.into(), keys);
                hops = hops.max(asked);
                messages += asked + 2 * keys;
            }
        }
        let bulk = Self { hops: hops as u64, messages: messages as u64, hop_us };
        (messages > 2 * KEYS_NAMED_MAX).then_some(bulk)
    }

    /// Returns the speed multiplier that makes the transfer or exchange take at most `SECONDS` of real time at the default
    /// speed.
    pub(super) fn pace(&self) -> u64 {
        self.hops.saturating_mul(self.hop_us).div_ceil(SECONDS * Speed::COMMON_US_A_SECOND).max(1)
    }

    /// Returns how many steps to simulate at each tick under reduced motion. A tick comes once a second.
    pub(super) fn steps_a_beat(&self) -> u64 {
        self.messages.div_ceil(SECONDS)
    }
}

/// Returns the most message hops that a Merkle tree exchange needs if `keys` keys differ. The exchange compares the hashes
/// on the paths to those keys, then the key lists of their leaves, and then sends all copies at once.
fn exchange_hops(shape: Shape, keys: usize) -> usize {
    let differing = |level: u8| keys.min(shape.nodes_on(level) as usize);
    let opened: usize = (0..shape.levels() - 1).map(differing).sum();
    2 * (1 + opened * usize::from(shape.width()) + differing(shape.levels() - 1) + 1)
}

fn is_bulk(flight: &Flight) -> bool {
    let message = &flight.envelope.message;
    matches!(message, Message::Compare { .. })
        || matches!(message.kind(), MessageKind::Transfer | MessageKind::TransferAck)
}

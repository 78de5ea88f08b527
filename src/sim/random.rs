//! Deterministic randomness. PCG 32 (XSH RR 64/32; O'Neill 2014) is specified bit for bit and has independent
//! streams. Each directed link and each other purpose gets its own stream, so an extra message on one link
//! doesn't change the delays on another.

use rand_core::RngCore;
use rand_pcg::Pcg32;

use crate::checked::narrow;

/// The purpose of a random stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamPurpose {
    /// Initial token positions on the ring.
    Tokens,
    /// A client's choice of coordinators.
    Coordinators(u16),
    /// Token positions for a joining node.
    Joins(u16),
    /// New owners for a leaving node's tokens.
    Leaves(u16),
    /// A node's choice of gossip peers.
    Gossip(u16),
    /// The order of a question's answer options.
    Options(u16),
    /// The numbers in a practice question.
    Practice,
    /// Latency, loss and duplication on the link between two numbered endpoints.
    Link(u32, u32),
    /// When shoppers arrive, and which carts they use.
    Traffic,
    /// The random delays with which a node retries after Paxos rejections.
    BackOff(u16),
    /// The random kill or restart that follows this many commands.
    Kills(u32),
}

impl StreamPurpose {
    fn stream(self) -> u64 {
        match self {
            Self::Tokens => 1 << 62,
            Self::Coordinators(client) => (1 << 61) | u64::from(client),
            Self::Joins(node) => (1 << 60) | u64::from(node),
            Self::Leaves(node) => (1 << 59) | u64::from(node),
            Self::Gossip(node) => (1 << 58) | u64::from(node),
            Self::Options(question) => (1 << 57) | u64::from(question),
            Self::Practice => 1 << 56,
            Self::Traffic => 1 << 55,
            Self::BackOff(node) => (1 << 52) | u64::from(node),
            Self::Kills(commands) => (1 << 51) | u64::from(commands),
            Self::Link(from, to) => (u64::from(from) << 24) | u64::from(to),
        }
    }
}

/// One stream of random numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stream(Pcg32);

impl Stream {
    pub fn new(seed: u64, purpose: StreamPurpose) -> Self {
        Self(Pcg32::new(seed, purpose.stream()))
    }

    pub fn next_u32(&mut self) -> u32 {
        self.0.next_u32()
    }

    pub fn next_u128(&mut self) -> u128 {
        (0..4).fold(0, |sum, _| (sum << 32) | u128::from(self.next_u32()))
    }

    /// Returns a number below `bound`, or zero if `bound` is zero. Uses widening multiplication (Lemire
    /// 2019), whose bias of bound / 2^64 is negligible here.
    pub fn below(&mut self, bound: u64) -> u64 {
        let draw = (u64::from(self.next_u32()) << 32) | u64::from(self.next_u32());
        narrow((u128::from(draw) * u128::from(bound)) >> 64)
    }
}

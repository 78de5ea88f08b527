//! Decides when a Riak put can reply to its client (riak_kv `riak_kv_put_core.erl`).
//!
//! The coordinator waits until W replicas have received the object, and DW replicas, PW *primaries* and
//! `node_confirms` distinct machines have stored it. It fails early once a requirement becomes unreachable.
//! Otherwise every failed put would take a full time-out.
//!
//! W has no early failure, because a replica can report receipt and then fail ("you can never fail W
//! directly"). Too few receipts end in a time-out.
//!
//! Nothing is rolled back, so a failed put may remain on some replicas.
//!
//! `engine_levels.rs` runs the same cases against the engine (`dynamo/quorum/put.rs`), and `coordinators.rs`
//! compares the two after every answer. Only this oracle separates receiving from storing and counts distinct
//! machines.
//!
//! [`PutTally`] decides from the counts, and [`PutCore`] updates them.

use std::collections::{BTreeMap, BTreeSet};

use super::riak_ring::Role;

/// A put's quorum requirements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PutNeeds {
    /// N: replicas the put was sent to.
    pub n: u16,
    /// W: how many replicas must have received the object.
    pub w: u16,
    /// DW: how many replicas must have stored the object.
    pub dw: u16,
    /// PW: how many primaries must have stored the object.
    pub pw: u16,
    /// How many distinct machines must have stored the object.
    pub node_confirms: u16,
}

/// A put's answer counts and failure thresholds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PutTally {
    pub needs: PutNeeds,
    /// Failures that make DW unreachable: N - DW + 1. `None` disables the check.
    pub dw_fail_threshold: Option<u16>,
    /// Failures that make PW unreachable: N - PW + 1. `None` disables the check.
    pub pw_fail_threshold: Option<u16>,
    /// The number of failures that make `node_confirms` unreachable: N - `node_confirms` + 1. `None` disables the check.
    pub node_confirms_fail_threshold: Option<u16>,
    /// Replicas that have received the object.
    pub received: u16,
    /// The number of replicas that have stored the object.
    pub stored: u16,
    /// The number of primaries that have stored the object.
    pub stored_by_primaries: u16,
    /// The number of distinct machines that have stored the object.
    pub confirmed_nodes: u16,
    /// Replicas that have failed.
    pub failed: u16,
}

/// The unmet requirement, with the counts reported to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PutFailure {
    /// Too few replicas stored the object to meet DW (Riak's `dw_val_unsatisfied`).
    Stored {
        required: u16,
        /// The number of replicas that stored the object.
        got: u16,
    },
    /// Too few primaries stored the object to meet PW (Riak's `pw_val_unsatisfied`).
    Primaries {
        required: u16,
        /// The number of primaries that stored the object.
        got: u16,
    },
    /// Too few distinct machines stored the object (Riak's `node_confirms_val_unsatisfied`).
    Nodes {
        required: u16,
        /// The number of distinct machines that stored the object.
        got: u16,
    },
}

/// What the coordinator should do now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PutDecision {
    /// Wait for more answers, or for the time-out.
    Wait,
    /// Report success to the client.
    Met,
    /// Report this error. Some replicas may still have the object.
    Failed(PutFailure),
}

impl PutTally {
    /// Creates an empty tally with a failure threshold of N - Q + 1 for each requirement Q.
    pub fn new(needs: PutNeeds) -> Self {
        let threshold = |need: u16| Some((needs.n + 1).saturating_sub(need));
        Self {
            needs,
            dw_fail_threshold: threshold(needs.dw),
            pw_fail_threshold: threshold(needs.pw),
            node_confirms_fail_threshold: threshold(needs.node_confirms),
            ..Self::default()
        }
    }

    /// Returns true once the put is decided (`riak_kv_put_core:enough`).
    pub fn enough(&self) -> bool {
        let reached = |limit: Option<u16>| limit.is_some_and(|limit| self.failed >= limit);
        let all_heard = self.stored + self.failed >= self.needs.n;
        self.is_met()
            || reached(self.pw_fail_threshold)
            || reached(self.node_confirms_fail_threshold)
            || reached(self.dw_fail_threshold)
            || (all_heard && (self.primaries_missing() || self.nodes_missing()))
    }

    /// Decides the put (`riak_kv_put_core:enough`, then `response`).
    ///
    /// Only one unmet requirement is reported: PW, then `node_confirms`, then DW. DW takes precedence if it
    /// is the larger number.
    pub fn decision(&self) -> PutDecision {
        if !self.enough() {
            return PutDecision::Wait;
        }
        if self.is_met() {
            return PutDecision::Met;
        }
        let needs = self.needs;
        let primaries = PutFailure::Primaries { required: needs.pw, got: self.stored_by_primaries };
        let nodes = PutFailure::Nodes { required: needs.node_confirms, got: self.confirmed_nodes };
        let stored = PutFailure::Stored { required: needs.dw, got: self.stored };
        let otherwise_met = self.received >= needs.w && self.stored >= needs.dw;
        let hopeless = |need: u16| self.failed + need > needs.n;
        let blame_primaries = (otherwise_met && self.primaries_missing())
            || (hopeless(needs.pw) && needs.pw >= needs.dw);
        let blame_nodes = (otherwise_met && self.nodes_missing())
            || (hopeless(needs.node_confirms) && needs.node_confirms >= needs.dw);
        // The last two arms cover a missing receipt after all replicas have answered. Upstream has no such
        // clause, because its messages arrive in order.
        PutDecision::Failed(match (blame_primaries, blame_nodes, hopeless(needs.dw)) {
            (true, _, _) => primaries,
            (false, true, _) => nodes,
            (false, false, true) => stored,
            (false, false, false) if self.primaries_missing() => primaries,
            (false, false, false) => nodes,
        })
    }

    fn is_met(&self) -> bool {
        let enough_received = self.received >= self.needs.w;
        let enough_stored = self.stored >= self.needs.dw;
        enough_received && enough_stored && !self.primaries_missing() && !self.nodes_missing()
    }

    fn primaries_missing(&self) -> bool {
        self.stored_by_primaries < self.needs.pw
    }

    fn nodes_missing(&self) -> bool {
        self.confirmed_nodes < self.needs.node_confirms
    }
}

/// A replica's response to a put. `Received` precedes the other two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PutAnswer {
    /// The replica received the object but hasn't stored it yet (`w`).
    Received,
    /// The object is stored (`dw`).
    Stored,
    /// The replica couldn't store the object (`fail`).
    Failed,
}

/// Counts the answers to one put. `P` identifies a partition and `N` a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutCore<P, N> {
    tally: PutTally,
    replicas: BTreeMap<P, (Role, N)>,
    heard: BTreeSet<(P, bool)>,
    nodes: BTreeSet<N>,
}

impl<P: Copy + Ord, N: Copy + Ord> PutCore<P, N> {
    /// Starts a put on these partitions, each given with its role and machine.
    pub fn new(needs: PutNeeds, replicas: impl IntoIterator<Item = (P, Role, N)>) -> Self {
        let replicas = replicas.into_iter();
        Self {
            tally: PutTally::new(needs),
            replicas: replicas.map(|(partition, role, node)| (partition, (role, node))).collect(),
            heard: BTreeSet::new(),
            nodes: BTreeSet::new(),
        }
    }

    /// Counts a partition's answer. Ignores duplicate receipts and final answers, which a network can produce
    /// even though Erlang doesn't.
    ///
    /// As upstream, a partition that wasn't asked counts as a primary, because only primaries forward during
    /// a ring resize.
    pub fn add(&mut self, partition: P, answer: PutAnswer) {
        let is_final = answer != PutAnswer::Received;
        if !self.heard.insert((partition, is_final)) {
            return;
        }
        match answer {
            PutAnswer::Received => self.tally.received += 1,
            PutAnswer::Failed => self.tally.failed += 1,
            PutAnswer::Stored => {
                self.tally.stored += 1;
                let replica = self.replicas.get(&partition);
                if replica.is_none_or(|(role, _)| *role == Role::Primary) {
                    self.tally.stored_by_primaries += 1;
                }
                if let Some((_, node)) = replica {
                    self.nodes.insert(*node);
                    self.tally.confirmed_nodes = self.nodes.len() as u16;
                }
            }
        }
    }

    pub fn tally(&self) -> &PutTally {
        &self.tally
    }

    pub fn decision(&self) -> PutDecision {
        self.tally.decision()
    }
}

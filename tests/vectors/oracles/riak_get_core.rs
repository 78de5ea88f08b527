//! Decides when a Riak get can reply to its client (riak_kv `riak_kv_get_core.erl`).
//!
//! The request goes to all N replicas and succeeds after R answers, including PR from primaries. As with a
//! put, the coordinator fails early once that becomes impossible.
//!
//! With `notfound_ok`, the default, an *empty* replica counts as a full answer, toward PR as well. Two empty
//! fallbacks therefore satisfy R = 2, and the client gets "not found" even though a third replica has the
//! object.
//!
//! [`GetTally`] decides from the counts, and [`GetCore`] updates them.

use std::collections::BTreeSet;

use super::riak_ring::Role;

/// The status of the version that the client expects. The get ends as soon as one replica returns it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ExpectedVersion {
    /// The client didn't specify an expected version.
    #[default]
    NotNamed,
    /// No replica has returned the expected version yet.
    Awaited,
    /// A replica returned the expected version, or a descendant of it.
    Found,
}

/// A get's requirements and its answer counts so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GetTally {
    /// N: replicas the get was sent to.
    pub n: u16,
    /// R: replicas that must answer.
    pub r: u16,
    /// PR: primaries that must answer.
    pub pr: u16,
    /// Full objects to fetch after head-only requests.
    pub fetches: u16,
    /// Distinct machines that must answer.
    pub node_confirms: u16,
    /// The number of failures (including `not_found`) that makes R or PR unreachable.
    pub fail_threshold: u16,
    /// Replicas that have answered.
    pub answered: u16,
    /// Primaries that have answered.
    pub answered_by_primaries: u16,
    /// The number of replicas that had no value. They're counted here only if "not found" doesn't count as an answer.
    pub not_found: u16,
    /// Answers that were tombstones.
    pub deleted: u16,
    /// Replicas that have failed.
    pub failed: u16,
    /// Full objects fetched.
    pub fetched: u16,
    /// Distinct machines that have answered.
    pub confirmed_nodes: u16,
    /// Whether the version the client expects was found.
    pub expected: ExpectedVersion,
}

/// The unmet requirement, with the counts reported to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GetFailure {
    /// Fewer than R replicas answered (`r_val_unsatisfied`).
    Answered {
        required: u16,
        /// Replicas that answered.
        got: u16,
    },
    /// Fewer than PR primaries answered (`pr_val_unsatisfied`).
    Primaries {
        required: u16,
        /// Primaries that answered.
        got: u16,
    },
    /// Too few distinct machines answered (`insufficient_nodes`).
    Nodes {
        required: u16,
        /// Distinct machines that answered.
        got: u16,
    },
}

/// What the coordinator should do now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GetDecision {
    /// Wait for more answers, or for the time-out.
    Wait,
    /// Merge the answers and return the result, which may be "not found".
    Met,
    /// Return "not found" without a full quorum.
    NotFound,
    /// Answer the client with this error.
    Failed(GetFailure),
}

impl GetTally {
    /// Creates an empty tally. The failure threshold is N - max(R, PR) + 1, and `basic_quorum` caps it at N /
    /// 2 + 1 (`riak_kv_get_fsm`).
    pub fn new(n: u16, r: u16, pr: u16, node_confirms: u16, basic_quorum: bool) -> Self {
        let hopeless = (n + 1).saturating_sub(r.max(pr));
        let majority = n / 2 + 1;
        let fail_threshold = if basic_quorum { hopeless.min(majority) } else { hopeless };
        Self { n, r, pr, node_confirms, fail_threshold, ..Self::default() }
    }

    /// Returns true once the get is decided (`riak_kv_get_core:enough`).
    pub fn enough(&self) -> bool {
        let fetched = self.fetched >= self.fetches;
        self.expected == ExpectedVersion::Found
            || (self.quorum_met() && fetched && !self.nodes_missing())
            || self.not_found + self.failed >= self.fail_threshold
            || (self.all_heard() && self.fetches == 0)
    }

    /// Decides the get (`riak_kv_get_core:enough`, then `response`).
    pub fn decision(&self) -> GetDecision {
        if !self.enough() {
            return GetDecision::Wait;
        }
        let found_expected = self.expected == ExpectedVersion::Found;
        let primaries =
            GetFailure::Primaries { required: self.pr, got: self.answered_by_primaries };
        let only_absence =
            self.not_found + self.deleted > 0 && self.answered == self.deleted && self.failed == 0;
        let only_primaries_missing =
            self.answered_by_primaries < self.pr && self.answered >= self.r;
        if self.nodes_missing() && !found_expected {
            GetDecision::Failed(GetFailure::Nodes {
                required: self.node_confirms,
                got: self.confirmed_nodes,
            })
        } else if self.quorum_met() || found_expected {
            GetDecision::Met
        } else if only_absence {
            GetDecision::NotFound
        } else if only_primaries_missing || self.pr >= self.r {
            GetDecision::Failed(primaries)
        } else {
            GetDecision::Failed(GetFailure::Answered { required: self.r, got: self.answered })
        }
    }

    /// Returns true once all N replicas have responded, so read repair can start (`has_all_results`).
    pub fn all_heard(&self) -> bool {
        self.answered + self.not_found + self.failed >= self.n
    }

    fn quorum_met(&self) -> bool {
        self.answered >= self.r && self.answered_by_primaries >= self.pr
    }

    fn nodes_missing(&self) -> bool {
        self.confirmed_nodes < self.node_confirms
    }
}

/// A replica's response to a get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GetAnswer {
    Found {
        /// The object is a tombstone.
        deleted: bool,
        /// The object's clock descends from the one the client expects.
        as_expected: bool,
    },
    NotFound,
}

/// Counts the answers to one get. `P` identifies a partition and `N` a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GetCore<P, N> {
    tally: GetTally,
    not_found_ok: bool,
    replicas: Vec<(P, Role, N)>,
    heard: BTreeSet<P>,
    nodes: BTreeSet<N>,
}

impl<P: Copy + Ord, N: Copy + Ord> GetCore<P, N> {
    /// Starts a get on these partitions. With `not_found_ok`, an empty replica counts as an answer.
    pub fn new(tally: GetTally, not_found_ok: bool, replicas: Vec<(P, Role, N)>) -> Self {
        Self { tally, not_found_ok, replicas, heard: BTreeSet::new(), nodes: BTreeSet::new() }
    }

    /// Counts a partition's answer, ignoring duplicates. As in Riak, a partition that wasn't asked counts as a primary.
    pub fn add(&mut self, partition: P, answer: GetAnswer) {
        if !self.heard.insert(partition) {
            return;
        }
        match answer {
            GetAnswer::NotFound if !self.not_found_ok => self.tally.not_found += 1,
            GetAnswer::NotFound => self.count_answer(partition),
            GetAnswer::Found { deleted, as_expected } => {
                self.tally.deleted += u16::from(deleted);
                if as_expected && self.tally.expected == ExpectedVersion::Awaited {
                    self.tally.expected = ExpectedVersion::Found;
                }
                self.count_answer(partition);
            }
        }
    }

    fn count_answer(&mut self, partition: P) {
        self.tally.answered += 1;
        let mut replicas = self.replicas.iter();
        let replica = replicas.find(|(asked, _, _)| *asked == partition);
        if replica.is_none_or(|(_, role, _)| *role == Role::Primary) {
            self.tally.answered_by_primaries += 1;
        }
        if let Some((_, _, node)) = replica {
            self.nodes.insert(*node);
            self.tally.confirmed_nodes = self.nodes.len() as u16;
        }
    }

    pub fn decision(&self) -> GetDecision {
        self.tally.decision()
    }
}

//! Answers six questions about a cluster's settings, such as "Can a get miss a saved put?".
//!
//! A Yes needs a run that the checkers convict. `candidates` builds a few short ones from the settings, and `search`
//! plays and simplifies them. A No needs a reason from `safeguards`. The rest is unknown, because a search proves
//! nothing.

mod candidate;
mod candidates;
mod margins;
mod places;
mod roles;
mod rules;
mod safeguards;
mod search;
mod steering;
#[cfg(test)]
mod tests;

pub(crate) use margins::Margins;
pub use places::Outages;
pub(crate) use roles::{CART_KEY, NUMBER_KEY};
pub(crate) use safeguards::{Safeguard, meets_saved_puts};

use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::sim::story::{Stop, Story};
use roles::Roles;
use search::Search;
use strum::{IntoStaticStr, VariantArray};

/// The most simulator steps that one example may take. An example usually takes a few hundred, and a large cluster's gossip
/// adds a few thousand.
const STEPS_MAX: u64 = 50_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Risk {
    PutFails,
    GetFails,
    StaleRead,
    BackInTime,
    LostUpdate,
    LostWrite,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum RiskAnswer {
    Yes(Fault, Cause),
    /// A safeguard rules the risk out, assuming fixed members and settings, no lost disk, and no deletes or expiry.
    No(Safeguard),
    Unknown,
}

/// The most severe fault that an example run needs in order to show a risk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// No fault, or only slow messages.
    Mild,
    /// Messages are so slow that a put is still waiting.
    PutUnderWay,
    NodesDown,
    Failover,
    WrongClock,
    LostDisks,
}

/// The reason that the settings allow a risk, such as too few replicas. A variant's numbers come from the example run that
/// shows the risk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The request fails even while all nodes are up.
    OutOfReach,
    /// `needed` of the key's `of` replicas must answer.
    TooFewReplicas {
        needed: usize,
        of: usize,
    },
    /// `needed` of the key's `of` replicas must answer to meet PR or PW, although stand-ins could fill R or W.
    TooFewPrimaries {
        needed: usize,
        of: usize,
    },
    /// `needed` of the key's `of` replicas in one data center must answer.
    TooFewInCenter {
        needed: usize,
        of: usize,
    },
    /// Stand-ins count, so any `needed` of the cluster's `of` nodes will do.
    TooFewNodes {
        needed: usize,
        of: usize,
    },
    /// A put at level ANY only needs a hint, which any node can keep. Once the hint window has passed, no hint is kept, so
    /// the put can fail with just `replicas` nodes down.
    NoHintHolder {
        replicas: usize,
    },
    /// Without `notfound_ok`, a get of a missing key needs this many answers, which is more than R.
    TooFewNotFound(usize),
    OnlyNode,
    NoLeader,
    NoMajority,
    /// The put's quorum and the get's quorum share no replica.
    Gap,
    /// The put's quorum and the get's quorum share a replica, but the rule for conflicts lets the older copy win.
    OlderCopyWins,
    /// A put is acknowledged although it's stored only as a hint, and on no replica.
    OnlyHint,
    /// A get ends early on "not found" answers, before it hears from a replica that has the put.
    EarlyNotFound,
    StandIns,
    OtherCenter,
    FollowerBehind,
    LeaderBehind,
    /// A first get sees a put, but a later get doesn't hear from any of the replicas that have that put.
    OtherReplicas,
    OlderPutWins,
    HigherTimestamp,
    HigherCounter,
    LaterArrival,
    FewCopies(usize),
    /// Riak lets one node stand in for several replicas.
    NodeCountsTwice,
    /// A slow replica and its stand-in both acknowledge, and the handoff leaves one copy.
    ReplicaCountsTwice,
    SemiSyncTimeout,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Assessment {
    pub risk: Risk,
    pub answer: RiskAnswer,
    /// The fewest nodes that must be down, or disks that must be lost, for the risk to happen. `None` unless the risk's
    /// example run uses exactly that many.
    pub count: Option<usize>,
    /// The setup and steps of an example run. If the answer is `Yes`, it shows the risk. If it's `No`, it's the best failed
    /// attempt to show the risk.
    pub story: Option<Story>,
}

impl Assessment {
    /// Plays the steps that demonstrate the risk. Returns the resulting run and the position at which the steps end, or
    /// `None` if there is no example.
    pub fn play(&self) -> Option<(History, Stop)> {
        let run = self.story.as_ref()?.play(u64::MAX);
        let end = run.end();
        Some((run.history, end))
    }
}

/// A search that finds out which of the six `Risk`s, such as a stale read, the settings allow. It can pause between two
/// trial runs.
#[derive(Debug)]
pub(crate) struct Survey {
    roles: Roles,
    search: Option<Search>,
    /// The answers so far, one for each risk, in the order in which the risks are asked about.
    pub assessments: Vec<Assessment>,
}

impl Survey {
    /// Prepares the search that finds out which of the six risks the settings allow. `setup` needs two clients, and a
    /// network that loses nothing.
    pub fn new(preset: &'static str, setup: &Setup) -> Self {
        Self { roles: Roles::new(preset, setup), search: None, assessments: Vec::new() }
    }

    pub fn is_done(&self) -> bool {
        self.assessments.len() == Risk::VARIANTS.len()
    }

    pub fn margins(&self) -> Margins {
        self.roles.margins
    }

    /// Continues the search for risks for about `steps` simulator steps.
    pub fn advance(&mut self, mut steps: u64) {
        while let Some(&risk) = Risk::VARIANTS.get(self.assessments.len()).filter(|_| steps > 0) {
            let search = self.search.get_or_insert_with(|| Search::new(risk, &self.roles));
            match search.play_next(&self.roles) {
                Some(taken) => steps = steps.saturating_sub(taken),
                None => {
                    self.assessments.push(search.assessment(&self.roles));
                    self.search = None;
                }
            }
        }
    }
}

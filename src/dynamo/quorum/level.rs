//! Consistency levels: a number, or a name from Cassandra (`ConsistencyLevel`) or Riak (`quorum`, `all`).
//! Names are resolved when a request starts, because N can change. A level above N is refused before anything
//! is sent. Otherwise a write that can't succeed would still reach some replicas.
//!
//! Riak can also require a number of *primaries* (`pr`, `pw`) and of durable writes (`dw`;
//! `riak_kv_put_core`). Replicas here only answer after storing, so a write waits for the larger of W and DW.

use crate::checked::saturate;
use crate::dynamo::policy::Quorum;

/// The number of answers that a request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Count(u8),
    One,
    Two,
    Three,
    /// More than half of N.
    Quorum,
    All,
    /// For writes: one acknowledgement or one hint (Cassandra's `ANY`).
    Any,
    /// For reads: only the leader answers.
    Leader,
    /// One replica in the coordinator's data center.
    LocalOne,
    /// More than half of the replicas in the coordinator's data center.
    LocalQuorum,
    /// More than half of the replicas in every data center.
    EachQuorum,
}

impl Level {
    /// The named levels that ignore data centers.
    pub const WORDS: [(&'static str, Self); 7] = [
        ("one", Self::One),
        ("two", Self::Two),
        ("three", Self::Three),
        ("quorum", Self::Quorum),
        ("all", Self::All),
        ("any", Self::Any),
        ("leader", Self::Leader),
    ];

    /// The levels that count by data center. Without data centers, they mean `one` and `quorum`.
    pub(crate) const CENTER_WORDS: [(&'static str, Self); 3] = [
        ("local_one", Self::LocalOne),
        ("local_quorum", Self::LocalQuorum),
        ("each_quorum", Self::EachQuorum),
    ];

    fn words() -> impl Iterator<Item = (&'static str, Self)> {
        Self::WORDS.into_iter().chain(Self::CENTER_WORDS)
    }

    /// Returns true if only the coordinator's data center counts.
    pub(crate) const fn is_local(self) -> bool {
        matches!(self, Self::LocalOne | Self::LocalQuorum)
    }

    pub(crate) const fn names_data_centers(self) -> bool {
        matches!(self, Self::LocalOne | Self::LocalQuorum | Self::EachQuorum)
    }

    pub fn named(word: &str) -> Option<Self> {
        Self::words().find(|(name, _)| *name == word).map(|(_, level)| level)
    }

    /// Returns the level's name, or `None` for a plain number.
    pub fn word(self) -> Option<&'static str> {
        Self::words().find(|(_, level)| *level == self).map(|(name, _)| name)
    }

    /// Returns how many answers the level needs from `n` replicas in one data center. The result may exceed `n`.
    pub const fn of(self, n: u8) -> u8 {
        match self {
            Self::Count(count) => count,
            Self::One | Self::Any | Self::Leader | Self::LocalOne => 1,
            Self::Two => 2,
            Self::Three => 3,
            Self::Quorum | Self::LocalQuorum | Self::EachQuorum => n / 2 + 1,
            Self::All => n,
        }
    }
}

/// A request's overrides of the cluster's quorum settings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Needed {
    /// The request's own R or W: how many answers it waits for.
    pub answers: Option<Level>,
    /// The request's own PR or PW: how many of the answers must come from primaries.
    pub primaries: Option<Level>,
    /// The write's own DW: how many replicas must store it durably.
    pub stored: Option<Level>,
}

impl Needed {
    /// Creates an override of a request's R or W, leaving its other quorum sizes at the cluster's values.
    pub const fn answers(level: Level) -> Self {
        Self { answers: Some(level), primaries: None, stored: None }
    }

    /// Returns true if a write waits for more replicas than W, because DW is larger.
    pub(crate) fn is_raised_by_dw(self, quorum: Quorum) -> bool {
        let dw = self.stored.or(quorum.dw).map(|level| level.of(quorum.n));
        dw > Some(quorum.count(self.answers.unwrap_or(quorum.w)))
    }
}

/// A request's quorum, resolved to numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Required {
    pub answers: u8,
    /// How many of the answers must come from primaries.
    pub primaries: u8,
    pub hint_is_enough: bool,
}

impl Required {
    pub fn of_read(needed: Needed, quorum: impl Into<Quorum>) -> Self {
        let quorum = quorum.into();
        let primaries = needed.primaries.or(quorum.pr).map_or(0, |level| level.of(quorum.n));
        let answers = quorum.count(needed.answers.unwrap_or(quorum.r));
        Self { answers, primaries, hint_is_enough: false }
    }

    #[inline]
    pub fn of_write(needed: Needed, quorum: impl Into<Quorum>) -> Self {
        let quorum = quorum.into();
        let level = needed.answers.unwrap_or(quorum.w);
        let number = |level: Option<Level>| level.map_or(0, |level| level.of(quorum.n));
        let (stored, primaries) =
            (number(needed.stored.or(quorum.dw)), number(needed.primaries.or(quorum.pw)));
        let answers = quorum.count(level).max(stored);
        // A hint satisfies neither DW nor PW.
        let hint_is_enough = level == Level::Any && stored == 0 && primaries == 0;
        Self { answers, primaries, hint_is_enough }
    }

    /// Requires a number of answers from any replicas.
    pub const fn number(answers: u8) -> Self {
        Self { answers, primaries: 0, hint_is_enough: false }
    }

    /// Returns a shortfall if the quorum is larger than `n`.
    pub fn exceeds(self, n: u8) -> Option<Shortfall> {
        let asked = self.answers.max(self.primaries);
        (asked > n).then_some(Shortfall::MoreThanN { n, asked })
    }

    /// Returns the quorum raised by `more`, for use during a membership change. `more` is the number of nodes that gain or
    /// lose the key.
    #[must_use]
    pub fn with_more(self, more: u8) -> Self {
        let primaries = match self.primaries {
            0 => 0,
            primaries => primaries.saturating_add(more),
        };
        Self { answers: self.answers.saturating_add(more), primaries, ..self }
    }

    /// Returns the reason to refuse a request up front, if any. `able` is the number of available nodes, and
    /// `primaries` is the number of primaries among them. If a hint is enough, no replica needs to be up.
    pub fn refusal(self, n: u8, able: usize, primaries: usize) -> Option<Shortfall> {
        if let Some(exceeds) = self.exceeds(n) {
            Some(exceeds)
        } else if primaries < usize::from(self.primaries) {
            let filled = saturate::<u8>(primaries);
            Some(Shortfall::Primaries { filled, needed: self.primaries })
        } else if able < usize::from(self.answers) && !self.hint_is_enough {
            Some(Shortfall::Answers)
        } else {
            None
        }
    }
}

/// The reason a request missed its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortfall {
    /// Fewer replicas answered than the quorum requires.
    Answers,
    /// Too few replicas are up for the key to have a leader, or for Paxos.
    Majority,
    /// Too few of the key's primaries were available or answered to meet PR or PW.
    Primaries {
        filled: u8,
        /// How many primaries had to answer: PR or PW.
        needed: u8,
    },
    /// The request needs more answers than there are replicas.
    MoreThanN { n: u8, asked: u8 },
    /// The put would leave more siblings than the policy allows.
    Siblings { most: u16 },
    /// Too few of one data center's replicas are up, or have answered.
    DataCenter {
        /// The data center's index, in the order of the scenario file.
        center: u8,
        filled: u8,
        needed: u8,
    },
    /// More than one node is gaining or losing the key, so two majorities of Paxos might not overlap.
    PendingReplicas,
    /// A majority accepted a proposal, but too few replicas are up to commit it at W.
    Commit,
}

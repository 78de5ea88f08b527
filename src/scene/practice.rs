//! The scene data specific to practice questions.

/// A topic of practice questions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum PracticeKind {
    /// Which nodes store a key.
    #[default]
    Ring,
    /// How two vector clocks compare.
    Clocks,
    /// What N, R and W allow.
    Quorum,
    /// Which side of a partition can read or write.
    Partition,
    /// Which hashes two Merkle trees compare.
    Merkle,
    /// What a read returns under last write wins.
    LastWrite,
    /// The strongest consistency model that a history meets.
    Consistency,
}

impl PracticeKind {
    pub(crate) const ALL: [Self; 7] = [
        Self::Ring,
        Self::Clocks,
        Self::Quorum,
        Self::Partition,
        Self::Merkle,
        Self::LastWrite,
        Self::Consistency,
    ];

    /// Returns the name used in links.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Ring => "ring",
            Self::Clocks => "clocks",
            Self::Quorum => "quorum",
            Self::Partition => "partition",
            Self::Merkle => "merkle",
            Self::LastWrite => "lww",
            Self::Consistency => "consistency",
        }
    }

    /// Reads a name in any letter case, in the singular or the plural. No name means the default.
    pub(crate) fn meant(name: &str) -> Option<Self> {
        let stem = |name: &str| name.trim_end_matches(['s', 'S', '.', ')']).to_ascii_lowercase();
        let found = Self::ALL.into_iter().find(|kind| stem(kind.name()) == stem(name.trim()));
        found.or(name.is_empty().then(Self::default))
    }
}

/// The open practice question, and how many were answered and right since the page was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PracticeCard {
    pub kind: PracticeKind,
    pub seed: u32,
    /// How many questions of any kind have been answered. Only the first answer to each counts.
    pub answered: usize,
    pub right: usize,
}

/// What an open practice question asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Withheld {
    /// The key's replicas.
    Replicas,
    /// The order of two versions, or of a history's requests.
    Order,
    R,
    W,
    /// How many replicas can be down.
    Failures,
    /// Which sides of a partition have a quorum.
    Sides,
    /// The hashes that anti-entropy compares.
    Hashes,
    /// The value that a read returns.
    Value,
}

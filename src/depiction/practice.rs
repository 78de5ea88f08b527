//! The depiction data specific to practice questions.

/// A topic of practice questions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum PracticeKind {
    /// A question that asks which nodes store a key.
    #[default]
    Ring,
    /// A question on how two vector clocks compare.
    Clocks,
    /// A question that asks what N, R and W allow.
    Quorum,
    /// A question that asks which side of a partition can read or write.
    Partition,
    /// A question that asks which hashes get compared between two Merkle trees.
    Merkle,
    /// A question on what a read returns under last write wins.
    LastWrite,
    /// A question on the strongest consistency model that a history meets.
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

    /// Parses the name of a practice topic, in any letter case and in the singular or the plural. An empty name gives the
    /// default topic.
    pub(crate) fn meant(name: &str) -> Option<Self> {
        let stem = |name: &str| name.trim_end_matches(['s', 'S', '.', ')']).to_ascii_lowercase();
        let found = Self::ALL.into_iter().find(|kind| stem(kind.name()) == stem(name.trim()));
        found.or(name.is_empty().then(Self::default))
    }
}

/// The open practice question, with the score since the page was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PracticeCard {
    pub kind: PracticeKind,
    pub seed: u32,
    /// How many questions of any kind have been answered. Only the first answer to each counts.
    pub answered: usize,
    pub right: usize,
}

/// What the cluster's picture must hide, because it would give away the answer to an open practice question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Withheld {
    /// The cluster's picture hides which nodes are the key's replicas.
    Replicas,
    /// The cluster's picture hides the order of two versions, or of a history's requests.
    Order,
    R,
    W,
    /// The page hides whether every read quorum meets every write quorum.
    Overlap,
    /// The cluster's picture hides how many replicas can be down.
    Failures,
    /// The cluster's picture hides which sides of a partition have a quorum.
    Sides,
    /// The stage hides the hashes that anti-entropy compares.
    Hashes,
    /// The cluster's picture hides the value that a read returns.
    Value,
}

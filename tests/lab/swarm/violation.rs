//! What a check of an invariant returns.

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The invariant's name.
    pub property: &'static str,
    /// Describes the offending operation, message or copy.
    pub detail: String,
}

impl Violation {
    pub fn new(property: &'static str, detail: impl Into<String>) -> Self {
        Self { property, detail: detail.into() }
    }
}

/// Success, or the first violation found.
pub type CheckResult = Result<(), Violation>;

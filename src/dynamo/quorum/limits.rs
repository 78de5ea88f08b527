//! What N, R and W allow if only a key's replicas answer.

use super::level::{Level, Needed, Required};
use crate::dynamo::policy::Quorum;

impl Quorum {
    /// Returns the smallest R that overlaps every successful write. It exceeds N if a hint alone satisfies W.
    pub(crate) fn smallest_r(self) -> u8 {
        smallest_overlapping(|r| Self { r, ..self })
    }

    /// Returns the smallest W for which every read quorum overlaps every write quorum.
    pub(crate) fn smallest_w(self) -> u8 {
        smallest_overlapping(|w| Self { w, ..self })
    }

    /// Returns how many replicas a get doesn't wait for.
    pub(crate) fn spare_for_gets(self) -> u8 {
        self.spare(Required::of_read(Needed::default(), self))
    }

    /// Returns how many replicas a put doesn't wait for.
    pub(crate) fn spare_for_puts(self) -> u8 {
        self.spare(Required::of_write(Needed::default(), self))
    }

    fn spare(self, required: Required) -> u8 {
        self.n.saturating_sub(required.answers.max(required.primaries))
    }
}

fn smallest_overlapping(with: impl Fn(Level) -> Quorum) -> u8 {
    (1..u8::MAX).find(|count| with(Level::Count(*count)).overlap() > 0).unwrap_or(u8::MAX)
}

//! The classic settings of W and R.

use super::QuorumPanel;

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantArray)]
pub(crate) enum Classic {
    Majorities,
    Fastest,
    WriteAll,
}

impl Classic {
    /// Returns W and R for `n` replicas.
    pub const fn counts(self, n: u8) -> (u8, u8) {
        match self {
            Self::Majorities => (n / 2 + 1, n / 2 + 1),
            Self::Fastest => (1, 1),
            Self::WriteAll => (n, 1),
        }
    }

    pub fn is_chosen(self, panel: &QuorumPanel) -> bool {
        // Under ANY, a hint counts as W = 1, and no replica needs the put.
        (panel.w, panel.r) == self.counts(panel.answers_most) && !panel.sloppy && panel.stored > 0
    }
}

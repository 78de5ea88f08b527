//! Generic access to the quorum settings, for the UI.

use super::{Policy, Quorum};
use crate::dynamo::quorum::level::Level;

/// A quorum setting other than N.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QuorumCount {
    /// Acknowledgements that a put waits for.
    W,
    /// Replies that a get waits for.
    R,
    /// Primaries that must acknowledge a put.
    Pw,
    /// Primaries that must reply to a get.
    Pr,
    /// Replicas that must durably store a put.
    Dw,
}

impl QuorumCount {
    /// All settings, in display order.
    pub const ALL: [Self; 5] = [Self::W, Self::R, Self::Pw, Self::Pr, Self::Dw];

    /// Returns the setting's value, or `None` if it isn't set.
    pub const fn level(self, quorum: Quorum) -> Option<Level> {
        match self {
            Self::W => Some(quorum.w),
            Self::R => Some(quorum.r),
            Self::Pw => quorum.pw,
            Self::Pr => quorum.pr,
            Self::Dw => quorum.dw,
        }
    }

    /// Returns the numbers and named levels that the user can choose from for this setting. `None` leaves the setting
    /// unset.
    pub fn choices(self, policy: &Policy) -> Vec<Option<Level>> {
        let (quorum, now) = (policy.quorum, self.level(policy.quorum));
        let is_own = |level: Level| match (self, level) {
            (Self::W, Level::Any) => true,
            (Self::R, Level::Leader) => policy.has_leaders(),
            (_, Level::Any | Level::Leader) => false,
            _ => true,
        };
        let has_centers = quorum.centers.has_any() && matches!(self, Self::W | Self::R);
        let by_center = Level::CENTER_WORDS.into_iter().filter(|_| has_centers);
        let words = Level::WORDS
            .into_iter()
            .chain(by_center)
            .map(|(_, level)| level)
            .filter(|level| is_own(*level));
        let numbers = match self {
            // R and W have separate steppers for numeric values.
            Self::W | Self::R => vec![now.map(|level| Level::Count(quorum.count(level)))],
            _ => {
                let counts = (1..=quorum.n).map(|count| Some(Level::Count(count)));
                [None].into_iter().chain(counts).collect()
            }
        };
        let mut choices: Vec<Option<Level>> = numbers.into_iter().chain(words.map(Some)).collect();
        if !choices.contains(&now) {
            choices.insert(0, now);
        }
        choices
    }

    /// Changes the setting. R and W can't be unset.
    pub fn set(self, quorum: &mut Quorum, level: Option<Level>) {
        match (self, level) {
            (Self::W, Some(level)) => quorum.w = level,
            (Self::R, Some(level)) => quorum.r = level,
            (Self::W | Self::R, None) => {}
            (Self::Pw, _) => quorum.pw = level,
            (Self::Pr, _) => quorum.pr = level,
            (Self::Dw, _) => quorum.dw = level,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::PRESETS;

    #[test]
    fn every_choice_round_trips() {
        for preset in &PRESETS {
            for count in QuorumCount::ALL {
                for choice in count.choices(&preset.policy) {
                    let mut policy = preset.policy.clone();
                    count.set(&mut policy.quorum, choice);
                    assert_eq!(count.level(policy.quorum), choice, "{count:?} of {}", preset.name);
                    assert!(count.choices(&policy).contains(&choice));
                }
            }
        }
    }
}

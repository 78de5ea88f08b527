//! The controls and terms that a part of a lesson offers.

use crate::lesson::Rule;
use crate::scenario::format::MoveWord;

/// The controls and technical terms that a lesson lets the page show. The default shows everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The moves that the learner may make, with one bit for each kind of move.
    pub(in crate::app::lessons) moves: u64,
    /// A bit mask of the protocol settings that the lesson's puzzle names. Zero if it names none.
    pub(in crate::app::lessons) rules: u64,
    /// Whether each of N, R and W is shown above the cluster's picture, in that order.
    pub counts: [bool; 3],
    /// Whether the bar leaves out how R + W compares with N.
    pub(crate) hides_overlap: bool,
    /// Whether a client's card shows its context.
    pub has_context: bool,
    pub has_sloppy_switch: bool,
    /// Whether the lesson has said what a strict or a sloppy quorum is.
    pub(in crate::app::lessons) knows_mode: bool,
    pub(crate) has_conditions: bool,
    /// Whether the page offers a serial get (a read through Paxos) even while the client's puts have no condition.
    pub(crate) features_serial_get: bool,
    /// Whether the learner may promote a node without fencing the old leader.
    pub(crate) has_unfenced: bool,
}

impl Default for Offer {
    fn default() -> Self {
        Self {
            moves: u64::MAX,
            rules: 0,
            counts: [true; 3],
            hides_overlap: false,
            has_context: true,
            has_sloppy_switch: true,
            knows_mode: true,
            has_conditions: true,
            features_serial_get: false,
            has_unfenced: true,
        }
    }
}

impl Offer {
    /// Returns true if the learner may make this kind of move.
    pub fn has(self, word: MoveWord) -> bool {
        self.moves & bit(word) != 0
    }

    /// Returns true if `rule` is one of the settings that the open puzzle lists by name.
    pub(crate) fn names(self, rule: Rule) -> bool {
        self.rules & rule_bit(rule) != 0
    }

    /// Returns true if the learner may change this setting.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn has_rule(self, rule: Rule) -> bool {
        self.has(MoveWord::Set) && (self.rules == 0 || self.names(rule))
    }
}

pub(in crate::app::lessons) fn rule_bit(rule: Rule) -> u64 {
    Rule::all().position(|other| other == rule).map_or(0, |place| 1 << place)
}

pub(in crate::app::lessons) const fn bit(word: MoveWord) -> u64 {
    1 << word as u32
}

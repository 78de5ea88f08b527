//! Decides which controls and terms the page offers in a lesson.

use super::state::offer::{Offer, bit, rule_bit};
use super::state::open::{OpenLesson, Part};
use crate::depiction::{Chart, StageView};
use crate::dynamo::policy::Knob;
use crate::lesson::{Act, NarratedStep, Rule};
use crate::scenario::format::{MoveWord, ShowWord};

impl OpenLesson {
    /// Returns the kinds of move that this part allows, or `None` if it allows all.
    pub(super) fn allowed_moves(&self) -> Option<&[MoveWord]> {
        match self.part() {
            Part::Puzzle(puzzle) => Some(&puzzle.allow),
            Part::Step(NarratedStep { act: Act::You(task), .. }) => task.allow.as_deref(),
            Part::Step(_) | Part::End => None,
        }
    }

    /// Returns true if any step shows N, R, W or another setting above the cluster's picture. The lesson's other steps then
    /// leave room for that line.
    pub(super) fn has_counts(&self) -> bool {
        let lesson = &self.lesson;
        let has_any = |part| {
            let is_listed = [ShowWord::N, ShowWord::R, ShowWord::W]
                .into_iter()
                .any(|it| lesson.shows(it, part, true));
            (is_listed || lesson.view(part) == StageView::Quorum)
                && lesson.chart(part).is_none_or(|it| it == Chart::Load)
        };
        lesson.lists_shown() && (self.switches_rules_off || (0..self.parts()).any(has_any))
    }

    /// Returns the settings that the open puzzle names.
    pub(super) fn rules(&self) -> &[Rule] {
        if let Part::Puzzle(puzzle) = self.part() { &puzzle.rules } else { &[] }
    }

    pub(super) fn shows(&self, word: ShowWord) -> bool {
        self.lesson.shows(word, self.at, !self.name.is_empty())
    }

    /// Sets which controls the lesson's current part shows. It shows those for the allowed moves, and those for terms that
    /// the lesson has introduced.
    pub(super) fn choose_offer(&mut self) {
        let is_about_counts = self.lesson.view(self.at) == StageView::Quorum;
        let bits = |words: &[MoveWord]| words.iter().fold(0, |all, word| all | bit(*word));
        self.offer = Offer {
            rules: self.rules().iter().fold(0, |all, rule| all | rule_bit(*rule)),
            moves: self.allowed_moves().map_or(u64::MAX, bits),
            counts: [ShowWord::N, ShowWord::R, ShowWord::W]
                .map(|count| is_about_counts || self.shows(count)),
            hides_overlap: false,
            has_context: self.shows(ShowWord::Context),
            has_sloppy_switch: self.shows(ShowWord::Sloppy),
            knows_mode: self.shows(ShowWord::Sloppy) || self.shows(ShowWord::Strict),
            has_conditions: self.shows(ShowWord::Condition),
            features_serial_get: self.shows(ShowWord::Serial),
            // No built-in lesson explains fencing.
            has_unfenced: self.name.is_empty(),
        };
        if self.offer.rules != 0 {
            self.offer.has_sloppy_switch = self.offer.names(Rule::Knob(Knob::QuorumMode));
        }
        // With several regions, R and W are the consistency levels.
        if self
            .lesson
            .scenario()
            .setup()
            .data_centers
            .as_ref()
            .is_some_and(|all| all.several().is_some())
        {
            self.offer.counts[1..].fill(true);
        }
        // These charts name the settings of each panel themselves.
        if self.lesson.chart(self.at).is_some_and(|chart| chart != Chart::Load) {
            self.offer.counts = [false; 3];
        }
    }
}

//! Generates practice questions. A kind and a seed give the file of a lesson with one question, which then opens like
//! any other lesson. The file lists only wrong answers; the engine computes the right one.
//!
//! Links name a question by its seed, so a generator must keep drawing the same numbers in the same order. Homework tells
//! questions apart by their words, so rewording one must keep every fact that it states.

mod clocks;
mod consistency;
mod draw;
mod last_write;
mod merkle;
mod partition;
mod quorum;
mod ring;

use crate::depiction::{PracticeKind, Withheld};
use crate::link;
use crate::text::page::practice as words;
use draw::{Draft, Draw};

/// One practice question.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Exercise {
    pub kind: PracticeKind,
    pub seed: u32,
    pub withheld: Withheld,
}

impl Exercise {
    /// Returns the question and its lesson file.
    pub(crate) fn generate(kind: PracticeKind, seed: u32) -> (Self, String) {
        let draft = draft(kind, seed);
        (Self { kind, seed, withheld: draft.withheld }, draft.file(&words::title(kind, seed), seed))
    }

    /// Returns a text that two seeds share if a student would see the same question. It includes the worked answer, which
    /// states whatever only the picture shows.
    pub(super) fn wording(kind: PracticeKind, seed: u32) -> String {
        let step = draft(kind, seed).step;
        format!("{} {} {}", step["say"], step["ask"], step["after"])
    }

    pub fn link(self) -> String {
        link::to_practice(self.kind.name(), self.seed)
    }

    /// Returns whether to show N, R and W above the stage, in that order.
    pub fn counts(self, is_answered: bool) -> [bool; 3] {
        match self.withheld {
            Withheld::Replicas => [true, false, false],
            Withheld::Order | Withheld::Hashes => [false; 3],
            Withheld::R => [true, is_answered, true],
            Withheld::W => [true, true, is_answered],
            Withheld::Overlap | Withheld::Failures | Withheld::Sides => [true; 3],
            Withheld::Value => [true, true, false],
        }
    }
}

fn draft(kind: PracticeKind, seed: u32) -> Draft {
    let mut draw = Draw::new(seed);
    match kind {
        PracticeKind::Ring => ring::question(&mut draw),
        PracticeKind::Clocks => clocks::question(&mut draw),
        PracticeKind::Quorum => quorum::question(&mut draw),
        PracticeKind::Partition => partition::question(&mut draw),
        PracticeKind::Merkle => merkle::question(&mut draw),
        PracticeKind::LastWrite => last_write::question(&mut draw),
        PracticeKind::Consistency => consistency::question(&mut draw),
    }
}

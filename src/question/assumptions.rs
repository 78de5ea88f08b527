//! Finds what a story's answers depend on although its lines don't say so, by playing it with each such thing changed.

use super::{Review, Solver};
use crate::dynamo::policy::{Detector, Policy, ReadRepair, Versioning};
use crate::lesson::Answer;
use crate::scenario::TeacherLine;
use crate::sim::story::EVENTS_MAX;
use crate::text::page::statement as words;
use crate::time::SimDuration;

/// A way in which a replica catches up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CatchUp {
    HintedHandoff,
    ReadRepair,
    AntiEntropy,
}

impl CatchUp {
    const ALL: [Self; 3] = [Self::HintedHandoff, Self::ReadRepair, Self::AntiEntropy];

    pub(crate) fn is_on(self, policy: &Policy) -> bool {
        match self {
            Self::HintedHandoff => policy.hinted_handoff,
            Self::ReadRepair => policy.read_repair != ReadRepair::None,
            Self::AntiEntropy => policy.anti_entropy.is_some(),
        }
    }

    /// Lists the repairs that `own` lacks, although `usual` has them.
    pub(crate) fn switched_off(own: &Policy, usual: &Policy) -> Vec<Self> {
        Self::ALL.into_iter().filter(|it| it.is_on(usual) && !it.is_on(own)).collect()
    }

    /// Says whether this repair runs under `policy`.
    pub(crate) fn sentence(self, policy: &Policy) -> String {
        match self {
            Self::HintedHandoff => words::hinted_handoff(self.is_on(policy)).to_owned(),
            Self::ReadRepair => words::read_repair(self.is_on(policy)).to_owned(),
            Self::AntiEntropy => words::anti_entropy(policy.anti_entropy),
        }
    }

    fn switch(self, policy: &mut Policy) {
        let was_on = self.is_on(policy);
        match self {
            Self::HintedHandoff => policy.hinted_handoff = !was_on,
            Self::ReadRepair if was_on => policy.read_repair = ReadRepair::None,
            Self::ReadRepair => policy.read_repair = ReadRepair::Async,
            Self::AntiEntropy if was_on => policy.anti_entropy = None,
            Self::AntiEntropy => policy.anti_entropy = Some(ANTI_ENTROPY_EVERY),
        }
    }
}

/// The rhythm that a story on Dynamo has.
const ANTI_ENTROPY_EVERY: SimDuration = SimDuration::from_s(15);

/// What a problem's statement must add to its story.
#[derive(Debug, Default)]
pub(crate) struct Assumptions {
    /// The repairs that decide an answer, by running or by not running.
    pub repairs: Vec<CatchUp>,
    /// Whether an answer depends on nodes remembering which peers didn't answer.
    pub needs_suspicions: bool,
    /// Whether an answer would differ if the higher clock always won, as it does without dots.
    pub needs_dots: bool,
}

impl Solver<'_> {
    /// Returns what the answers of `review` assume. The setup names only the rules that differ from `usual`.
    pub fn assumptions(
        &self,
        review: &Review,
        lines: &[TeacherLine],
        usual: &Policy,
    ) -> Assumptions {
        let story = &self.played.story;
        let own = &story.setup.policy;
        let mut solutions = review.questions.iter().filter_map(|it| it.solution.as_ref().ok());
        if own.has_leaders() || solutions.all(|it| it.measure.follows_from_setup()) {
            return Assumptions::default();
        }
        let answers_with = |change: &dyn Fn(&mut Policy)| {
            let mut other = story.clone();
            change(&mut other.setup.policy);
            answers(&Solver::of(&other.play(2 * EVENTS_MAX)).review_again(review, lines))
        };
        let unsaid = CatchUp::ALL.into_iter().filter(|it| it.is_on(own) == it.is_on(usual));
        let unsaid = Vec::from_iter(unsaid);
        // One repair can hide another, so every combination is tried. Bit `at` of an index switches `unsaid[at]`.
        let mut results = vec![answers(review)];
        results.extend((1..1_usize << unsaid.len()).map(|switched| {
            answers_with(&|policy| {
                for (at, repair) in unsaid.iter().enumerate() {
                    if switched & (1 << at) != 0 {
                        repair.switch(policy);
                    }
                }
            })
        }));
        let decides =
            |at: &usize| (0..results.len()).any(|it| results[it] != results[it ^ (1 << at)]);
        let forgetful = answers_with(&|policy| {
            (policy.detector, policy.suspicion) = (Detector::Lazy, SimDuration::from_us(1));
        });
        Assumptions {
            repairs: (0..unsaid.len()).filter(decides).map(|at| unsaid[at]).collect(),
            needs_suspicions: forgetful != results[0],
            needs_dots: own.versioning == Versioning::DottedVersionVector
                && answers_with(&|policy| policy.versioning = Versioning::ClockPerVersion)
                    != results[0],
        }
    }
}

fn answers(review: &Review) -> Vec<Option<Answer>> {
    review
        .questions
        .iter()
        .map(|it| Some(it.solution.as_ref().ok()?.right.answer.clone()))
        .collect()
}

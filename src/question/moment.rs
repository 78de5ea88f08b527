//! When a question is answered, and the words that say so at the end of an `Answer:` line.

use crate::text::question as words;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Moment {
    /// As in a lecture: after the question's own steps. A question without any waits only for a request that it names.
    Usual,
    /// As in an exam: where the `Answer:` line stands.
    Here,
    /// After the steps below it, which consecutive questions share.
    AfterSteps,
    /// After all steps above the next question, also those below a `Say:`.
    BeforeNextQuestion,
}

impl Moment {
    const STATED: [Self; 3] = [Self::Here, Self::AfterSteps, Self::BeforeNextQuestion];

    pub(crate) fn ending(self) -> &'static str {
        match self {
            Self::Usual => "",
            Self::Here => words::BEFORE_NEXT_STEP,
            Self::AfterSteps => words::AFTER_NEXT_STEPS,
            Self::BeforeNextQuestion => words::BEFORE_NEXT_QUESTION,
        }
    }

    /// Splits the words of an `Answer:` line into what they measure, and the moment that they state.
    pub(crate) fn split(text: &str) -> (&str, Option<Self>) {
        let bare = text.trim_end_matches(['.', '?']);
        // Only ASCII letters change, so both texts have the same offsets.
        let lower = bare.to_ascii_lowercase();
        for moment in Self::STATED {
            if let Some(rest) = lower.strip_suffix(moment.ending())
                && rest.ends_with(' ')
            {
                return (bare[..rest.len()].trim_end().trim_end_matches(','), Some(moment));
            }
        }
        (text, None)
    }

    /// Returns the words of an `Answer:` line that `measures` something at this moment.
    pub(crate) fn added_to(self, measures: &str) -> String {
        format!("{measures} {}", self.ending())
    }
}

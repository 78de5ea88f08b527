//! Decides from a column's title whether it describes the row's student or someone else.

use super::{Heading, words};

/// Words that make a column's title refer to another person. They also match as the start of a longer word.
const OTHERS: &str = "partner teammate classmate groupmate labmate collaborator coauthor buddy friend peer \
    tutor teacher instructor lecturer supervisor advisor adviser parent guardian";
/// Words that mark a column's title as asking for a student's id or name. Such a title must contain one of them.
const SUBJECTS: &str =
    "id email mail username login netid name student matriculation registration roll";
/// Words that don't change what a column's title asks for. Any other word in the title, such as "phone" or "second", may
/// change it.
const FILLER: &str = "what is please enter type your my own s e address number no nr user full first last \
    and preferred university uni school college campus institutional";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Whose {
    Own,
    /// The title doesn't say whose data it is, so the column may hold a partner's id or a phone number.
    Guessed,
    Anothers,
}

impl Whose {
    pub fn of_title(title: &str) -> Self {
        let has = |list: &str, word: &str| list.split(' ').any(|it| it == word);
        let is_another = |word: &String| OTHERS.split(' ').any(|it| word.starts_with(it));
        let (question, hint) = title.split_once('(').unwrap_or((title, ""));
        let [asked, hint] = [question, hint].map(words);
        let is_plain = Heading::of_title(question).is_some()
            || asked.iter().any(|it| has(SUBJECTS, it))
                && asked.iter().all(|it| has(SUBJECTS, it) || has(FILLER, it));
        // "(8 digits)" and "(not your partner's)" name nobody else, but "(member 2)" does.
        let is_harmless = hint.iter().all(|it| has(FILLER, it))
            || hint.iter().any(|it| has("digits required not", it));
        if is_plain && is_harmless {
            Self::Own
        } else if asked.iter().chain(&hint).any(is_another) {
            Self::Anothers
        } else {
            Self::Guessed
        }
    }
}

//! The sentence patterns of all forms, with a quick test that rules most of them out for a line.

use crate::notation::known::elements;
use crate::notation::tokens::Token;
use crate::text::forms::{Form, Part};
use std::sync::LazyLock;
use strum::VariantArray;

pub(super) struct Pattern {
    pub form: Form,
    pub text: &'static str,
    part: Part,
    /// Each word that a line must have, with its alternatives.
    required: Vec<Vec<&'static str>>,
}

static ALL: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for &part in Part::VARIANTS {
        for (form, text) in Form::patterns(part) {
            let words = elements(text).filter(|it| !it.starts_with(['{', '[']));
            let required = words.map(|it| it.trim_end_matches(']').split('/').collect()).collect();
            all.push(Pattern { form, text, part, required });
        }
    }
    all
});

impl Pattern {
    /// Lists the patterns of `part`, in the order in which to try them.
    pub fn of(part: Part) -> impl Iterator<Item = &'static Self> {
        ALL.iter().filter(move |it| it.part == part)
    }

    /// Returns false if `tokens` lack one of the pattern's words. That's far cheaper to see than a failed match.
    pub fn may_fit(&self, tokens: &[Token]) -> bool {
        let is_there = |word: &&str| tokens.iter().any(|it| it.text.eq_ignore_ascii_case(word));
        self.required.iter().all(|alternatives| alternatives.iter().any(is_there))
    }
}

//! Questions about how consistent a history is.

use super::Answer;
use crate::check::consistency::{
    Consistency, Judged, PAGE_STEPS_MAX, RunHistory, notation, strongest,
};
use crate::scenario::format::{ModelWord, OfHistory, OutcomeWord};
use crate::scenario::{Observed, Place, Scope};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(super) struct HistoryMeasure {
    /// The keys whose history is judged. Empty means all keys.
    keys: Vec<Rc<str>>,
    pub typed: Option<Rc<Judged>>,
    pub model: Option<ModelWord>,
}

impl HistoryMeasure {
    pub fn compile(scope: &mut Scope<'_>, given: &OfHistory, place: &Place<'_>) -> Self {
        if given.keys.is_some() && given.history.is_some() {
            scope.error(place, "a typed history has its own keys; remove \"keys\" or \"history\"");
        }
        if given.model == Some(ModelWord::None) {
            scope.error(
                &place.field("model"),
                "\"none\" is only an answer; name a model, or leave this out",
            );
        }
        let read =
            given.history.as_deref().map(notation::read).transpose().unwrap_or_else(|error| {
                scope.error(&place.field("history"), error.to_string());
                None
            });
        let (keys, place) = (given.keys.iter().flatten().enumerate(), place.field("keys"));
        Self {
            keys: keys.map(|(at, key)| scope.used_named_key(key, &place.item(at))).collect(),
            typed: read.map(|history| Rc::new(Judged::of(history, PAGE_STEPS_MAX))),
            model: given.model,
        }
    }

    /// Judges the history, and returns the right answer. It's `Pending` if the consistency models don't apply, or if
    /// the search gave up.
    pub fn answer(&self, run: Observed<'_>) -> Answer {
        let is_meant =
            |key| self.keys.is_empty() || self.keys.contains(run.world().names().key(key));
        let rungs = match &self.typed {
            Some(typed) => Some(typed.rungs.clone()),
            None => RunHistory::of(run.history(), &is_meant, None).rungs.ok(),
        };
        let answer = rungs.and_then(|rungs| match (self.model, strongest(&rungs)) {
            (Some(model), _) => rungs.get(model as usize)?.holds().map(Answer::Is),
            (None, None) => {
                rungs[Consistency::Pram as usize].holds().map(|_| Answer::Model(ModelWord::None))
            }
            (None, Some(model)) => Some(Answer::Model(word(model))),
        });
        answer.unwrap_or(Answer::Outcome(OutcomeWord::Pending))
    }
}

const fn word(model: Consistency) -> ModelWord {
    match model {
        Consistency::Linearizable => ModelWord::Linearizable,
        Consistency::Sequential => ModelWord::Sequential,
        Consistency::Causal => ModelWord::Causal,
        Consistency::Pram => ModelWord::Pram,
    }
}

pub(super) const fn name(model: ModelWord) -> &'static str {
    match model {
        ModelWord::Linearizable => "linearizable",
        ModelWord::Sequential => "sequential",
        ModelWord::Causal => "causal",
        ModelWord::Pram => "PRAM",
        ModelWord::None => "none of these",
    }
}

//! A receipt: what a learner has answered in a lesson, and how they solved its puzzle, as a short code.
//! Who opens it goes through the same lesson with these answers.

use super::revisions;
use crate::lesson::Answer;
use crate::link;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// What a learner has answered and done.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(in crate::app) struct Receipt {
    pub lesson: String,
    /// The edition of the lesson that the step numbers refer to.
    pub edition: usize,
    /// The lesson itself, where no list has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// By the numbers of the steps, from 1.
    pub answers: BTreeMap<usize, Answer>,
    /// The run in which the puzzle was solved, as a scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub solution: Option<String>,
    /// Answers to questions that the lesson no longer asks. They are shown, but never judged.
    #[serde(skip)]
    pub retired: Vec<Answer>,
    /// Whether it came with a solution to a puzzle that has changed since.
    #[serde(skip)]
    pub has_retired_solution: bool,
    /// The code it was read from.
    #[serde(skip)]
    pub code: Option<String>,
}

impl Receipt {
    /// Reads a code. Another version may have written it: parts that this one doesn't know are left out.
    pub(super) fn read(code: &str) -> Option<Self> {
        let written: Map<String, Value> = serde_json::from_str(&link::unpack(code).ok()?).ok()?;
        let text: Option<String> = part(written.get("text"));
        let lesson = part(written.get("lesson"));
        let answers: BTreeMap<String, Value> = part(written.get("answers")).unwrap_or_default();
        let answer = |(step, answer): (&String, &Value)| step.parse().ok().zip(part(Some(answer)));
        let mut receipt = Self {
            lesson: if text.is_some() { lesson.unwrap_or_default() } else { lesson? },
            edition: part(written.get("edition")).unwrap_or_default(),
            text,
            answers: answers.iter().filter_map(answer).collect(),
            solution: part(written.get("solution")),
            code: Some(code.to_owned()),
            ..Self::default()
        };
        // A lesson that travels inside its receipt can't have changed.
        if receipt.text.is_none() {
            receipt.migrate();
        }
        Some(receipt)
    }

    /// Moves each answer to the step that asks its question now, and retires the rest.
    pub(super) fn migrate(&mut self) {
        for (step, answer) in std::mem::take(&mut self.answers) {
            if let Some(step) = revisions::current_step(&self.lesson, self.edition, step) {
                self.answers.insert(step, answer);
            } else {
                self.retired.push(answer);
            }
        }
        if !revisions::keeps_puzzle(&self.lesson, self.edition) {
            self.has_retired_solution = self.solution.take().is_some();
        }
        self.edition = revisions::edition(&self.lesson);
    }

    /// The link to it. One that was read keeps its own, with all that this version left out.
    pub(super) fn link(&self) -> Option<String> {
        match &self.code {
            Some(code) => Some(format!("receipt={code}")),
            None => serde_json::to_string(self).ok().map(|text| link::to_receipt(&text)),
        }
    }
}

/// Reads a part of a receipt, if it is there and what it should be.
fn part<T: DeserializeOwned>(written: Option<&Value>) -> Option<T> {
    serde_json::from_value(written?.clone()).ok()
}

//! A receipt encodes a learner's answers and puzzle solution as a short code. Opening it replays the lesson
//! with those answers.

use super::revisions;
use crate::lesson::Answer;
use crate::link;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(crate) struct Receipt {
    pub lesson: String,
    /// The edition of the lesson that the step numbers refer to.
    pub edition: usize,
    /// The edition of the lesson that the learner saw. `edition` may have been migrated to a newer one since.
    #[serde(skip)]
    pub written_edition: usize,
    /// The file contents of a custom lesson.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The learner's answers, keyed by step number, starting at 1.
    pub answers: BTreeMap<usize, Answer>,
    /// The run in which the puzzle was solved, as a scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub solution: Option<String>,
    /// Answers to questions that were removed. They are shown but not graded.
    #[serde(skip)]
    pub retired: Vec<Answer>,
    /// Whether the receipt's solution is for an older version of the puzzle.
    #[serde(skip)]
    pub has_retired_solution: bool,
    /// The original encoded receipt.
    #[serde(skip)]
    pub code: Option<String>,
}

impl Receipt {
    /// Decodes a receipt, ignoring unknown fields written by other versions.
    pub(crate) fn read(code: &str) -> Option<Self> {
        Some(Self { code: Some(code.to_owned()), ..Self::parse(&link::unpack(code).ok()?)? })
    }

    /// Reads a receipt's JSON.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let written: Map<String, Value> = serde_json::from_str(text).ok()?;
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
            ..Self::default()
        };
        // A lesson embedded in its receipt can't have changed.
        if receipt.text.is_none() {
            receipt.migrate();
        }
        Some(receipt)
    }

    /// Updates the saved answers to the lesson's current step numbers. An answer whose question was removed moves to
    /// `retired`.
    pub(crate) fn migrate(&mut self) {
        self.written_edition = self.edition;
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

    /// Returns the receipt's link. A decoded receipt reuses its original code, which preserves unknown
    /// fields.
    pub(crate) fn link(&self) -> Option<String> {
        match &self.code {
            Some(code) => Some(format!("receipt={code}")),
            None => serde_json::to_string(self).ok().map(|text| link::to_receipt(&text)),
        }
    }
}

/// Serializes receipts together with what their links leave out, so that they get the same marks when they're read again.
pub(super) mod whole {
    use super::{Answer, Receipt, Value};
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    type Whole = (Value, usize, Vec<Answer>, bool);

    pub fn serialize<S: Serializer>(all: &[Receipt], to: S) -> Result<S::Ok, S::Error> {
        let whole =
            all.iter().map(|it| (it, it.written_edition, &it.retired, it.has_retired_solution));
        to.collect_seq(whole)
    }

    pub fn deserialize<'a, D: Deserializer<'a>>(from: D) -> Result<Vec<Receipt>, D::Error> {
        let read = |(linked, written_edition, retired, has_retired_solution): Whole| {
            let mut receipt =
                Receipt::parse(&linked.to_string()).ok_or(D::Error::missing_field("lesson"))?;
            receipt.written_edition = written_edition;
            receipt.retired.extend(retired);
            receipt.has_retired_solution |= has_retired_solution;
            Ok(receipt)
        };
        Vec::<Whole>::deserialize(from)?.into_iter().map(read).collect()
    }
}

/// Deserializes a field, returning `None` if it is missing or invalid.
fn part<T: DeserializeOwned>(written: Option<&Value>) -> Option<T> {
    serde_json::from_value(written?.clone()).ok()
}

//! A receipt: what a learner has answered in a lesson, and how they solved its puzzle, as a short code.
//! Who opens it goes through the same lesson with these answers.

use super::answer::AnswerDraft;
use super::open::Part;
use super::{Awaited, OpenLesson, revisions};
use crate::app::{Model, Request, Tone};
use crate::lesson::{Answer, Stand};
use crate::limits::LESSON_STEPS_MAX;
use crate::link;
use crate::scenario;
use crate::sim::world::World;
use crate::text::page::lesson as words;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// What a learner has answered and done.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(in crate::app) struct Receipt {
    lesson: String,
    /// The edition of the lesson that the step numbers refer to.
    edition: usize,
    /// The lesson itself, where no list has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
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
    code: Option<String>,
}

impl Receipt {
    /// Reads a code. Another version may have written it: parts that this one doesn't know are left out.
    fn read(code: &str) -> Option<Self> {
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
    fn migrate(&mut self) {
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

impl OpenLesson {
    fn as_receipt(&self) -> Receipt {
        let said = self
            .answers
            .iter()
            .filter_map(|(at, answered)| answered.said.clone().map(|said| (at + 1, said)));
        Receipt {
            lesson: self.name.to_string(),
            edition: revisions::edition(&self.name),
            text: self.name.is_empty().then(|| self.text.to_string()),
            answers: said.collect(),
            solution: self.solution.clone(),
            ..Receipt::default()
        }
    }

    /// Fills in the answer that the receipt has for this part. What doesn't fit is kept beside it; at the
    /// end, so is what was answered at steps that the lesson no longer has.
    pub(super) fn fill_in_received(&mut self, world: &World) {
        let Some(receipt) = &self.receipt else { return };
        let number = self.at + 1;
        let is_end = matches!(self.part(), Part::End);
        let last = if is_end { usize::MAX } else { number };
        let answers = receipt.answers.range(number..=last).map(|(_, answer)| answer);
        let mut outdated = if is_end { receipt.retired.clone() } else { Vec::new() };
        for answer in answers {
            let prediction = self.prediction.as_ref();
            match prediction.and_then(|prediction| AnswerDraft::of(answer, prediction, world)) {
                Some(draft) => self.draft = draft,
                None => outdated.push(answer.clone()),
            }
        }
        self.outdated = outdated;
    }
}

impl Model {
    /// Asks the browser to copy the link to what was answered and done.
    pub(super) fn copy_receipt(&mut self) {
        let receipt = self.lessons.open.as_ref().map(|open| open.as_receipt());
        if let Some(link) = receipt.and_then(|receipt| receipt.link()) {
            self.lessons.requests.push(Request::CopyLink(link));
        }
    }

    /// Opens the lesson of a receipt, with its answers.
    pub(in crate::app) fn open_receipt(&mut self, code: &str) {
        let Some(receipt) = Receipt::read(code) else {
            return self.notify(Tone::Error, words::NO_RECEIPT);
        };
        if let Some(text) = receipt.text.clone() {
            return self.open_own_lesson(&text, 1, Some(receipt));
        }
        // What is open was gone through with other answers.
        self.close_lesson();
        self.open_lesson(&receipt.lesson.clone(), 1);
        if let Some(Awaited { receipt: awaited, .. }) = &mut self.lessons.awaited {
            *awaited = Some(receipt);
        }
    }

    /// The run in which somebody solved the puzzle takes the place of its board. It stands before the
    /// first move, and is played like any other.
    pub(super) fn lay_out_solution(&mut self, first_move: usize) {
        let Some(open) = &self.lessons.open else { return };
        let solution = open.receipt.as_ref().and_then(|receipt| receipt.solution.as_deref());
        let Some(Ok(run)) = solution.map(scenario::parse) else { return };
        let mut history = scenario::play_at_most(&run, LESSON_STEPS_MAX).history;
        let operations = open.operations.clone();
        let Some(first) = history.commands().get(first_move).cloned() else { return };
        history.seek(first.after);
        self.take_stand(Stand { history, at: first.at, operations });
    }
}

//! Marks one lesson, one problem, or the practice questions of one kind. Each question and each puzzle is worth one mark.

use crate::depiction::{PracticeKind, ReviewRow};
use crate::homework::answer_key::AnswerKey;
use crate::homework::assignment::SetLesson;
use crate::homework::exercises;
use crate::homework::problem::StoryProblem;
use crate::homework::receipt::Receipt;
use crate::homework::revisions;
use crate::homework::work::Answers;
use crate::lesson::{self, Answer};
use crate::scenario::Edition;
use crate::text::page::homework as words;
use crate::text::page::marks::notes;
use std::rc::Rc;

#[derive(Debug)]
pub(crate) struct MarkedPart {
    pub title: String,
    /// The questions that count toward the mark, each with the student's answer.
    pub questions: Vec<ReviewRow>,
    /// Whether the student solved the puzzle. `None` if no puzzle counts toward the marks.
    pub is_solved: Option<bool>,
    /// The student's saved answers for the lesson. `None` for practice questions.
    receipt: Option<Receipt>,
}

impl MarkedPart {
    pub(super) fn of_lesson(
        lesson: &SetLesson,
        title: &str,
        key: &AnswerKey,
        receipt: &Receipt,
        notes: &mut Vec<String>,
    ) -> Self {
        let (name, edition) = (&*lesson.key, receipt.written_edition);
        let mut questions = key.rows(receipt);
        // The student never saw a question that was added or changed later.
        questions.retain(|row| revisions::had_question(name, edition, row.step as usize));
        let has_puzzle = key.has_puzzle();
        let keeps_puzzle = revisions::keeps_puzzle(name, edition);
        let is_puzzle_retired = receipt.has_retired_solution || has_puzzle && !keeps_puzzle;
        if !receipt.retired.is_empty() || is_puzzle_retired {
            notes.push(notes::retired(title, receipt.retired.len(), is_puzzle_retired));
        }
        for row in questions.iter_mut().filter(|row| row.said.is_some() && row.is_right.is_none()) {
            row.is_right = Some(false);
            notes.push(notes::answer_not_offered(title, row.step));
        }
        let is_solved = key.is_solved(receipt).filter(|_| keeps_puzzle);
        let has_work = !receipt.answers.is_empty() || receipt.solution.is_some();
        // The replay uses the teacher's copy too.
        let lesson_name = if lesson.own.is_some() { String::new() } else { name.to_owned() };
        let receipt = has_work.then(|| Receipt {
            lesson: lesson_name,
            text: lesson.text.clone(),
            ..receipt.clone()
        });
        Self { title: title.to_owned(), questions, is_solved, receipt }
    }

    pub(super) fn of_problem(title: &str, problem: &StoryProblem, receipt: &Receipt) -> Self {
        let rows = problem
            .questions
            .iter()
            .zip(1..)
            .map(|(it, number)| it.row(number, receipt.answers.get(&number)));
        Self { title: title.to_owned(), questions: rows.collect(), is_solved: None, receipt: None }
    }

    pub(super) fn of_practice(
        kind: PracticeKind,
        count: u8,
        student: &str,
        edition: Edition,
        answers: Option<&Answers>,
    ) -> Self {
        let last = answers.and_then(|it| it.keys().next_back().copied()).unwrap_or_default();
        let mut files = exercises(kind, student, edition).take(last);
        let row = |number: u8| {
            let said = answers.and_then(|answers| answers.get(&number.into())?.as_ref());
            let row =
                files.next().zip(said).and_then(|((_, file), said)| practice_row(&file, said));
            ReviewRow {
                step: number.into(),
                ..row.unwrap_or_else(|| ReviewRow {
                    step: 0,
                    asks: words::question_title(kind, number).into(),
                    said: None,
                    was: Rc::default(),
                    is_right: None,
                })
            }
        };
        let questions = (1..=count).map(row).collect();
        Self { title: words::practice_title(kind), questions, is_solved: None, receipt: None }
    }

    pub(crate) fn marks(&self) -> usize {
        let right = self.questions.iter().filter(|row| row.is_right == Some(true));
        right.count() + usize::from(self.is_solved == Some(true))
    }

    pub(crate) fn out_of(&self) -> usize {
        self.questions.len() + usize::from(self.is_solved.is_some())
    }

    /// Returns the link that replays the student's lesson.
    pub(crate) fn link(&self) -> Option<String> {
        self.receipt.as_ref()?.link()
    }
}

fn practice_row(file: &str, said: &Answer) -> Option<ReviewRow> {
    let lesson = lesson::parse(file).ok()?;
    let asked = AnswerKey::of(Rc::new(lesson)).questions.pop()?;
    let row = asked.row(Some(said));
    let is_right = row.is_right.or(Some(false));
    Some(ReviewRow { asks: format!("{} {}", asked.says, row.asks).into(), is_right, ..row })
}

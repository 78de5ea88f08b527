//! A student's way through a teacher's story: one question at a time, and then the results.

use super::Task;
use super::state::Homework;
use crate::depiction::ReviewRow;
use crate::homework::assignment::SetLesson;
use crate::homework::problem::StoryProblem;
use crate::homework::statement::{Given, StatedSetup};
use crate::homework::work::Answers;
use crate::lesson::Answer;
use crate::load::{self, Input};
use crate::notes::Notes;
use crate::question::Blank;
use crate::scenario::{self, Problem};
use crate::text::page::problem as words;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct OpenProblem {
    pub problem: Rc<StoryProblem>,
    /// Its index among the assignment's parts. `None` if it was opened from its own link.
    pub part: Option<usize>,
    /// The answers that no assignment records.
    answers: Answers,
}

pub(crate) struct ProblemPage<'a> {
    pub title: &'a str,
    /// The student whose answers are recorded. `None` outside an assignment.
    pub student: Option<&'a str>,
    pub setup: StatedSetup,
    pub given: Vec<Given>,
    pub stage: ProblemStage<'a>,
}

pub(crate) enum ProblemStage<'a> {
    Asks {
        /// Counted from 1.
        number: usize,
        of: usize,
        words: &'a str,
        blank: &'a Blank,
    },
    /// Each question with its answers, and with the reason for the right one.
    Results(Vec<(ReviewRow, Option<&'a str>)>),
}

pub(in crate::app) fn first_mistakes(mistakes: &[Problem]) -> String {
    Vec::from_iter(mistakes.iter().take(3).map(ToString::to_string)).join(" · ")
}

/// Reads the story `text` as a problem that is about to be set. Fails with its first mistakes.
pub(in crate::app) fn checked_problem(text: &str) -> Result<StoryProblem, String> {
    StoryProblem::check(&load::story(text)).map_err(|it| first_mistakes(&it))
}

/// Reads a file that a teacher adds to an assignment.
pub(crate) fn parts_in(text: &str) -> Result<Vec<SetLesson>, String> {
    let story = match load::load(text) {
        Input::Story(story) => *story,
        Input::Notes => return problems_in_notes(text).map_err(|it| first_mistakes(&it)),
        Input::Scenario(scenario) if scenario::first_field(text, &["lines"]).is_some() => {
            let text = scenario.ok().and_then(|it| load::story_in(&it));
            load::story(&text.ok_or(words::NOT_A_STORY)?)
        }
        _ => return Ok(vec![SetLesson::of_own(text).map_err(|it| it.to_string())?]),
    };
    let problem = StoryProblem::check(&story).map_err(|it| first_mistakes(&it))?;
    Ok(vec![SetLesson::of_story(&problem, "")])
}

fn problems_in_notes(text: &str) -> Result<Vec<SetLesson>, Vec<Problem>> {
    let mut problems = Vec::new();
    for story in Notes::check(text)?.stories.iter().filter(|it| it.has_answers) {
        problems.push(SetLesson::of_story(&StoryProblem::read(&story.text)?, &story.title));
    }
    if problems.is_empty() {
        Err(vec![Problem::without_place(words::NO_ANSWERS_IN_NOTES)])
    } else {
        Ok(problems)
    }
}

impl OpenProblem {
    /// Reads the problem in a link's `code`.
    pub(super) fn of_link(code: &str) -> Result<Self, String> {
        let text = StoryProblem::story_in_link(code)?;
        let problem =
            StoryProblem::read(&text).map_err(|it| words::not_opened(&first_mistakes(&it)))?;
        Ok(Self { problem: Rc::new(problem), part: None, answers: Answers::new() })
    }
}

impl Homework {
    /// Opens `task` if it's a story. Returns false if it's a lesson or a practice question.
    pub(in crate::app) fn open_problem(&mut self, task: Task) -> bool {
        let Task::Lesson(at) = task else { return false };
        let problem = self.assignment.lessons.get(at).and_then(|it| self.library.problem(it));
        self.problem = problem.map(|it| OpenProblem {
            problem: Rc::clone(it),
            part: Some(at),
            answers: Answers::new(),
        });
        self.problem.is_some()
    }

    fn answers<'a>(&'a self, open: &'a OpenProblem) -> Option<&'a Answers> {
        let Some(at) = open.part else { return Some(&open.answers) };
        Some(
            &self
                .binder
                .work(&self.assignment)?
                .lessons
                .get(&self.assignment.lessons.get(at)?.key)?
                .answers,
        )
    }

    pub(super) fn problem_page(&self) -> Option<ProblemPage<'_>> {
        let open = self.problem.as_ref()?;
        let (problem, answers) = (&*open.problem, self.answers(open)?);
        let of = problem.questions.len();
        let next = (0..of).find(|at| !answers.contains_key(&(at + 1)));
        let stage = match next.map(|at| (at + 1, &problem.questions[at])) {
            Some((number, it)) => {
                ProblemStage::Asks { number, of, words: &it.asks, blank: &it.solution.blank }
            }
            None => {
                let said = |number: usize| answers.get(&number).and_then(Option::as_ref);
                let rows = problem.questions.iter().zip(1..).map(|(it, at)| it.row(at, said(at)));
                let reasons = problem.reasons().iter().map(Option::as_deref);
                ProblemStage::Results(rows.zip(reasons).collect())
            }
        };
        let set = open.part.and_then(|at| self.assignment.lessons.get(at));
        Some(ProblemPage {
            title: words::title(set.and_then(|it| it.own.as_deref()).unwrap_or(&problem.title)),
            student: set.and_then(|_| self.binder.work(&self.assignment)).map(|it| &*it.student),
            setup: problem.setup_on_screen(next),
            given: problem.given_on_screen(next),
            stage,
        })
    }

    /// Records the answer to the open problem's question `number`, unless it has one. `None` skips the question.
    pub(super) fn answer_problem(&mut self, number: usize, said: Option<Answer>) -> Option<()> {
        let open = self.problem.as_mut()?;
        let answers = match open.part {
            Some(at) => {
                &mut self
                    .binder
                    .work_mut(&self.assignment)?
                    .lesson(&self.assignment.lessons.get(at)?.key)
                    .answers
            }
            None => &mut open.answers,
        };
        answers.entry(number).or_insert(said);
        Some(())
    }

    /// Returns the open problem's story, once all its questions are answered.
    pub(in crate::app) fn answered_story(&self) -> Option<String> {
        let ProblemStage::Results(_) = self.problem_page()?.stage else { return None };
        Some(self.problem.as_ref()?.problem.text.clone())
    }
}

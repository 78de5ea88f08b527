//! Opens practice questions, and keeps the tally.

use super::state::open::OpenLesson;
use crate::app::state::notices::Topic;
use crate::app::{LessonMsg, Model, PracticeMsg, Tone};
use crate::homework::practice::Exercise;
use crate::scene::{Onward, PracticeKind, Withheld};
use crate::text::log;
use crate::text::page::practice as words;

/// A fresh seed is at most this, so that it's easy to read out.
const FRESH_SEED_MAX: u32 = 9_999;

impl Model {
    fn shown_exercise(&self) -> Option<(&OpenLesson, Exercise)> {
        let open = self.shown_lesson()?;
        Some((open, open.exercise?))
    }

    /// Returns what the stage must hide while a practice question is open.
    pub(crate) fn withheld(&self) -> Option<Withheld> {
        self.shown_exercise().filter(|(open, _)| !open.is_over()).map(|(_, it)| it.withheld)
    }

    pub(super) fn practices_order(&self) -> bool {
        self.shown_exercise().is_some_and(|(_, it)| it.withheld == Withheld::Order)
    }

    /// Returns true, and says so, if a practice question is open. An action could change or reveal its answer.
    pub(super) fn must_answer_first(&mut self) -> bool {
        let is_open = self.withheld().is_some() || self.awaits_first_answer();
        if is_open {
            self.notices.show_about(Topic::AnswerFirst, Tone::Warning, words::ANSWER_FIRST.into());
        }
        is_open
    }

    pub(super) fn update_practice(&mut self, msg: PracticeMsg) {
        match msg {
            PracticeMsg::Shuffle(number) => self.lessons.sitting.shuffled = number,
            PracticeMsg::Switch(kind) => match self.shown_exercise() {
                Some((_, open)) if open.kind == kind => {}
                Some((_, open)) => self.open_unseen(kind, open.seed),
                None => self.open_practice_link(kind.name(), None),
            },
            PracticeMsg::Peek => drop(self.must_answer_first()),
        }
    }

    /// Handles a message that works differently in practice. Returns false for all others.
    pub(super) fn update_practice_step(&mut self, msg: &LessonMsg) -> bool {
        let Some((open, exercise)) = self.shown_exercise() else { return false };
        let Exercise { kind, seed, .. } = exercise;
        match msg {
            LessonMsg::Onward if open.onward() == Onward::Next => {
                self.open_unseen(kind, seed.wrapping_add(1));
            }
            LessonMsg::Onward => self.check_answer(exercise),
            LessonMsg::Back => self.open_practice(kind, seed.saturating_sub(1)),
            LessonMsg::OpenPanel(_) | LessonMsg::ShowDiagram(true) => {
                return self.must_answer_first();
            }
            _ => return false,
        }
        true
    }

    /// Shows the result at once, without the wait for the messages, and counts it.
    fn check_answer(&mut self, Exercise { kind, seed, .. }: Exercise) {
        self.notices.withdraw(Topic::AnswerFirst);
        self.onward();
        self.skip_ahead();
        let open = self.lessons.current.open.as_ref().filter(|open| open.is_over());
        if let Some(answered) = open.and_then(|open| open.answers.get(&0)) {
            let is_right = answered.said.as_ref().map(|said| *said == answered.was);
            self.lessons.sitting.results.entry((kind, seed)).or_insert(is_right);
        }
    }

    /// Opens a link's question. The link's reader has already reported an unknown kind.
    pub(in crate::app) fn open_practice_link(&mut self, kind: &str, seed: Option<u32>) {
        let kind = PracticeKind::meant(kind).unwrap_or_default();
        match seed {
            Some(seed) => self.open_practice(kind, seed),
            None => self.open_unseen(kind, 1 + self.lessons.sitting.shuffled % FRESH_SEED_MAX),
        }
    }

    fn open_unseen(&mut self, kind: PracticeKind, from: u32) {
        self.open_practice(kind, self.lessons.sitting.unseen(kind, from));
    }

    fn open_practice(&mut self, kind: PracticeKind, seed: u32) {
        let (exercise, file) = Exercise::generate(kind, seed);
        match OpenLesson::read("", &file) {
            Ok((mut open, run)) => {
                open.exercise = Some(exercise);
                open.is_speaking =
                    self.shown_exercise().is_some_and(|(before, _)| before.is_speaking);
                self.notices.withdraw(Topic::AnswerFirst);
                self.close_lesson();
                self.show_opened(open, run, 1);
            }
            Err(problem) => self.notify(Tone::Error, log::not_opened(&problem.to_string())),
        }
    }
}

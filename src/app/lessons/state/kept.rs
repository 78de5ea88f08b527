//! A learner's answers and solutions, as the browser stores them.

use super::open::{Answered, OpenLesson};
use crate::homework::assignment::digest;
use crate::homework::revisions::is_reworded;
use crate::sim::names::without_overrides;
use serde::{Deserialize, Serialize};

/// The most attempts that are stored. That's the whole course for some twenty people.
const ATTEMPTS_MAX: usize = 512;
/// The most earlier attempts that a lesson offers.
#[cfg(any(test, target_arch = "wasm32"))]
const OFFERED_MAX: usize = 8;

/// The attempts at lessons by everyone who uses this browser. Lessons ask for no name, so an attempt belongs to the tab
/// that it was made in. Another tab gets it only when the learner there claims it.
#[derive(Debug, Default)]
pub(crate) struct KeptAnswers {
    /// The most recently answered attempt is first.
    all: Vec<Kept>,
    /// This tab's random number, which a reload keeps.
    pub tab: u32,
}

/// One learner's attempt at a lesson.
#[derive(Debug, Serialize, Deserialize)]
struct Kept {
    /// Identifies the lesson by a digest of its file, since another version of the file may have different steps.
    lesson: String,
    /// Tells the attempts at one lesson apart.
    #[serde(default)]
    id: u32,
    /// The tab in which the attempt began, and those that have claimed it.
    #[serde(default)]
    tabs: Vec<u32>,
    /// The date and time of the last answer, as the browser writes them.
    #[serde(default)]
    when: String,
    answers: Vec<(usize, Answered)>,
    solution: Option<String>,
}

/// An attempt from another tab, which the learner may claim as their own.
#[cfg(any(test, target_arch = "wasm32"))]
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EarlierAttempt {
    pub id: u32,
    pub when: String,
    pub answers: usize,
    pub has_solution: bool,
}

impl Kept {
    fn is_for(&self, open: &OpenLesson, digests: &[String; 2]) -> bool {
        digests.contains(&self.lesson) || is_reworded(&open.name, &self.lesson)
    }
}

/// Returns two digests of the lesson's file: one of the text as it is, and one of the text without Unicode direction
/// controls. Release 0.5.0 saved the second kind.
fn digests(open: &OpenLesson) -> [String; 2] {
    [digest(&open.text), digest(&without_overrides(&open.text))]
}

impl KeptAnswers {
    /// Lists the attempts at the open lesson, each with its index.
    fn attempts(&self, open: &OpenLesson) -> impl Iterator<Item = (usize, &Kept)> {
        let digests = digests(open);
        let all = self.all.iter().enumerate();
        all.filter(move |(_, it)| open.keeps_answers() && it.is_for(open, &digests))
    }

    /// Returns the index of this tab's latest attempt at the open lesson.
    fn own(&self, open: &OpenLesson) -> Option<usize> {
        self.attempts(open).find(|(_, it)| it.tabs.contains(&self.tab)).map(|(at, _)| at)
    }

    fn unused_id(&self) -> u32 {
        let mut id = self.tab;
        while self.all.iter().any(|it| it.id == id) {
            id = id.wrapping_add(1);
        }
        id
    }

    pub(in crate::app) fn keep(&mut self, open: &OpenLesson) {
        let mut answers = open.answers.clone();
        let mut solution = open.solution.clone();
        // The first answer of a fresh start begins a new attempt, which may be the next person's.
        let starts_over = open.came_by_link == 0 && answers.len() == 1 && solution.is_none();
        let has_more = |kept: &Kept| kept.answers.len() > 1 || kept.solution.is_some();
        let own = self.own(open).filter(|at| !starts_over || !has_more(&self.all[*at]));
        let (id, tabs) = match own.map(|at| self.all.remove(at)) {
            Some(earlier) => {
                if !starts_over {
                    for (at, answered) in earlier.answers {
                        answers.entry(at).or_insert(answered);
                    }
                }
                solution = solution.or(earlier.solution);
                (earlier.id, earlier.tabs)
            }
            None => (self.unused_id(), vec![self.tab]),
        };
        let ([lesson, _], answers) = (digests(open), answers.into_iter().collect());
        self.all.insert(0, Kept { lesson, id, tabs, when: String::new(), answers, solution });
        self.all.truncate(ATTEMPTS_MAX);
    }

    pub(in crate::app) fn restore(&self, open: &mut OpenLesson) {
        if let Some(kept) = self.own(open).map(|at| &self.all[at]) {
            open.answers.extend(kept.answers.iter().cloned());
            open.solution.clone_from(&kept.solution);
        }
    }

    /// Lists other tabs' attempts at the open lesson, if the learner has come to its middle without one of their own.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(in crate::app) fn offered(&self, open: &OpenLesson) -> Vec<EarlierAttempt> {
        let mut before = open.lesson.steps().iter().take(open.at);
        let is_midway =
            open.came_by_link > 0 || before.any(|it| matches!(it.act, crate::lesson::Act::Ask(_)));
        if !is_midway || !open.answers.is_empty() || self.all.is_empty() || self.own(open).is_some()
        {
            return Vec::new();
        }
        let attempt = |(_, it): (usize, &Kept)| EarlierAttempt {
            id: it.id,
            when: it.when.clone(),
            answers: it.answers.len(),
            has_solution: it.solution.is_some(),
        };
        self.attempts(open).take(OFFERED_MAX).map(attempt).collect()
    }

    /// Makes the attempt `id` at the open lesson this tab's too, and brings back its answers.
    pub(in crate::app) fn claim(&mut self, id: u32, open: &mut OpenLesson) {
        let Some((at, _)) = self.attempts(open).find(|(_, it)| it.id == id) else { return };
        self.all[at].tabs.push(self.tab);
        self.all[..=at].rotate_right(1);
        self.restore(open);
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn recall(&mut self, stored: &str) {
        self.all = serde_json::from_str(stored).unwrap_or_default();
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn write(&self) -> String {
        use crate::scenario::json;
        json::or_panic(json::compact(&self.all))
    }

    /// Replaces the attempts in memory with those in the JSON text `stored`, except for the one that has just changed.
    /// That one gets the date and time `now`.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn merge(&mut self, stored: &str, now: &str) {
        let Some(own) = self.all.first_mut() else { return };
        now.clone_into(&mut own.when);
        let Ok(mut others) = serde_json::from_str::<Vec<Kept>>(stored) else { return };
        others.retain(|other| (&other.lesson, other.id) != (&own.lesson, own.id));
        self.all.truncate(1);
        self.all.extend(others.into_iter().take(ATTEMPTS_MAX - 1));
    }
}

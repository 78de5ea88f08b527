//! A student's first answers and puzzle moves, as the browser stores them and as they're handed in. They never
//! include a score.

use super::Assignment;
use crate::depiction::PracticeKind;
use crate::dynamo::hash::md5;
use crate::homework::receipt::Receipt;
use crate::homework::revisions;
use crate::lesson::Answer;
use crate::limits::STUDENT_LETTERS_MAX;
use crate::link::{self, TeachingPage};
use crate::scenario::json;
use crate::sim::names::without_overrides;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The student's first answer to each question, by step or question number. `None` means that the student looked the answer
/// up.
pub(crate) type Answers = BTreeMap<usize, Option<Answer>>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    pub student: String,
    /// The work on each lesson, by the lesson's key.
    pub lessons: BTreeMap<String, LessonWork>,
    /// The answers to practice questions, by the name of their kind.
    pub practice: BTreeMap<String, Answers>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct LessonWork {
    /// The revision of the lesson at the time of this work. The step numbers refer to that revision.
    pub edition: usize,
    pub answers: Answers,
    pub puzzle: Option<Attempt>,
}

/// How a student's first attempt at a puzzle ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Attempt {
    /// The student's moves, as a saved run.
    Moves(String),
    /// The student asked for the solution.
    Shown,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HandIn {
    pub assignment: Assignment,
    pub work: Work,
}

/// All students' homework on this computer. Several students may share one computer.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Binder {
    /// Maps each assignment's id to the student who last worked on it, in any tab. The page only offers that name.
    students: BTreeMap<String, String>,
    /// Maps each assignment's id to the student who gave their name in this tab. Only they get its answers.
    #[serde(skip)]
    present: BTreeMap<String, String>,
    /// Each student's work on each assignment, by the assignment's id and the student's name.
    works: BTreeMap<String, Work>,
}

/// Normalizes a name for comparison, ignoring letter case, spacing and Unicode text-direction controls.
pub(crate) fn same_name(student: &str) -> String {
    seed_name(&without_overrides(student))
}

/// Normalizes a name for seeding the student's practice questions. It keeps Unicode text-direction controls, because
/// removing them would change the questions that stored answers belong to.
fn seed_name(student: &str) -> String {
    tidy(student).to_lowercase()
}

fn tidy(student: &str) -> String {
    student.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns a practice question's seed. Hand-ins are marked with it, so it must never change.
pub(crate) fn seed(student: &str, kind: PracticeKind, number: u8) -> u32 {
    let [a, b, c, d, ..] =
        md5(format!("{}\n{}\n{number}", seed_name(student), kind.name()).as_bytes());
    u32::from_be_bytes([a, b, c, d])
}

/// Parses JSON into a `Value` first, and then into `T`, as is done for a receipt's answers.
pub(crate) fn parse<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_value(serde_json::from_str(text).ok()?).ok()
}

impl LessonWork {
    /// Returns the work as a receipt, updated to the lesson's current revision.
    pub fn receipt(&self, key: &str) -> Receipt {
        let given = self.answers.iter().filter_map(|(step, said)| Some((*step, said.clone()?)));
        let mut receipt = Receipt {
            lesson: key.to_owned(),
            edition: self.edition,
            answers: given.collect(),
            solution: match &self.puzzle {
                Some(Attempt::Moves(run)) => Some(run.clone()),
                Some(Attempt::Shown) | None => None,
            },
            ..Receipt::default()
        };
        receipt.migrate();
        receipt
    }

    /// Updates the work to the lesson's current revision. It drops the answers and puzzle attempt that no longer apply, so
    /// the student can redo them.
    fn migrate(&mut self, key: &str) {
        let moved = |(step, said)| Some((revisions::current_step(key, self.edition, step)?, said));
        self.answers = std::mem::take(&mut self.answers).into_iter().filter_map(moved).collect();
        self.puzzle.take_if(|_| !revisions::keeps_puzzle(key, self.edition));
        self.edition = revisions::edition(key);
    }
}

impl Work {
    pub fn lesson(&mut self, key: &str) -> &mut LessonWork {
        let new = || LessonWork { edition: revisions::edition(key), ..LessonWork::default() };
        self.lessons.entry(key.to_owned()).or_insert_with(new)
    }

    /// Merges in work from the browser's storage. Where both have an answer, the stored one wins, because it was given
    /// first.
    fn merge(&mut self, stored: Self) {
        for (key, mut stored) in stored.lessons {
            stored.migrate(&key);
            let lesson = self.lesson(&key);
            lesson.answers.extend(stored.answers);
            lesson.puzzle = stored.puzzle.or(lesson.puzzle.take());
        }
        for (kind, answers) in stored.practice {
            self.practice.entry(kind).or_default().extend(answers);
        }
        if self.student.is_empty() {
            self.student = stored.student;
        }
    }
}

impl HandIn {
    pub fn parse(text: &str) -> Option<Self> {
        let hand_in = parse::<Self>(text).filter(|it| it.assignment.is_valid())?;
        Some(Self { assignment: hand_in.assignment.outline(), ..hand_in })
    }

    pub fn link(&self) -> String {
        TeachingPage::HandIn.link(&link::pack(&json::or_panic(json::compact(self))))
    }
}

impl Binder {
    pub fn write(&self) -> String {
        json::or_panic(json::compact(self))
    }

    #[cfg(target_arch = "wasm32")]
    pub fn is_empty(&self) -> bool {
        self.works.is_empty()
    }

    /// Serializes who is working in this tab, which a reload keeps.
    pub fn write_present(&self) -> String {
        json::or_panic(json::compact(&self.present))
    }

    pub fn recall_present(&mut self, kept: &str) {
        self.present = parse(kept).unwrap_or_default();
    }

    /// Forgets who is working in this tab, because someone else may have sat down.
    pub fn forget_present(&mut self) {
        self.present.clear();
    }

    /// Returns the name of the student who last worked on `assignment` in this browser.
    pub fn last_student(&self, assignment: &Assignment) -> Option<&str> {
        Some(&self.works.get(&key(&self.students, assignment)?)?.student)
    }

    pub fn merge(&mut self, stored: &str) {
        let stored: Self = parse(stored).unwrap_or_default();
        self.students.extend(stored.students);
        self.students.extend(self.present.clone());
        for (key, work) in stored.works {
            self.works.entry(key).or_default().merge(work);
        }
    }

    /// Merges in the work that a hand-in brings from another device. Answers that were given on this device are kept.
    pub fn adopt(&mut self, HandIn { assignment, work }: &HandIn) {
        self.set_spelling(assignment, &work.student);
        if let Some(here) = self.work_mut(assignment) {
            let own = std::mem::take(here);
            here.merge(work.clone());
            here.merge(own);
        }
    }

    /// Starts a student's work on an assignment, or resumes it. Stored work is found even if its name contains Unicode
    /// text-direction controls.
    pub fn set_student(&mut self, assignment: &Assignment, name: &str) {
        let key = format!("{} {}", assignment.id(), seed_name(name));
        let stored = self.works.iter().find(|(stored, _)| same_name(stored) == key);
        let spelling = match stored {
            Some((_, work)) if !self.works.contains_key(&key) => work.student.clone(),
            _ => name.to_owned(),
        };
        self.set_spelling(assignment, &spelling);
    }

    fn set_spelling(&mut self, assignment: &Assignment, name: &str) {
        let name: String = tidy(name).chars().take(STUDENT_LETTERS_MAX).collect();
        self.students.insert(assignment.id(), seed_name(&name));
        self.present.insert(assignment.id(), seed_name(&name));
        if let Some(key) = key(&self.present, assignment) {
            let work = self.works.entry(key).or_default();
            work.student = name;
            // An untouched lesson needs its edition too, to be marked out of the same total later.
            for lesson in &assignment.lessons {
                work.lesson(&lesson.key);
            }
        }
    }

    /// Returns the work of this tab's student, or `None` until they have given their name.
    pub fn work(&self, assignment: &Assignment) -> Option<&Work> {
        self.works.get(&key(&self.present, assignment)?)
    }

    pub fn work_mut(&mut self, assignment: &Assignment) -> Option<&mut Work> {
        self.works.get_mut(&key(&self.present, assignment)?)
    }
}

/// Returns the key under which a binder has the work of the one of `students` who is on `assignment`.
fn key(students: &BTreeMap<String, String>, assignment: &Assignment) -> Option<String> {
    let id = assignment.id();
    let student = students.get(&id).filter(|student| !student.is_empty())?;
    Some(format!("{id} {student}"))
}

#[cfg(test)]
mod tests {
    use super::{Assignment, Binder, PracticeKind, md5, seed};

    #[test]
    fn a_name_with_direction_controls_keeps_its_work_and_questions() {
        let (assignment, kind) = (Assignment::default(), PracticeKind::Ring);
        let mut binder = Binder::default();
        for name in ["\u{202b}Dana", "Bo", "dana"] {
            binder.set_student(&assignment, name);
        }
        let student = &binder.work(&assignment).unwrap().student;
        let released = md5("\u{202b}dana\nring\n1".as_bytes());
        assert_eq!(seed(student, kind, 1).to_be_bytes(), released[..4]);
    }
}

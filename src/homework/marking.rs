//! Marks a pile of files, one at a time. The page and the program share it, so they write the same table.

mod part;
mod pile;
mod table;

pub(crate) use part::MarkedPart;

use super::assignment::{SetLesson, digest};
use super::inbox::{Content, Submission};
use super::problem::StoryProblem;
use super::roster::{Issuer, Sender};
use super::work::{HandIn, same_name};
use super::{Assignment, Library};
use crate::homework::answer_key::AnswerKey;
use crate::homework::receipt::Receipt;
use crate::homework::revisions;
use crate::limits::ASSIGNED_LESSONS_MAX;
use crate::sim::names::{isolated, without_overrides};
use crate::text::page::marks::{self as words, notes};
use crate::text::page::problem::doubt_in;
use pile::Pile;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Where the marking got its assignment from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The teacher supplied the assignment to mark against.
    Given,
    /// The assignment is the one that most hand-ins name.
    HandIns,
    /// No assignment is known. Students handed in only their answers to single lessons, and each set is marked against its
    /// own lesson.
    #[default]
    Receipts,
}

#[derive(Debug, Default)]
pub(crate) struct Marking {
    pub assignment: Assignment,
    pub origin: Origin,
    pile: Pile,
    /// The title and answer key of each lesson, as far as they've been computed. An entry is `None` if the teacher's copy
    /// of that lesson is missing.
    keys: Vec<Option<(String, PartKey)>>,
    /// The questions of an earlier edition that would now be refused or answered differently. They keep their keys.
    pub doubts: Vec<String>,
    /// The marks of each file that has been marked so far.
    pub rows: Vec<MarkedRow>,
    /// The first file seen for each student and for each receipt, to detect duplicates.
    seen: BTreeMap<String, String>,
    /// The row whose work the page shows.
    pub opened: Option<usize>,
}

/// The right answers of one of the assignment's parts.
#[derive(Debug)]
enum PartKey {
    Lesson(AnswerKey),
    Problem(Rc<StoryProblem>),
}

#[derive(Debug, Default)]
pub(crate) struct MarkedRow {
    pub student: String,
    pub file: String,
    pub sender: Sender,
    /// The marks of each part of the assignment: lessons first, then practice. A part that isn't marked is `None`. The list
    /// is empty if no part is marked.
    pub parts: Vec<Option<MarkedPart>>,
    /// Whether the total leaves out a part of the assignment, for which the student may have earned marks.
    pub lacks_parts: bool,
    pub notes: Vec<String>,
}

impl Marking {
    pub(crate) fn new(files: Vec<Submission>, given: Option<Assignment>) -> Self {
        let pile = Pile::new(files);
        let (assignment, origin) =
            given.map_or_else(|| guess(&pile.listed), |it| (it, Origin::Given));
        Self { assignment, origin, pile, ..Self::default() }
    }

    pub(crate) fn given(&self) -> Option<&Assignment> {
        Some(&self.assignment).filter(|_| self.origin == Origin::Given)
    }

    /// Returns true if the hand-ins name a teacher's own problems or lessons, which only the assignment's link holds.
    pub(crate) fn needs_assignment(&self) -> bool {
        self.assignment.lessons.iter().any(|it| it.own.is_some() && it.text.is_none())
    }

    pub(crate) fn set(&mut self, given: Option<Assignment>) {
        if self.given() != given.as_ref() {
            *self = Self::new(std::mem::take(&mut self.pile).with(Vec::new()), given);
        }
    }

    /// Adds those of `files` that the teacher hasn't given before, and restarts the marking.
    pub(crate) fn add_new(&mut self, files: Vec<Submission>) {
        let files = std::mem::take(&mut self.pile).with(files);
        *self = Self::new(files, self.given().cloned());
    }

    /// Adds a hand-in that was opened as a link.
    pub(crate) fn add_link(&mut self, link: &str) {
        self.add_new(Submission::read(words::LINK, link.as_bytes()));
    }

    pub(crate) fn clear(&mut self) {
        *self = Self::new(Vec::new(), self.given().cloned());
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.pile.listed.is_empty() && self.pile.skipped.is_empty()
    }

    /// Returns everything that the teacher gave, including what is skipped.
    pub(crate) fn submissions(&self) -> impl Iterator<Item = &Submission> {
        self.pile.listed.iter().chain(&self.pile.skipped)
    }

    /// Returns the number of files to mark, which is also how many rows the finished table has.
    pub(crate) fn files(&self) -> usize {
        self.pile.listed.len()
    }

    pub(crate) fn is_done(&self) -> bool {
        self.rows.len() == self.pile.listed.len()
    }

    /// Does one step of the marking: computes the next lesson's answer key, or marks the next file once all keys are
    /// ready.
    pub(crate) fn work(&mut self, library: &mut Library) {
        let Some(submission) = self.pile.listed.get(self.rows.len()) else { return };
        if let Some(lesson) = self.assignment.lessons.get(self.keys.len()) {
            library.add_own(&self.assignment);
            let key = library.copy(lesson).map(|copy| {
                (
                    isolated(copy.lesson.title()),
                    PartKey::Lesson(AnswerKey::of(Rc::clone(&copy.lesson))),
                )
            });
            let title = isolated(lesson.own.as_deref().unwrap_or_default());
            if let Some((problem, stored)) =
                library.problem(lesson).zip(lesson.story_of_first_edition())
            {
                self.doubts.extend(problem.doubts(stored).iter().map(|it| doubt_in(&title, it)));
            }
            let problem =
                library.problem(lesson).map(|it| (title, PartKey::Problem(Rc::clone(it))));
            return self.keys.push(problem.or(key));
        }
        let (file, sender) =
            (words::place(&submission.file, submission.line), submission.sender.clone());
        let mut row = MarkedRow { file, sender, ..MarkedRow::default() };
        let identity = match &submission.content {
            Content::HandIns(hand_ins) => self.mark_hand_in(hand_ins, &mut row),
            Content::Receipts(receipts) => {
                row.student = self.pile.student(submission);
                self.mark_receipts(receipts, &mut row);
                let work: Vec<String> = receipts.iter().filter_map(Receipt::link).collect();
                Some((digest(&work.concat()), notes::same_work as fn(&str) -> String))
            }
            Content::Unread(cause) => {
                row.student = self.pile.student(submission);
                row.notes.push(cause.note());
                None
            }
            Content::SideFile => None,
        };
        if let Some((identity, note)) = identity {
            match self.seen.get(&identity) {
                Some(first) => row.notes.insert(0, note(first)),
                None => drop(self.seen.insert(identity, row.file.clone())),
            }
        }
        row.lacks_parts |= row.parts.iter().any(Option::is_none);
        self.rows.push(row);
    }

    /// Grades the first of `hand_ins` that belongs to this assignment, and writes the marks into `row`. Returns two things
    /// for reporting duplicates: a text that identifies the student, and a function that writes the note.
    fn mark_hand_in(&self, hand_ins: &[HandIn], row: &mut MarkedRow) -> Option<Duplicate> {
        let ours = hand_ins.iter().find(|it| self.assignment.has_outline(&it.assignment));
        let HandIn { assignment, work } = ours.or(hand_ins.first())?;
        row.student = without_overrides(&work.student);
        if ours.is_none() {
            row.notes.push(notes::other_assignment(&isolated(&assignment.title)));
            return None;
        }
        if hand_ins.len() > 1 {
            row.notes.push(notes::SEVERAL.to_owned());
        }
        for (at, lesson) in assignment.lessons.iter().enumerate() {
            let receipt = work.lessons.get(&lesson.key).map(|it| it.receipt(&lesson.key));
            self.mark_lesson(at, receipt.as_ref(), row);
        }
        for (kind, count) in self.assignment.practice() {
            let answers = work.practice.get(kind.name());
            row.parts.push(Some(MarkedPart::of_practice(
                kind,
                count,
                &work.student,
                assignment.edition,
                answers,
            )));
        }
        let Sender { name, issuer, .. } = &row.sender;
        let identity = same_name(&match row.sender.id() {
            "" if name.is_empty() => format!("student {}", work.student),
            "" => format!("student {name}"),
            // A tutor may forward everyone's work, and a group may have a participant's number.
            id if *issuer == Issuer::Mail => format!("id {id} {}", work.student),
            id if issuer.is_learning_system() => format!("id {id} {name}"),
            id => format!("id {id}"),
        });
        Some((identity, notes::same_student))
    }

    fn mark_receipts(&self, receipts: &[Receipt], row: &mut MarkedRow) {
        let keys: Vec<String> =
            receipts.iter().map(|it| lesson_key(it, &self.assignment)).collect();
        let is_set = |key: &String| self.assignment.lessons.iter().any(|it| it.key == *key);
        for (at, (key, receipt)) in keys.iter().zip(receipts).enumerate() {
            if keys[..at].contains(key) {
                row.notes.push(notes::SEVERAL.to_owned());
            } else if !is_set(key) {
                row.lacks_parts |= self.origin == Origin::Receipts;
                row.notes.push(match (&receipt.text, self.origin) {
                    (Some(_), Origin::Given) => notes::OTHER_COPY.to_owned(),
                    (Some(_), _) => notes::NEEDS_COPY.to_owned(),
                    (None, _) => notes::other_lesson(key),
                });
            }
        }
        if !keys.iter().any(is_set) {
            return;
        }
        for (at, lesson) in self.assignment.lessons.iter().enumerate() {
            match keys.iter().position(|key| *key == lesson.key) {
                None if self.origin == Origin::Receipts => row.parts.push(None),
                found => self.mark_lesson(at, found.map(|found| &receipts[found]), row),
            }
        }
        let unanswered = |(kind, count)| {
            Some(MarkedPart::of_practice(kind, count, "", self.assignment.edition, None))
        };
        row.parts.extend(self.assignment.practice().map(unanswered));
        let has_receipt = |lesson: &&SetLesson| keys.contains(&lesson.key);
        let covered = self.assignment.lessons.iter().filter(has_receipt).count();
        if self.origin != Origin::Receipts && row.parts.len() > covered {
            row.lacks_parts = true;
            row.notes.push(notes::ONLY_RECEIPTS.to_owned());
        }
    }

    /// Marks the assignment's lesson number `at` and adds the result to the student's `row`. Without a receipt, the
    /// lesson counts as not started.
    fn mark_lesson(&self, at: usize, receipt: Option<&Receipt>, row: &mut MarkedRow) {
        let lesson = &self.assignment.lessons[at];
        let Some((title, key)) = &self.keys[at] else {
            row.notes.push(match lesson.own {
                Some(_) => notes::NEEDS_COPY.to_owned(),
                None => notes::unknown_lesson(&lesson.key),
            });
            return row.parts.push(None);
        };
        let edition = revisions::edition(&lesson.key);
        let blank = Receipt { edition, written_edition: edition, ..Receipt::default() };
        let receipt = receipt.unwrap_or(&blank);
        row.parts.push(Some(match key {
            PartKey::Lesson(key) => {
                MarkedPart::of_lesson(lesson, title, key, receipt, &mut row.notes)
            }
            PartKey::Problem(problem) => MarkedPart::of_problem(title, problem, receipt),
        }));
    }
}

/// What is needed to report a duplicate file. The string identifies a hand-in, and is equal for a file and its duplicate.
/// The function takes the first file's name and returns the note for the duplicate.
type Duplicate = (String, fn(&str) -> String);

/// Returns the key of the lesson that `receipt` (a learner's record of answers) is for. If the receipt includes the
/// lesson's file, the key comes from that file, not from the lesson's name.
fn lesson_key(receipt: &Receipt, assignment: &Assignment) -> String {
    receipt.text.as_deref().map_or_else(|| receipt.lesson.clone(), |text| assignment.key_of(text))
}

/// Guesses the assignment, and returns it with the source of the guess. It's the assignment that most hand-ins name. If
/// students sent only their answers to single lessons, it's made up of the built-in lessons among those.
fn guess(files: &[Submission]) -> (Assignment, Origin) {
    let (mut votes, mut lessons) = (BTreeMap::new(), BTreeSet::new());
    for file in files {
        match &file.content {
            Content::HandIns(hand_ins) => {
                for HandIn { assignment, .. } in hand_ins.iter().take(1) {
                    votes.entry(assignment.id()).or_insert((0_usize, assignment)).0 += 1;
                }
            }
            Content::Receipts(receipts) => {
                lessons
                    .extend(receipts.iter().filter(|it| it.text.is_none()).map(|it| &*it.lesson));
            }
            Content::Unread(_) | Content::SideFile => {}
        }
    }
    if let Some((_, assignment)) = votes.into_values().max_by_key(|(count, _)| *count) {
        return (assignment.clone(), Origin::HandIns);
    }
    let lessons = lessons.into_iter().take(ASSIGNED_LESSONS_MAX).map(SetLesson::built_in);
    (Assignment::of_lessons(lessons.collect()), Origin::Receipts)
}

//! The form that sets homework. It keeps the teacher's unticked problems, and the homework that was in it before.

use super::state::Homework;
use crate::homework::Library;
use crate::homework::assignment::{Assignment, SetLesson};
use crate::homework::problem::KeyRow;
use crate::homework::work::parse;
use crate::scenario::json;
use crate::sort::Sorted;
use crate::text::page::{homework as words, problem};
use serde::{Deserialize, Serialize};

/// An assignment as the form has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Draft {
    pub assignment: Assignment,
    /// The teacher's own problems and lessons, ticked or not, in the form's order.
    own: Vec<SetLesson>,
}

/// All homework that this tab's form has held, the latest first.
#[derive(Debug, Default)]
pub(super) struct Drafts(Vec<Draft>);

pub(crate) struct HomeworkForm<'a> {
    pub assignment: &'a Assignment,
    /// The teacher's own problems and lessons, ticked or not.
    pub own: Vec<&'a SetLesson>,
    /// The title and the key of each ticked problem.
    pub keys: Vec<(&'a str, Vec<KeyRow>)>,
    /// The other homework, each with the number that reopens it.
    pub earlier: Vec<(usize, &'a Assignment)>,
}

impl Draft {
    pub fn of(assignment: Assignment) -> Self {
        let own = assignment.lessons.iter().filter(|it| it.own.is_some()).cloned().collect();
        Self { assignment, own }
    }

    /// Ticks or unticks a part. The built-in lessons stay in the order of `course`, and the teacher's own parts follow.
    pub fn toggle(&mut self, key: &str, course: &[&str]) -> Result<(), String> {
        let mut lessons = self.assignment.lessons.clone();
        match lessons.iter().position(|it| it.key == key) {
            Some(at) => drop(lessons.remove(at)),
            None => {
                let own = self.own.iter().find(|it| it.key == key);
                lessons.push(own.cloned().unwrap_or_else(|| SetLesson::built_in(key)));
            }
        }
        let order =
            Vec::from_iter(course.iter().copied().chain(self.own.iter().map(|it| &*it.key)));
        lessons.order_by_key(|it| order.iter().position(|key| *key == it.key));
        self.assignment.set_lessons(lessons)
    }

    /// Adds and ticks a teacher's own parts. One with the same steps and questions as another takes its place, because
    /// both would share their answers. Returns what the teacher should know about parts that are alike.
    pub fn add(&mut self, parts: Vec<SetLesson>) -> Result<Vec<String>, String> {
        let (mut own, mut added, mut remarks) = (self.own.clone(), Vec::new(), Vec::new());
        for part in parts {
            let title = part.own.as_deref().unwrap_or_default();
            let same = own.iter().position(|it| it.key == part.key);
            match same.and_then(|at| own[at].own.as_deref()) {
                Some(old) if old != title || added.contains(&part.key) => {
                    remarks.push(words::same_questions(title, old));
                }
                None if title != problem::UNTITLED && own.iter().any(|it| it.own == part.own) => {
                    remarks.push(words::same_title(title));
                }
                _ => {}
            }
            added.push(part.key.clone());
            match same {
                Some(at) => own[at] = part,
                None => own.push(part),
            }
        }
        let set = &self.assignment.lessons;
        let is_ticked = |part: &&SetLesson| {
            added.contains(&part.key) || set.iter().any(|it| it.key == part.key)
        };
        let built_in = set.iter().filter(|it| it.own.is_none());
        let lessons = built_in.chain(own.iter().filter(is_ticked)).cloned().collect();
        self.assignment.set_lessons(lessons)?;
        self.own = own;
        Ok(remarks)
    }
}

impl Drafts {
    fn find(&self, assignment: &Assignment) -> Option<usize> {
        self.0.iter().position(|it| it.assignment == *assignment)
    }

    pub(super) fn form<'a>(
        &'a self,
        assignment: &'a Assignment,
        library: &Library,
    ) -> HomeworkForm<'a> {
        let key =
            |set: &'a SetLesson| Some((set.own.as_deref()?, library.problem(set)?.key_rows()));
        let open = self.find(assignment);
        let parts = open.map_or(&assignment.lessons, |at| &self.0[at].own);
        let all = self.0.iter().map(|it| &it.assignment).enumerate();
        HomeworkForm {
            assignment,
            own: parts.iter().filter(|it| it.own.is_some()).collect(),
            keys: assignment.lessons.iter().filter_map(key).collect(),
            earlier: all.filter(|(at, _)| Some(*at) != open).collect(),
        }
    }

    /// Applies `edit` to the draft of the open `assignment`, which may have come from a link.
    pub(super) fn edit<T>(
        &mut self,
        assignment: &mut Assignment,
        edit: impl FnOnce(&mut Draft) -> T,
    ) -> T {
        let mut draft = match self.find(assignment) {
            Some(at) => self.0.remove(at),
            None => Draft::of(assignment.clone()),
        };
        let result = edit(&mut draft);
        self.put_first(assignment, draft);
        result
    }

    /// Opens `draft` in place of `assignment`, which is kept.
    pub(super) fn begin(&mut self, assignment: &mut Assignment, draft: Draft) {
        self.edit(assignment, |_| ());
        self.put_first(assignment, draft);
    }

    pub(super) fn reopen(&mut self, assignment: &mut Assignment, number: usize) {
        if let Some(draft) = self.0.get(number).cloned() {
            self.begin(assignment, draft);
        }
    }

    fn put_first(&mut self, assignment: &mut Assignment, draft: Draft) {
        assignment.clone_from(&draft.assignment);
        self.0.retain(|it| *it != draft);
        if draft != Draft::default() {
            self.0.insert(0, draft);
        }
    }

    pub(super) fn recall(&mut self, kept: &str) {
        self.0 = parse(kept).unwrap_or_default();
    }
}

impl Homework {
    pub(crate) fn write_form(&self) -> String {
        json::or_panic(json::compact(&self.drafts.0))
    }
}

//! Builds a student's homework checklist, and records their first answer to each question.

use super::Task;
use super::state::Homework;
use crate::app::document::Document;
use crate::app::lessons::state::open::{OpenLesson, Part};
use crate::app::mode::Mode;
use crate::app::outbox::{Outbox, Refusal};
use crate::app::{Keep, Request};
use crate::checked::narrow;
use crate::depiction::{Onward, PracticeKind};
use crate::homework::assignment::Assignment;
use crate::homework::exercises;
use crate::homework::practice::Exercise;
use crate::homework::work::{Answers, Attempt, HandIn, Work};
use crate::lesson::{Act, NarratedStep};
use crate::sim::world::World;
use crate::text::page::homework as words;

/// The homework information on an open task's card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TaskStatus {
    /// The name of the student who gets the answer.
    pub student: String,
    /// The text that says whether an answer to this step still counts for the marks.
    pub hint: &'static str,
    /// A warning about the marks that the student would lose by pressing the main button again.
    pub warning: Option<&'static str>,
    /// Whether the lesson's main button ends this task and leads back to the assignment's checklist.
    pub is_last: bool,
}

pub(crate) struct Checklist<'a> {
    pub assignment: &'a Assignment,
    /// The student's name. Empty until they have typed it.
    pub student: &'a str,
    /// The student who last worked on the assignment in this browser, and may be back.
    pub last_student: Option<&'a str>,
    pub items: Vec<ChecklistItem>,
    /// The link that the student hands in to the teacher.
    pub hand_in: String,
}

pub(crate) struct ChecklistItem {
    pub title: String,
    pub about: String,
    /// How many of the questions and puzzles the student has answered, solved or looked up.
    pub done: usize,
    pub of: usize,
    pub task: Task,
}

/// The lesson that a task opens.
struct TaskLesson<'a> {
    /// The lesson's name in the catalog. Empty unless the lesson is built in.
    name: &'a str,
    text: String,
    /// The step to resume at, counted from 1.
    step: usize,
    exercise: Option<Exercise>,
}

fn is_question(step: &NarratedStep) -> bool {
    matches!(step.act, Act::Ask(_))
}

impl Work {
    fn answers(&self, kind: PracticeKind) -> Option<&Answers> {
        self.practice.get(kind.name())
    }

    fn has_answered(&self, kind: PracticeKind, number: u8) -> bool {
        self.answers(kind).is_some_and(|answers| answers.contains_key(&number.into()))
    }
}

impl Homework {
    fn work(&self) -> Option<&Work> {
        self.binder.work(&self.assignment)
    }

    pub(super) fn checklist(&self) -> Checklist<'_> {
        let Self { assignment, library, .. } = self;
        let work = self.work().cloned().unwrap_or_default();
        let lessons = assignment.lessons.iter().enumerate().filter_map(|(at, set)| {
            let done = work.lessons.get(&set.key);
            if let Some(problem) = library.problem(set) {
                let (done, of) = (done.map_or(0, |it| it.answers.len()), problem.questions.len());
                return Some(ChecklistItem {
                    title: set.own.clone()?,
                    about: words::questions(of),
                    done,
                    of,
                    task: Task::Lesson(at),
                });
            }
            let lesson = &library.copy(set)?.lesson;
            Some(ChecklistItem {
                title: lesson.title().to_owned(),
                about: lesson.question().to_owned(),
                done: done.map_or(0, |it| it.answers.len() + usize::from(it.puzzle.is_some())),
                of: lesson.steps().iter().filter(|step| is_question(step)).count()
                    + usize::from(lesson.puzzle().is_some()),
                task: Task::Lesson(at),
            })
        });
        let practice = assignment.practice().map(|(kind, count)| {
            let next = (1..=count).find(|number| !work.has_answered(kind, *number));
            ChecklistItem {
                title: words::practice_title(kind),
                about: words::questions(count.into()),
                done: work.answers(kind).map_or(0, Answers::len),
                of: count.into(),
                task: Task::Practice(kind, next.unwrap_or(1)),
            }
        });
        Checklist {
            assignment,
            student: self.work().map_or("", |work| &work.student),
            last_student: self.binder.last_student(assignment),
            items: lessons.chain(practice).collect(),
            hand_in: HandIn { assignment: assignment.outline(), work }.link(),
        }
    }

    /// Returns true if the open step's question or puzzle already has its first attempt.
    fn has_attempt(&self, task: Task, open: &OpenLesson) -> bool {
        self.work().is_some_and(|work| match task {
            Task::Practice(kind, number) => work.has_answered(kind, number),
            Task::Lesson(at) => {
                let lesson =
                    self.assignment.lessons.get(at).and_then(|it| work.lessons.get(&it.key));
                lesson.is_some_and(|lesson| match open.part() {
                    Part::Puzzle(_) => lesson.puzzle.is_some(),
                    _ => lesson.answers.contains_key(&(open.at + 1)),
                })
            }
        })
    }

    /// Returns the assignment's practice question of this `kind` that follows `number`, if there is one.
    pub(in crate::app) fn after(&self, kind: PracticeKind, number: u8) -> Option<Task> {
        if number < self.assignment.count(kind) {
            Some(Task::Practice(kind, number + 1))
        } else {
            None
        }
    }

    fn lesson_of(&self, task: Task) -> Option<TaskLesson<'_>> {
        let work = self.work()?;
        match task {
            Task::Practice(kind, number) => {
                let mut all = exercises(kind, &work.student, self.assignment.edition);
                let (exercise, text) = all.nth(number.checked_sub(1)?.into())?;
                Some(TaskLesson { name: "", text, step: 1, exercise: Some(exercise) })
            }
            Task::Lesson(at) => {
                let set = self.assignment.lessons.get(at)?;
                let copy = self.library.copy(set)?;
                let done = work.lessons.get(&set.key)?;
                let steps = copy.lesson.steps().iter().zip(1..);
                let questions = steps.filter(|(step, _)| is_question(step)).map(|(_, at)| at);
                let answered = questions.clone().take_while(|at| done.answers.contains_key(at));
                let last = answered.last();
                let has_more = last != questions.last()
                    || copy.lesson.puzzle().is_some() && done.puzzle.is_none();
                let step = match last {
                    Some(last) if has_more => last + 1,
                    _ => 1,
                };
                let name = if set.own.is_some() { "" } else { &set.key };
                Some(TaskLesson { name, text: copy.text.clone(), step, exercise: None })
            }
        }
    }

    pub(in crate::app) fn task_status(&self, mode: &Mode) -> Option<TaskStatus> {
        let open = mode.lesson()?;
        let task = open.task?;
        let hint = match (open.part(), self.has_attempt(task, open)) {
            (Part::Puzzle(_), false) => words::PUZZLE_COUNTS,
            (Part::Puzzle(_), true) => words::PUZZLE_KEPT,
            (Part::Step(step), false) if is_question(step) => words::ANSWER_COUNTS,
            (Part::Step(step), true) if is_question(step) => words::ANSWER_KEPT,
            _ => "",
        };
        let is_last = match task {
            Task::Lesson(_) => open.onward() == Onward::ToList,
            Task::Practice(kind, number) => {
                open.onward() == Onward::Next && self.after(kind, number).is_none()
            }
        };
        let warning = match open.part() {
            _ if self.has_attempt(task, open) => None,
            Part::Puzzle(_) => Some(words::SHOW_ME_COSTS),
            Part::Step(step) if is_question(step) => Some(words::NO_ANSWER_COSTS),
            _ => None,
        };
        let student = self.work().map(|work| work.student.clone()).unwrap_or_default();
        Some(TaskStatus { student, hint, warning, is_last })
    }

    /// Tells `open` whether its current part still lacks the attempt that is marked.
    pub(in crate::app) fn note_attempt(&self, open: &mut OpenLesson) {
        open.is_unattempted = open.task.is_some_and(|task| !self.has_attempt(task, open));
    }

    /// Returns the lesson of `task`, its document and the step to resume at, counted from 1.
    pub(in crate::app) fn read_task(
        &self,
        task: Task,
        outbox: &mut Outbox,
    ) -> Option<(OpenLesson, Document, u32)> {
        let TaskLesson { name, text, step, exercise } = self.lesson_of(task)?;
        let (mut open, document) =
            outbox.accept(OpenLesson::read(name, &text).map_err(Refusal::not_opened))?;
        open.task = Some(task);
        open.exercise = exercise;
        Some((open, document, narrow(step)))
    }

    /// Records the open step's answer or the puzzle's solution, unless a first attempt is already recorded. Call it
    /// before a script shows the result, so that a reload can't take an answer back.
    pub(in crate::app) fn keep_attempt(
        &mut self,
        open: &mut OpenLesson,
        world: &World,
        requests: &mut Vec<Request>,
    ) {
        let Some(task) = open.task else { return };
        let step = open.at + 1;
        let said = open.phase.quiz().map(|quiz| quiz.said(world));
        let puzzle = match (open.part(), &open.solution) {
            (Part::Puzzle(_), Some(moves)) if !open.phase.is_shown() => {
                Some(Attempt::Moves(moves.clone()))
            }
            (Part::Puzzle(_), _) => Some(Attempt::Shown),
            _ => None,
        };
        let Self { assignment, binder, .. } = self;
        let Some(work) = binder.work_mut(assignment) else { return };
        let (answers, number) = match task {
            Task::Practice(kind, number) => {
                (work.practice.entry(kind.name().to_owned()).or_default(), number.into())
            }
            Task::Lesson(at) => {
                let Some(set) = assignment.lessons.get(at) else { return };
                let lesson = work.lesson(&set.key);
                lesson.puzzle = lesson.puzzle.take().or(puzzle);
                (&mut lesson.answers, step)
            }
        };
        if let Some(said) = said {
            answers.entry(number).or_insert(said);
        }
        self.note_attempt(open);
        requests.push(Request::Keep(Keep::Homework));
    }
}

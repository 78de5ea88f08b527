//! Where a learner can go from the open lesson: back to a part they have seen, or on to the next lesson.

use super::Lessons;
use super::open::OpenLesson;
use crate::app::lessons::catalog::Listed;
use crate::checked::saturate;
use crate::depiction::LessonProgress;
use crate::lesson::Act;
use crate::text::page::lesson as words;
use std::rc::Rc;

impl Lessons {
    /// Returns the course's lesson after the open one. Returns `None` in homework and lectures, which have their own
    /// order.
    pub fn next(&self, open: &OpenLesson) -> Option<&Listed> {
        let is_in_course = open.task.is_none() && self.current.slot.is_none();
        self.catalog.after(&open.name).filter(|_| is_in_course)
    }

    /// Returns true if the list doesn't count the lesson as done, because the learner hasn't solved its puzzle.
    pub fn is_puzzle_left(&self, open: &OpenLesson) -> bool {
        let is_in_course = open.keeps_answers() && self.current.slot.is_none();
        let is_unsolved = open.lesson.puzzle().is_some() && open.solution.is_none();
        is_in_course && is_unsolved && self.progress.of(&open.name) != LessonProgress::Done
    }

    /// Returns the index of the furthest part that the learner has seen.
    fn furthest(&self, open: &OpenLesson) -> usize {
        let stored = match self.progress.of(&open.name) {
            // In homework, a later step could give an answer away.
            _ if open.task.is_some() => 0,
            LessonProgress::New => 0,
            LessonProgress::Begun(step) => saturate(step.saturating_sub(1)),
            LessonProgress::Done => open.parts(),
        };
        stored.max(open.furthest).min(open.parts())
    }

    /// Returns the names of the parts that the learner can revisit from the progress bar.
    pub fn seen(&self, open: &OpenLesson) -> Vec<Rc<str>> {
        if open.phase.review().is_some() || open.exercise.is_some() {
            return Vec::new();
        }
        (0..=self.furthest(open)).map(|at| open.part_title(at).into()).collect()
    }

    /// Prepares to revisit part `at` of the lesson by restoring the learner's stored answers, which a fresh start would
    /// replace. Returns false if the learner hasn't seen that part.
    pub fn prepare_revisit(&self, open: &mut OpenLesson, at: usize) -> bool {
        let is_seen = at < self.seen(open).len();
        if is_seen {
            self.kept.restore(open);
        }
        is_seen
    }
}

impl OpenLesson {
    fn part_title(&self, at: usize) -> String {
        let Some(step) = self.lesson.steps().get(at) else {
            return if at < self.parts() { words::TO_PUZZLE } else { words::TO_END }.to_owned();
        };
        let text = match &step.act {
            Act::Ask(question) => Some(&question.text),
            Act::You(task) => Some(&task.text),
            Act::Tell | Act::Do(_) => step.say.as_ref(),
        };
        words::step_title(at + 1, &text.map(|it| it.without_facts()).unwrap_or_default())
    }
}

//! **Ask the class**: a form that adds a question, with a menu of the answers that fit its place.

use super::{Outline, StoryEditor};
use crate::question::{Moment, Offer, Solver};
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::ledger::Ledger;
use crate::sim::story::{PlayedStory, until_quiet};
use crate::text::page::story_text;
use crate::text::question as words;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AskForm {
    /// Each place for the question: its label, and how many steps stand above it.
    pub places: Vec<(String, usize)>,
    pub place: usize,
    pub offers: Vec<Offer>,
}

impl Outline<'_> {
    /// Returns how many steps stand above the new question. Unless the teacher chose, it goes at the playhead. At the run's
    /// end it goes before the last request, so that there is something to guess.
    fn question_place(&self, story: &PlayedStory) -> usize {
        let (steps, done) = (story.story.steps(), self.steps.before_playhead(self.document, story));
        match self.steps.question_place {
            Some(chosen) => chosen.min(steps.len()),
            None if done < steps.len() => done,
            None => steps.iter().rposition(|it| it.command.request().is_some()).unwrap_or(done),
        }
    }

    pub(crate) fn ask_form(&self) -> AskForm {
        let (story, run) = (self.document.story(), self.document.history());
        let rows = self.step_list().rows;
        let steps =
            story.story.steps().iter().enumerate().filter(|(_, step)| step.target().is_none());
        let places = steps.filter_map(|(at, step)| {
            let row = rows.iter().find(|it| it.id == step.id)?;
            let phrase = [&*row.phrase.before, &row.phrase.subject, &row.phrase.after].concat();
            Some((words::before(row.number, &phrase), at))
        });
        let places = places.chain([(words::AT_THE_END.to_owned(), story.steps.len())]).collect();
        let (place, lines) = (self.question_place(&story), self.document.header().lines());
        // A request that is still playing counts with its end.
        let run = until_quiet(run.copy_of(run.position()).unwrap_or_else(|| run.aside()));
        let solver = Solver { run: &run, played: &story, ledger: &Ledger::of(run.whole_trace()) };
        AskForm { places, place, offers: solver.menu(lines, place) }
    }
}

impl StoryEditor<'_> {
    /// Adds an `Ask:` line at the form's place, and an `Answer:` line unless `answer` is `None`.
    pub(super) fn ask(&mut self, question: &str, answer: Option<&str>) -> Option<()> {
        let (original, listed) = (self.editing().original()?, self.document.story());
        let place = self.outline().question_place(&listed);
        let ask = [TeacherLine::new(place, LineLabel::Ask, question)];
        let mut new = super::teacher_lines::follow(&ask, [&listed.story, original.story()], None);
        let after = new[0].after;
        new.extend(answer.map(|it| TeacherLine::new(after, LineLabel::Answer, it)));
        let mut lines = original.header.lines().to_vec();
        let at = lines.partition_point(|it| it.after <= after);
        lines.splice(at..at, new);
        for (line, words) in lines.iter_mut().zip(self.words_with(at, place, answer)) {
            line.text = words.unwrap_or_else(|| std::mem::take(&mut line.text));
        }
        self.replace_lines(&original, lines, story_text::addition(&ask[0].to_string()), None)?;
        *self.panel = crate::app::Panel::Home;
        Some(())
    }

    /// Returns the words of each `Answer:` once a question stands at index `at` of the lines, below `place` steps. They state
    /// a moment wherever the new question would leave two readings.
    fn words_with(&self, at: usize, place: usize, answer: Option<&str>) -> Vec<Option<String>> {
        let old = self.document.header().lines();
        let mut new = vec![TeacherLine::new(place, LineLabel::Ask, "?")];
        new.extend(answer.map(|it| TeacherLine::new(place, LineLabel::Answer, it)));
        let (at, added) = (at.min(old.len()), new.len());
        let lines = [&old[..at], &new, &old[at..]].concat();
        let reworded = self.document.solved(&self.caches.depiction, |solver| {
            let questions = solver.review(old).questions;
            let settled =
                questions.iter().filter(|it| it.moment != Moment::Usual || it.solution.is_err());
            let settled = Vec::from_iter(
                settled.map(|it| it.answer + if it.answer < at { 0 } else { added }),
            );
            solver.with_usual_readings(&lines, &|answer| !settled.contains(&answer))
        });
        reworded.into_iter().map(|it| it.is_answer().then_some(it.text)).collect()
    }
}

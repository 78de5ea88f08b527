//! The teacher's lines in a lecture's runs.

use super::{LecturePlan, PlanPart, Source};
use crate::app::lectures::cues::own_cues;
use crate::app::state::run::played;
use crate::scenario::format::File;
use crate::scenario::{self, LineLabel, TeacherLine, json};
use crate::sim::command::Command;
use crate::sim::story::Stop;
use crate::text::page::lecture::OWN_QUESTION;
use crate::text::question::after_question;
use serde_json::value::RawValue;

fn raw(file: &File) -> Option<Box<RawValue>> {
    RawValue::from_string(json::or_panic(json::compact(file))).ok()
}

/// Returns the index of the first cue in the run `file` that comes after a write.
pub(super) fn first_cue_with_data(file: &str) -> Option<usize> {
    let run = played(&scenario::parse(file).ok()?);
    let cues = own_cues(&run, &[]);
    run.commands().iter().find_map(|logged| {
        let written = Stop::before(logged);
        match &*logged.command {
            Command::Seed(_) | Command::Fill(_) => cues.iter().position(|it| *it >= written),
            Command::Invoke(request) if !request.operation.is_read() => {
                cues.iter().position(|it| *it > written)
            }
            _ => None,
        }
    })
}

impl PlanPart {
    fn stop_lines(&self) -> impl Iterator<Item = TeacherLine> {
        let lines = self.run_file().and_then(scenario::fields_of).and_then(|it| it.lines);
        lines.into_iter().flatten().filter(TeacherLine::is_stop)
    }

    /// Lists the words of the stops in this part's story.
    pub fn stops(&self) -> Vec<String> {
        self.stop_lines().map(|it| it.text).collect()
    }

    /// Names the stops in front of the class.
    pub(super) fn stop_names(&self) -> Vec<String> {
        let mut questions = 0;
        let name = |line: TeacherLine| {
            questions += usize::from(line.label == LineLabel::Ask);
            if line.label == LineLabel::Say && questions > 0 {
                after_question(questions)
            } else {
                line.text
            }
        };
        self.stop_lines().map(name).collect()
    }

    /// Turns a run's separate question and note into lines of its story. A run that can't be read stays as it is.
    pub(super) fn move_texts_into_story(&mut self) {
        let has_texts = !self.question.trim().is_empty()
            || !self.note.trim().is_empty()
            || self.question_after.is_some();
        if has_texts && let Some(file) = self.file_with_texts() {
            self.plays = Source::Run(file);
            (self.question, self.note, self.question_after) = Default::default();
        }
    }

    fn file_with_texts(&self) -> Option<Box<RawValue>> {
        let text = self.run_file()?;
        let scenario = scenario::parse(text).ok()?;
        let run = played(&scenario);
        let cues = own_cues(&run, &[]);
        let cue = cues.get(self.question_after.unwrap_or(0)).or(cues.last());
        let commands =
            run.commands().partition_point(|it| cue.is_none_or(|cue| Stop::before(it) < *cue));
        let after = scenario.story_of(&run).steps_before(commands);
        let question = if self.question.trim().is_empty() { OWN_QUESTION } else { &self.question };
        let mut new = vec![TeacherLine::new(after, LineLabel::Ask, question)];
        if !self.note.trim().is_empty() {
            new.push(TeacherLine::new(after, LineLabel::Note, &self.note));
        }
        let mut lines = scenario.lines().to_vec();
        let at = lines.partition_point(|it| it.after < after);
        lines.splice(at..at, new);
        raw(&File { lines: Some(lines), ..scenario::fields_of(text)? })
    }
}

impl LecturePlan {
    pub(in crate::app) fn move_texts_into_stories(&mut self) {
        self.parts.iter_mut().for_each(PlanPart::move_texts_into_story);
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub fn has_speaker_notes(&self) -> bool {
        self.parts.iter().any(|part| match &part.plays {
            _ if !part.note.trim().is_empty() => true,
            Source::Run(file) | Source::OwnLesson(file) => {
                scenario::fields_of(file.get()).is_some_and(|it| it.has_speaker_notes())
            }
            Source::Demo(_) | Source::Lesson(_) => false,
        })
    }

    /// Returns the lecture without its speaker notes and comments.
    pub fn for_students(&self) -> Self {
        let mut plan = self.clone();
        for part in &mut plan.parts {
            part.note.clear();
            if let Source::Run(file) | Source::OwnLesson(file) = &mut part.plays {
                // A file that can't be read can't be played either.
                *file = scenario::fields_of(file.get())
                    .and_then(|it| raw(&it.for_students()))
                    .unwrap_or_default();
            }
        }
        plan
    }
}

//! Removes from a file what only its author should read.

use super::format::{Action, File, LineLabel, ScenarioStep};

impl File {
    pub(crate) fn has_speaker_notes(&self) -> bool {
        self.lines.iter().flatten().any(|it| it.label == LineLabel::Note)
            || self.lesson.iter().flat_map(|it| &it.steps).any(|it| it.note.is_some())
    }

    /// Returns the file without its speaker notes, its comments and its typed text, which has both.
    pub(crate) fn for_students(mut self) -> Self {
        self.comment = None;
        if let Some(lines) = &mut self.lines {
            lines.retain(|it| it.label != LineLabel::Note);
        }
        remove_comments(&mut self.script);
        for step in self.lesson.iter_mut().flat_map(|it| &mut it.steps) {
            (step.note, step.comment) = (None, None);
            remove_comments(&mut step.setup);
            remove_comments(&mut step.script);
        }
        self
    }
}

fn remove_comments(script: &mut Option<Vec<ScenarioStep>>) {
    for step in script.iter_mut().flatten() {
        step.comment = None;
        if let Action::Story(story) = &mut step.action {
            (story.text, story.edition) = (None, None);
        }
    }
}

//! The teacher's lines of a story: what to say, what to ask, and what the speaker should remember.

use crate::stage_view::StageView;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A teacher's line among a story's steps. It takes no simulated time, and changes no result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object with \"after\", \"label\" and \"text\"")]
#[non_exhaustive]
pub struct TeacherLine {
    /// How many of the story's steps stand above the line.
    pub after: usize,
    /// The word that begins the line.
    pub label: LineLabel,
    /// The rest of the line.
    pub text: String,
}

/// The kind of a teacher's line.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema, strum::IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LineLabel {
    /// A stop, with these words as the headline.
    Say,
    /// A stop with a question.
    Ask,
    /// What to measure for the question above.
    Answer,
    /// The speaker note of the stop above.
    Note,
    /// The view that the stage switches to.
    View,
}

impl TeacherLine {
    pub(crate) fn new(after: usize, label: LineLabel, text: &str) -> Self {
        Self { after, label, text: text.trim().to_owned() }
    }

    /// Returns true if a lecture waits at this line.
    pub(crate) fn is_stop(&self) -> bool {
        matches!(self.label, LineLabel::Say | LineLabel::Ask)
    }

    pub(crate) fn is_answer(&self) -> bool {
        self.label == LineLabel::Answer
    }

    /// Returns the view that a `View:` line names.
    pub(crate) fn view(&self) -> Option<StageView> {
        if self.label != LineLabel::View {
            return None;
        }
        StageView::ALL.iter().copied().find(|view| view.name().eq_ignore_ascii_case(&self.text))
    }
}

/// Writes the line as a story has it.
impl fmt::Display for TeacherLine {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.text.replace(char::is_control, " ");
        write!(formatter, "{}: {text}", <&str>::from(self.label))
    }
}

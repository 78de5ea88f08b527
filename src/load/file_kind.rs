//! Decides what kind of file a text is.

use super::outline;
use crate::link;
use crate::notation;
use crate::scenario;

/// The parts of a link whose value can have several lines.
const TEXT_PARTS: [&str; 4] = ["run=", "story=", "history=", "clocks="];

/// What a text is meant to be. It may still have mistakes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileKind {
    /// A URL fragment.
    Link,
    /// A setup and steps, typed line by line.
    Story,
    /// Markdown with a code block marked `story`.
    Notes,
    Lesson,
    Lecture,
    /// Anything else, so that the scenario's parser says what's wrong with it.
    Scenario,
}

impl FileKind {
    pub(crate) fn of(text: &str) -> Self {
        let starts_like_link = link::starts_with_part(text);
        // A story can start like a link too, as with the line `values = carts`.
        let has_own_lines =
            || text.trim().contains('\n') && !TEXT_PARTS.iter().any(|part| text.contains(part));
        if outline::has_story(text) {
            Self::Notes
        } else if (!starts_like_link || has_own_lines()) && notation::reads_like_story(text) {
            Self::Story
        } else if starts_like_link {
            Self::Link
        } else {
            Self::of_json(text)
        }
    }

    /// Works like [`Self::of`] for a text that can only be JSON, such as the file in a link.
    pub(crate) fn of_json(text: &str) -> Self {
        match scenario::first_field(text, &["lesson", "lecture"]) {
            Some("lesson") => Self::Lesson,
            Some(_) => Self::Lecture,
            None => Self::Scenario,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::FileKind;

    #[test]
    fn each_text_has_one_kind() {
        for (text, kind) in [
            ("#example=two-carts\n", FileKind::Link),
            ("values=carts&nodes=5", FileKind::Link),
            ("story=3 nodes\nKill B", FileKind::Link),
            ("Kill B", FileKind::Story),
            ("values = carts\nKill B", FileKind::Story),
            ("# History & clocks\nKill B", FileKind::Story),
            ("# Week 4\n```story\nKill B\n```", FileKind::Notes),
            ("```text\nKill B\n```", FileKind::Story),
            (r#"{"version": 1, "about": "```story"}"#, FileKind::Scenario),
            (r#"{"version": 1, "lesson": {}}"#, FileKind::Lesson),
            (r#"{"version": 1, "lecture": []}"#, FileKind::Lecture),
            (r#"{"version": 1, "lesson": null}"#, FileKind::Scenario),
            ("hello", FileKind::Scenario),
        ] {
            assert_eq!(FileKind::of(text), kind, "{text}");
        }
    }
}

//! Prints the teacher's lines among a story's steps.

use crate::notation::spoken;
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::story::{StepId, Story};

/// What a printed line stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Owner {
    Setup,
    Step(StepId),
    /// The teacher's line with this index.
    Teacher(usize),
}

/// Puts each of `lines` above the first printed step that follows it in `story`.
pub(super) fn insert(printed: &mut Vec<(String, Owner)>, lines: &[TeacherLine], story: &Story) {
    for (at, line) in lines.iter().enumerate() {
        let follows = |(_, owner): &(String, Owner)| matches!(owner, Owner::Step(id) if story.index_of(*id) >= Some(line.after));
        let indent = if line.label == LineLabel::Answer { "  " } else { "" };
        let place = printed.iter().position(follows).unwrap_or(printed.len());
        let text = spoken::typed(line.label, &line.text.replace(char::is_control, " "));
        let line = TeacherLine { text, ..*line };
        printed.insert(place, (format!("{indent}{line}"), Owner::Teacher(at)));
    }
}

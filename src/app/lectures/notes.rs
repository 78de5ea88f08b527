//! Makes a lecture of course notes.

use super::plan::{LecturePlan, PlanPart, Source};
use crate::checked::ExpectOrDefault;
use crate::notes::Notes;
use serde_json::value::RawValue;

impl LecturePlan {
    /// Returns a lecture with a part for each story.
    pub(crate) fn of_notes(notes: &Notes) -> Self {
        let mut plan = Self::default();
        plan.title.clone_from(&notes.title);
        for story in &notes.stories {
            let file = RawValue::from_string(story.file.clone()).ok().expect_or_default();
            plan.parts.push(PlanPart::plain(Source::Run(file), &story.title));
        }
        plan
    }
}

//! Makes a lecture of course notes.

use super::plan::{LecturePlan, PlanPart};
use crate::notes::Notes;
use crate::scenario::{self, json};

impl LecturePlan {
    /// Returns a lecture with a part for each story.
    pub(crate) fn of_notes(notes: &Notes) -> Self {
        let mut plan = Self::default();
        plan.title.clone_from(&notes.title);
        for story in &notes.stories {
            plan.parts.push(PlanPart::of_story(&story.file, &story.title));
        }
        plan
    }
}

impl PlanPart {
    /// Returns a part that plays `file`, which we wrote from a story.
    fn of_story(file: &str, title: &str) -> Self {
        let title = json::or_panic(json::compact(&title));
        let part = format!(r#"{{"plays": {{"run": {file}}}, "title": {title}}}"#);
        json::or_panic(scenario::read_as(&part))
    }
}

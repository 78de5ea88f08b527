//! Makes a lecture's part of the run on the stage, or a whole lecture of that one part.

use super::plan::{LecturePlan, PlanPart, Source};
use crate::app::open_run::OpenRun;
use crate::app::state::header::Reader;
use crate::scenario::format::File;
use crate::scenario::{CommandLog, TeacherLine, json};
use crate::sim::story::with_replies;
use serde_json::value::RawValue;

impl OpenRun {
    /// Returns the run and its steps as a file that opens in the current view. Pending requests are played to their replies
    /// first, since the teacher may not have waited for them.
    pub(in crate::app) fn file_for_part(&self) -> Option<File> {
        self.file_for(Reader::Anyone)
    }

    fn file_for(&self, reader: Reader) -> Option<File> {
        let (history, story) = (self.document.history(), self.story_to_save());
        let run = with_replies(history.copy_of(history.position())?);
        let header = self.document.header().with_current_text(&run, story.as_deref());
        let file = header.file(&CommandLog::of(&run), story.as_deref(), reader);
        let view = Some(self.selection.view).filter(|view| *view != Default::default());
        Some(File { view, about: None, lesson: None, ..file })
    }

    /// Returns a link that plays this run as a lecture of one part, or `None` if its story has no stop.
    pub(in crate::app) fn link_as_lecture(&self, reader: Reader) -> Option<String> {
        if self.mode.is_lesson() || !self.document.header().lines().iter().any(TeacherLine::is_stop)
        {
            return None;
        }
        let mut file = self.file_for(reader)?;
        // The lecturer's changes are steps of this run, but the teacher's lines don't count them.
        if let Some(varied) = self.mode.demo().and_then(|it| it.varied.as_ref())
            && self.cues().is_scene_as_opened()
        {
            let story = self.document.story();
            for line in file.lines.iter_mut().flatten() {
                let next = varied.steps.iter().skip(line.after).filter_map(|it| it.command).min();
                line.after = story.steps_before(next.unwrap_or(varied.commands));
            }
        }
        // A title or a caption may give the answer away.
        let title = if reader == Reader::Audience { None } else { file.title.clone() };
        let file = match reader {
            Reader::Audience => File { title: None, caption: None, ..file },
            Reader::Anyone | Reader::ThisBrowser => file,
        };
        let file = RawValue::from_string(json::or_panic(json::compact(&file))).ok()?;
        let mut plan = LecturePlan::default();
        plan.parts.push(PlanPart::plain(Source::Run(file), &title.unwrap_or_default()));
        Some(plan.slot(0).ok()?.link)
    }
}

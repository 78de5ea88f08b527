//! Handles the lesson editor's messages.

use super::Recording;
use crate::app::{Model, RecordMsg, Request, Tone};
use crate::text::page::recording as words;

impl Model {
    pub(in crate::app) fn record(&mut self, msg: RecordMsg) {
        match msg {
            RecordMsg::Begin => {
                let recording =
                    Recording::of(self.header.scenario(), &self.history, self.selection.view);
                match &recording {
                    None => self.notify(Tone::Information, words::NOTHING_DONE),
                    Some(Recording { left_out: 0, .. }) => {}
                    Some(recording) => {
                        self.notify(Tone::Warning, words::left_out(recording.left_out));
                    }
                }
                self.lessons.recording = recording.map(Box::new);
            }
            RecordMsg::Close => self.lessons.recording = None,
            RecordMsg::Type(field, text) => {
                let recording = self.lessons.recording.as_mut();
                if let Some(into) = recording.and_then(|recording| recording.field(field)) {
                    *into = text;
                }
            }
            RecordMsg::SetAsking(step, is_asking) => {
                if let Some(recording) = &mut self.lessons.recording {
                    recording.set_asking(step, is_asking);
                }
            }
            RecordMsg::Save => {
                if let Some(text) = self.recorded() {
                    let name = words::FILE.to_owned();
                    self.lessons.requests.push(Request::SaveFile { name, text });
                }
            }
            RecordMsg::Try => {
                if let Some(text) = self.recorded() {
                    self.open_own_lesson(&text, 1, None);
                }
            }
        }
    }

    fn recorded(&mut self) -> Option<String> {
        self.lessons.recording.as_mut()?.checked()
    }
}

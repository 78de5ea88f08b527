//! Opens course notes as a lecture, and offers their figures.

use super::Teacher;
use crate::app::homework::problem::first_mistakes;
use crate::app::lectures::notes::NotesFile;
use crate::app::lectures::plan::LecturePlan;
use crate::app::{Msg, Request, TeachMsg, Tone};
use crate::link::TeachingPage;
use crate::load::FileKind;
use crate::notes::Notes;
use crate::scenario;
use crate::text::page::{homework, problem, teach as words};

/// Returns the message that opens a file that the user chose. `other` opens anything but course notes.
pub(crate) fn open_named(name: String, bytes: Vec<u8>, other: fn(Vec<u8>) -> Msg) -> Msg {
    match scenario::text_of(&bytes) {
        Ok(text) if FileKind::of(&text) == FileKind::Notes => {
            TeachMsg::OpenNotes(NotesFile { name, text: text.into_owned() }).into()
        }
        _ => other(bytes),
    }
}

impl Teacher<'_> {
    /// Makes a lecture of `file`. It takes the place of an unedited lecture from that file.
    pub(super) fn open_notes(&mut self, file: NotesFile) {
        self.outbox.notices.clear();
        let notes = match Notes::read(&file.text) {
            Ok(notes) => notes,
            Err(mistakes) => {
                return self
                    .outbox
                    .notify(Tone::Error, problem::notes_not_opened(&first_mistakes(&mistakes)));
            }
        };
        let mut plan = LecturePlan::of_notes(&notes);
        plan.set_origin(file.name);
        self.desk.begin_or_update(plan);
        self.show_page(TeachingPage::Draft);
        if !notes.warnings.is_empty() {
            self.outbox.notify(Tone::Warning, first_mistakes(&notes.warnings));
        }
    }

    pub(super) fn save_figures(&mut self) {
        let Some(plan) = self.desk.lecture() else { return };
        match plan.figures_zip() {
            Ok(bytes) => self.outbox.requests.push(Request::SaveBytes {
                name: homework::file_name(words::FIGURES, &plan.title, "zip"),
                bytes,
            }),
            Err(why) => self.outbox.notify(Tone::Error, words::no_figures(&why)),
        }
    }
}

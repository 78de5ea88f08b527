//! Keeps what a teacher gave to the marking page, so that a reload marks it again.

use super::state::Homework;
use super::{HomeworkMsg, Submission};
use crate::app::lessons::catalog::Catalog;
use crate::app::outbox::Outbox;
use crate::homework::work::parse;
use crate::scenario::json;
use base64::prelude::{BASE64_STANDARD, Engine};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use serde::{Deserialize, Serialize};

/// The compression level, out of 10. A class's hand-ins are much alike, so a quick one is enough.
const EFFORT: u8 = 2;

#[derive(Serialize, Deserialize)]
struct KeptMarking {
    files: Vec<Submission>,
    gradebook: Option<(String, Vec<u8>)>,
    column: Option<usize>,
}

impl KeptMarking {
    fn read(text: &str) -> Option<Self> {
        let json = decompress_to_vec(&BASE64_STANDARD.decode(text).ok()?).ok()?;
        parse(str::from_utf8(&json).ok()?)
    }
}

impl HomeworkMsg {
    pub(in crate::app) fn changes_marking(&self) -> bool {
        matches!(
            self,
            Self::AddFiles(_)
                | Self::ClearFiles
                | Self::MarkReceived
                | Self::TypeAssignment(_)
                | Self::SetGradebook(..)
                | Self::ChooseColumn(_)
        )
    }
}

impl Homework {
    /// Returns an empty text if there are no hand-ins, so that removing them leaves no student's data in the tab.
    pub(crate) fn write_marking(&self) -> String {
        if self.marking.is_empty() {
            return String::new();
        }
        let kept = KeptMarking {
            files: self.marking.submissions().cloned().collect(),
            gradebook: self.gradebook_file.clone(),
            column: self.grading.as_ref().and_then(|it| it.column),
        };
        let json = json::or_panic(json::compact(&kept));
        BASE64_STANDARD.encode(compress_to_vec(json.as_bytes(), EFFORT))
    }

    pub(super) fn recall_marking(&mut self, text: &str, catalog: &Catalog, outbox: &mut Outbox) {
        let Some(KeptMarking { files, gradebook, column }) = KeptMarking::read(text) else {
            return;
        };
        self.update(HomeworkMsg::AddFiles(files), catalog, outbox);
        if let Some((file, bytes)) = gradebook {
            self.update(HomeworkMsg::SetGradebook(file, bytes), catalog, outbox);
            self.update(HomeworkMsg::ChooseColumn(column), catalog, outbox);
        }
    }
}

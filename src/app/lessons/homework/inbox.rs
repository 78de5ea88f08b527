//! Reads files as people hand them in: links in any text, in Word files, and in zips.

mod archive;
mod links;

pub(super) use links::unpacked;

use super::work::HandIn;
use crate::app::lessons::receipt::Receipt;
use crate::limits::{ARCHIVE_BYTES_MAX, ARCHIVE_DEPTH_MAX, HAND_IN_BYTES_MAX};
use crate::link::HomeworkPage;
use crate::text::page::marks::notes;
use archive::Budget;

/// Zips that are one document, not a folder.
const DOCUMENTS: [&str; 5] = ["docx", "odt", "xlsx", "ods", "pptx"];

/// One file, and what it holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Submission {
    /// Its path, starting with the file, folder or zip that the teacher gave.
    pub(super) file: String,
    pub(super) content: Content,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Content {
    /// More than one if the file has different hand-ins.
    HandIns(Vec<HandIn>),
    Receipts(Vec<Receipt>),
    /// Holds the note that says why.
    Unread(String),
    /// A file that macOS or Windows adds to a folder.
    SystemFile,
}

impl Submission {
    /// Returns the file's submission, or one for each file in a zip.
    pub(crate) fn read(file: &str, bytes: &[u8]) -> Vec<Self> {
        let mut found = Vec::new();
        collect(file, bytes, &mut Budget::default(), 0, &mut found);
        found
    }

    /// Returns the submission of a file that's too large to read, if it is.
    pub(crate) fn if_too_large(file: &str, bytes: u64) -> Option<Self> {
        (bytes > ARCHIVE_BYTES_MAX).then(|| Self::unread(file, notes::archive_too_large()))
    }

    pub(super) fn holds_work(text: &str) -> bool {
        matches!(content(text.as_bytes()), Content::HandIns(_) | Content::Receipts(_))
    }

    pub(crate) fn failed(file: &str) -> Self {
        Self::unread(file, notes::NOT_READ.to_owned())
    }

    fn unread(file: &str, note: String) -> Self {
        Self { file: file.to_owned(), content: Content::Unread(note) }
    }

    /// Returns the file's name without its folders and extension.
    pub(super) fn stem(&self) -> &str {
        let name = self.file.rsplit('/').next().unwrap_or_default();
        name.rsplit_once('.').filter(|(stem, _)| !stem.is_empty()).map_or(name, |(stem, _)| stem)
    }
}

fn collect(file: &str, bytes: &[u8], budget: &mut Budget, depth: u8, found: &mut Vec<Submission>) {
    let content = if is_system_file(file) {
        Content::SystemFile
    } else if !archive::is_zip(bytes) {
        content(bytes)
    } else if depth == ARCHIVE_DEPTH_MAX {
        Content::Unread(notes::TOO_DEEP.to_owned())
    } else {
        let extension = file.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
        match archive::entries(bytes, budget) {
            Err(note) => Content::Unread(note),
            Ok(entries) if DOCUMENTS.contains(&extension.as_str()) => {
                let texts = entries
                    .iter()
                    .filter(|it| it.name.ends_with(".xml") || it.name.ends_with(".rels"));
                content(&texts.filter_map(|it| it.bytes().ok()).collect::<Vec<_>>().concat())
            }
            Ok(entries) => {
                for entry in entries {
                    let file = format!("{file}/{}", entry.name);
                    match entry.bytes() {
                        Ok(bytes) => collect(&file, &bytes, budget, depth + 1, found),
                        Err(note) => found.push(Submission::unread(&file, note)),
                    }
                }
                return;
            }
        }
    };
    found.push(Submission { file: file.to_owned(), content });
}

fn is_system_file(file: &str) -> bool {
    let name = file.rsplit('/').next().unwrap_or_default();
    name.starts_with("._") || matches!(name, ".DS_Store" | "Thumbs.db" | "desktop.ini")
}

fn content(bytes: &[u8]) -> Content {
    if bytes.len() as u64 > HAND_IN_BYTES_MAX {
        return Content::Unread(notes::file_too_large());
    }
    // Links are ASCII, so without its zero bytes any UTF-16 or UTF-32 text shows them.
    let bytes: Vec<u8> = bytes.iter().copied().filter(|byte| *byte != 0).collect();
    let text = String::from_utf8_lossy(&bytes);
    let (hand_ins, receipts) =
        (unpacked(&text, HomeworkPage::HandIn.name()), unpacked(&text, "receipt"));
    let read: Vec<_> = hand_ins.iter().flatten().filter_map(|it| HandIn::parse(it)).collect();
    if !read.is_empty() {
        return Content::HandIns(read);
    }
    let read: Vec<_> = receipts.iter().flatten().filter_map(|it| Receipt::parse(it)).collect();
    if !read.is_empty() {
        return Content::Receipts(read);
    }
    let note = if !hand_ins.is_empty() || !receipts.is_empty() {
        notes::DAMAGED
    } else if text.contains("#assignment=") {
        notes::ASSIGNMENT_LINK
    } else if text.trim().is_empty() {
        notes::EMPTY
    } else {
        notes::NO_LINK
    };
    Content::Unread(note.to_owned())
}

//! Reads files as people hand them in: links in any text, in sheets, emails, Word files and zips.

mod archive;
mod class;
mod links;
mod workbook;

pub(super) use links::unpacked;

use super::receipt::Receipt;
use super::roster::{Issuer, Sender};
use super::sheet::{Encoding, Sheet};
use super::work::HandIn;
use crate::limits::{ARCHIVE_DEPTH_MAX, HAND_IN_BYTES_MAX, PACKED_BYTES_MAX};
use crate::link::TeachingPage;
use crate::text::page::marks::notes;
use archive::Budget;
use links::LinkReader;
use mail_parser::{MessageParser, MimeHeaders};

/// Zips that are one document, not a folder.
const DOCUMENTS: [&str; 5] = ["docx", "odt", "xlsx", "ods", "pptx"];
const PICTURES: [&str; 12] =
    ["jpg", "jpeg", "png", "heic", "heif", "gif", "webp", "tif", "tiff", "bmp", "mp4", "mov"];

/// One file, or one student's row in it, and what that holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Submission {
    /// Its path, starting with the file, folder or zip that the teacher gave.
    pub(super) file: String,
    /// Set if the file has a row for each student.
    pub(super) line: Option<usize>,
    pub(super) sender: Sender,
    pub(super) content: Content,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Content {
    /// More than one if a student has several attempts.
    HandIns(Vec<HandIn>),
    Receipts(Vec<Receipt>),
    /// Holds the note that says why.
    Unread(String),
    Picture,
    /// Blackboard's record of an attempt, without a link.
    SideFile,
    /// A file that macOS or Windows adds to a folder.
    SystemFile,
}

impl Content {
    pub fn is_work(&self) -> bool {
        matches!(self, Self::HandIns(_) | Self::Receipts(_))
    }
}

impl Submission {
    /// Returns one submission for each file in a zip, and for each student in a file.
    pub(crate) fn read(file: &str, bytes: &[u8]) -> Vec<Self> {
        Inbox::default().read(file, bytes, 0)
    }

    /// Returns the submission of a file that's too large to read, if it is.
    pub(crate) fn if_too_large(file: &str, bytes: u64) -> Option<Self> {
        (bytes > PACKED_BYTES_MAX)
            .then(|| Self::new(file, Content::Unread(notes::archive_too_large())))
    }

    pub(crate) fn holds_work(text: &str) -> bool {
        Inbox::default().content(text).is_work()
    }

    /// Returns the first hand-in in a text.
    pub(crate) fn hand_in(text: &str) -> Option<HandIn> {
        if let Content::HandIns(all) = Inbox::default().content(text) {
            all.into_iter().next()
        } else {
            None
        }
    }

    pub(crate) fn failed(file: &str) -> Self {
        Self::new(file, Content::Unread(notes::NOT_READ.to_owned()))
    }

    fn new(file: &str, content: Content) -> Self {
        let sender =
            Sender::of_path(file).filter(|_| content != Content::SystemFile).unwrap_or_default();
        Self { file: file.to_owned(), line: None, sender, content }
    }

    /// Returns the file's name without its folders and extension.
    pub(super) fn stem(&self) -> &str {
        let name = self.file.rsplit('/').next().unwrap_or_default();
        name.rsplit_once('.').filter(|(stem, _)| !stem.is_empty()).map_or(name, |(stem, _)| stem)
    }
}

/// Reads one file that the teacher gave, with everything inside it, within one set of limits.
#[derive(Default)]
struct Inbox {
    budget: Budget,
    links: LinkReader,
}

impl Inbox {
    fn read(&mut self, file: &str, bytes: &[u8], depth: u8) -> Vec<Submission> {
        let content = if is_system_file(file) {
            Content::SystemFile
        } else if is_picture(file) {
            Content::Picture
        } else if archive::is_zip(bytes) {
            match self.read_zip(file, bytes, depth) {
                Ok(found) => return found,
                Err(note) => Content::Unread(note),
            }
        } else if let Some(found) = self.read_mail(file, bytes, depth) {
            return found;
        } else if bytes.len() as u64 > HAND_IN_BYTES_MAX {
            Content::Unread(notes::file_too_large())
        } else {
            return self.read_text(file, bytes);
        };
        vec![Submission::new(file, content)]
    }

    fn read_zip(&mut self, file: &str, bytes: &[u8], depth: u8) -> Result<Vec<Submission>, String> {
        if depth >= ARCHIVE_DEPTH_MAX {
            return Err(notes::TOO_DEEP.to_owned());
        }
        let entries = archive::entries(bytes, &mut self.budget)?;
        let mut found = Vec::new();
        if DOCUMENTS.contains(&&*extension(file)) {
            for rows in workbook::sheets(&entries) {
                found.extend(self.read_rows(file, &rows).into_iter().flatten());
            }
            if found.is_empty() {
                let texts = entries
                    .iter()
                    .filter(|it| it.name.ends_with(".xml") || it.name.ends_with(".rels"));
                let text = texts.filter_map(|it| it.bytes().ok()).collect::<Vec<_>>().concat();
                found = class::by_student(file, self.content(&String::from_utf8_lossy(&text)));
            }
            return Ok(found);
        }
        for entry in entries {
            let file = format!("{file}/{}", entry.name);
            match entry.bytes() {
                Ok(bytes) => found.extend(self.read(&file, &bytes, depth + 1)),
                Err(note) => found.push(Submission::new(&file, Content::Unread(note))),
            }
        }
        Ok(found)
    }

    /// Reads each part of an email as a file. Returns `None` unless it's an email with work in it.
    fn read_mail(&mut self, file: &str, bytes: &[u8], depth: u8) -> Option<Vec<Submission>> {
        let mut head =
            bytes.split(|byte| *byte == b'\n').take_while(|line| !line.trim_ascii().is_empty());
        if depth >= ARCHIVE_DEPTH_MAX
            || !head
                .any(|line| line.get(..8).is_some_and(|it| it.eq_ignore_ascii_case(b"content-")))
        {
            return None;
        }
        let mail = MessageParser::new().parse(bytes)?;
        let mut found: Vec<Submission> = Vec::new();
        for part in &mail.parts {
            let path = part
                .attachment_name()
                .map_or_else(|| file.to_owned(), |name| format!("{file}/{name}"));
            let mut inside = self.read(&path, part.contents(), depth + 1);
            // The plain text, the HTML and an attachment often hold the same link.
            inside.retain(|it| {
                it.content.is_work() && found.iter().all(|known| known.content != it.content)
            });
            found.extend(inside);
        }
        if let ([only], Some(from)) = (&mut found[..], mail.from().and_then(|it| it.first()))
            && only.sender == Sender::default()
            && matches!(only.content, Content::Receipts(_))
        {
            only.sender = Sender::new(
                Issuer::Other,
                from.name().unwrap_or_default(),
                from.address().unwrap_or_default(),
            );
        }
        Some(found).filter(|found| !found.is_empty())
    }

    fn read_text(&mut self, file: &str, bytes: &[u8]) -> Vec<Submission> {
        // Links are ASCII, so without its zeros even UTF-32 shows them.
        let text = Encoding::decode(bytes).0.replace('\0', "");
        if let Some(sender) = Sender::of_side_file(file, &text) {
            let content = match self.content(&text) {
                Content::Unread(note) if note == notes::NO_LINK => Content::SideFile,
                content => content,
            };
            return vec![Submission { sender, ..Submission::new(file, content) }];
        }
        let has_link = ["handin", "receipt"].iter().any(|name| text.contains(name));
        let rows = (has_link && !text.contains("</a>") || extension(file) == "csv")
            .then(|| Sheet::read(bytes).rows);
        let class = rows.and_then(|rows| self.read_rows(file, &rows));
        class.unwrap_or_else(|| class::by_student(file, self.content(&text)))
    }

    fn content(&mut self, text: &str) -> Content {
        let hand_ins = self.links.unpack(text, TeachingPage::HandIn.name());
        let read: Vec<_> = hand_ins.iter().flatten().filter_map(|it| HandIn::parse(it)).collect();
        let receipts =
            if read.is_empty() { self.links.unpack(text, "receipt") } else { Vec::new() };
        if self.links.is_spent() {
            return Content::Unread(notes::archive_too_large());
        }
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
        } else if text.contains("#lesson=") {
            notes::LESSON_LINK
        } else if text.contains("fp=") {
            notes::RUN_LINK
        } else if text.trim().is_empty() {
            notes::EMPTY
        } else {
            notes::NO_LINK
        };
        Content::Unread(note.to_owned())
    }
}

fn extension(file: &str) -> String {
    file.rsplit_once('.').unwrap_or_default().1.to_ascii_lowercase()
}

fn is_picture(file: &str) -> bool {
    PICTURES.contains(&&*extension(file))
}

fn is_system_file(file: &str) -> bool {
    let name = file.rsplit('/').next().unwrap_or_default();
    name.starts_with("._") || matches!(name, ".DS_Store" | "Thumbs.db" | "desktop.ini")
}

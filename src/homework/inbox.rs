//! Reads files as people hand them in: links in any text, in sheets, emails, Word files and zips.
//!
//! Each reader returns [`Found`], which is never empty and can't shrink, or else a [`Cause`] that gets a row. So every
//! input ends as work, as a side file or as unread.

mod archive;
mod document;
#[cfg(all(test, not(target_arch = "wasm32")))]
#[path = "../../tests/fuzz_inbox.rs"]
mod fuzz;
mod links;
mod list;
mod mail;
mod markup;
mod table;
mod workbook;

pub(super) use links::unpacked;

use super::receipt::Receipt;
use super::roster::{Issuer, Sender, names_agree};
use super::sheet::{self, Sheet};
use super::work::{HandIn, same_name};
use crate::limits::{ARCHIVE_DEPTH_MAX, HAND_IN_BYTES_MAX, PACKED_BYTES_MAX};
use crate::text::page::marks::notes;
use archive::Budget;
use links::LinkReader;
use serde::{Deserialize, Serialize};
use std::ops::{Deref, DerefMut};

const PICTURES: [&str; 12] =
    ["jpg", "jpeg", "png", "heic", "heif", "gif", "webp", "tif", "tiff", "bmp", "mp4", "mov"];
/// The first bytes of a PDF, and of an Office file from before 2007.
const OTHER_FORMATS: [&[u8]; 2] = [b"%PDF", b"\xd0\xcf\x11\xe0"];
/// The most letters of a path to keep, because each row has its own copy of the path.
const PATH_LETTERS_MAX: usize = 1_000;

/// One piece of handed-in input (a file, a part of an email, a row or a link) and what was found in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Submission {
    /// The submission's path, starting with the file, folder or zip that the teacher gave.
    pub(super) file: String,
    /// The line in the file, if the file has a row for each student.
    pub(super) line: Option<usize>,
    pub(super) sender: Sender,
    pub(super) content: Content,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Content {
    /// A student's hand-ins. There is more than one if the student made several attempts.
    HandIns(Vec<HandIn>),
    Receipts(#[serde(with = "super::receipt::whole")] Vec<Receipt>),
    Unread(Cause),
    /// Something that only accompanies work, such as an email's greeting. It's counted, but gets no row.
    SideFile,
}

impl Content {
    pub fn is_work(&self) -> bool {
        matches!(self, Self::HandIns(_) | Self::Receipts(_))
    }

    /// Returns true if the input was read completely, and has no link of any kind.
    pub fn is_blank(&self) -> bool {
        matches!(self, Self::Unread(Cause::NoLink | Cause::Empty))
    }

    /// Returns the name that the student typed.
    pub fn student(&self) -> Option<&str> {
        let Self::HandIns(all) = self else { return None };
        Some(&all.first()?.work.student)
    }

    /// Returns a key for comparing submissions. Two keys are equal only for identical work. The key is empty if there's no
    /// work.
    fn key(&self) -> String {
        match self {
            Self::HandIns(all) => all.iter().flat_map(serde_json::to_string).collect(),
            Self::Receipts(all) => all.iter().flat_map(serde_json::to_string).collect(),
            Self::Unread(_) | Self::SideFile => String::new(),
        }
    }
}

impl Submission {
    /// Returns every submission in a file. There is always at least one, even if the file is unreadable.
    pub(crate) fn read(file: &str, bytes: &[u8]) -> Vec<Self> {
        Inbox::default().read(file, bytes, Depth::default()).into_vec()
    }

    /// Returns a submission that says "too large to open" if `bytes` exceeds the limit, and otherwise `None`.
    pub(crate) fn if_too_large(file: &str, bytes: u64) -> Option<Self> {
        (bytes > PACKED_BYTES_MAX).then(|| Self::unopened(file, Cause::TooLargeToOpen))
    }

    pub(crate) fn holds_work(text: &str) -> bool {
        LinkReader::default().read(text).iter().any(|link| link.content.is_work())
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn is_work(&self) -> bool {
        self.content.is_work()
    }

    /// Returns true if all work in `old` is in `new` too.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn keeps_work(old: &[Self], new: &[Self]) -> bool {
        old.iter()
            .filter(|it| it.is_work())
            .all(|old| new.iter().any(|it| it.content == old.content))
    }

    /// Returns the first hand-in in a text.
    pub(crate) fn hand_in(text: &str) -> Option<HandIn> {
        LinkReader::default().read(text).into_iter().find_map(|link| match link.content {
            Content::HandIns(mut all) => all.pop(),
            _ => None,
        })
    }

    pub(crate) fn failed(file: &str) -> Self {
        Self::unopened(file, Cause::NotOpened)
    }

    fn unopened(file: &str, cause: Cause) -> Self {
        let sender = Sender::of_path(file).or_else(|| Sender::in_canvas(file_name(file)));
        Self { sender: sender.unwrap_or_default(), ..Self::new(file, Content::Unread(cause)) }
    }

    fn new(file: &str, content: Content) -> Self {
        Self { file: file.to_owned(), line: None, sender: Sender::default(), content }
    }

    /// Returns the file's name without its folders and extension.
    pub(super) fn stem(&self) -> &str {
        let name = file_name(&self.file);
        name.rsplit_once('.').filter(|(stem, _)| !stem.is_empty()).map_or(name, |(stem, _)| stem)
    }
}

/// How deeply a file is nested in zips and in parts of emails.
#[derive(Clone, Copy, Default)]
struct Depth {
    zips: u8,
    mail_parts: u8,
}

/// A reader for one file from the teacher, such as a zip. One set of limits covers the file and everything inside it.
#[derive(Default)]
struct Inbox {
    budget: Budget,
    links: LinkReader,
}

impl Inbox {
    fn read(&mut self, file: &str, bytes: &[u8], depth: Depth) -> Found {
        let mut found =
            self.open(file, bytes, depth).unwrap_or_else(|cause| Found::unread(file, cause));
        let is_outer_zip = !file.contains('/') && extension(file) == "zip";
        let sender = match Sender::of_record(file, bytes).or_else(|| Sender::of_path(file)) {
            None if !is_outer_zip => canvas_sender(file, &found),
            sender => sender,
        };
        if let Some(sender) = sender {
            found.iter_mut().for_each(|it| it.sender.clone_from(&sender));
        }
        found
    }

    fn open(&mut self, file: &str, bytes: &[u8], depth: Depth) -> Result<Found, Cause> {
        if is_system_file(file) {
            Ok(Submission::new(file, Content::SideFile).into())
        } else if is_picture(file) {
            Err(Cause::Picture)
        } else if archive::is_zip(bytes) {
            self.read_zip(file, bytes, depth)
        } else if mail::is_mailbox(bytes) {
            Ok(self.read_mailbox(file, bytes, depth))
        } else if mail::is_mail(bytes) {
            Ok(self.read_message(file, bytes, depth))
        } else {
            self.read_text(file, bytes)
        }
    }

    fn read_zip(&mut self, file: &str, bytes: &[u8], depth: Depth) -> Result<Found, Cause> {
        let entries = archive::entries(bytes)?;
        if document::is_document(file, &entries) {
            return Ok(self.read_document(file, &entries));
        }
        if depth.zips >= ARCHIVE_DEPTH_MAX {
            return Err(Cause::ZipTooDeep);
        }
        self.budget.unpack(&entries)?;
        let depth = Depth { zips: depth.zips + 1, ..depth };
        Ok(Found::each(file, &entries, |entry| {
            let path = inside(file, &entry.name);
            match entry.bytes() {
                Ok(bytes) => self.read(&path, &bytes, depth),
                Err(cause) => Submission::unopened(&path, cause).into(),
            }
        }))
    }

    fn read_text(&mut self, file: &str, bytes: &[u8]) -> Result<Found, Cause> {
        if bytes.len() as u64 > HAND_IN_BYTES_MAX {
            return Err(Cause::TextTooLarge);
        }
        // Links are ASCII, so without its zeros even UTF-32 shows them.
        let text = sheet::decode(bytes).text.replace('\0', "");
        if OTHER_FORMATS.iter().any(|it| bytes.starts_with(it)) && !links::has_link(&text) {
            return Err(Cause::OtherFormat);
        }
        if !is_sheet(file) && document::is_html(&text) {
            return self.read_plain(file, &document::html_text(&text)?);
        }
        self.read_plain(file, &text)
    }

    fn read_plain(&mut self, file: &str, text: &str) -> Result<Found, Cause> {
        if !links::has_link(text) {
            return Err(Cause::without_link(text));
        }
        let sheet = Sheet::read(text.as_bytes()).ok_or(Cause::TooManyCells)?;
        let table = self.read_table(file, &sheet.rows, is_sheet(file));
        Ok(table.unwrap_or_else(|| self.read_list(file, text)))
    }
}

/// Returns the sender named in a Canvas-style file name. An ordinary name such as `cs_101_2026_hw1` has the same form. So
/// this returns `None` if the file seems to hold a whole class's work, unless a student named in it matches the sender.
fn canvas_sender(file: &str, found: &[Submission]) -> Option<Sender> {
    let sender = Sender::in_canvas(file_name(file))?;
    let names_another = |it: &Submission| match it.sender.issuer {
        Issuer::List => !file.contains('/') && it.line.is_some(),
        _ => true,
    };
    let is_confirmed =
        found.iter().filter_map(|it| it.content.student()).any(|it| names_agree(&sender.name, it));
    let is_class =
        has_several_names(found.iter().map(|it| &it.content)) || found.iter().any(names_another);
    (is_confirmed || !is_class).then_some(sender)
}

pub(super) fn has_several_names<'a>(contents: impl Iterator<Item = &'a Content>) -> bool {
    let mut names = contents.filter_map(Content::student).map(same_name);
    names.next().is_some_and(|first| names.any(|name| name != first))
}

fn inside(file: &str, name: &str) -> String {
    format!("{file}/{name}").chars().take(PATH_LETTERS_MAX).collect()
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

fn extension(file: &str) -> String {
    file.rsplit_once('.').unwrap_or_default().1.to_ascii_lowercase()
}

fn is_sheet(file: &str) -> bool {
    matches!(&*extension(file), "csv" | "tsv")
}

fn is_picture(file: &str) -> bool {
    PICTURES.contains(&&*extension(file))
}

/// Returns true for what macOS, Windows and office programs add to a folder.
fn is_system_file(file: &str) -> bool {
    let name = file_name(file);
    ["._", "~$", ".~lock."].iter().any(|start| name.starts_with(start))
        || matches!(name, ".DS_Store" | "Thumbs.db" | "desktop.ini")
}

/// Links without answers, which students send by mistake.
const WRONG_LINKS: [(&str, Cause); 3] = [
    ("#assignment=", Cause::AssignmentLink),
    ("#lesson=", Cause::LessonLink),
    ("fp=", Cause::RunLink),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::homework) enum Cause {
    Empty,
    NoLink,
    AssignmentLink,
    LessonLink,
    RunLink,
    Picture,
    OtherFormat,
    NotOpened,
    NotUnpacked,
    DamagedLink,
    DamagedZip,
    DamagedMail,
    DamagedDocument,
    TooLargeToOpen,
    TextTooLarge,
    ZipTooLarge,
    TooMuchToDecode,
    TooManyCells,
    TooManyLinks,
    TooManyMailParts,
    ZipTooDeep,
    MailTooDeep,
}

impl Cause {
    /// Returns why `text` has no link to a student's work: it has the wrong kind of link, is empty, or has no link at all.
    fn without_link(text: &str) -> Self {
        match WRONG_LINKS.iter().find(|(sign, _)| text.contains(sign)) {
            Some((_, cause)) => *cause,
            None if text.trim().is_empty() => Self::Empty,
            None => Self::NoLink,
        }
    }

    fn is_wrong_link(self) -> bool {
        WRONG_LINKS.iter().any(|(_, cause)| *cause == self)
    }

    pub fn note(self) -> String {
        match self {
            Self::Empty => notes::EMPTY.into(),
            Self::NoLink => notes::NO_LINK.into(),
            Self::AssignmentLink => notes::ASSIGNMENT_LINK.into(),
            Self::LessonLink => notes::LESSON_LINK.into(),
            Self::RunLink => notes::RUN_LINK.into(),
            Self::Picture => notes::PICTURE.into(),
            Self::OtherFormat => notes::OTHER_FORMAT.into(),
            Self::NotOpened => notes::NOT_READ.into(),
            Self::NotUnpacked => notes::NOT_UNPACKED.into(),
            Self::DamagedLink => notes::DAMAGED.into(),
            Self::DamagedZip => notes::DAMAGED_ZIP.into(),
            Self::DamagedMail => notes::DAMAGED_MAIL.into(),
            Self::DamagedDocument => notes::DAMAGED_DOCUMENT.into(),
            Self::TooLargeToOpen => notes::too_large_to_open(),
            Self::TextTooLarge => notes::file_too_large(),
            Self::ZipTooLarge => notes::archive_too_large(),
            Self::TooMuchToDecode => notes::too_much_to_decode(),
            Self::TooManyCells => notes::too_many_cells(),
            Self::TooManyLinks => notes::too_many_links(),
            Self::TooManyMailParts => notes::too_many_mail_parts(),
            Self::ZipTooDeep => notes::zip_too_deep(),
            Self::MailTooDeep => notes::mail_too_deep(),
        }
    }
}

/// The submissions found in one input, always at least one. Readers can add and relabel submissions, but can't remove
/// any.
#[must_use]
struct Found(Vec<Submission>);

impl Found {
    pub fn unread(file: &str, cause: Cause) -> Self {
        Submission::new(file, Content::Unread(cause)).into()
    }

    /// Calls `read` on every part of a file and collects the submissions. A file without parts gives one submission
    /// that says it's empty.
    pub fn each<Part>(
        file: &str,
        parts: impl IntoIterator<Item = Part>,
        mut read: impl FnMut(Part) -> Self,
    ) -> Self {
        let mut all = Vec::new();
        for part in parts {
            all.append(&mut read(part).0);
        }
        if all.is_empty() { Self::unread(file, Cause::Empty) } else { Self(all) }
    }

    pub fn add(&mut self, mut more: Self) {
        self.0.append(&mut more.0);
    }

    pub fn works(&self) -> usize {
        self.iter().filter(|it| it.content.is_work()).count()
    }

    /// Marks the submissions that match `is_extra` as side files, which get no row in the table of marks. At least one
    /// submission keeps its row.
    pub fn set_aside(&mut self, is_extra: impl Fn(&Submission) -> bool) {
        let mut rows = self.iter().filter(|it| it.content != Content::SideFile).count();
        for submission in self.iter_mut().rev() {
            if rows > 1 && submission.content != Content::SideFile && is_extra(submission) {
                submission.content = Content::SideFile;
                rows -= 1;
            }
        }
    }

    pub fn into_vec(self) -> Vec<Submission> {
        self.0
    }
}

impl From<Submission> for Found {
    fn from(submission: Submission) -> Self {
        Self(vec![submission])
    }
}

impl Deref for Found {
    type Target = [Submission];

    fn deref(&self) -> &[Submission] {
        &self.0
    }
}

impl DerefMut for Found {
    fn deref_mut(&mut self) -> &mut [Submission] {
        &mut self.0
    }
}

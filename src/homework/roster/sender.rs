//! Identifies who handed in a file, from the paths that learning systems generate.

use super::is_number;
use crate::homework::sheet;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const BLACKBOARD_DATE: &str = "YYYY-MM-DD-hh-mm-ss";
/// The most letters kept of a name or an id. This and `IDS_MAX` bound a sender's size, because each row has its own
/// copy.
const LETTERS_MAX: usize = 200;
pub(super) const IDS_MAX: usize = 8;

/// The source of a student's name and ids, such as Moodle or a form. The same id can mean different people in different
/// systems.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(in crate::homework) enum Issuer {
    Moodle,
    Canvas,
    Blackboard,
    Brightspace,
    Form,
    Mail,
    /// A text with links, where any words beside a link name its student.
    #[default]
    List,
}

impl Issuer {
    pub fn is_learning_system(self) -> bool {
        !matches!(self, Self::Form | Self::Mail | Self::List)
    }
}

/// An id from a form that may not be the student's own, because its column's title doesn't say whose it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::homework) struct Guess {
    pub title: Rc<str>,
    pub id: String,
}

/// Who handed something in. The name and the ids may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sender {
    pub name: String,
    /// The sender's ids, starting with the learning system's own.
    pub(in crate::homework) ids: Vec<String>,
    pub(in crate::homework) issuer: Issuer,
    /// The entries of `ids` that may belong to someone else.
    pub(in crate::homework) guesses: Vec<Guess>,
    pub(in crate::homework) is_name_guessed: bool,
    /// The words beside a hand-in's link in a list, which may or may not be a name.
    pub(in crate::homework) label: String,
}

impl Sender {
    pub(in crate::homework) fn new(issuer: Issuer, name: &str, ids: &[&str]) -> Self {
        let tidy = |text: &str| String::from_iter(text.trim().chars().take(LETTERS_MAX));
        let ids = ids.iter().map(|id| tidy(id)).filter(|id| !id.is_empty()).take(IDS_MAX);
        Self { name: tidy(name), ids: ids.collect(), issuer, ..Self::default() }
    }

    pub fn id(&self) -> &str {
        self.ids.first().map_or("", String::as_str)
    }

    pub fn is_known(&self) -> bool {
        !self.name.is_empty() || !self.ids.is_empty()
    }

    /// Reads the sender from the first path component that is named in a learning system's format, such as Moodle's. Later
    /// components aren't trusted, because students can name them freely.
    pub fn of_path(path: &str) -> Option<Self> {
        path.split('/').find_map(|name| {
            Self::in_moodle(name)
                .or_else(|| Self::in_blackboard(name))
                .or_else(|| Self::in_brightspace(name))
        })
    }

    /// Reads Moodle's `NAME_ID_assignsubmission_…` (`mod/assign/classes/downloader.php`). The name and the id may be a
    /// group's.
    fn in_moodle(file: &str) -> Option<Self> {
        let (name, id) = file.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
        is_number(id).then(|| Self::new(Issuer::Moodle, &name.replace('_', " "), &[id]))
    }

    /// Finds the sender in a Blackboard file name: `TITLE_USERNAME_attempt_DATE…`.
    fn in_blackboard(file: &str) -> Option<Self> {
        let (start, date) = file.split_once("_attempt_")?;
        let (_, username) = start.rsplit_once('_')?;
        let is_dated = date.get(..BLACKBOARD_DATE.len())?.split('-').all(is_number);
        is_dated.then(|| Self::new(Issuer::Blackboard, "", &[username]))
    }

    /// Finds the sender in a Brightspace name: `USERID-FOLDERID - NAME - DATE…`. Requiring the date rules out folders
    /// like `2026-27 - Databases - Week 3`.
    fn in_brightspace(file: &str) -> Option<Self> {
        let mut parts = file.split(" - ");
        let (user, folder) = parts.next()?.split_once('-')?;
        let name = parts.next()?;
        let is_dated =
            parts.any(|it| it.bytes().filter(u8::is_ascii_digit).count() >= "DYYYYhmm".len());
        (is_number(user) && is_number(folder) && is_dated)
            .then(|| Self::new(Issuer::Brightspace, name, &[user]))
    }

    /// Returns the path prefix that all files of one Blackboard attempt share.
    pub fn attempt(path: &str) -> Option<&str> {
        let (_, rest) = path.split_once("_attempt_")?;
        path.strip_suffix(rest.get(BLACKBOARD_DATE.len()..)?)
    }

    /// Returns true for the `.txt` file that Blackboard adds to each submission attempt.
    pub fn is_record(path: &str) -> bool {
        Self::attempt(path).is_some_and(|attempt| &path[attempt.len()..] == ".txt")
    }

    /// Reads the sender from the record file that Blackboard adds to each attempt, which begins `Name: Ada Quill
    /// (aquill)`.
    pub fn of_record(path: &str, bytes: &[u8]) -> Option<Self> {
        if !Self::is_record(path) || Self::of_path(path)?.issuer != Issuer::Blackboard {
            return None;
        }
        let text = sheet::decode(bytes).text;
        let (_, named) = text.lines().next()?.split_once(':')?;
        let (name, id) = named.trim_end().strip_suffix(')')?.rsplit_once('(')?;
        Some(Self::new(Issuer::Blackboard, name, &[id]))
    }

    /// Finds the sender in a Canvas file name: `name_[LATE_]ID_FILEID_FILE`, `…_ID_text.html` or `…_ID_link.html`
    /// (Canvas's `lib/content_zipper.rb`). Canvas never names folders this way.
    pub fn in_canvas(file: &str) -> Option<Self> {
        let parts = Vec::from_iter(file.split('_').filter(|it| !it.eq_ignore_ascii_case("late")));
        let (name, id) = match parts[..] {
            [name, id, "text.html" | "link.html"] => (name, id),
            // A date such as `week_2026_10_05` has no file id that long.
            [name, id, file_id, _, ..] if is_number(file_id) && file_id.len() > 2 => (name, id),
            _ => return None,
        };
        let is_slug = !is_number(name) && !name.contains(|it: char| it.is_uppercase() || it == ' ');
        (is_slug && is_number(id)).then(|| Self::new(Issuer::Canvas, name, &[id]))
    }
}

//! Finds out who a student is, from a learning system's paths or a sheet's columns.

use super::sheet::{Row, whole};
use crate::sim::names::composed;
use std::collections::BTreeSet;

/// Who issued an id. The same number means different people in different systems.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Issuer {
    Moodle,
    Canvas,
    Blackboard,
    /// A form or an email.
    #[default]
    Other,
}

/// Who handed something in. Both texts may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sender {
    pub name: String,
    pub id: String,
    pub(super) issuer: Issuer,
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

impl Sender {
    pub(super) fn new(issuer: Issuer, name: &str, id: &str) -> Self {
        Self { name: name.trim().to_owned(), id: id.trim().to_owned(), issuer }
    }

    /// Reads the outermost name that a learning system wrote. Students choose the names inside it.
    pub(super) fn of_path(path: &str) -> Option<Self> {
        let find = |read: fn(&str) -> Option<Self>| path.split('/').find_map(read);
        let is_marked = |name: &str| Self::in_moodle(name).or_else(|| Self::in_blackboard(name));
        find(is_marked).or_else(|| find(Self::in_canvas))
    }

    /// Reads `NAME_ID_assignsubmission_…` (`mod/assign/classes/downloader.php`).
    fn in_moodle(file: &str) -> Option<Self> {
        let (name, id) = file.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
        is_number(id).then(|| Self::new(Issuer::Moodle, &name.replace('_', " "), id))
    }

    /// Reads `TITLE_USERNAME_attempt_DATE…`.
    fn in_blackboard(file: &str) -> Option<Self> {
        let (start, date) = file.split_once("_attempt_")?;
        let is_dated = date.get(..Self::DATE.len())?.split('-').all(is_number);
        Some(Self::new(Issuer::Blackboard, "", start.rsplit_once('_')?.1)).filter(|_| is_dated)
    }

    const DATE: &str = "YYYY-MM-DD-hh-mm-ss";

    /// Reads the file that Blackboard adds to each attempt, which begins `Name: Ada Quill (aquill)`.
    pub(super) fn of_side_file(path: &str, text: &str) -> Option<Self> {
        let is_side_file = path.split_once("_attempt_")?.1.get(Self::DATE.len()..) == Some(".txt");
        let of_path = Self::of_path(path).filter(|_| is_side_file)?;
        let named = || {
            text.lines().next()?.split_once(':')?.1.trim_end().strip_suffix(')')?.rsplit_once('(')
        };
        Some(named().map_or(of_path, |(name, id)| Self::new(Issuer::Blackboard, name, id)))
    }

    /// Reads `name_[LATE_]ID_FILEID_FILE`, or `…_ID_text.html` or `…_ID_link.html` (`lib/content_zipper.rb`).
    fn in_canvas(file: &str) -> Option<Self> {
        let parts = Vec::from_iter(file.split('_').filter(|it| !it.eq_ignore_ascii_case("late")));
        let (name, id) = match parts[..] {
            [name, id, "text.html" | "link.html"] => (name, id),
            // A date such as `week_2026_10_05` has no file id that long.
            [name, id, file_id, _, ..] if is_number(file_id) && file_id.len() > 2 => (name, id),
            _ => return None,
        };
        let is_slug = !is_number(name) && !name.contains(|it: char| it.is_uppercase() || it == ' ');
        (is_slug && is_number(id)).then(|| Self::new(Issuer::Canvas, name, id))
    }
}

/// What a column says about a student. The ids come in the order of preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Heading {
    StudentNumber,
    Username,
    Email,
    /// A number of the system that wrote the sheet. In a form, it only counts the responses.
    RecordId,
    FullName,
    FirstName,
    LastName,
}

impl Heading {
    fn of(title: &str) -> Option<Self> {
        let letters: String =
            composed(title).to_lowercase().chars().filter(|it| it.is_alphanumeric()).collect();
        Some(match letters.trim_start_matches("whatis").trim_start_matches("your") {
            "idnumber" | "studentid" | "studentnumber" | "sisuserid" | "orgdefinedid"
            | "matrikelnummer" | "idnummer" => Self::StudentNumber,
            "username" | "userid" | "login" | "sisloginid" | "benutzername" | "anmeldename" => {
                Self::Username
            }
            "email" | "emailaddress" | "emailadresse" | "adressedecourriel" => Self::Email,
            "id" | "identifier" | "identifiant" | "identificador" | "kennung" => Self::RecordId,
            "name" | "fullname" | "student" | "studentname" | "vollständigername"
            | "nomcomplet" | "nombrecompleto" => Self::FullName,
            "firstname" | "givenname" | "vorname" | "prénom" | "nombre" => Self::FirstName,
            "lastname" | "surname" | "familyname" | "nachname" | "nom" | "nomdefamille"
            | "apellidos" => Self::LastName,
            _ => return None,
        })
    }
}

/// A sheet's header, and the columns that name students.
#[derive(Debug)]
pub(super) struct Roster {
    /// The index of the header's row. Titles may stand above it.
    pub header: usize,
    pub headings: Vec<Option<Heading>>,
}

impl Roster {
    pub fn find(rows: &[Row]) -> Option<Self> {
        let read = |(header, row): (usize, &Row)| Self {
            header,
            headings: row.cells.iter().map(|it| Heading::of(it)).collect(),
        };
        let known = |it: &Self| it.headings.iter().flatten().count();
        rows.iter().enumerate().rev().map(read).filter(|it| known(it) > 0).max_by_key(known)
    }

    pub fn cells<'a>(&self, row: &'a Row, heading: Heading) -> impl Iterator<Item = &'a str> {
        let cells = self.headings.iter().zip(&row.cells).filter(move |it| *it.0 == Some(heading));
        cells.map(|it| it.1.as_str()).filter(|cell| !cell.is_empty())
    }

    pub fn name(&self, row: &Row) -> String {
        let cell = |heading| self.cells(row, heading).next();
        match [Heading::FirstName, Heading::LastName, Heading::FullName].map(cell) {
            [Some(first), Some(last), _] => format!("{first} {last}"),
            // Beside a first name, "Name" can mean the last one.
            [Some(first), None, Some(name)] if !name.contains(first) => format!("{first} {name}"),
            [first, last, full] => full.or(last).or(first).unwrap_or_default().to_owned(),
        }
    }

    /// Returns the ids that a student would know.
    pub fn ids<'a>(&self, row: &'a Row) -> impl Iterator<Item = &'a str> {
        // Microsoft Forms writes "anonymous" for a missing address.
        let addresses = self.cells(row, Heading::Email).filter(|it| it.contains('@'));
        let ids = self.cells(row, Heading::StudentNumber).chain(self.cells(row, Heading::Username));
        // Brightspace writes "#aquill".
        ids.map(|id| whole(id.trim_start_matches('#'))).chain(addresses)
    }

    /// Returns the id that this system's paths would have for the row.
    pub fn issued<'a>(&self, row: &'a Row, issuer: Issuer) -> Option<&'a str> {
        let record = self.cells(row, Heading::RecordId).next().map(whole);
        match issuer {
            // "Participant 501", in any language.
            Issuer::Moodle => {
                let id = record.filter(|it| !is_number(it))?;
                id.rsplit(|it: char| !it.is_ascii_digit()).next().filter(|it| is_number(it))
            }
            Issuer::Canvas => record.filter(|it| is_number(it)),
            Issuer::Blackboard => self.cells(row, Heading::Username).next(),
            Issuer::Other => None,
        }
    }
}

/// Returns the form in which "Quill, Ada" equals "ada quill".
pub(super) fn name_words(name: &str) -> BTreeSet<String> {
    let name = composed(name).to_lowercase();
    name.split(|it: char| !it.is_alphanumeric())
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect()
}

//! Works out what a column says about students, from its title or else from its cells.

use super::names::words;
use crate::homework::sheet::{Row, whole};
use crate::sort::Gather;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// How many rows are sampled to detect what a column holds.
const SAMPLE: usize = 200;
/// The minimum number of digits for a cell to look like an ID. A student's mark has fewer digits.
const ID_DIGITS_MIN: usize = 4;
/// The fewest bytes of text around the number in a cell such as Moodle's "Participant 501". A cell with less text may be a
/// student number that contains letters.
const PARTICIPANT_BYTES_MIN: usize = 6;
const YEARS: RangeInclusive<u32> = 1950..=2099;
const NAME_WORDS_MAX: usize = 6;
/// The number of characters in a Chinese, Japanese or Korean name.
const UNSPACED_NAME_LETTERS: RangeInclusive<usize> = 2..=5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::homework) enum Heading {
    StudentNumber,
    Username,
    Email,
    /// A column with an unknown title, whose cells look like student numbers or usernames.
    OtherId,
    /// An ID assigned by the system that wrote the sheet. In most online forms, it's only the response's serial number.
    RecordId,
    FullName,
    FirstName,
    LastName,
}

impl Heading {
    pub(super) fn of_title(title: &str) -> Option<Self> {
        let letters = words(title).concat();
        Some(match letters.trim_start_matches("whatis").trim_start_matches("your") {
            "idnumber" | "studentid" | "studentnumber" | "sisuserid" | "sisid" | "sid"
            | "orgdefinedid" | "matrikelnummer" | "idnummer" => Self::StudentNumber,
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

    pub fn is_name(self) -> bool {
        matches!(self, Self::FullName | Self::FirstName | Self::LastName)
    }
}

/// Guesses what each column without a heading holds, from its cells. Stores the guesses in `headings`.
pub(super) fn infer(headings: &mut [Option<Heading>], rows: &[Row]) {
    let rows = &rows[..rows.len().min(SAMPLE)];
    // Most cells must fit, and differ. A column of tutors or sections repeats itself.
    let holds = |column: usize, fits: fn(&str) -> bool| {
        let cells = rows.iter().map(|row| row.cell(column)).filter(|it| !it.is_empty());
        let fitting: BTreeSet<&str> = cells.clone().filter(|it| fits(it)).gather();
        2 * fitting.len() > cells.count()
    };
    let is_full = |column: usize| rows.iter().all(|row| !row.cell(column).is_empty());
    let mut has_names = headings.iter().flatten().any(|it| it.is_name());
    for column in 0..headings.len() {
        if headings[column].is_some() {
            continue;
        }
        // Canvas's names precede its ids, and Moodle's follow its participants.
        let is_place_of_names = match column {
            0 => headings.get(1) == Some(&Some(Heading::RecordId)),
            1 => holds(0, |it| participant(it).is_some()),
            _ => false,
        };
        // A single row can't show whether a number repeats, as a year does.
        let is_lone_year = matches!(rows, [only] if is_year(only.cell(column)));
        headings[column] = if is_lone_year && has_names {
            None
        } else if holds(column, is_address) {
            Some(Heading::Email)
        } else if column == 0 && holds(column, |it| participant(it).is_some()) {
            Some(Heading::RecordId)
        } else if holds(column, |it| is_long_id(it) || is_username(it)) {
            Some(Heading::OtherId)
        } else if let Some((beside, half)) = missing_half(headings, column)
            && holds(beside, |it| !it.contains(' '))
            && holds(column, is_name)
            && is_full(column)
        {
            Some(half)
        } else if has_names {
            None
        } else if is_place_of_names && rows.iter().any(|row| is_name(row.cell(column)))
            || holds(column, |it| is_name(it) && it.contains(' '))
        {
            Some(Heading::FullName)
        } else if headings.get(column + 1) == Some(&None)
            && holds(column, is_name)
            && holds(column + 1, is_name)
        {
            // Word order doesn't matter in matching, so these two may be the other way around.
            headings[column + 1] = Some(Heading::LastName);
            Some(Heading::FirstName)
        } else if holds(column, is_unspaced_name) && is_full(column) {
            Some(Heading::FullName)
        } else {
            None
        };
        has_names |= headings[column].is_some_and(Heading::is_name);
    }
}

/// Treats `column` as the missing half of a name, if the sheet's only name column is beside it and holds just first or just
/// last names. Returns that name column's index, and the heading for the missing half.
fn missing_half(headings: &[Option<Heading>], column: usize) -> Option<(usize, Heading)> {
    let (beside, half) = [column.saturating_sub(1), column + 1].into_iter().find_map(|at| {
        match headings.get(at)? {
            Some(Heading::FirstName) => Some((at, Heading::LastName)),
            Some(Heading::LastName) => Some((at, Heading::FirstName)),
            _ => None,
        }
    })?;
    let other_names = headings.iter().flatten().filter(|it| it.is_name()).nth(1);
    other_names.is_none().then_some((beside, half))
}

fn is_unspaced_name(cell: &str) -> bool {
    UNSPACED_NAME_LETTERS.contains(&cell.chars().count())
        && cell.chars().all(|it| it.is_alphabetic() && !it.is_lowercase() && !it.is_uppercase())
}

pub(in crate::homework) fn is_address(cell: &str) -> bool {
    let Some((user, host)) = cell.split_once('@') else { return false };
    !user.is_empty() && host.contains('.') && !cell.contains([' ', '/', ':'])
}

/// Returns the number in Moodle's "Participant 501", in any language. German has "Teilnehmer/in501".
pub(super) fn participant(cell: &str) -> Option<&str> {
    let number = cell.trim_matches(|it: char| !it.is_ascii_digit());
    let is_worded = cell.len() >= number.len() + PARTICIPANT_BYTES_MIN && !is_username(cell);
    (super::is_number(number) && is_worded && !cell.contains('@') && !cell.contains("://"))
        .then_some(number)
}

pub(super) fn is_long_id(cell: &str) -> bool {
    let id = whole(cell.trim_start_matches('#'));
    id.bytes().all(|it| it.is_ascii_alphanumeric())
        && id.bytes().filter(u8::is_ascii_digit).count() >= ID_DIGITS_MIN
}

fn is_year(cell: &str) -> bool {
    cell.parse().is_ok_and(|number| YEARS.contains(&number))
}

fn is_username(cell: &str) -> bool {
    let name = cell.trim_start_matches('#');
    name.starts_with(|it: char| it.is_ascii_lowercase())
        && name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'_' | b'-'))
}

fn is_name(cell: &str) -> bool {
    let is_capital =
        |word: &str| word.starts_with(|it: char| it.is_alphabetic() && !it.is_lowercase());
    is_capital(cell)
        && cell.rsplit(' ').next().is_some_and(is_capital)
        && cell.split(' ').count() <= NAME_WORDS_MAX
        && cell.chars().all(|it| !it.is_ascii() || it.is_alphabetic() || " ,.'-".contains(it))
}

#[cfg(test)]
mod tests {
    use super::{Heading, Row, infer};

    #[test]
    fn a_year_beside_a_name_is_no_id() {
        let cases: [(&[&str], _); 4] = [
            (&["2026"], None),
            (&["2026", "2026"], None),
            (&["1007"], Some(Heading::OtherId)),
            (&["2001", "2002", "2003"], Some(Heading::OtherId)),
        ];
        for (numbers, expected) in cases {
            let row = |number: &&str| Row::new(1, vec!["Ann Lee".into(), (*number).into()]);
            let mut headings = [Some(Heading::FullName), None];
            infer(&mut headings, &Vec::from_iter(numbers.iter().map(row)));
            assert_eq!(headings[1], expected, "{numbers:?}");
        }
    }
}

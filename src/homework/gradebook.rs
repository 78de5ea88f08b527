//! Fills in one column of a learning system's exported gradebook.

mod fill;
mod matching;
mod maximum;

pub(crate) use fill::{Choices, Filled, Refusal, Scale};

use super::roster::{Heading, Issuer, Roster};
use super::sheet::{Row, Sheet};
use crate::homework::roster::is_number;
use crate::limits::HAND_IN_BYTES_MAX;
use crate::text::page::gradebook as words;

/// Brightspace appends this to a column's title.
const POINTS_SUFFIX: &str = " Points Grade";

#[derive(Debug)]
pub(crate) struct Gradebook {
    sheet: Sheet,
    roster: Roster,
    /// The index of the header's row in the sheet.
    header: usize,
    students: Vec<usize>,
}

impl Gradebook {
    /// Reads a gradebook from a CSV file. The error tells the teacher what kind of file to provide instead.
    pub fn read(bytes: &[u8]) -> Result<Self, &'static str> {
        if bytes.starts_with(b"PK\x03")
            || bytes.starts_with(b"\xd0\xcf")
            || bytes.len() as u64 > HAND_IN_BYTES_MAX
        {
            return Err(words::NOT_CSV);
        }
        let sheet = Sheet::read(bytes).ok_or(words::TOO_MANY_CELLS)?;
        if sheet.is_damaged {
            return Err(words::DAMAGED);
        }
        let roster = Roster::find(&sheet.rows, sheet.rows.len());
        let header = roster.header.ok_or(words::NO_NAMES)?;
        if !roster.names_students() {
            return Err(words::NO_NAMES);
        }
        let students = students(&sheet.rows, &roster);
        let gradebook = Self { sheet, roster, header, students };
        gradebook.columns().next().ok_or(words::NO_FREE_COLUMN)?;
        Ok(gradebook)
    }

    /// Lists the columns in which students' marks may be entered, with their indexes.
    pub fn columns(&self) -> impl Iterator<Item = (usize, &str)> {
        let titles = self.sheet.rows[self.header].cells.iter().map(String::as_str).enumerate();
        // A remark such as "late" looks like a username.
        titles.filter(|(at, title)| {
            !title.is_empty() && matches!(self.roster.headings[*at], None | Some(Heading::OtherId))
        })
    }

    /// Returns the column with the title `name`, if there is exactly one. `name` may omit a suffix that the learning
    /// system adds, such as the "(812)" of "Week 3 (812)".
    pub fn column(&self, name: &str) -> Option<usize> {
        fn short(title: &str) -> &str {
            title
                .rsplit_once(['(', '[', '<', '\u{ff08}', '\u{ff3b}'])
                .map_or(title, |it| it.0)
                .trim()
        }
        let forms: [fn(&str) -> &str; 3] =
            [str::trim, short, |title| title.rsplit_once(POINTS_SUFFIX).map_or(title, |it| it.0)];
        let name = name.trim().to_lowercase();
        for form in forms {
            let mut meant = self.columns().filter(|(_, title)| form(title).to_lowercase() == name);
            if let Some((at, _)) = meant.next() {
                return meant.next().is_none().then_some(at);
            }
        }
        None
    }

    fn is_moodles(&self) -> bool {
        let first = self.students.first().map(|at| &self.sheet.rows[*at]);
        first.is_some_and(|row| self.roster.issued(row, Issuer::Moodle).is_some())
    }
}

/// Returns true if `old` is an earlier result of filling in `gradebook`, and `new` keeps every value that was added to it.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn is_earlier_copy(old: &[u8], gradebook: &[u8], new: &[u8]) -> bool {
    if old == new || old == gradebook {
        return old == new;
    }
    let [Some(old), Some(gradebook), Some(new)] = [old, gradebook, new].map(Sheet::read) else {
        return false;
    };
    let is_kept = |(old, (given, new)): (&Row, (&Row, &Row))| {
        let mut columns = 0..old.cells.len().max(given.cells.len());
        columns.all(|at| [given.cell(at), new.cell(at)].contains(&old.cell(at)))
    };
    old.rows.len() == gradebook.rows.len()
        && old.rows.iter().zip(gradebook.rows.iter().zip(&new.rows)).all(is_kept)
}

fn students(rows: &[Row], roster: &Roster) -> Vec<usize> {
    let has = |heading| roster.headings.contains(&Some(heading));
    let has_id = |row: &Row| {
        !roster.ids(row).is_empty() || roster.cells(row, Heading::RecordId).next().is_some()
    };
    let first_id = (roster.body()..rows.len()).find(|at| has_id(&rows[*at])).unwrap_or_default();
    let is_student = |at: &usize| {
        let row = &rows[*at];
        let cells = roster.headings.iter().zip(&row.cells);
        let named = cells.filter(|(heading, cell)| heading.is_some() && !cell.is_empty()).count();
        // Above the students, systems label rows of dates and maxima in a column of names.
        let is_half_a_name = has(Heading::LastName) || !roster.name(row).contains(' ');
        let has_maxima =
            has(Heading::RecordId) && row.cells.iter().any(|it| Points::read(it).is_some());
        let is_label =
            *at < first_id && named == 1 && row.filled() > 1 && (is_half_a_name || has_maxima);
        named > 0 && !is_label && !roster.is_decoration(row, rows)
    };
    (roster.body()..rows.len()).filter(is_student).collect()
}

/// A mark or a maximum, in hundredths of a point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
struct Points(u64);

impl Points {
    pub fn whole(points: usize) -> Self {
        Self((points as u64).saturating_mul(100))
    }

    /// Reads a number such as "7", "07.50", "7,5" or "1,000.00", rounded to hundredths.
    pub fn read(cell: &str) -> Option<Self> {
        let (whole, fraction) = cell.rsplit_once(['.', ',']).unwrap_or((cell, "0"));
        let whole = whole.replace(if decimal_mark(cell) == Some(',') { '.' } else { ',' }, "");
        if !is_number(&whole) || !is_number(fraction) {
            return None;
        }
        let thousandths: u64 = format!("{whole}{fraction:0<3.3}").parse().ok()?;
        Some(Self(thousandths.saturating_add(5) / 10))
    }

    /// Returns the share `marks / out_of` of these points, rounded to hundredths.
    pub fn share(self, marks: usize, out_of: usize) -> Self {
        let [marks, out_of] = [marks, out_of.max(1)].map(|it| it as u64);
        Self(self.0.saturating_mul(marks).saturating_add(out_of / 2) / out_of)
    }

    /// Writes the number without trailing zeros.
    pub fn text(self, decimal_mark: char) -> String {
        let text = format!("{}{decimal_mark}{:02}", self.0 / 100, self.0 % 100);
        text.trim_end_matches('0').trim_end_matches(decimal_mark).to_owned()
    }
}

/// Returns the point or comma before a number's fraction.
fn decimal_mark(number: &str) -> Option<char> {
    number.chars().rfind(|it| matches!(it, '.' | ','))
}

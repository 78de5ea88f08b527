//! Fills in one column of a learning system's exported gradebook.

use super::marking::{MarkedRow, Marking};
use super::roster::{Heading, Issuer, Roster, name_words};
use super::sheet::{Row, Sheet, whole};
use crate::limits::HAND_IN_BYTES_MAX;
use crate::sim::names::unaccented;
use crate::text::page::gradebook as words;
use std::collections::BTreeSet;

/// Canvas gives each column's maximum in a row with this name, and Moodle in a column.
const MAXIMUM_ROW: &str = "Points Possible";
const MAXIMUM_COLUMN: &str = "Maximum Grade";
/// Blackboard and Brightspace put it after these words in the column's title.
const MAXIMUM_PREFIXES: [&str; 2] = ["Total Pts:", "MaxPoints:"];

#[derive(Debug)]
pub(crate) struct Gradebook {
    sheet: Sheet,
    roster: Roster,
    /// Each student's row index, and the words of their name.
    students: Vec<(usize, BTreeSet<String>)>,
}

#[derive(Debug, Default)]
pub(crate) struct Filled {
    pub file: Vec<u8>,
    pub summary: String,
    pub warnings: Vec<String>,
    /// The hand-ins whose marks aren't in the file, each with the reason.
    pub unmatched: Vec<String>,
    /// The students whose cell is unchanged.
    pub unmarked: Vec<String>,
}

impl Gradebook {
    /// Reads a CSV file, or says what to give instead.
    pub fn read(bytes: &[u8]) -> Result<Self, &'static str> {
        if bytes.starts_with(b"PK\x03")
            || bytes.starts_with(b"\xd0\xcf")
            || bytes.len() as u64 > HAND_IN_BYTES_MAX
        {
            return Err(words::NOT_CSV);
        }
        let sheet = Sheet::read(bytes);
        let roster = Roster::find(&sheet.rows).ok_or(words::NO_NAMES)?;
        let header = &sheet.rows[roster.header];
        let is_student = |row: &Row| {
            let is_named = roster
                .headings
                .iter()
                .zip(&row.cells)
                .any(|(heading, cell)| heading.is_some() && !cell.is_empty());
            is_named
                && !roster.name(row).eq_ignore_ascii_case(MAXIMUM_ROW)
                && row.cells != header.cells
        };
        let rows =
            sheet.rows.iter().enumerate().skip(roster.header + 1).filter(|it| is_student(it.1));
        let students = rows.map(|(at, row)| (at, name_words(&roster.name(row)))).collect();
        let gradebook = Self { sheet, roster, students };
        gradebook.columns().next().ok_or(words::NO_FREE_COLUMN)?;
        Ok(gradebook)
    }

    /// Lists the columns that may take marks, with their indexes.
    pub fn columns(&self) -> impl Iterator<Item = (usize, &str)> {
        let titles =
            self.sheet.rows[self.roster.header].cells.iter().map(String::as_str).enumerate();
        titles.filter(|(at, title)| !title.is_empty() && self.roster.headings[*at].is_none())
    }

    /// Finds the only column with this title. It may lack what a system appends, as in "Week 3 (812)".
    pub fn column(&self, name: &str) -> Option<usize> {
        let matching = |part: fn(&str) -> &str| {
            let is_meant = |title| part(title).trim().to_lowercase() == name.trim().to_lowercase();
            Vec::from_iter(self.columns().filter(|it| is_meant(it.1)).map(|it| it.0))
        };
        let short = matching(|title| title.rsplit_once(['(', '[', '<']).map_or(title, |it| it.0));
        match (&matching(|title| title)[..], &short[..]) {
            ([only], _) | ([], [only]) => Some(*only),
            _ => None,
        }
    }

    pub fn fill(&self, column: usize, marking: &Marking) -> Filled {
        let (mut filled, mut numbers, mut replaced) = (Filled::default(), Vec::new(), Vec::new());
        let mut handed_in = vec![Vec::new(); self.sheet.rows.len()];
        let mut leave_out = |row: &MarkedRow, why: &str| {
            filled.unmatched.push(words::unmatched(&row.student, &row.file, why))
        };
        for row in
            marking.rows.iter().filter(|row| !row.student.is_empty() || row.total().is_some())
        {
            match self.candidates(row)[..] {
                _ if row.total().is_none() => leave_out(row, &row.note()),
                [] => leave_out(row, words::NOBODY),
                [only] => handed_in[only].push(row),
                _ => leave_out(row, words::NAMESAKES),
            }
        }
        for (at, _) in &self.students {
            let (rows, student) = (&handed_in[*at], &self.sheet.rows[*at]);
            let agree = |pair: &[&MarkedRow]| {
                (0..pair[0].parts.len()).all(|part| pair[0].marks(part) == pair[1].marks(part))
            };
            match rows.first().and_then(|row| row.total()).filter(|_| rows.windows(2).all(agree)) {
                Some((marks, _)) => {
                    let old = student.cell(column);
                    if !matches!(old, "" | "-") && whole(old) != marks.to_string() {
                        replaced
                            .push((words::student(&self.roster.name(student), student.line), old));
                    }
                    numbers.push((*at, marks));
                }
                None => {
                    rows.iter().for_each(|row| leave_out(row, words::SEVERAL));
                    filled.unmarked.push(words::student(&self.roster.name(student), student.line));
                }
            }
        }
        let out_of = marking.rows.iter().filter_map(|row| Some(row.total()?.1)).max();
        let scales =
            self.maximum(column).zip(out_of).filter(|(theirs, ours)| *theirs != ours.to_string());
        filled.warnings.extend(scales.map(|(theirs, ours)| words::other_maximum(theirs, ours)));
        filled.warnings.extend((!replaced.is_empty()).then(|| words::replaced(&replaced)));
        let summary = words::filled(numbers.len(), self.students.len());
        Filled { file: self.sheet.with_numbers(column, &numbers), summary, ..filled }
    }

    /// Returns the rows that the surest clue points to.
    fn candidates(&self, MarkedRow { sender, student, .. }: &MarkedRow) -> Vec<usize> {
        let roster = &self.roster;
        let having = |fits: &dyn Fn(&Row) -> bool| {
            Vec::from_iter(
                self.students.iter().map(|it| it.0).filter(|at| fits(&self.sheet.rows[*at])),
            )
        };
        // Where the sheet has this system's ids, a namesake with another id is somebody else.
        if sender.issuer != Issuer::Other
            && !having(&|row| roster.issued(row, sender.issuer).is_some()).is_empty()
        {
            return having(&|row| {
                roster
                    .issued(row, sender.issuer)
                    .is_some_and(|id| id.eq_ignore_ascii_case(&sender.id))
            });
        }
        let has_numbers = roster.headings.contains(&Some(Heading::StudentNumber));
        let by_id = |id: &str| {
            having(&|row| {
                let plain = roster.cells(row, Heading::RecordId).filter(|_| !has_numbers);
                roster.ids(row).chain(plain).any(|it| it.eq_ignore_ascii_case(id))
            })
        };
        let by_name = |name: &str| {
            let name = name_words(name);
            Vec::from_iter(
                self.students.iter().filter(|it| it.1 == name && !name.is_empty()).map(|it| it.0),
            )
        };
        let plain = |name: &str| name_words(&unaccented(name));
        let by_plain_name = |name: &str| {
            let name = plain(name);
            having(&|row| !name.is_empty() && plain(&roster.name(row)) == name)
        };
        let own_id = if sender.issuer == Issuer::Other { by_id(&sender.id) } else { Vec::new() };
        let clues = [own_id, by_id(student), by_name(&sender.name), by_name(student)];
        let last_clues = [&sender.name, student].into_iter().map(|name| by_plain_name(name));
        clues.into_iter().chain(last_clues).find(|rows| !rows.is_empty()).unwrap_or_default()
    }

    /// Returns the column's maximum, if the sheet states it.
    fn maximum(&self, column: usize) -> Option<&str> {
        let (rows, roster) = (&self.sheet.rows, &self.roster);
        let title = rows[roster.header].cell(column);
        let in_title = MAXIMUM_PREFIXES
            .iter()
            .find_map(|it| title.split_once(it)?.1.trim().split([' ', ']', '>']).next());
        let in_row = || {
            Some(
                rows.iter()
                    .find(|row| roster.name(row).eq_ignore_ascii_case(MAXIMUM_ROW))?
                    .cell(column),
            )
        };
        let in_column = || Some(rows[self.students.first()?.0].cell(self.column(MAXIMUM_COLUMN)?));
        in_title
            .or_else(in_row)
            .or_else(in_column)
            .map(whole)
            .filter(|it| it.starts_with(|it: char| it.is_ascii_digit()))
    }
}

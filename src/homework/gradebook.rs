//! Fills in one column of a learning system's exported gradebook.

mod matching;

use super::marking::{MarkedRow, Marking};
use super::roster::{Heading, Issuer, Roster, is_number};
use super::sheet::{Row, Sheet, whole};
use crate::limits::HAND_IN_BYTES_MAX;
use crate::text::page::gradebook as words;
use matching::{Index, Match};

const MAXIMUM_COLUMN: &str = "Maximum Grade";
/// Brightspace appends this to a column's title.
const POINTS_SUFFIX: &str = " Points Grade";
/// Cell texts that mean "no mark yet". Blackboard writes the three phrases for work that is waiting to be marked.
const NO_MARK: [&str; 5] = ["", "-", "needs grading", "needs marking", "in progress"];

#[derive(Debug)]
pub(crate) struct Gradebook {
    sheet: Sheet,
    roster: Roster,
    /// The index of the header's row in the sheet.
    header: usize,
    students: Vec<usize>,
}

#[derive(Debug, Default)]
pub(crate) struct Filled {
    pub file: Vec<u8>,
    pub summary: String,
    pub warnings: Vec<String>,
    /// The submissions whose marks aren't in the file, each with the reason.
    pub unmatched: Vec<String>,
    /// The students whose cell is unchanged.
    pub unmarked: Vec<String>,
}

impl Filled {
    fn leave_out(&mut self, row: &MarkedRow, why: &str) {
        self.unmatched.push(words::unmatched(&row.student, &row.file, why));
    }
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

    pub fn fill(&self, column: usize, marking: &Marking) -> Filled {
        let mut filled = Filled::default();
        let handed_in = self.assign(column, &marking.rows, &mut filled);
        let mut numbers = Vec::new();
        let mut replaced = Vec::new();
        for &at in &self.students {
            let rows = &handed_in[at];
            let agree = |pair: &[&MarkedRow]| {
                (0..pair[0].parts.len()).all(|part| pair[0].marks(part) == pair[1].marks(part))
            };
            match rows.first().and_then(|row| row.total()) {
                Some((marks, _)) if rows.windows(2).all(agree) => {
                    let old = self.sheet.rows[at].cell(column);
                    if !NO_MARK.contains(&&*old.to_lowercase()) && whole(old) != marks.to_string() {
                        replaced.push((self.student(at), old));
                    }
                    numbers.push((at, marks));
                }
                _ => {
                    rows.iter().for_each(|row| filled.leave_out(row, words::SEVERAL));
                    filled.unmarked.push(self.student(at));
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

    /// Matches students' submissions to the sheet's rows, and returns each row's submissions. Records unmatched ones in
    /// `filled` as left out.
    fn assign<'a>(
        &self,
        column: usize,
        rows: &'a [MarkedRow],
        filled: &mut Filled,
    ) -> Vec<Vec<&'a MarkedRow>> {
        let index = Index::new(self, column, rows);
        let mut handed_in = vec![Vec::new(); self.sheet.rows.len()];
        let mut doubtful = Vec::new();
        let mut unconfirmed = Vec::new();
        for row in rows {
            match index.find(row) {
                _ if row.total().is_none() => filled.leave_out(row, &row.note()),
                Match::Student(at) => handed_in[at].push(row),
                Match::OnlyName(at) => {
                    handed_in[at].push(row);
                    doubtful.push((self.student(at), row.file.as_str()));
                }
                Match::OnlyId(at) => {
                    handed_in[at].push(row);
                    unconfirmed.push((self.student(at), row.file.as_str()));
                }
                Match::Group(members) => members.iter().for_each(|at| handed_in[*at].push(row)),
                Match::Nobody => filled.leave_out(row, words::NOBODY),
                Match::Namesakes => filled.leave_out(row, words::NAMESAKES),
                Match::Conflict => filled.leave_out(row, words::CONFLICT),
            }
            if row.has_more_attempts() {
                filled.warnings.push(words::unmatched(&row.student, &row.file, &row.note()));
            }
        }
        if !doubtful.is_empty() {
            filled.warnings.push(words::only_by_name(&doubtful));
        }
        if !unconfirmed.is_empty() {
            filled.warnings.push(words::only_by_id(&unconfirmed));
        }
        handed_in
    }

    fn student(&self, at: usize) -> String {
        let row = &self.sheet.rows[at];
        words::student(&self.roster.name(row), row.line)
    }

    fn is_moodles(&self) -> bool {
        let first = self.students.first().map(|at| &self.sheet.rows[*at]);
        first.is_some_and(|row| self.roster.issued(row, Issuer::Moodle).is_some())
    }

    /// Returns the column's maximum mark, if the sheet states it. Each learning platform has its own place for the maximum,
    /// the same in every language.
    fn maximum(&self, column: usize) -> Option<&str> {
        let rows = &self.sheet.rows;
        let first = *self.students.first()?;
        let title = rows[self.header].cell(column);
        // Blackboard's "[Total Pts: 20 Score]", and Brightspace's "<Numeric MaxPoints:20>".
        let in_title = title.rsplit_once(['[', '<']).and_then(|(_, details)| {
            details.split([' ', '\u{a0}', ':', '\u{ff1a}', ']', '>']).skip(1).find_map(amount)
        });
        // Canvas's "Points Possible", and Google Classroom's "Points".
        let in_row = rows[self.header + 1..first].iter().find_map(|row| amount(row.cell(column)));
        // Moodle's "Maximum Grade", and Gradescope's "TITLE - Max Points".
        let is_next = self.is_moodles()
            || rows[self.header].cell(column + 1).starts_with(&format!("{title} - "));
        let beside = self.column(MAXIMUM_COLUMN).or(is_next.then_some(column + 1));
        let in_column = beside
            .and_then(|beside| self.students.iter().find_map(|at| amount(rows[*at].cell(beside))));
        in_title.or(in_row).or(in_column)
    }
}

/// Returns the cell's text if it's a single number, dropping a fraction such as ".00".
fn amount(cell: &str) -> Option<&str> {
    let number = whole(cell);
    number.splitn(2, ['.', ',']).all(is_number).then_some(number)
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
        let has_maxima = has(Heading::RecordId) && row.cells.iter().any(|it| amount(it).is_some());
        let is_label =
            *at < first_id && named == 1 && row.filled() > 1 && (is_half_a_name || has_maxima);
        named > 0 && !is_label && !roster.is_decoration(row, rows)
    };
    (roster.body()..rows.len()).filter(is_student).collect()
}

//! Decides what to write in each student's cell. Only the teacher's choices replace a value or settle the scale.

use super::Gradebook;
use super::Points;
use super::matching::{Index, Match};
use crate::homework::marking::{MarkedRow, Marking};
use crate::text::page::gradebook as words;

/// Cell texts that mean "no mark yet". Blackboard writes the three phrases for work that is waiting to be marked.
const NO_MARK: [&str; 5] = ["", "-", "needs grading", "needs marking", "in progress"];

/// What to do with marks whose maximum isn't the column's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scale {
    ToMaximum,
    AsMarked,
}

/// What the teacher has decided for one column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Choices {
    pub replaces: bool,
    pub scale: Option<Scale>,
}

/// A column's maximum, and the different one of some hand-ins.
#[derive(Debug)]
pub(crate) struct Maxima {
    pub column: String,
    pub marks: usize,
}

/// Why no mark can go into a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// The teacher's own problems or lessons aren't marked yet.
    NeedsAssignment,
    /// The column takes a scale's labels.
    TakesLabels,
}

#[derive(Debug, Default)]
pub(crate) struct Filled {
    /// The gradebook with the marks. It's `None` after a `refusal`, and until the teacher has chosen a scale for different
    /// `maxima`.
    pub file: Option<Vec<u8>>,
    pub refusal: Option<Refusal>,
    pub maxima: Option<Maxima>,
    /// How many students' cells now hold their mark.
    pub entered: usize,
    pub students: usize,
    pub warnings: Vec<String>,
    /// The students whose cell had another value, each with that value and the new mark.
    pub different: Vec<String>,
    /// The students whose mark is above the column's maximum, each with that mark.
    pub too_high: Vec<String>,
    /// The submissions whose marks aren't in the file, each with the reason.
    pub unmatched: Vec<String>,
    /// The students without a mark to enter.
    pub unmarked: Vec<String>,
}

impl Filled {
    pub fn summary(&self) -> String {
        words::filled(self.entered, self.students)
    }

    fn leave_out(&mut self, row: &MarkedRow, why: &str) {
        self.unmatched.push(words::unmatched(&row.student, &row.file, why));
    }
}

/// The total of the student in the sheet's row `at`.
struct Mark {
    at: usize,
    total: usize,
    out_of: usize,
}

impl Gradebook {
    pub fn fill(&self, column: usize, marking: &Marking, choices: Choices) -> Filled {
        let mut filled = Filled { students: self.students.len(), ..Filled::default() };
        if marking.needs_assignment() {
            return Filled { refusal: Some(Refusal::NeedsAssignment), ..filled };
        }
        if self.takes_labels(column) {
            return Filled { refusal: Some(Refusal::TakesLabels), ..filled };
        }
        let marks = self.marks(column, &marking.rows, &mut filled);
        let maximum = self.maximum(column).and_then(Points::read);
        filled.maxima = maximum.and_then(|maximum| {
            let other = marks.iter().find(|it| Points::whole(it.out_of) != maximum)?;
            Some(Maxima { column: maximum.text('.'), marks: other.out_of })
        });
        if filled.maxima.is_some() && choices.scale.is_none() {
            return filled;
        }
        let scale = if choices.scale == Some(Scale::ToMaximum) { maximum } else { None };
        let decimal_mark = self.decimal_mark(column);
        let mut numbers = Vec::new();
        for Mark { at, total, out_of } in marks {
            let points = scale.map_or(Points::whole(total), |it| it.share(total, out_of));
            let (old, new) = (self.sheet.rows[at].cell(column), points.text(decimal_mark));
            if maximum.is_some_and(|it| points > it) {
                filled.too_high.push(words::too_high(&self.student(at), &new));
            }
            if Points::read(old) == Some(points) {
                filled.entered += 1;
                continue;
            }
            let is_free = NO_MARK.contains(&&*old.to_lowercase());
            if !is_free {
                filled.different.push(words::different(&self.student(at), old, &new));
            }
            if is_free || choices.replaces {
                filled.entered += 1;
                numbers.push((at, new));
            }
        }
        Filled { file: Some(self.sheet.with_numbers(column, &numbers)), ..filled }
    }

    /// Returns the mark of each student whose hand-ins agree, in the sheet's order. Lists the rest in `filled`.
    fn marks(&self, column: usize, rows: &[MarkedRow], filled: &mut Filled) -> Vec<Mark> {
        let handed_in = self.assign(column, rows, filled);
        let agree = |pair: &[&MarkedRow]| {
            (0..pair[0].parts.len()).all(|part| pair[0].marks(part) == pair[1].marks(part))
        };
        let mut marks = Vec::new();
        for &at in &self.students {
            let rows = &handed_in[at];
            match rows.first().and_then(|row| row.total()) {
                Some((total, out_of)) if rows.windows(2).all(agree) => {
                    marks.push(Mark { at, total, out_of });
                }
                _ => {
                    rows.iter().for_each(|row| filled.leave_out(row, words::SEVERAL));
                    filled.unmarked.push(self.student(at));
                }
            }
        }
        marks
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
        let mut unconfirmed = Vec::new();
        for row in rows {
            match index.find(row) {
                _ if row.total().is_none() => filled.leave_out(row, &row.note()),
                _ if row.lacks_parts => filled.leave_out(row, &words::lacks_parts(&row.note())),
                Match::Student(at) => handed_in[at].push(row),
                Match::OnlyId(at) => {
                    handed_in[at].push(row);
                    unconfirmed.push((self.student(at), row.file.as_str()));
                }
                Match::Group(members) => members.iter().for_each(|at| handed_in[*at].push(row)),
                Match::OtherId(at) => filled.leave_out(row, &words::other_id(&self.student(at))),
                Match::OtherName(at, name) => {
                    filled.leave_out(row, &words::other_name(&self.student(at), &name));
                }
                Match::Nobody => filled.leave_out(row, words::NOBODY),
                Match::Namesakes => filled.leave_out(row, words::NAMESAKES),
                Match::Conflict => filled.leave_out(row, words::CONFLICT),
            }
            if row.has_more_attempts() {
                filled.warnings.push(words::unmatched(&row.student, &row.file, &row.note()));
            }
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
}

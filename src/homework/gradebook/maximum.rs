//! Finds the maximum that a gradebook states for a column, and how it writes fractions.

use super::Gradebook;
use super::{Points, decimal_mark};
use crate::homework::roster::{is_number, words};

/// The titles of a column that holds each row's maximum. The first is Moodle's.
const COLUMNS: [&str; 5] = ["Maximum Grade", "Maximum", "Max Points", "Max", "Out of"];
/// Words that make a number in brackets a maximum. Without one, it may be Canvas's id for the column.
const UNITS: [&str; 6] = ["pts", "points", "marks", "max", "maximum", "out"];
/// The other words that may stand beside a maximum. With any further word, the number may be a week's or a course's.
const FILLERS: [&str; 3] = ["of", "total", "possible"];
const COLONS: [char; 2] = [':', '\u{ff1a}'];

fn number(text: &str) -> Option<&str> {
    Points::read(text).map(|_| text)
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| it.is_whitespace() || COLONS.contains(&it)).filter_map(number)
}

/// Finds the maximum at the end of Blackboard's "Lab [Total Pts: 20 Score] |9", in any language.
fn blackboards(title: &str) -> Option<&str> {
    let (title, _) = title.rsplit_once('|').filter(|(_, id)| is_number(id.trim()))?;
    let (_, bracket) = title.trim_end().strip_suffix(']')?.rsplit_once('[')?;
    numbers(bracket.split_once(COLONS)?.1).next()
}

/// Finds the maximum at the end of Brightspace's `Lab Points Grade <Numeric MaxPoints:20 Weight:5>`, in any language.
fn brightspaces(title: &str) -> Option<&str> {
    let (_, bracket) = title.strip_suffix('>')?.rsplit_once('<')?;
    let (label, rest) = bracket.split_once(COLONS)?;
    number(rest.split(' ').next()?).filter(|_| label.contains(' '))
}

/// Finds the maximum in a teacher's "(20 points)", "out of 20" or "/20".
fn teachers(title: &str) -> Option<&str> {
    let is_maximum = |phrase: &&str| {
        let mut all = words(phrase);
        all.retain(|it| !is_number(it) && !FILLERS.contains(&it.as_str()));
        !all.is_empty() && all.iter().all(|it| UNITS.contains(&it.as_str()))
    };
    let in_brackets = || {
        let (bracket, _) = title.rsplit_once(['(', '['])?.1.split_once([')', ']'])?;
        let mut found = bracket.split(", ").filter(is_maximum).flat_map(numbers);
        found.next().filter(|_| found.next().is_none())
    };
    let after_sign = || {
        let (before, after) =
            [" out of ", " /", "(/"].iter().find_map(|sign| title.rsplit_once(sign))?;
        // "Part 1 / 2" counts parts.
        let is_fraction =
            after.starts_with(' ') && before.ends_with(|it: char| it.is_ascii_digit());
        number(after.trim_matches([' ', ')', ']'])).filter(|_| !is_fraction)
    };
    in_brackets().or_else(after_sign)
}

impl Gradebook {
    /// Returns the text of the column's maximum mark, if the sheet states it. Each learning system has its own place for
    /// the maximum, the same in every language. A teacher's title counts only in a sheet without one.
    pub fn maximum(&self, column: usize) -> Option<&str> {
        let rows = &self.sheet.rows;
        let first = *self.students.first()?;
        let title = rows[self.header].cell(column);
        // Canvas's "Points Possible", and Google Classroom's "Points".
        let in_row = rows[self.header + 1..first].iter().find_map(|row| number(row.cell(column)));
        // Moodle's "Maximum Grade", and Gradescope's "TITLE - Max Points".
        let is_next = self.is_moodles()
            || rows[self.header].cell(column + 1).starts_with(&format!("{title} - "));
        let titled = COLUMNS.iter().find_map(|it| self.column(it)).filter(|at| *at != column);
        let next = if is_next { Some(column + 1) } else { None };
        let in_column = titled
            .or(next)
            .and_then(|beside| self.students.iter().find_map(|at| number(rows[*at].cell(beside))));
        let stated =
            in_row.or(blackboards(title)).or(brightspaces(title)).or(in_column).or(teachers(title));
        // Extra credit in Canvas and an uploaded column in Blackboard have 0 points.
        stated.filter(|it| Points::read(it) != Some(Points::whole(0)))
    }

    /// Returns true if the column takes a scale's labels, such as Fail and Pass, and no numbers. Moodle then lists them
    /// in place of the maximum, one on each line, and the same for every student.
    pub(super) fn takes_labels(&self, column: usize) -> bool {
        let beside = |at: &usize| self.sheet.rows[*at].cell(column + 1);
        let labels = self.students.first().map_or("", beside);
        self.is_moodles()
            && (beside(&self.header).eq_ignore_ascii_case("scale")
                || labels.contains(['\n', '\r'])
                    && self.students.iter().all(|at| beside(at) == labels))
    }

    /// Returns the point or comma of the maximum, or else of the sheet's marks. Failing both, semicolons between the cells
    /// mean a comma.
    pub(super) fn decimal_mark(&self, column: usize) -> char {
        let cells = self.students.iter().flat_map(|at| &self.sheet.rows[*at].cells);
        let mut numbers = self.maximum(column).into_iter().chain(cells.filter_map(|it| number(it)));
        let usual = if self.sheet.separator() == ';' { ',' } else { '.' };
        numbers.find_map(decimal_mark).unwrap_or(usual)
    }
}

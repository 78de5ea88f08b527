//! Finds the maximum that a gradebook states for a column, and how it writes fractions.

use super::Gradebook;
use super::points::{Points, decimal_mark};
use crate::homework::roster::words;

/// The titles of a column that holds each row's maximum. The first is Moodle's.
const COLUMNS: [&str; 5] = ["Maximum Grade", "Maximum", "Max Points", "Max", "Out of"];
/// Words that make a number in brackets a maximum. Without one, it may be Canvas's id for the column.
const UNITS: [&str; 6] = ["pts", "points", "marks", "max", "maximum", "out"];

fn number(text: &str) -> Option<&str> {
    Points::read(text).map(|_| text)
}

/// Finds the maximum in Blackboard's "[Total Pts: 20 Score]" or Brightspace's `<Numeric MaxPoints:20>`, or in a teacher's
/// "(20 points)", "out of 20" or "/20".
fn in_title(title: &str) -> Option<&str> {
    let ends = [' ', '\u{a0}', ':', '\u{ff1a}', ']', '>', ')'];
    let by_system =
        title.rsplit_once(['[', '<']).and_then(|it| it.1.split(ends).skip(1).find_map(number));
    let has_unit = |text: &&str| words(text).iter().any(|it| UNITS.contains(&it.as_str()));
    let in_brackets = title.rsplit_once(['(', '[']).map(|it| it.1).filter(has_unit);
    let after_sign = [" out of ", " /", "(/"].iter().find_map(|sign| title.rsplit_once(sign));
    by_system
        .or_else(|| in_brackets?.split(ends).find_map(number))
        .or_else(|| number(after_sign?.1.trim_matches(ends)))
}

impl Gradebook {
    /// Returns the text of the column's maximum mark, if the sheet states it. Each learning system has its own place for
    /// the maximum, the same in every language.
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
        in_title(title).or(in_row).or(in_column)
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

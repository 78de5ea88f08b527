//! Finds out who a student is, from a learning system's paths or a sheet's columns.

mod heading;
mod names;
mod sender;
mod whose;

pub(super) use heading::{Heading, is_address};
pub(super) use names::{are_comparable, joined_names, may_be_called, name_key, names_agree, words};
pub(super) use sender::{Guess, Issuer, Sender};

use super::sheet::{Row, whole};
use crate::sort::Sorted;
use std::collections::BTreeSet;
use std::rc::Rc;
use whose::Whose;

/// How many rows at the top of a sheet are searched for the header.
const TOP_ROWS: usize = 100;
/// What spreadsheets and learning systems call the rows that aren't students.
const LABELS: [&str; 12] = [
    "total",
    "totals",
    "grand total",
    "subtotal",
    "sum",
    "average",
    "class average",
    "mean",
    "median",
    "date",
    "points",
    "points possible",
];
/// Column titles that mark a sheet as a Canvas quiz's export. In such a sheet, the column `id` holds the student's id.
const QUIZ_TITLES: [&str; 2] = ["sis_id", "section_id"];

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Strips an id of a leading `#` or apostrophe, and of a trailing fraction such as ".00". Brightspace writes "#aquill", and
/// spreadsheets put an apostrophe before digits that are text.
fn bare_id(cell: &str) -> &str {
    whole(cell.trim_start_matches(['#', '\'']))
}

#[derive(Debug)]
struct Column {
    /// The column's title, reduced to its letters and digits in lower case.
    title: Rc<str>,
    whose: Whose,
}

fn columns(titles: &[String], count: usize) -> Vec<Column> {
    let mut seen = BTreeSet::new();
    let column = |at: usize| {
        let written = titles.get(at).map_or("", String::as_str);
        let title: Rc<str> = words(written).concat().into();
        match Whose::of_title(written) {
            // A form may repeat its questions for a partner.
            Whose::Own if !seen.insert(Rc::clone(&title)) => {
                Column { title: "".into(), whose: Whose::Guessed }
            }
            whose => Column { title, whose },
        }
    };
    (0..count).map(column).collect()
}

/// A sheet's header, and the columns that name students.
#[derive(Debug)]
pub(super) struct Roster {
    /// The index of the header's row. Rows with the sheet's title may come before it.
    pub header: Option<usize>,
    pub has_known_title: bool,
    pub headings: Vec<Option<Heading>>,
    columns: Vec<Column>,
    is_quiz: bool,
}

impl Roster {
    /// Looks for the header above the row with the index `end`.
    pub fn find(rows: &[Row], end: usize) -> Self {
        let top = &rows[..end.min(TOP_ROWS)];
        let width = rows.iter().take(TOP_ROWS).map(Row::filled).max().unwrap_or_default();
        let known =
            |at: &usize| top[*at].cells.iter().filter_map(|it| Heading::of_title(it)).count();
        let is_record = |row: &Row| row.cells.iter().any(|it| is_address(it) || is_number(it));
        // One known word in a student's row, such as the role "Student", doesn't make a header.
        let is_titled = |at: &usize| known(at) > usize::from(*at > 0 && is_record(&top[*at]));
        let titled = (0..top.len()).rev().filter(is_titled).max_by_key(known);
        let first_wide =
            top.iter().position(|row| row.filled() > 1 && 3 * row.filled() >= 2 * width);
        let header = titled.or(first_wide.filter(|at| !is_record(&top[*at])));
        let titles = header.map_or(&[][..], |at| &rows[at].cells);
        let mut headings = Vec::from_iter(titles.iter().map(|it| Heading::of_title(it)));
        if header.is_none() {
            headings.resize(rows.get(end).map_or(0, |row| row.cells.len()), None);
        }
        let is_quiz = titles.iter().any(|it| QUIZ_TITLES.contains(&it.as_str()));
        let columns = columns(titles, headings.len());
        let mut roster =
            Self { header, has_known_title: titled.is_some(), headings, columns, is_quiz };
        let body = &rows[roster.body()..];
        heading::infer(&mut roster.headings, body);
        roster
    }

    /// Returns the index of the first row below the header.
    pub fn body(&self) -> usize {
        self.header.map_or(0, |at| at + 1)
    }

    pub fn names_students(&self) -> bool {
        self.headings.iter().any(Option::is_some)
    }

    /// Returns true for a repeated header, a row of totals or units, or a Markdown rule or fence.
    pub fn is_decoration(&self, row: &Row, rows: &[Row]) -> bool {
        let mut cells = row.cells.iter().filter(|it| it.contains(char::is_alphanumeric));
        let Some(first) = cells.clone().next() else { return true };
        let name = self.name(row);
        let is_label = LABELS.contains(&&*words(first).join(" "))
            && (name.is_empty() || name == *first)
            && !row.cells.iter().any(|it| is_address(it));
        is_label
            || first.starts_with("```")
            || self.header.is_some_and(|at| rows[at].cells == row.cells)
            || cells.all(|it| it.starts_with(['(', '[']) && it.ends_with([')', ']']))
    }

    /// Returns the cells that may say who the row's student is.
    fn clues<'a>(&self, row: &'a Row) -> impl Iterator<Item = (Heading, &Column, &'a str)> {
        let all = self.headings.iter().zip(&self.columns).zip(&row.cells);
        all.filter_map(|((heading, column), cell)| Some(((*heading)?, column, cell.as_str())))
            .filter(|(_, column, cell)| column.whose != Whose::Anothers && !cell.is_empty())
    }

    pub fn cells<'a>(&self, row: &'a Row, heading: Heading) -> impl Iterator<Item = &'a str> {
        self.clues(row).filter(move |it| it.0 == heading).map(|it| it.2)
    }

    /// Returns true if the row has the guessed `id` in a column with the guess's `title`.
    pub fn confirms(&self, row: &Row, Guess { title, id }: &Guess) -> bool {
        let mut titled = self.clues(row).filter(|it| it.1.title == *title);
        !title.is_empty() && titled.any(|it| bare_id(it.2).eq_ignore_ascii_case(id))
    }

    pub fn name(&self, row: &Row) -> String {
        // A name may itself be the hyperlink, whose target the cell holds too.
        let cell = |heading| self.cells(row, heading).next()?.split(" (http").next();
        match [Heading::FirstName, Heading::LastName, Heading::FullName].map(cell) {
            [Some(first), Some(last), _] => format!("{first} {last}"),
            // Beside a first name, "Name" can mean the last one.
            [Some(first), None, Some(name)]
                if !words(first).iter().all(|it| words(name).contains(it)) =>
            {
                format!("{first} {name}")
            }
            [first, last, full] => full.or(last).or(first).unwrap_or_default().to_owned(),
        }
    }

    /// Returns the row's ids that its student would recognize, best first: student number, username, email, then any
    /// others.
    pub fn ids<'a>(&self, row: &'a Row) -> Vec<&'a str> {
        let mut ids = Vec::from_iter(self.cells(row, Heading::StudentNumber));
        ids.extend(self.cells(row, Heading::Username));
        // Microsoft Forms writes "anonymous" for a missing address.
        ids.extend(self.cells(row, Heading::Email).filter(|it| it.contains('@')));
        ids.extend(self.cells(row, Heading::OtherId));
        for heading in [Heading::FullName, Heading::RecordId] {
            ids.extend(self.cells(row, heading).filter(|it| is_address(it)));
        }
        ids.retain(|id| id.contains(char::is_alphanumeric));
        ids.into_iter().map(bare_id).collect()
    }

    /// Returns the name and ids of the student who submitted this row of a form's responses.
    pub fn sender(&self, row: &Row) -> Sender {
        let mut ids = self.ids(row);
        let own = || self.clues(row).filter(|it| it.1.whose == Whose::Own);
        let is_own = |id: &str| own().any(|it| bare_id(it.2) == id);
        ids.truncate(sender::IDS_MAX);
        ids.order_by_key(|id| !is_own(id));
        let mut issuer = Issuer::Form;
        match self.cells(row, Heading::RecordId).next().map(whole) {
            Some(id) if self.is_quiz => {
                ids.insert(0, id);
                issuer = Issuer::Canvas;
            }
            // A count of responses stays below the row's line.
            Some(id)
                if heading::is_long_id(id) && !id.parse().is_ok_and(|it: usize| it < row.line) =>
            {
                ids.push(id)
            }
            _ => {}
        }
        let sender = Sender::new(issuer, &self.name(row), &ids);
        let guess = |id: &String| {
            let (_, column, _) = self.clues(row).find(|it| bare_id(it.2).trim() == id)?;
            Some(Guess { title: Rc::clone(&column.title), id: id.clone() })
        };
        let guesses = sender.ids.iter().filter(|id| !is_own(id)).filter_map(guess).collect();
        Sender { guesses, is_name_guessed: !own().any(|it| it.0.is_name()), ..sender }
    }

    /// Returns this row's student's id in the learning system `issuer`, such as Moodle. That system puts the id in the
    /// paths of the student's files.
    pub fn issued<'a>(&self, row: &'a Row, issuer: Issuer) -> Option<&'a str> {
        let record = self.cells(row, Heading::RecordId).next().map(whole);
        match issuer {
            Issuer::Moodle => heading::participant(record?),
            Issuer::Canvas => record.filter(|it| is_number(it)),
            Issuer::Blackboard => self.cells(row, Heading::Username).next(),
            _ => None,
        }
    }
}

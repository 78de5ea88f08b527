//! Reads a sheet with a row for each student, such as a form's responses.

use super::{Cause, Content, Found, Inbox, Submission, links, list};
use crate::homework::roster::{Roster, Sender};
use crate::homework::sheet::Row;

impl Inbox {
    /// Reads a table of students, accounting for every row below the header. If the rows aren't such a table, returns
    /// `None` before reading any link. Outside a spreadsheet (`is_sheet`), the header needs a known title, because prose
    /// with commas looks like CSV.
    pub(super) fn read_table(&mut self, file: &str, rows: &[Row], is_sheet: bool) -> Option<Found> {
        // A learning system's file is one student's, whatever it holds.
        if Sender::of_path(file).is_some() {
            return None;
        }
        let first = rows.iter().position(|row| row.cells.iter().any(|it| links::has_link(it)))?;
        let roster = Roster::find(rows, first);
        let is_table = roster.names_students()
            && (is_sheet || roster.has_known_title)
            && roster.headings.len() > 1
            && rows[first].cells.len() > 1;
        let is_untitled_table =
            is_sheet && rows[first..].iter().filter(|it| it.filled() > 1).count() > 1;
        if !is_table && !is_untitled_table {
            return None;
        }
        Some(Found::each(file, &rows[roster.body()..], |row| {
            let text = row.cells.join(", ");
            let links = self.links.read(&text);
            let mut contents = Vec::from_iter(links.into_iter().map(|link| link.content));
            if contents.is_empty() {
                if roster.is_decoration(row, rows) {
                    let side = Submission::new(file, Content::SideFile);
                    return Submission { line: Some(row.line), ..side }.into();
                }
                contents.push(Content::Unread(Cause::without_link(&text)));
            }
            let sender = if is_table { roster.sender(row) } else { list::label(&text) };
            list::row(file, Some(row.line), &sender, contents)
        }))
    }
}

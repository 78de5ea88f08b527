//! Splits a file that holds a whole class, such as a form's responses or a list of links.

use super::{Content, Inbox, Submission};
use crate::homework::roster::{Issuer, Roster, Sender};
use crate::homework::sheet::Row;
use crate::homework::work::{HandIn, same_name};
use crate::text::page::marks::notes;
use std::collections::{BTreeMap, BTreeSet};

impl Inbox {
    /// Returns a submission for each student's row, or `None` if the rows aren't a list of students.
    pub(super) fn read_rows(&mut self, file: &str, rows: &[Row]) -> Option<Vec<Submission>> {
        // A learning system's file is one student's, whatever it holds.
        if Sender::of_path(file).is_some() {
            return None;
        }
        let contents = Vec::from_iter(rows.iter().map(|row| self.content(&row.cells.join(","))));
        let first = contents.iter().position(Content::is_work)?;
        let roster = Roster::find(&rows[..first])
            .filter(|it| it.headings.len() > 1 && rows[first].cells.len() > 1);
        if roster.is_none() && !has_several_students(&contents) {
            return None;
        }
        let header = roster.as_ref().map(|it| it.header);
        let submission = |(row, content): (&Row, Content)| {
            let has_link = !matches!(&content, Content::Unread(note) if [notes::NO_LINK, notes::EMPTY].contains(&&**note));
            let sender = match &roster {
                Some(roster) => Sender::new(
                    Issuer::Other,
                    &roster.name(row),
                    roster.ids(row).next().unwrap_or_default(),
                ),
                None if matches!(content, Content::HandIns(_)) => Sender::default(),
                None => Sender::new(Issuer::Other, &label(row), ""),
            };
            let is_listed =
                sender != Sender::default() && header.is_some_and(|at| rows[at].cells != row.cells);
            (has_link || is_listed).then(|| Submission {
                file: file.to_owned(),
                line: Some(row.line),
                sender,
                content,
            })
        };
        Some(
            rows.iter()
                .zip(contents)
                .skip(header.map_or(0, |at| at + 1))
                .filter_map(submission)
                .collect(),
        )
    }
}

/// Returns true if the rows have different names, or receipts for the same lesson.
fn has_several_students(contents: &[Content]) -> bool {
    let (mut names, mut lessons) = (BTreeSet::new(), BTreeSet::new());
    contents.iter().any(|content| match content {
        Content::HandIns(all) => names.insert(same_name(&all[0].work.student)) && names.len() > 1,
        Content::Receipts(all) => {
            !lessons.insert(all[0].text.as_ref().unwrap_or(&all[0].lesson).clone())
        }
        _ => false,
    })
}

/// Returns a row's words, without its links and dates.
fn label(row: &Row) -> String {
    let words = row
        .cells
        .iter()
        .flat_map(|cell| cell.split_whitespace())
        .map(|it| it.trim_matches([':', ',', '-']));
    Vec::from_iter(words.filter(|word| !word.is_empty() && !word.contains(['=', '/', ':'])))
        .join(" ")
}

/// Returns one submission for each name in a file's hand-ins.
pub(super) fn by_student(file: &str, content: Content) -> Vec<Submission> {
    let Content::HandIns(all) = content else { return vec![Submission::new(file, content)] };
    let mut students: BTreeMap<String, Vec<HandIn>> = BTreeMap::new();
    for hand_in in all {
        students.entry(same_name(&hand_in.work.student)).or_default().push(hand_in);
    }
    students.into_values().map(|own| Submission::new(file, Content::HandIns(own))).collect()
}

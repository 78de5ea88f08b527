//! Sums up the marks: the CSV, and the questions that most students missed.

use super::{MarkedPart, MarkedRow, Marking};
use crate::export::csv_cell;
use crate::sort::Sorted;
use crate::text::page::marks as words;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The CSV's columns before the marks of each part. Scripts and learning systems rely on these names and those in
/// `AFTER`.
const BEFORE: [&str; 2] = ["student", "file"];
const AFTER: [&str; 3] = ["total", "out_of", "note"];
/// Extra CSV columns, added if a student's name came from a learning system, a form or an email.
const SENDER: [&str; 2] = ["id", "listed_name"];
const MOST_MISSED: usize = 5;

/// How many students missed one question or puzzle. Practice questions of one kind are counted together, because they
/// differ between students.
#[derive(Default)]
pub(crate) struct Missed {
    pub part: String,
    pub asks: String,
    pub wrong: usize,
    /// How many students gave no answer or, for a puzzle, didn't solve it.
    pub unanswered: usize,
    pub of: usize,
    /// How often each wrong answer was given. Empty for practice questions.
    said: BTreeMap<String, usize>,
}

impl Missed {
    pub(crate) fn commonest(&self) -> Option<(&str, usize)> {
        self.said.iter().map(|(answer, count)| (&**answer, *count)).max_by_key(|it| it.1)
    }
}

impl MarkedRow {
    /// Returns the student's total marks and the highest possible total, or `None` if nothing was marked.
    pub(crate) fn total(&self) -> Option<(usize, usize)> {
        let scores = self.parts.iter().flatten().map(|part| (part.marks(), part.out_of()));
        scores.reduce(|sum, part| (sum.0 + part.0, sum.1 + part.1))
    }

    pub(crate) fn marks(&self, part: usize) -> Option<usize> {
        self.parts.get(part)?.as_ref().map(MarkedPart::marks)
    }

    pub(crate) fn has_more_attempts(&self) -> bool {
        self.notes.iter().any(|note| note == words::notes::SEVERAL)
    }

    pub(crate) fn note(&self) -> String {
        let notes =
            self.notes.iter().enumerate().filter(|(at, it)| !self.notes[..*at].contains(it));
        notes.map(|(_, note)| note.as_str()).collect::<Vec<_>>().join(" ")
    }
}

impl Marking {
    /// Returns a summary of how many submissions were marked, skipped, left unmarked or given a note.
    pub(crate) fn summary(&self) -> String {
        let marked = self.rows.iter().filter(|row| row.total().is_some()).count();
        let noted = self.rows.iter().filter(|row| !row.notes.is_empty()).count();
        words::summary(marked, self.pile.skipped.len(), self.rows.len() - marked, noted)
    }

    /// Returns a unique column title for each lesson and each kind of practice question.
    pub(crate) fn columns(&self) -> Vec<String> {
        let lessons =
            self.assignment.lessons.iter().map(|it| it.own.as_ref().unwrap_or(&it.key).clone());
        let practice =
            self.assignment.practice().map(|(kind, _)| format!("practice-{}", kind.name()));
        let mut columns: Vec<String> = Vec::new();
        for mut name in lessons.chain(practice) {
            while columns.contains(&name)
                || BEFORE.contains(&&*name)
                || AFTER.contains(&&*name)
                || self.sender_columns().contains(&&*name)
            {
                name = format!("{name} {}", columns.len() + 1);
            }
            columns.push(name);
        }
        columns
    }

    fn sender_columns(&self) -> &'static [&'static str] {
        if self.rows.iter().any(|row| row.sender.is_known()) { &SENDER } else { &[] }
    }

    /// Returns true if the line is the header of our own CSV of marks, even after a spreadsheet saved it with other
    /// separators. With a column added at the end, it's the teacher's sheet.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn has_titles(line: &[u8]) -> bool {
        let line = String::from_utf8_lossy(line);
        let cells = line.split([',', ';', '\t']);
        let titles = Vec::from_iter(cells.map(|it| it.trim_matches(['\u{feff}', '"'])));
        titles.starts_with(&BEFORE)
            && titles.strip_suffix(&SENDER).unwrap_or(&titles).ends_with(&AFTER)
    }

    /// Returns the table as CSV (RFC 4180). A cell is empty where nothing was marked.
    pub(crate) fn csv(&self) -> String {
        let columns = self.columns();
        let names = BEFORE.into_iter().chain(columns.iter().map(String::as_str)).chain(AFTER);
        let sender = self.sender_columns();
        let mut lines = vec![names.chain(sender.iter().copied()).map(text).collect::<Vec<_>>()];
        for row in &self.rows {
            let total = row.total();
            let numbers = (0..columns.len()).map(|part| row.marks(part));
            let numbers = numbers.chain([total.map(|it| it.0), total.map(|it| it.1)]);
            let mut line = vec![text(&row.student), text(&row.file)];
            line.extend(numbers.map(|it| it.map(|it| it.to_string()).unwrap_or_default()));
            line.push(text(&row.note()));
            line.extend(
                [text(row.sender.id()), text(&row.sender.name)].into_iter().take(sender.len()),
            );
            lines.push(line);
        }
        let table: String = lines.iter().map(|line| line.join(",") + "\r\n").collect();
        // Excel needs the byte order mark for accents, but it trips some importers.
        if table.is_ascii() { table } else { format!("\u{feff}{table}") }
    }

    /// Returns the questions with the largest share of wrong answers. The share of missing answers breaks ties.
    pub(crate) fn most_missed(&self) -> Vec<Missed> {
        let mut counts: BTreeMap<(usize, Option<u32>), Missed> = BTreeMap::new();
        let parts = self.rows.iter().flat_map(|row| row.parts.iter().enumerate());
        for (at, part) in parts.filter_map(|(at, part)| Some((at, part.as_ref()?))) {
            let is_practice = at >= self.assignment.lessons.len();
            let questions = part.questions.iter().map(|row| match is_practice {
                true => (None, words::ALL_QUESTIONS, row.is_right, None),
                false => (Some(row.step), &*row.asks, row.is_right, row.said.as_deref()),
            });
            let puzzle = part
                .is_solved
                .map(|is_solved| (None, words::PUZZLE, is_solved.then_some(true), None));
            for (step, asks, is_right, said) in questions.chain(puzzle) {
                let new =
                    || Missed { part: part.title.clone(), asks: asks.into(), ..Missed::default() };
                let count = counts.entry((at, step)).or_insert_with(new);
                count.unanswered += usize::from(is_right.is_none());
                count.wrong += usize::from(is_right == Some(false));
                count.of += 1;
                if let (Some(false), Some(said)) = (is_right, said) {
                    *count.said.entry(said.to_owned()).or_default() += 1;
                }
            }
        }
        let mut missed: Vec<Missed> =
            counts.into_values().filter(|it| it.wrong + it.unanswered > 0).collect();
        missed.order_by_key(|it| {
            Reverse([it.wrong, it.unanswered].map(|count| (count * 1_000).div_ceil(it.of)))
        });
        missed.truncate(MOST_MISSED);
        missed
    }
}

/// Formats text as a CSV cell that a spreadsheet never runs as a formula. The cell is quoted unless it has only letters,
/// digits and `-_./`.
fn text(text: &str) -> String {
    let cell = csv_cell(text);
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./".contains(letter);
    if cell.chars().all(is_plain) { cell } else { format!("\"{cell}\"") }
}

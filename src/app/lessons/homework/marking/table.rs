//! Sums up the marks: the CSV, and the questions that most students missed.

use super::{MarkedPart, MarkedRow, Marking};
use crate::export::csv_cell;
use crate::text::page::marks as words;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The columns around the parts. Scripts and learning systems rely on these names.
const BEFORE: [&str; 2] = ["student", "file"];
const AFTER: [&str; 3] = ["total", "out_of", "note"];
const MOST_MISSED: usize = 5;

/// A question or puzzle, or all practice questions of a kind, since those differ between students.
pub(crate) struct Missed {
    pub part: String,
    pub asks: String,
    pub missed: usize,
    pub of: usize,
    /// Those of `missed` that were answered.
    wrong: usize,
}

impl MarkedRow {
    /// Returns the marks and the most that were possible, or `None` if nothing was marked.
    pub(crate) fn total(&self) -> Option<(usize, usize)> {
        let scores = self.parts.iter().flatten().map(|part| (part.marks(), part.out_of()));
        scores.reduce(|sum, part| (sum.0 + part.0, sum.1 + part.1))
    }

    pub(crate) fn marks(&self, part: usize) -> Option<usize> {
        self.parts.get(part)?.as_ref().map(MarkedPart::marks)
    }

    pub(crate) fn note(&self) -> String {
        let notes =
            self.notes.iter().enumerate().filter(|(at, it)| !self.notes[..*at].contains(it));
        notes.map(|(_, note)| note.as_str()).collect::<Vec<_>>().join(" ")
    }
}

impl Marking {
    /// Returns the names of the parts. No two columns share one.
    pub(crate) fn columns(&self) -> Vec<String> {
        let lessons =
            self.assignment.lessons.iter().map(|it| it.own.as_ref().unwrap_or(&it.key).clone());
        let practice =
            self.assignment.practice().map(|(kind, _)| format!("practice-{}", kind.name()));
        let mut columns: Vec<String> = Vec::new();
        for mut name in lessons.chain(practice) {
            while columns.contains(&name) || BEFORE.contains(&&*name) || AFTER.contains(&&*name) {
                name = format!("{name} {}", columns.len() + 1);
            }
            columns.push(name);
        }
        columns
    }

    /// Returns the table as CSV (RFC 4180). A cell is empty where nothing was marked.
    pub(crate) fn csv(&self) -> String {
        let columns = self.columns();
        let names = BEFORE.into_iter().chain(columns.iter().map(String::as_str)).chain(AFTER);
        let mut lines = vec![names.map(text).collect::<Vec<_>>()];
        for row in &self.rows {
            let total = row.total();
            let numbers = (0..columns.len()).map(|part| row.marks(part));
            let numbers = numbers.chain([total.map(|it| it.0), total.map(|it| it.1)]);
            let mut line = vec![text(&row.student), text(&row.file)];
            line.extend(numbers.map(|it| it.map(|it| it.to_string()).unwrap_or_default()));
            line.push(text(&row.note()));
            lines.push(line);
        }
        let table: String = lines.iter().map(|line| line.join(",") + "\r\n").collect();
        // Excel needs the byte order mark for accents, but it trips some importers.
        if table.is_ascii() { table } else { format!("\u{feff}{table}") }
    }

    /// Returns the questions with the largest share of wrong or missing answers.
    pub(crate) fn most_missed(&self) -> Vec<Missed> {
        let mut counts: BTreeMap<(usize, Option<u32>), Missed> = BTreeMap::new();
        let parts = self.rows.iter().flat_map(|row| row.parts.iter().enumerate());
        for (at, part) in parts.filter_map(|(at, part)| Some((at, part.as_ref()?))) {
            let is_practice = at >= self.assignment.lessons.len();
            let questions = part.questions.iter().map(|row| match is_practice {
                true => (None, words::ALL_QUESTIONS, row.is_right),
                false => (Some(row.step), &*row.asks, row.is_right),
            });
            let puzzle = part.is_solved.map(|is_solved| (None, words::PUZZLE, Some(is_solved)));
            for (step, asks, is_right) in questions.chain(puzzle) {
                let new = || Missed {
                    part: part.title.clone(),
                    asks: asks.into(),
                    missed: 0,
                    of: 0,
                    wrong: 0,
                };
                let count = counts.entry((at, step)).or_insert_with(new);
                count.missed += usize::from(is_right != Some(true));
                count.wrong += usize::from(is_right == Some(false) && asks != words::PUZZLE);
                count.of += 1;
            }
        }
        let mut missed: Vec<Missed> = counts.into_values().filter(|it| it.missed > 0).collect();
        missed.sort_by_key(|it| Reverse((it.missed * 1_000 / it.of, it.wrong)));
        missed.truncate(MOST_MISSED);
        missed
    }
}

/// Writes text so that a spreadsheet never runs it, in quotes unless it's plain.
fn text(text: &str) -> String {
    let cell = csv_cell(text);
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./".contains(letter);
    if cell.chars().all(is_plain) { cell } else { format!("\"{cell}\"") }
}

//! Reads the cells of Excel's and OpenDocument's sheets as text.
//!
//! The `calamine` crate doesn't fit the page. It takes about 225 KB compressed, and 53 KB of that is data, which always
//! goes into the first part (docs/contributing/performance.md).

use super::Cause;
use super::archive::{Budget, Entry};
use super::document::{Targets, hyperlinks, is_ours};
use super::markup::{Event, Tag};
use crate::homework::sheet::Row;
use crate::limits::HAND_IN_BYTES_MAX;
use std::collections::BTreeMap;
use std::mem::take;

/// The most zeros to append when a number with an exponent is written out in full. Excel keeps 15 digits, so a longer
/// number isn't an id.
const DIGITS_MAX: usize = 20;

/// A cell's row and column, both counted from 1.
#[derive(Clone, Copy, Default)]
struct Place {
    line: usize,
    column: usize,
}

impl Place {
    /// Reads a reference such as "AB7", or the start of a range.
    fn parse(reference: &str) -> Option<Self> {
        let start = reference.split(':').next()?;
        let (letters, digits) =
            start.split_at(start.bytes().take_while(u8::is_ascii_uppercase).take(3).count());
        let column = letters.bytes().fold(0, |sum, it| sum * 26 + usize::from(it - b'A') + 1);
        Some(Self { line: digits.parse().ok()?, column })
    }

    fn after(self, lines: usize, columns: usize) -> Self {
        Self { line: self.line.saturating_add(lines), column: self.column.saturating_add(columns) }
    }
}

/// A workbook's sheets, without their empty rows.
#[derive(Default)]
pub(super) struct Grid {
    finished: Vec<Vec<Row>>,
    current: BTreeMap<usize, Vec<String>>,
}

impl Grid {
    pub fn into_sheets(mut self) -> Vec<Vec<Row>> {
        self.next_sheet();
        self.finished
    }

    fn next_sheet(&mut self) {
        if !self.current.is_empty() {
            let rows = take(&mut self.current).into_iter();
            self.finished.push(rows.map(|(line, cells)| Row::new(line, cells)).collect());
        }
    }

    /// Appends text to a cell.
    fn add(&mut self, place: Place, text: &str, budget: &mut Budget) -> Result<(), Cause> {
        let text = text.trim();
        if text.is_empty() {
            return Ok(());
        }
        budget.keep_cell(text)?;
        let cells = self.current.entry(place.line).or_default();
        let column = place.column.saturating_sub(1);
        while cells.len() <= column {
            budget.keep_cell("")?;
            cells.push(String::new());
        }
        if !cells[column].is_empty() {
            cells[column].push(' ');
        }
        cells[column].push_str(text);
        Ok(())
    }
}

fn append(cell: &mut String, text: &str) -> Result<(), Cause> {
    cell.push_str(text);
    if cell.len() as u64 > HAND_IN_BYTES_MAX { Err(Cause::TextTooLarge) } else { Ok(()) }
}

/// The value and formula read so far from one of Excel's cells or shared strings.
#[derive(Default)]
struct CellText {
    value: String,
    formula: String,
    is_in_value: bool,
    is_in_formula: bool,
    /// Whether the reader is inside the pronunciation guide that a Japanese name carries.
    is_in_phonetics: bool,
}

impl CellText {
    fn take(&mut self, event: Event<'_>) -> Result<(), Cause> {
        let opens = matches!(event, Event::Open(..));
        match event {
            Event::Open(name, _) | Event::Close(name) => match name {
                "v" | "t" => self.is_in_value = opens && !self.is_in_phonetics,
                "f" => self.is_in_formula = opens,
                "rPh" => self.is_in_phonetics = opens,
                _ => {}
            },
            Event::Text(text) if self.is_in_value => {
                append(&mut self.value, &text.replace("_x000D_", ""))?
            }
            Event::Text(text) if self.is_in_formula => append(&mut self.formula, text)?,
            Event::Text(_) => {}
        }
        Ok(())
    }

    /// Returns the cell's value, followed by any link in its formula, such as the target of `HYPERLINK`. `kind` is the
    /// cell's type attribute `t`.
    fn shown(self, kind: &str, strings: &[String]) -> Result<String, Cause> {
        let value = match kind {
            _ if self.value.is_empty() => self.value,
            "s" => {
                let shared = self.value.trim().parse().ok().and_then(|at: usize| strings.get(at));
                shared.ok_or(Cause::DamagedDocument)?.clone()
            }
            "" | "n" => whole_number(self.value.trim()).unwrap_or(self.value),
            _ => self.value,
        };
        if self.formula.is_empty() || is_ours(&value) && !self.formula.contains("HYPERLINK") {
            return Ok(value);
        }
        // A formula's texts may have 255 characters each, so a link is joined from several.
        let formula = self.formula.replace(' ', "").replace("\"&\"", "");
        Ok(value + &hyperlinks(Tag(&formula), &Targets::new()))
    }
}

/// Writes out a whole number that has an exponent, such as `2.0261234E7`.
fn whole_number(number: &str) -> Option<String> {
    let (mantissa, exponent) = number.split_once(['E', 'e'])?;
    let (units, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let fraction = fraction.trim_end_matches('0');
    let zeros = exponent.parse::<usize>().ok()?.checked_sub(fraction.len())?;
    (zeros <= DIGITS_MAX).then(|| format!("{units}{fraction}{}", "0".repeat(zeros)))
}

pub(super) fn read_strings(
    entry: &Entry<'_>,
    strings: &mut Vec<String>,
    budget: &mut Budget,
) -> Result<(), Cause> {
    let mut text = CellText::default();
    entry.scan(&mut |event| {
        if let Event::Close("si") = event {
            budget.keep_cell(&text.value)?;
            strings.push(take(&mut text).value);
        }
        text.take(event)
    })
}

pub(super) fn read_excel(
    entry: &Entry<'_>,
    strings: &[String],
    targets: &Targets,
    grid: &mut Grid,
    budget: &mut Budget,
) -> Result<(), Cause> {
    grid.next_sheet();
    let mut place = Place::default();
    let mut kind = String::new();
    let mut text = CellText::default();
    entry.scan(&mut |event| {
        match event {
            Event::Open("row", tag) => {
                place =
                    Place { line: tag.number("r").unwrap_or(place.after(1, 0).line), column: 0 };
            }
            Event::Open("c", tag) => {
                let stated = tag.get("r").and_then(|it| Place::parse(&it));
                place.column = stated.unwrap_or(place.after(0, 1)).column;
                kind = tag.get("t").unwrap_or_default().into();
            }
            Event::Close("c") => {
                grid.add(place, &take(&mut text).shown(&kind, strings)?, budget)?
            }
            Event::Open("hyperlink", tag) => {
                let cell = tag.get("ref").and_then(|it| Place::parse(&it));
                // Only these two hold the target. `display` repeats the cell's text, often cut short.
                let related = tag.get("id").and_then(|id| targets.get(&*id));
                let fragment = format!("#{}", tag.get("location").unwrap_or_default());
                let target = related.unwrap_or(&fragment);
                if is_ours(target) {
                    grid.add(cell.ok_or(Cause::DamagedDocument)?, &format!("({target})"), budget)?;
                }
            }
            _ => text.take(event)?,
        }
        Ok(())
    })
}

/// Reads each outermost table as a sheet. A table inside a cell is part of that cell's text.
pub(super) fn read_open_document(
    entry: &Entry<'_>,
    grid: &mut Grid,
    budget: &mut Budget,
) -> Result<(), Cause> {
    let mut tables = 0_usize;
    let mut place = Place::default();
    let mut lines = 1;
    let mut columns = 1;
    let mut text = String::new();
    entry.scan(&mut |event| {
        match event {
            Event::Open("table", _) => {
                tables += 1;
                if tables == 1 {
                    grid.next_sheet();
                    place.line = 1;
                    text.clear();
                }
            }
            Event::Close("table") => tables = tables.saturating_sub(1),
            Event::Text(more) => append(&mut text, more)?,
            Event::Open("p" | "s" | "tab" | "line-break", _) => append(&mut text, " ")?,
            Event::Open("a", tag) => append(&mut text, &hyperlinks(tag, &Targets::new()))?,
            _ if tables > 1 => {}
            Event::Open("table-row", tag) => {
                lines = tag.number("number-rows-repeated").unwrap_or(1).max(1);
                place.column = 1;
            }
            Event::Close("table-row") => place = place.after(lines, 0),
            Event::Open("table-cell" | "covered-table-cell", tag) => {
                columns = tag.number("number-columns-repeated").unwrap_or(1).max(1);
                if let Some(formula) = tag.get("formula").filter(|it| it.contains("HYPERLINK")) {
                    append(&mut text, &hyperlinks(Tag(&formula), &Targets::new()))?;
                }
            }
            Event::Close("table-cell" | "covered-table-cell") => {
                let shown = text.trim();
                let copies = if shown.is_empty() { 0 } else { lines.saturating_mul(columns) };
                budget.check_copies(shown, copies)?;
                for copy in 0..copies {
                    grid.add(place.after(copy / columns, copy % columns), shown, budget)?;
                }
                text.clear();
                place = place.after(0, columns);
            }
            _ => {}
        }
        Ok(())
    })
}

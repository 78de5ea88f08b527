//! Reads CSV as spreadsheets and learning systems write it, and changes cells without touching another byte.

use crate::limits::CELL_BYTES_MAX;
use csv_core::{ReadFieldResult, ReaderBuilder};
use std::ops::Range;

/// The possible cell separators. If several fit a file equally well, the last one wins.
const SEPARATORS: [u8; 4] = *b"|\t;,";
/// How many rows are sampled to detect the separator.
const SAMPLE: usize = 40;
/// About what a cell takes in memory besides its text.
const CELL_OVERHEAD_BYTES: usize = 48;
/// The letters of Windows-1252 from byte 128 to 159. Its other bytes are their own code points.
const WINDOWS: [u16; 32] = [
    0x20ac, 0x81, 0x201a, 0x192, 0x201e, 0x2026, 0x2020, 0x2021, 0x2c6, 0x2030, 0x160, 0x2039,
    0x152, 0x8d, 0x17d, 0x8f, 0x90, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022, 0x2013, 0x2014, 0x2dc,
    0x2122, 0x161, 0x203a, 0x153, 0x9d, 0x17e, 0x178,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
    /// The fallback for any other file, because all bytes survive being read and written in this encoding.
    Windows1252,
}

impl Encoding {
    /// Decodes any bytes. A byte order mark stays in the text.
    pub fn decode(bytes: &[u8]) -> (String, Self) {
        let utf16 = |unit: fn([u8; 2]) -> u16| {
            let (pairs, []) = bytes.as_chunks() else { return None };
            String::from_utf16(&Vec::from_iter(pairs.iter().copied().map(unit))).ok()
        };
        let (text, encoding) = match bytes {
            [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => (utf16(u16::from_le_bytes), Self::Utf16Le),
            [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => (utf16(u16::from_be_bytes), Self::Utf16Be),
            _ => (String::from_utf8(bytes.to_vec()).ok(), Self::Utf8),
        };
        let unit = |byte: &u8| {
            WINDOWS.get(usize::from(byte.wrapping_sub(128))).copied().unwrap_or((*byte).into())
        };
        match text {
            Some(text) => (text, encoding),
            None => (
                String::from_utf16_lossy(&Vec::from_iter(bytes.iter().map(unit))),
                Self::Windows1252,
            ),
        }
    }

    fn encode(self, text: &str) -> Vec<u8> {
        let byte = |unit: u16| {
            (128..).zip(WINDOWS).find(|it| it.1 == unit).map_or(unit.to_le_bytes()[0], |it| it.0)
        };
        match self {
            Self::Utf8 => text.into(),
            Self::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Self::Windows1252 => text.encode_utf16().map(byte).collect(),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Row {
    /// The line on which the row begins, counted from 1.
    pub line: usize,
    /// The cells' texts, without quotes and outer spaces.
    pub cells: Vec<String>,
    /// Each cell's bytes in the text of a CSV file.
    spans: Vec<Range<usize>>,
}

impl Row {
    pub fn new(line: usize, cells: Vec<String>) -> Self {
        Self { line, cells, spans: Vec::new() }
    }

    pub fn filled(&self) -> usize {
        self.cells.iter().filter(|cell| !cell.is_empty()).count()
    }

    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }
}

#[derive(Debug)]
pub(super) struct Sheet {
    text: String,
    encoding: Encoding,
    separator: u8,
    /// The rows, leaving out empty ones.
    pub rows: Vec<Row>,
}

impl Sheet {
    /// Parses a CSV file, detecting its encoding and separator. Returns `None` if the cells would take too much memory.
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let (text, encoding) = Encoding::decode(bytes);
        let has_text = |line: &&str| line.bytes().any(|it| !SEPARATORS.contains(&it) && it > b' ');
        let sample: String =
            text.split_inclusive(['\n', '\r']).filter(has_text).take(10 * SAMPLE).collect();
        // The right separator gives the most rows the same number of cells.
        let fit = |separator: &u8| {
            let widths = Vec::from_iter(
                rows(&sample, *separator, SAMPLE)?.iter().map(|row| row.cells.len()),
            );
            let alike = |width: &usize| (widths.iter().filter(|it| *it == width).count(), *width);
            widths.iter().filter(|width| **width > 1).map(alike).max()
        };
        let separator = SEPARATORS.into_iter().max_by_key(fit).unwrap_or(b',');
        Some(Self { rows: rows(&text, separator, usize::MAX)?, text, encoding, separator })
    }

    pub fn separator(&self) -> char {
        char::from(self.separator)
    }

    /// Returns the file with numbers written into `column`. Each pair in `numbers` is a row's index and its number, in
    /// ascending order of rows.
    pub fn with_numbers(&self, column: usize, numbers: &[(usize, String)]) -> Vec<u8> {
        let (mut text, mut copied) = (String::new(), 0);
        for (row, number) in numbers {
            let spans = &self.rows[*row].spans;
            let end = spans.last().map_or(copied, |span| span.end);
            let span = spans.get(column).cloned().unwrap_or(end..end);
            text.push_str(&self.text[copied..span.start]);
            text.extend(std::iter::repeat_n(
                self.separator(),
                (column + 1).saturating_sub(spans.len()),
            ));
            let is_quoted = self.text[span.clone()].starts_with('"');
            let quote = if is_quoted || number.contains(self.separator()) { "\"" } else { "" };
            text.push_str(&format!("{quote}{number}{quote}"));
            copied = span.end;
        }
        self.encoding.encode(&(text + &self.text[copied..]))
    }
}

/// Turns "10.00" or "10,00" into "10". Some programs write even ids that way.
pub(super) fn whole(number: &str) -> &str {
    number.trim_end_matches('0').strip_suffix(['.', ',']).unwrap_or(number)
}

pub(super) fn cell_bytes(text: &str) -> usize {
    text.len() + CELL_OVERHEAD_BYTES
}

fn rows(text: &str, separator: u8, most: usize) -> Option<Vec<Row>> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let (mut rows, mut row, mut cell) = (Vec::new(), Row::default(), vec![0; text.len() + 1]);
    let mut start = text.len() - text.trim_start_matches('\u{feff}').len();
    let (mut end, mut length, mut line, mut counted) = (start, 0, 1, 0);
    let line_end = if text.contains('\n') { '\n' } else { '\r' };
    let mut room = CELL_BYTES_MAX;
    while rows.len() < most {
        let (result, read, written) =
            reader.read_field(&text.as_bytes()[end..], &mut cell[length..]);
        (end, length) = (end + read, length + written);
        let record_end = match result {
            ReadFieldResult::InputEmpty => continue,
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::OutputFull | ReadFieldResult::End => break,
        };
        if row.cells.is_empty() {
            start = end - text[start..end].trim_start_matches(['\r', '\n']).len();
            line += text[counted..start].matches(line_end).count();
            (row.line, counted) = (line, start);
        }
        let last = if record_end {
            start + text[start..end].trim_end_matches(['\r', '\n']).len()
        } else {
            end - 1
        };
        row.spans.push(start..last);
        let value = String::from_utf8_lossy(&cell[..length]).trim().to_owned();
        room = room.checked_sub(cell_bytes(&value))?;
        row.cells.push(value);
        (start, length) = (end, 0);
        if record_end && row.filled() > 0 {
            rows.push(std::mem::take(&mut row));
        } else if record_end {
            room += row.cells.len() * CELL_OVERHEAD_BYTES;
            row.cells.clear();
            row.spans.clear();
        }
    }
    Some(rows)
}

#[cfg(test)]
mod tests {
    use super::Sheet;
    use crate::sim::random::{Stream, StreamPurpose};

    #[test]
    fn any_bytes_survive_and_a_number_changes_only_its_cell() {
        const BYTES: &[u8] = b"ab,,;\"\r\n\n \x80\xe9";
        let mut dice = Stream::new(1, StreamPurpose::Practice);
        for _ in 0..2_000 {
            let bytes = Vec::from_iter(
                (0..dice.below(30)).map(|_| BYTES[dice.below(BYTES.len() as u64) as usize]),
            );
            let sheet = Sheet::read(&bytes).unwrap();
            assert_eq!(sheet.with_numbers(0, &[]), bytes);
            let cells = |bytes: &[u8]| -> Vec<Vec<Vec<u8>>> {
                let mut builder = csv::ReaderBuilder::new();
                let reader = builder
                    .has_headers(false)
                    .flexible(true)
                    .delimiter(sheet.separator)
                    .from_reader(bytes);
                reader
                    .into_byte_records()
                    .map(|row| row.unwrap().iter().map(Vec::from).collect::<Vec<_>>())
                    .filter(|row| !row.concat().trim_ascii().is_empty())
                    .collect()
            };
            let mut expected = cells(&bytes);
            if let Some(row) = expected.iter().rposition(|row| row.len() > 1) {
                expected[row][1] = b"7".into();
                assert_eq!(
                    cells(&sheet.with_numbers(1, &[(row, "7".into())])),
                    expected,
                    "{bytes:?}"
                );
            }
        }
    }
}

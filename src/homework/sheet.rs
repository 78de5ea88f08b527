//! Reads CSV as spreadsheets and learning systems write it, and changes cells without touching another byte.

use crate::limits::CELL_BYTES_MAX;
use crate::scenario::{self, Decoded, Encoding};
use csv_core::{ReadFieldResult, ReaderBuilder};
use std::ops::Range;

/// The possible cell separators. If several fit a file equally well, the last one wins.
const SEPARATORS: [u8; 4] = *b"|\t;,";
/// How many rows are sampled to detect the separator.
const SAMPLE: usize = 40;
/// About what a cell takes in memory besides its text.
const CELL_OVERHEAD_BYTES: usize = 48;

/// Decodes a file that a spreadsheet or a learning system may have written.
pub(super) fn decode(bytes: &[u8]) -> Decoded<'_> {
    scenario::decode(bytes, encoding_of(bytes))
}

/// Takes a file that has no byte order mark and isn't UTF-8 for Windows-1252. Any bytes survive being read and written in
/// that encoding.
fn encoding_of(bytes: &[u8]) -> Encoding {
    match Encoding::of_mark(bytes) {
        Some(encoding) => encoding,
        None if str::from_utf8(bytes).is_ok() => Encoding::Utf8,
        None => Encoding::Windows1252,
    }
}

fn encode(text: &str, encoding: Encoding) -> Vec<u8> {
    match encoding {
        Encoding::Utf8 => text.into(),
        Encoding::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        Encoding::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        Encoding::Windows1252 => {
            // Browsers encode only UTF-8, so this reverses the decoder.
            let bytes = Vec::from_iter(0..=u8::MAX);
            let letters = Vec::from_iter(scenario::decode(&bytes, encoding).text.chars());
            let byte =
                |letter| letters.iter().position(|it| *it == letter).map_or(b'?', |at| bytes[at]);
            text.chars().map(byte).collect()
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
    has_byte_order_mark: bool,
    /// Whether some bytes didn't decode, so that writing the sheet would change them.
    pub is_damaged: bool,
    separator: u8,
    /// The rows, leaving out empty ones.
    pub rows: Vec<Row>,
}

impl Sheet {
    /// Parses a CSV file, detecting its encoding and separator. Returns `None` if the cells would take too much memory.
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let Decoded { text, is_damaged } = decode(bytes);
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
        Some(Self {
            rows: rows(&text, separator, usize::MAX)?,
            text: text.into_owned(),
            encoding: encoding_of(bytes),
            has_byte_order_mark: Encoding::of_mark(bytes).is_some(),
            is_damaged,
            separator,
        })
    }

    pub fn separator(&self) -> char {
        char::from(self.separator)
    }

    /// Returns the file with numbers written into `column`. Each pair in `numbers` is a row's index and its number, in
    /// ascending order of rows.
    pub fn with_numbers(&self, column: usize, numbers: &[(usize, String)]) -> Vec<u8> {
        let mut text = String::from(if self.has_byte_order_mark { "\u{feff}" } else { "" });
        let mut copied = 0;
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
        encode(&(text + &self.text[copied..]), self.encoding)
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
    use crate::homework::gradebook::Gradebook;
    use crate::sim::random::{Stream, StreamPurpose};
    use crate::text::page::gradebook::DAMAGED;

    #[test]
    fn a_sheet_is_read_and_written_in_its_own_encoding() {
        let encoders: [fn(&str) -> Vec<u8>; 5] = [
            |text| text.into(),
            |text| format!("\u{feff}{text}").into(),
            |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
            |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
            |text| text.chars().map(|it| if it == 'Š' { 0x8a } else { it as u8 }).collect(),
        ];
        for encode in encoders {
            let sheet = Sheet::read(&encode("Name,Mark\nZoë Šimek,\n")).unwrap();
            assert_eq!([sheet.rows[0].cell(0), sheet.rows[1].cell(0)], ["Name", "Zoë Šimek"]);
            assert_eq!(
                sheet.with_numbers(1, &[(1, "4".into())]),
                encode("Name,Mark\nZoë Šimek,4\n")
            );
        }
        let every_byte = Vec::from_iter(0..=u8::MAX);
        assert_eq!(Sheet::read(&every_byte).unwrap().with_numbers(0, &[]), every_byte);
    }

    #[test]
    fn a_gradebook_that_would_lose_bytes_is_refused() {
        let read = Gradebook::read(b"\xEF\xBB\xBFName,Mark\nZo\xEB,\n");
        assert_eq!(read.err(), Some(DAMAGED));
    }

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

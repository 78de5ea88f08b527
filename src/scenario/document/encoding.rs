//! Decodes UTF-8 and UTF-16 files, with or without a byte order mark.

use super::super::error::{Problem, ProblemKind};
use super::super::place::Path;
use super::line_and_column;
use crate::checked::ExpectOrDefault;
use std::borrow::Cow;

/// How many bytes are sampled to distinguish UTF-16 from UTF-8.
const SAMPLE: usize = 64;
/// Magic numbers of common binary formats, with their error messages.
const BINARY_FORMATS: [(&[u8], &str); 6] = [
    (b"PK\x03\x04", "this is a Word, Excel or ZIP file"),
    (b"\x1F\x8B", "this is a gzip file"),
    (b"%PDF", "this is a PDF"),
    (b"\x89PNG", "this is an image"),
    (b"\xFF\xD8\xFF", "this is an image"),
    (b"\xD0\xCF\x11\xE0", "this is an old Word or Excel file"),
];

/// Decodes a file and strips its byte order mark.
///
/// # Errors
/// Reports the detected encoding or file type, and the location of the first invalid byte.
pub fn text_of(bytes: &[u8]) -> Result<Cow<'_, str>, Problem> {
    if let Some((_, kind)) =
        BINARY_FORMATS.iter().find(|(beginning, _)| bytes.starts_with(beginning))
    {
        return Err(at("", format!("{kind}; open a scenario, which is a text file (JSON)")));
    }
    match *bytes {
        [0xFF, 0xFE, 0, 0, ..] | [0, 0, ..] | [1..=0xFF, 0, 0, ..] => {
            return Err(at("", "the file is UTF-32, or isn't text; save it as UTF-8".to_owned()));
        }
        [0xFF, 0xFE, ref units @ ..] => return from_utf16(units, u16::from_le_bytes),
        [0xFE, 0xFF, ref units @ ..] => return from_utf16(units, u16::from_be_bytes),
        _ => {}
    }
    // JSON never contains NUL, but in UTF-16 every ASCII character has a NUL byte before or after it.
    let sample = &bytes[..bytes.len().min(SAMPLE)];
    let nuls = |offset| sample.iter().skip(offset).step_by(2).filter(|byte| **byte == 0).count();
    let (before, behind) = (nuls(0), nuls(1));
    if before.max(behind) * 8 < sample.len() || before == behind {
        return from_utf8(bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes)).map(Cow::Borrowed);
    }
    from_utf16(bytes, if behind > before { u16::from_le_bytes } else { u16::from_be_bytes })
}

/// Decodes a UTF-8 file.
///
/// # Errors
/// Reports the detected encoding and the location of the first invalid byte.
pub fn decode(bytes: &[u8]) -> Result<&str, Problem> {
    match text_of(bytes)? {
        Cow::Borrowed(text) => Ok(text),
        Cow::Owned(_) => Err(at("", "the file is UTF-16; save it as UTF-8".to_owned())),
    }
}

fn from_utf8(bytes: &[u8]) -> Result<&str, Problem> {
    std::str::from_utf8(bytes).map_err(|error| {
        let (good, rest) = bytes.split_at(error.valid_up_to());
        let byte = rest.first().copied().expect_or_default();
        // Latin-1 and Windows-1252 differ in the range 0x80 to 0x9F.
        let letter = match byte {
            0x80..=0x9F => String::new(),
            _ => format!(", where it would be \"{}\"", char::from(byte)),
        };
        let sentence = format!(
            "the byte {byte:#04X} is not UTF-8; the file may be in an older encoding, such as Latin-1 \
             or Windows-1252{letter}; save it as UTF-8"
        );
        at(std::str::from_utf8(good).expect_or_default(), sentence)
    })
}

fn from_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Cow<'_, str>, Problem> {
    let (pairs, odd) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    for letter in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        match letter {
            Ok(letter) => text.push(letter),
            Err(half) => {
                let sentence = format!(
                    "the file is UTF-16, and {:#06X} is half a character; save it as UTF-8",
                    half.unpaired_surrogate()
                );
                return Err(at(&text, sentence));
            }
        }
    }
    if !odd.is_empty() {
        let sentence = "the file is UTF-16 and ends in the middle of a character; save it again";
        return Err(at(&text, sentence.to_owned()));
    }
    Ok(Cow::Owned(text))
}

/// Creates an error located at the end of `before`, the file's text up to the mistake.
fn at(before: &str, sentence: String) -> Problem {
    Problem::new(ProblemKind::Error, Path::default(), sentence)
        .at(line_and_column(before, before.len()))
}

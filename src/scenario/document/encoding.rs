//! Turns bytes into text, as the Encoding Standard says. The program uses `encoding_rs`. The page uses the browser's
//! decoder, because that crate's tables would add 100 KB to the page's first part.

use super::super::error::{Problem, ProblemKind};
use super::super::place::Path;
use super::line_and_column;
use std::borrow::Cow;

const UNREADABLE: &str = "this character can't be read; the file may be in another encoding, such as \
    Windows-1252, or may not be text; save it as plain text in UTF-8";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
    Windows1252,
}

impl Encoding {
    /// Returns the encoding that a byte order mark names, if `bytes` begins with one.
    pub(crate) fn of_mark(bytes: &[u8]) -> Option<Self> {
        match bytes {
            [0xEF, 0xBB, 0xBF, ..] => Some(Self::Utf8),
            [0xFF, 0xFE, ..] => Some(Self::Utf16Le),
            [0xFE, 0xFF, ..] => Some(Self::Utf16Be),
            _ => None,
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Utf8 => "utf-8",
            Self::Utf16Le => "utf-16le",
            Self::Utf16Be => "utf-16be",
            Self::Windows1252 => "windows-1252",
        }
    }
}

pub(crate) struct Decoded<'a> {
    /// The text, without its byte order mark.
    pub(crate) text: Cow<'a, str>,
    /// Whether some bytes didn't decode. The text has U+FFFD in their place.
    pub(crate) is_damaged: bool,
}

/// Decodes `bytes` as their byte order mark says, or as `unmarked` if they have none.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn decode(bytes: &[u8], unmarked: Encoding) -> Decoded<'_> {
    let Some(encoding) = encoding_rs::Encoding::for_label(unmarked.label().as_bytes()) else {
        unreachable!("the standard has these labels")
    };
    let (text, _, is_damaged) = encoding.decode(bytes);
    Decoded { text, is_damaged }
}

/// Decodes `bytes` as their byte order mark says, or as `unmarked` if they have none.
#[cfg(target_arch = "wasm32")]
pub(crate) fn decode(bytes: &[u8], unmarked: Encoding) -> Decoded<'_> {
    // A `TextDecoder` drops its own encoding's mark, but doesn't switch to another encoding.
    let label = Encoding::of_mark(bytes).unwrap_or(unmarked).label();
    let read = |is_strict| {
        let options = web_sys::TextDecoderOptions::new();
        options.set_fatal(is_strict);
        web_sys::TextDecoder::new_with_label_and_options(label, &options)?
            .decode_with_u8_array(bytes)
    };
    match read(true) {
        Ok(text) => Decoded { text: text.into(), is_damaged: false },
        // A strict decoder doesn't tell where it failed.
        Err(_) => Decoded { text: read(false).unwrap_or_default().into(), is_damaged: true },
    }
}

/// Decodes a file in UTF-8, or in UTF-16 with a byte order mark.
///
/// # Errors
/// Reports the line and column of the first byte that doesn't decode, or of the first NUL, which no text has.
pub fn text_of(bytes: &[u8]) -> Result<Cow<'_, str>, Problem> {
    let Decoded { text, is_damaged } = decode(bytes, Encoding::Utf8);
    let is_unreadable =
        |letter| letter == '\0' || is_damaged && letter == char::REPLACEMENT_CHARACTER;
    match text.find(is_unreadable) {
        Some(offset) => {
            Err(Problem::new(ProblemKind::Error, Path::default(), UNREADABLE.to_owned())
                .at(line_and_column(&text, offset)))
        }
        None => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use super::text_of;

    #[test]
    fn an_unreadable_byte_is_an_error_at_its_place() {
        for (bytes, place, what) in [
            (&b"a\nCaf\xE9"[..], (2, 4), "Windows-1252"),
            (b"\xEF\xBB\xBFa\xE9b", (1, 2), "Windows-1252 after a mark"),
            (b"\xFF\xFEa\0\n\0\x3D\xD8b\0", (2, 1), "half a pair in UTF-16"),
            (b"\xFE\xFF\0a\0", (1, 2), "UTF-16 that is cut short"),
            (b"a\0b\0", (1, 2), "UTF-16 without a mark"),
            (b"\xFF\xFE\0\0a\0\0\0", (1, 1), "UTF-32"),
        ] {
            let problem = text_of(bytes).expect_err(what);
            assert_eq!((problem.line(), problem.column()), place, "{what}");
        }
    }

    #[test]
    fn a_replacement_character_in_the_file_is_text() {
        assert_eq!(text_of("a\u{fffd}".as_bytes()).as_deref(), Ok("a\u{fffd}"));
    }
}

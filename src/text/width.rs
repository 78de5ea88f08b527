//! Text measurement. The bundled font has no kerning or ligatures, so a string's width is the sum of its
//! glyph widths.

use std::borrow::Cow;

use unicode_segmentation::UnicodeSegmentation;

use self::advances::{ADVANCES, UNITS_PER_EM};

mod advances;

/// A CSS font weight. The font supports 400 to 700.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Weight(pub u16);

impl Weight {
    pub const REGULAR: Self = Self(400);
    pub const BOLD: Self = Self(700);

    /// Maps the weight to a scale from 0 (regular) to 1 (bold).
    fn boldness(self) -> f32 {
        let weight = self.0.clamp(Self::REGULAR.0, Self::BOLD.0);
        f32::from(weight - Self::REGULAR.0) / f32::from(Self::BOLD.0 - Self::REGULAR.0)
    }
}

/// Returns the width of `text` in the same unit as the font size, `size`.
///
/// Characters missing from the bundled font fall back to system fonts, so their widths are generous
/// estimates.
pub fn width(text: &str, size: f32, weight: Weight) -> f32 {
    text.graphemes(true).map(|letter| ems(letter, weight)).sum::<f32>() * size
}

/// Breaks `text` into the longest lines that `fits` accepts. A word that doesn't fit gets a line of its own.
///
/// A line may end at each `separator`, which must end in a space. The break drops that space.
pub(crate) fn wrap<'a>(
    text: &'a str,
    separator: &str,
    fits: &dyn Fn(&str) -> bool,
) -> Vec<&'a str> {
    let spaces = text.match_indices(separator).map(|(at, _)| at + separator.len() - 1);
    let mut ends = spaces.chain([text.len()]);
    let (mut start, mut end) = (0, ends.next().unwrap_or(text.len()));
    let mut lines = Vec::new();
    for next in ends {
        if !fits(&text[start..next]) {
            lines.push(&text[start..end]);
            start = end + 1;
        }
        end = next;
    }
    lines.push(&text[start..end]);
    lines
}

/// Truncates `text` with an ellipsis to fit `room`. Keeps the ellipsis even if it doesn't fit.
pub fn shortened(text: &str, size: f32, weight: Weight, room: f32) -> Cow<'_, str> {
    if width(text, size, weight) <= room {
        return Cow::Borrowed(text);
    }
    let mut left = room / size - ems(ELLIPSIS, weight);
    let fits = |letter: &&str| {
        left -= ems(letter, weight);
        left >= 0.0
    };
    let kept: String = text.graphemes(true).take_while(fits).collect();
    Cow::Owned(kept.trim_end_matches([' ', ',']).to_string() + ELLIPSIS)
}

/// Replaces the middle of `text` with an ellipsis to fit `room`. Keeps the ellipsis and at least one grapheme.
pub fn without_middle(text: &str, size: f32, weight: Weight, room: f32) -> Cow<'_, str> {
    if width(text, size, weight) <= room {
        return Cow::Borrowed(text);
    }
    let letters: Vec<&str> = text.graphemes(true).collect();
    let cut = |kept: usize| {
        let (first, last) = (kept.div_ceil(2), letters.len() - kept / 2);
        letters[..first].concat() + ELLIPSIS + &letters[last..].concat()
    };
    let fits = |short: &String| width(short, size, weight) <= room;
    Cow::Owned((1..letters.len()).rev().map(cut).find(fits).unwrap_or_else(|| cut(1)))
}

const ELLIPSIS: &str = "…";

/// Returns true if the bundled font has all characters of a text.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn is_in_font(text: &str) -> bool {
    text.chars().all(|character| advance(character, Weight::REGULAR).is_some())
}

/// Returns the width of a grapheme in ems.
fn ems(letter: &str, weight: Weight) -> f32 {
    let known: Option<f32> = letter.chars().map(|character| advance(character, weight)).sum();
    known.unwrap_or_else(|| match letter.chars().next().map_or(0, u32::from) {
        // Latin, Greek, Cyrillic, Middle Eastern and Indic scripts.
        ..0x1100 | 0x1e00..0x2000 => 0.8,
        // Emoji.
        0x1f000..0x20000 => 1.3,
        // Chinese, Japanese, Korean, and symbols.
        _ => 1.0,
    })
}

/// Returns a character's width in ems, or `None` if the font lacks it.
fn advance(character: char, weight: Weight) -> Option<f32> {
    let code = u16::try_from(u32::from(character)).ok()?;
    let row = ADVANCES.binary_search_by_key(&code, |&(known, ..)| known).ok()?;
    let (_, regular, bold) = ADVANCES[row];
    let (regular, bold) = (f32::from(regular), f32::from(bold));
    Some((regular + (bold - regular) * weight.boldness()) / f32::from(UNITS_PER_EM))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use std::path::{Path, PathBuf};

    const SIZE: f32 = 10.0;

    fn regular(text: &str) -> f32 {
        width(text, SIZE, Weight::REGULAR)
    }

    #[test]
    fn a_text_is_as_wide_as_its_characters_and_grows_with_its_size() {
        let sum: f32 = ["A", "V", "A", " ", "1"].into_iter().map(regular).sum();
        assert!((regular("AVA 1") - sum).abs() < 0.001);
        assert!((width("AVA 1", 3.0 * SIZE, Weight::REGULAR) - 3.0 * sum).abs() < 0.001);
        assert_eq!(regular(""), 0.0);
        assert!(regular("iii") < regular("mmm") / 2.0);
    }

    /// Checks computed widths against `widths.json`. `tests/e2e/font.spec.mjs` checks the same file in a browser.
    #[test]
    fn widths_match_browser_measurements() {
        #[derive(serde::Deserialize)]
        struct Measured {
            text: String,
            size: f32,
            weight: u16,
            width: f32,
        }
        let rows = include_str!("../../tests/e2e/widths.json");
        let rows: Vec<Measured> = serde_json::from_str(rows).expect("rows");
        for row in rows {
            let computed = width(&row.text, row.size, Weight(row.weight));
            assert!((computed - row.width).abs() < 0.01, "{}: {computed}", row.text);
        }
    }

    #[test]
    fn widths_are_interpolated_between_weights() {
        let [thin, middle, thick] =
            [400, 550, 700].map(|weight| width("milk", SIZE, Weight(weight)));
        assert!(thin < thick);
        assert!((middle - (thin + thick) / 2.0).abs() < 0.001);
        assert_eq!(width("milk", SIZE, Weight(900)), thick);
    }

    #[test]
    fn digits_are_equally_wide() {
        for weight in [Weight::REGULAR, Weight::BOLD] {
            assert!(('1'..='9').all(|digit| advance(digit, weight) == advance('0', weight)));
        }
    }

    #[test]
    fn letters_of_other_fonts_count_once_with_their_marks() {
        assert_eq!(regular("牛乳"), 2.0 * SIZE);
        assert!(regular("молоко") > regular("moloko"));
        // Each is a single grapheme: an accented e, a family emoji and a flag.
        assert_eq!(regular("e\u{301}"), 0.8 * SIZE);
        assert_eq!(regular("👨‍👩‍👧"), 1.3 * SIZE);
        assert_eq!(regular("🇦🇹"), 1.3 * SIZE);
    }

    #[test]
    fn a_shortened_text_fits_and_has_no_letter_to_spare() {
        let text = "bread, milk and a 牛乳 for the 👨‍👩‍👧 and Zoe\u{308}";
        assert!(
            matches!(shortened(text, SIZE, Weight::BOLD, 1_000.0), Cow::Borrowed(same) if same == text)
        );
        let letters: Vec<&str> = text.graphemes(true).collect();
        for room in 10..300_u16 {
            let room = f32::from(room);
            let short = shortened(text, SIZE, Weight::BOLD, room);
            if short == text {
                assert!(width(text, SIZE, Weight::BOLD) <= room);
                continue;
            }
            assert!(width(&short, SIZE, Weight::BOLD) <= room, "{short} in {room}");
            let kept = short.strip_suffix(ELLIPSIS).expect("an ellipsis");
            let count = kept.graphemes(true).count();
            assert_eq!(kept, letters[..count].concat(), "cut at a grapheme boundary");
            let longer = letters[..(count + 3).min(letters.len())].concat() + ELLIPSIS;
            assert!(width(&longer, SIZE, Weight::BOLD) > room, "{short} in {room}");
        }
        assert_eq!(shortened(text, SIZE, Weight::BOLD, 0.0), ELLIPSIS);
    }

    #[test]
    fn a_text_without_its_middle_keeps_both_ends() {
        let short = |room| without_middle("replica-in-vienna-17", SIZE, Weight::BOLD, room);
        assert_eq!(short(200.0), "replica-in-vienna-17");
        assert!(short(80.0).starts_with("repl") && short(80.0).ends_with("a-17"));
        assert!(short(80.0).contains(ELLIPSIS));
        assert!(width(&short(80.0), SIZE, Weight::BOLD) <= 80.0);
        assert_eq!(short(0.0), "r…");
        assert_eq!(without_middle("👨‍👩‍👧", SIZE, Weight::BOLD, 1.0), "👨‍👩‍👧…");
    }

    /// Scans the files under `path` for characters that the font lacks. Skips test modules.
    fn collect_unknown(path: &Path, unknown: &mut Vec<(PathBuf, char)>) {
        if path.ends_with("tests.rs") || path.ends_with("tests") {
            return;
        }
        if path.is_dir() {
            for entry in fs::read_dir(path).expect("a readable folder") {
                collect_unknown(&entry.expect("a readable entry").path(), unknown);
            }
            return;
        }
        let text = fs::read_to_string(path).expect("a UTF-8 file");
        let said = text.split("#[cfg(test)]").next().unwrap_or_default();
        let is_unknown = |c: &char| !c.is_control() && advance(*c, Weight::REGULAR).is_none();
        unknown.extend(said.chars().filter(is_unknown).map(|c| (path.to_path_buf(), c)));
    }

    #[test]
    fn the_font_has_every_character_in_use() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut unknown = Vec::new();
        for place in ["src", "lessons", "runs", "index.html", "www/boot.js", "www/lessons.json"] {
            collect_unknown(&root.join(place), &mut unknown);
        }
        assert_eq!(unknown, [], "add them to CHARACTERS in www/fonts/make.py");
    }

    #[test]
    fn wrapping_fills_lines_and_splits_no_word() {
        let lines = |text, separator| wrap(text, separator, &|line| line.len() <= 7);
        assert_eq!(lines("one two three", " "), ["one two", "three"]);
        assert_eq!(lines("a coordinator is up", " "), ["a", "coordinator", "is up"]);
        assert_eq!(lines("a b, c d, e", ", "), ["a b,", "c d, e"]);
        assert_eq!(lines("", " "), [""]);
    }
}

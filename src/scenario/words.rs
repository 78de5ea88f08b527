//! Matches keywords, field names and numbers leniently, allowing different case, spacing, hyphens and quoted
//! numbers. Ambiguous input doesn't match.

use crate::checked::truncate;
use crate::sim::names::{composed, is_direction_control, without_overrides};
use serde::{Deserialize, Deserializer};
use std::borrow::Cow;

/// Converts a full-width character, as produced by Chinese and Japanese input methods, to ASCII.
pub(super) fn narrow(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        '\u{3000}' => ' ',
        _ => letter,
    }
}

/// Returns true for a zero-width character.
pub(super) fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2064}' | '\u{feff}')
        || is_direction_control(letter)
}

/// Returns true for whitespace and zero-width characters.
pub(super) fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || is_invisible(letter)
}

/// Returns a name or a value as it would be after saving it in a file and reading it again.
pub(crate) fn as_read(text: &str) -> String {
    composed(&without_overrides(text)).into_owned()
}

/// Removes invisible characters and converts full-width ones to ASCII.
pub(crate) fn seen(text: &str) -> String {
    text.chars().filter(|letter| !is_invisible(*letter)).map(narrow).collect()
}

/// Returns true if two words are equal, ignoring case, spaces, hyphens and punctuation.
pub(super) fn is_same_word(one: &str, other: &str) -> bool {
    let letters = |word: &str| -> String {
        let letters = word.chars().map(narrow).filter(|letter| letter.is_alphanumeric());
        letters.flat_map(char::to_lowercase).collect()
    };
    letters(one) == letters(other)
}

/// Returns the entry in `known` that matches `word`.
pub(super) fn known_word<'k>(word: &str, known: &[&'k str]) -> Option<&'k str> {
    let exact = known.iter().find(|known| **known == word);
    exact.or_else(|| known.iter().find(|known| is_same_word(known, word))).copied()
}

/// Normalizes a field name to snake case: `quorumMode` and `Quorum mode` become `quorum_mode`.
pub(super) fn field_name(name: &str) -> Cow<'_, str> {
    let is_usual = |letter: char| letter.is_ascii_lowercase() || letter == '_' || letter == '$';
    if name.chars().all(is_usual) {
        return Cow::Borrowed(name);
    }
    let name = name.trim_matches(is_blank);
    let (mut field, mut was_small) = (String::with_capacity(name.len()), false);
    for letter in name.chars().map(narrow) {
        if letter.is_uppercase() && was_small {
            field.push('_');
        }
        was_small = letter.is_lowercase();
        match letter {
            ' ' | '-' => field.push('_'),
            _ => field.extend(letter.to_lowercase()),
        }
    }
    Cow::Owned(field)
}

/// A normalized field name, for types with custom deserializers.
pub(super) struct FieldName(pub String);

impl<'de> Deserialize<'de> for FieldName {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct NameVisitor;
        impl serde::de::Visitor<'_> for NameVisitor {
            type Value = FieldName;

            fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str("a field name")
            }

            fn visit_str<E>(self, name: &str) -> Result<FieldName, E> {
                Ok(FieldName(name.to_owned()))
            }
        }
        deserializer.deserialize_identifier(NameVisitor)
    }
}

/// Deserializes one of the `known` keywords. An unknown word is preserved for the error message.
pub(super) fn given_word<'de, D: Deserializer<'de>>(
    deserializer: D,
    known: &[&str],
) -> Result<Option<String>, D::Error> {
    let is_strict = !deserializer.is_human_readable();
    let given = String::deserialize(deserializer)?;
    let word = known_word(&given, known).filter(|_| !is_strict);
    Ok(Some(word.map_or(given, str::to_owned)))
}

/// Returns true if `text` is a single name rather than a list of names.
pub(super) fn is_one_name(text: &str) -> bool {
    !text.is_empty() && !text.contains([',', ';', '[', ' ', '\n'])
}

/// Parses a boolean from a word such as `"true"`, `"yes"` or `"off"`.
pub(super) fn truth(word: &str) -> Option<bool> {
    match known_word(word, &["true", "yes", "on", "false", "no", "off"])? {
        "true" | "yes" | "on" => Some(true),
        _ => Some(false),
    }
}

/// Parses an English number below a hundred, such as `six` or `Twenty-one`.
pub(crate) fn spelled_number(text: &str) -> Option<u16> {
    const ONES: &str = "zero one two three four five six seven eight nine ten eleven twelve thirteen \
        fourteen fifteen sixteen seventeen eighteen nineteen";
    const TENS: &str = "twenty thirty forty fifty sixty seventy eighty ninety";
    let text = text.trim().to_ascii_lowercase();
    let small = |word: &str| ONES.split(' ').zip(0..).find(|it| it.0 == word).map(|it| it.1);
    small(&text).or_else(|| {
        let (word, tens) = TENS.split(' ').zip(2_u16..).find(|it| text.starts_with(it.0))?;
        let ones: u16 = match text[word.len()..].trim_start_matches(['-', ' ']) {
            "" => 0,
            rest => small(rest).filter(|it| (1..10).contains(it))?,
        };
        Some(10 * tens + ones)
    })
}

/// A normalized number: `6`, `"6"`, `6.0` and `6e0` are all `Whole(6)`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Number {
    Whole(i128),
    Fraction(f64),
}

/// Parses a number. Rejects locale-dependent forms such as `1.000` (1 or 1000) and `1,5`.
pub(super) fn number(text: &str) -> Option<Number> {
    let text: String = text.trim().chars().map(narrow).collect();
    let text = text.replace('\u{2212}', "-");
    let digits = text.strip_prefix(['-', '+']).unwrap_or(&text);
    let (whole, rest) = digits
        .split_at(digits.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(digits.len()));
    if whole.is_empty() || whole.len() > 1 && whole.starts_with('0') || is_grouped(digits) {
        return None;
    }
    if rest.strip_prefix('.').unwrap_or(rest).bytes().all(|byte| byte == b'0') {
        let text = text.strip_prefix('+').unwrap_or(&text);
        return text[..text.len() - rest.len()].parse().ok().map(Number::Whole);
    }
    let number = decimal(&text).filter(|number| number.is_finite())?;
    // Above 2^53 (9e15), a float can't represent every integer.
    let is_whole = number.fract() == 0.0 && number.abs() < 9e15;
    Some(if is_whole { Number::Whole(truncate(number)) } else { Number::Fraction(number) })
}

#[cfg(not(target_arch = "wasm32"))]
fn decimal(text: &str) -> Option<f64> {
    text.parse().ok()
}

/// Parses a decimal number with the browser's parser, which rounds as Rust's does. Rust's needs tables that would add
/// 10 KB to the part of the page that loads first.
#[cfg(target_arch = "wasm32")]
fn decimal(text: &str) -> Option<f64> {
    // JavaScript also reads other bases, such as 0x10.
    let is_decimal = text.bytes().all(|byte| byte.is_ascii_digit() || b".eE+-".contains(&byte));
    is_decimal.then(|| wasm_bindgen::JsValue::from_str(text).unchecked_into_f64())
}

/// Returns true if the period in `number` could be a thousands separator, as in `1.000` or `12.500`.
pub(super) fn is_grouped(number: &str) -> bool {
    let digits = number.trim().trim_start_matches(['-', '+']);
    let Some((whole, rest)) = digits.split_once('.') else { return false };
    let fraction = rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len());
    fraction == 3
        && (1..=3).contains(&whole.len())
        && !whole.starts_with('0')
        && whole.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_and_words_are_known_in_every_spelling() {
        for name in ["quorum_mode", "quorumMode", "Quorum mode", "QUORUM_MODE", " quorum-mode "] {
            assert_eq!(field_name(name), "quorum_mode", "{name}");
        }
        assert_eq!((field_name("N"), field_name("$schema")), ("n".into(), "$schema".into()));
        let known = ["vector-clock", "last-write-wins"];
        for word in ["Last-Write-Wins", " last write wins ", "last_write_wins.", "ｌast-write-wins"]
        {
            assert_eq!(known_word(word, &known), Some("last-write-wins"), "{word}");
        }
        assert_eq!(known_word("last-write", &known), None);
    }

    #[test]
    fn parses_only_unambiguous_numbers() {
        for text in ["6", "6.0", " 6 ", "+6", "6e0", "0.6e1", "６"] {
            assert_eq!(number(text), Some(Number::Whole(6)), "{text}");
        }
        assert_eq!(number("18446744073709551615"), Some(Number::Whole(u64::MAX.into())));
        assert_eq!(number("-0.125"), Some(Number::Fraction(-0.125)));
        for text in ["", "1.000", "12.500", "1,5", "1 000", "007", "six", "1e999", "-", "6."] {
            assert!(!matches!(number(text), Some(Number::Fraction(_))), "{text}");
        }
        for text in ["", "1.000", "12.500", "1,5", "1 000", "007", "six", "1e999", "-"] {
            assert_eq!(number(text), None, "{text}");
        }
    }
}

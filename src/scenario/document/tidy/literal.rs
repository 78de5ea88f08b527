//! Converts nonstandard quotes, bare words and loose numbers to JSON.

use super::super::super::duration::read_us;
use super::super::super::words::{is_invisible, narrow, seen};
use crate::scenario::json;
use serde::de::IgnoredAny;

/// Opening quotes, each with the quotes that can close it.
const QUOTES: [(&str, &str); 4] = [
    ("\"", "\""),
    ("\u{201c}\u{201d}\u{201e}\u{201f}\u{ff02}", "\u{201c}\u{201d}\u{201f}\u{ff02}\""),
    ("'\u{2018}\u{2019}\u{201a}\u{201b}\u{ff07}", "'\u{2018}\u{2019}\u{201b}\u{ff07}"),
    ("`", "`"),
];

/// Characters allowed in an unquoted word, besides letters and digits.
const IN_WORDS: &str = "_-./%$@#*+~\u{b5}\u{2212}";

/// Reads the quoted string at the start of `text`, and returns its length and JSON. Returns `None` if `first` is no
/// quote, and `Some(None)` if the string's end is ambiguous. `is_end` checks whether the remaining text can follow a
/// value.
pub(super) fn quoted(
    text: &str,
    first: char,
    is_end: impl Fn(&str) -> bool,
) -> Option<Option<(usize, String)>> {
    let (_, closing) = QUOTES.iter().find(|(opening, _)| opening.contains(first))?;
    Some(unquoted(text, first, closing, is_end))
}

fn unquoted(
    text: &str,
    first: char,
    closing: &str,
    is_end: impl Fn(&str) -> bool,
) -> Option<(usize, String)> {
    let mut json = String::from('"');
    let mut letters = text.char_indices().skip(1);
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => match letters.next()?.1 {
                '\'' => json.push('\''),
                escaped => json.extend(['\\', escaped]),
            },
            '\t' => json.push_str("\\t"),
            _ if letter < ' ' => return None,
            // A curly apostrophe between straight quotes.
            '\u{2019}' if first == '\'' && !is_end(&text[at + letter.len_utf8()..]) => {
                json.push(letter)
            }
            _ if closing.contains(letter) => {
                let end = at + letter.len_utf8();
                json.push('"');
                // Other quote characters can appear inside a string, such as the apostrophe in 'It's'.
                return (first == '"' || is_end(&text[end..])).then_some((end, json));
            }
            '"' => json.push_str("\\\""),
            _ => json.push(letter),
        }
    }
    None
}

/// Returns the length of the unquoted word at the start of `text`.
pub(super) fn word_length(text: &str) -> usize {
    let is_part = |letter: char| {
        let letter = narrow(letter);
        let is_accent = matches!(letter, '\u{300}'..='\u{36f}');
        letter.is_alphanumeric() || is_accent || IN_WORDS.contains(letter) || is_invisible(letter)
    };
    let length = text.find(|letter| !is_part(letter)).unwrap_or(text.len());
    let comment = ["//", "/*"].iter().filter_map(|comment| text[..length].find(comment)).min();
    comment.unwrap_or(length)
}

/// Parses a duration with a space before its unit, such as `10 ms`. Returns the token length and its JSON.
pub(super) fn with_unit(text: &str, length: usize) -> Option<(usize, String)> {
    let behind = &text[length..];
    let unit = behind.trim_start_matches([' ', '\u{a0}', '\u{202f}']);
    let end = length + behind.len() - unit.len() + word_length(unit);
    let is_number = text.starts_with(|first: char| first.is_ascii_digit() || "+-".contains(first));
    let is_apart = unit.len() < behind.len() && unit.starts_with(char::is_alphabetic);
    (is_number && is_apart && read_us(&text[..end]).is_some())
        .then(|| (end, in_quotes(&text[..end])))
}

/// Converts an unquoted word to JSON.
pub(super) fn bare(word: &str, is_name: bool) -> Option<String> {
    let word = seen(word);
    if !word.contains(char::is_alphanumeric) && word != "*" {
        return None;
    }
    if is_name {
        return Some(in_quotes(&word));
    }
    if is_json(&word) {
        return Some(word);
    }
    match word.as_str() {
        "True" | "TRUE" | "False" | "FALSE" | "Null" | "NULL" => return Some(word.to_lowercase()),
        "None" | "nil" | "undefined" => return Some("null".to_owned()),
        _ => {}
    }
    let is_like_a_number =
        word.trim_start_matches(['+', '-', '.']).starts_with(|first: char| first.is_ascii_digit());
    if !is_like_a_number {
        return (!word.contains("..")).then(|| in_quotes(&word));
    }
    number(&word).or_else(|| {
        // A duration, a probability, or a name such as `3rd`. A digit-only word such as `007` is still an
        // error.
        let is_word = word.contains(|letter: char| letter.is_alphabetic() || "/%".contains(letter));
        (is_word && !word.contains("..") && !word.starts_with("0x")).then(|| in_quotes(&word))
    })
}

/// Converts a number such as `+5`, `.5`, `0x10` or `1_000` to JSON.
fn number(word: &str) -> Option<String> {
    let (sign, digits) = match word.strip_prefix('-') {
        Some(digits) => ("-", digits),
        None => ("", word.strip_prefix('+').unwrap_or(word)),
    };
    if let Some(digits) = digits.strip_prefix("0x").or_else(|| digits.strip_prefix("0X")) {
        return u64::from_str_radix(digits, 16).ok().map(|number| format!("{sign}{number}"));
    }
    let zero = if digits.starts_with('.') { "0" } else { "" };
    let digits = digits.strip_suffix('.').unwrap_or(digits);
    // Many programming languages use `_` as a thousands separator.
    let groups: Vec<&str> = digits.split('_').collect();
    let are_thousands = groups.iter().skip(1).all(|group| group.len() == 3);
    let written = format!("{sign}{zero}{}", groups.concat());
    (are_thousands && is_json(&written)).then_some(written)
}

fn is_json(word: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(word).is_ok()
}

fn in_quotes(word: &str) -> String {
    json::or_panic(json::compact(&word))
}

//! Explains JSON syntax errors and suggests fixes.

use super::super::words::is_invisible;
use crate::checked::ExpectOrDefault;
use serde_json::error::Category;

/// Prefixes that identify other formats, with their error messages.
const OTHER_KINDS: [(&str, &str); 5] = [
    ("---", "this is YAML"),
    ("<", "this is HTML or XML"),
    ("{\\rtf", "this is rich text (RTF)"),
    ("http", "this is a link, which opens in a browser"),
    ("\"", "the outer braces are missing"),
];

/// Detects text in another format and returns its offset and an error message. In `json`, leading comments
/// have been replaced with spaces.
pub(super) fn other_format(text: &str, json: &str) -> Option<(usize, String)> {
    let offset = json.len() - json.trim_start().len();
    let text = text.get(offset..).unwrap_or_default().trim();
    if text.is_empty() {
        let sentence = "the file is empty; a scenario is one object, such as {\"version\": 1}";
        return Some((0, sentence.to_owned()));
    }
    let other = OTHER_KINDS.iter().find(|(beginning, _)| text.starts_with(beginning));
    let kind = match other {
        Some((_, kind)) => kind,
        None if text.starts_with(['{', '[', '/']) => return None,
        None if text.contains("```") => "this Markdown has several code blocks, or an unclosed one",
        None if is_yaml(text) => "this is YAML",
        None => "this is plain text",
    };
    Some((offset, format!("{kind}; a scenario is JSON: one object, such as {{\"version\": 1}}")))
}

/// Returns true if the text starts with an unquoted name and a colon.
fn is_yaml(text: &str) -> bool {
    let line = text.lines().next().unwrap_or_default();
    let name = line.split_once(':').map(|(name, _)| name).unwrap_or_default();
    !name.is_empty() && name.chars().all(|letter| letter.is_alphanumeric() || letter == '_')
}

/// Returns the byte offset of a serde_json error and a friendlier message.
pub(super) fn explain(text: &str, error: &serde_json::Error) -> (usize, String) {
    let message = error.to_string();
    let message = message.split(" at line ").next().expect_or_default();
    let offset = error_offset(text, error, message);
    let rest = text.get(offset..).unwrap_or_default();
    let sentence = match error.classify() {
        Category::Eof => unfinished(text, message),
        _ => common_mistake(text.get(..offset).unwrap_or_default(), rest)
            .unwrap_or_else(|| rephrase(message, rest)),
    };
    (offset, sentence)
}

/// Returns the byte offset of the error. serde_json's column counts consumed bytes, so it includes the bad
/// byte unless the parser only peeked at that byte.
fn error_offset(text: &str, error: &serde_json::Error, message: &str) -> usize {
    if error.classify() == Category::Eof {
        return text.trim_end().len();
    }
    let line = error.line().saturating_sub(1);
    let start: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
    let mut offset = (start + error.column().saturating_sub(1)).min(text.len());
    while !text.is_char_boundary(offset) {
        offset -= 1;
    }
    // Point at the start of a bad number or literal, such as `nul`.
    if message == "invalid number"
        || message == "number out of range"
        || message == "expected ident"
    {
        let word = |letter: char| letter.is_alphanumeric() || "+-.".contains(letter);
        offset = text[..offset].trim_end_matches(word).len();
    }
    offset
}

/// Explains an unexpected end of file.
fn unfinished(text: &str, message: &str) -> String {
    let inside = match message.rsplit(' ').next() {
        Some("list") => "a list; close it with \"]\"",
        Some("object") => "an object; close it with \"}\"",
        Some("string") => "a string; close it with a double quote",
        _ if text.trim_end().ends_with('{') => "an object; close it with \"}\"",
        _ => "the JSON; a value is missing",
    };
    format!("the file ends in the middle of {inside}")
}

/// Recognizes common mistakes in handwritten JSON.
fn common_mistake(before: &str, rest: &str) -> Option<String> {
    let expected_name = before.trim_end().ends_with(['{', ',']) && !rest.starts_with('"');
    let word: String =
        rest.chars().take_while(|letter| letter.is_alphanumeric() || *letter == '_').collect();
    if rest.starts_with("```") {
        return Some("this line is Markdown, not JSON; remove it".to_owned());
    }
    if rest.starts_with("..") || rest.starts_with('\u{2026}') {
        return Some(
            "JSON doesn't allow an ellipsis; fill in the missing part or remove the dots"
                .to_owned(),
        );
    }
    let sentence = match rest.chars().next()? {
        'x' | 'X' if before.ends_with('0') => {
            let digits = rest[1..].split(|letter: char| !letter.is_ascii_hexdigit()).next()?;
            let number = u64::from_str_radix(digits, 16).ok()?;
            format!("numbers must be decimal; write {number}")
        }
        unseen if is_invisible(unseen) => {
            "there's an invisible character here; delete it".to_owned()
        }
        blank if blank.is_whitespace() && !blank.is_ascii() => {
            "this is a special space, such as a no-break space; use a regular space".to_owned()
        }
        '/' if rest.starts_with("/*") => "this comment is never closed; end it with */".to_owned(),
        '\'' | '`' | '\u{2018}'..='\u{201f}' => {
            "can't tell where this string ends; put it in straight double quotes: \"".to_owned()
        }
        '0'..='9' if before.ends_with(',') && is_after_number(before) => {
            "numbers can't contain commas; use a decimal point and no thousands separators"
                .to_owned()
        }
        closing @ ('}' | ']') if before.trim_end().ends_with(',') => {
            format!("trailing comma before \"{closing}\"; remove it")
        }
        _ => match word.as_str() {
            "" => return None,
            "True" | "TRUE" | "False" | "FALSE" | "Null" | "NULL" => {
                format!("write {} in lowercase", word.to_lowercase())
            }
            "None" | "nil" | "undefined" => format!("write null instead of {word}"),
            _ if word.starts_with(|first: char| first.is_ascii_digit()) => return None,
            _ if expected_name || before.trim_end().ends_with([':', '[', ',', '{']) => {
                format!("strings and field names need double quotes; write \"{word}\"")
            }
            _ => return None,
        },
    };
    Some(sentence)
}

fn is_after_number(before: &str) -> bool {
    before.trim_end_matches(',').ends_with(|last: char| last.is_ascii_digit())
}

fn begins_a_value(rest: &str) -> bool {
    rest.starts_with(|first: char| first.is_ascii_alphanumeric() || "\"{[-".contains(first))
}

/// Rephrases a serde_json error message.
fn rephrase(message: &str, rest: &str) -> String {
    let found = match rest.chars().next() {
        Some(letter) if letter.is_control() => "the end of the line".to_owned(),
        Some(letter) => format!("\"{letter}\""),
        None => "the end of the file".to_owned(),
    };
    let expected = match message {
        "expected `,` or `]`" | "expected `,` or `}`"
            if rest.starts_with(|first: char| first.is_alphabetic()) =>
        {
            return "a comma is missing before this, or a string with spaces needs double quotes"
                .to_owned();
        }
        "expected `,` or `]`" | "expected `,` or `}`" if begins_a_value(rest) => {
            return "a comma is missing before this".to_owned();
        }
        "expected `:`" => "a colon after the field name",
        "expected `,` or `]`" => "\",\" or \"]\" after a list item",
        "expected `,` or `}`" => "\",\" or \"}\" after a field",
        "expected value" | "expected ident" => "a value",
        "key must be a string" => "a field name",
        "trailing characters" => "the end of the file",
        "trailing comma" => {
            return "trailing comma; remove it".to_owned();
        }
        "invalid escape" => {
            return "invalid escape; write a backslash as \"\\\\\"".to_owned();
        }
        "invalid number" => {
            return "invalid number; remove any plus sign or leading zero, and put digits on both \
                sides of the decimal point"
                .to_owned();
        }
        "number out of range" => return "the number is too large; write a smaller one".to_owned(),
        "recursion limit exceeded" => return "lists and objects are nested too deeply".to_owned(),
        _ if message.starts_with("control character") && rest.starts_with('\t') => {
            return "strings can't contain tabs; write \"\\t\"".to_owned();
        }
        _ if message.starts_with("control character") => {
            return "strings can't span lines; add the closing quote, or write the line break as \
                \"\\n\""
                .to_owned();
        }
        _ if message.contains("hex escape") || message.contains("unicode") => {
            return "invalid Unicode escape; \"\\u\" needs four hex digits, and surrogates must \
                come in pairs"
                .to_owned();
        }
        other => return other.to_owned(),
    };
    format!("expected {expected}, found {found}")
}

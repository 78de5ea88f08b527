//! The words of `Say:` and `Ask:` lines, which students see. Words that seem to go on with a private part are a mistake,
//! unless they're in quotes.

use crate::scenario::LineLabel;
use crate::text::notation as words;

/// Returns the words that `typed` stands for after `label`.
pub(super) fn read(label: LineLabel, typed: &str) -> Result<String, String> {
    match mistake(label, typed) {
        Some(sentence) => unquoted(typed).ok_or(sentence),
        None => Ok(typed.to_owned()),
    }
}

/// Returns what to type after `label`, so that [`read`] gives `text`.
pub(super) fn typed(label: LineLabel, text: &str) -> String {
    match mistake(label, text) {
        Some(_) => format!("\"{}\"", text.replace('"', "\"\"")),
        None => text.to_owned(),
    }
}

/// Returns the text inside one pair of quotes. There, two straight quotes stand for one.
fn unquoted(typed: &str) -> Option<String> {
    if let Some(rest) = typed.strip_prefix('“') {
        return rest.strip_suffix('”').filter(|it| !it.contains('”')).map(str::to_owned);
    }
    let inside = typed.strip_prefix('"')?.strip_suffix('"')?;
    (!inside.replace("\"\"", "").contains('"')).then(|| inside.replace("\"\"", "\""))
}

fn mistake(label: LineLabel, text: &str) -> Option<String> {
    if !matches!(label, LineLabel::Say | LineLabel::Ask) {
        return None;
    }
    let mut is_question = label == LineLabel::Ask;
    for (at, letter) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        if begins_comment(before, rest) {
            return Some(words::comment_in_words(label.into()));
        }
        if !matches!(letter, ':' | '\u{ff1a}') {
            continue;
        }
        let before = before.trim_end();
        let (before, name) = before.split_at(before.trim_end_matches(char::is_alphanumeric).len());
        // "Take note: C is down" is a sentence, and so is "Say: Note: C is down".
        let is_prose = before.is_empty()
            || name.starts_with(char::is_lowercase)
                && before.trim_end().ends_with(char::is_alphanumeric);
        let is = |label: &str| name.eq_ignore_ascii_case(label);
        if is("answer") && is_question || is("note") && !is_prose {
            return Some(words::label_in_words(name, label.into()));
        }
        is_question |= is("ask");
    }
    None
}

/// Returns true if `rest` would be a comment after a step. "put #2" has none.
fn begins_comment(before: &str, rest: &str) -> bool {
    let follows_question = || before.trim_end().ends_with('?');
    let is_sign = match rest.strip_prefix('#') {
        Some(next) => !next.starts_with(char::is_numeric) || follows_question(),
        None => rest.starts_with("//"),
    };
    is_sign && before.ends_with(|it: char| it.is_whitespace() || matches!(it, '?' | '.' | '!'))
}

//! Turns typed or pasted text into JSON: drops comments, extra commas and invisible characters, and adds
//! missing commas and quotes. Stops at the first ambiguity and copies the rest unchanged, so that `syntax`
//! can explain the error.

mod literal;

use super::super::words::{is_blank, narrow};
use literal::{bare, with_unit};

/// Repaired JSON with a map back to the original text.
pub(super) struct Tidied {
    pub json: String,
    /// Pairs of an offset in the JSON and the matching offset in the source text. A pair is added wherever the difference
    /// between the two offsets changes.
    pub moved: Vec<(usize, usize)>,
}

/// The token expected next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    Name,
    Colon,
    Value,
    /// A comma, or the end of the list or object.
    Comma,
}

/// The result of reading a piece of text: `None` if the text is ambiguous or invalid.
type Understood = Option<()>;

struct Tidier<'t> {
    text: &'t str,
    /// The read offset in `text`.
    at: usize,
    tidied: Tidied,
    /// The stack of open objects (true) and lists (false).
    open: Vec<bool>,
    next: Next,
    /// The offset in the JSON of a comma that nothing has followed yet, if any.
    comma: Option<usize>,
}

/// Repairs loosely written JSON, such as JSON with comments. From the first ambiguous or invalid spot on, `text` is copied
/// unchanged.
pub(super) fn tidied(text: &str) -> Tidied {
    let mut tidier = Tidier {
        text,
        at: 0,
        tidied: Tidied { json: String::with_capacity(text.len()), moved: Vec::new() },
        open: Vec::new(),
        next: Next::Value,
        comma: None,
    };
    if let Some((begins, ends)) = fenced(text) {
        tidier.blank_to(begins);
        tidier.text = &text[..ends];
    }
    while tidier.pass_trivia().is_some() && tidier.at < tidier.text.len() {
        if tidier.token().is_none() {
            break;
        }
    }
    // An object copied out of a larger file often ends with a comma.
    if tidier.at == tidier.text.len() && tidier.open.is_empty() {
        tidier.drop_comma();
    }
    let rest = &tidier.text[tidier.at..];
    tidier.write(rest);
    tidier.tidied
}

/// Returns the start and end of the only Markdown code block in `text`, unless `text` starts with JSON.
fn fenced(text: &str) -> Option<(usize, usize)> {
    let fence = "```";
    let begins = text.find(fence)?;
    if text[..begins].contains(['{', '[']) {
        return None;
    }
    let begins = begins + text[begins..].find('\n')? + 1;
    let ends = text[begins..].find(fence).map_or(text.len(), |length| begins + length);
    (text[ends..].matches(fence).count() < 2).then_some((begins, ends))
}

impl<'t> Tidier<'t> {
    fn rest(&self) -> &'t str {
        &self.text[self.at..]
    }

    /// Records that the current offset in the JSON corresponds to the current offset in the source text.
    fn mark(&mut self) {
        let Tidied { json, moved } = &mut self.tidied;
        let (from, to) = moved.last().copied().unwrap_or_default();
        if from + self.at != json.len() + to {
            moved.push((json.len(), self.at));
        }
    }

    fn write(&mut self, json: &str) {
        self.mark();
        self.tidied.json.push_str(json);
    }

    /// Consumes the input up to `end` and emits `json` instead.
    fn replace(&mut self, end: usize, json: &str) {
        self.write(json);
        self.at = end;
    }

    /// Replaces the text up to `end` with spaces, preserving line breaks.
    fn blank_to(&mut self, end: usize) {
        self.mark();
        let blanks = self.text[self.at..end].bytes();
        let blanks =
            blanks.map(|byte| if matches!(byte, b'\n' | b'\r') { byte.into() } else { ' ' });
        self.tidied.json.extend(blanks);
        self.at = end;
    }

    /// Skips whitespace, invisible characters and comments. Returns `None` for an unclosed comment.
    fn pass_trivia(&mut self) -> Understood {
        loop {
            let end = self.at + trivia(self.rest(), self.open.is_empty())?;
            if end == self.at {
                return Some(());
            }
            self.blank_to(end);
        }
    }

    fn drop_comma(&mut self) {
        if let Some(comma) = self.comma.take() {
            self.tidied.json.replace_range(comma..=comma, " ");
        }
    }

    fn token(&mut self) -> Understood {
        let letter = self.rest().chars().next()?;
        let end = self.at + letter.len_utf8();
        let is_over = self.open.is_empty() && self.next == Next::Comma;
        match narrow(letter) {
            // A comma or semicolon after the top-level value is a copy-paste leftover.
            ',' | ';' if is_over && self.comma.is_none() => {
                self.comma = Some(self.tidied.json.len());
                self.replace(end, ",");
            }
            _ if is_over => return None,
            bracket @ ('{' | '[') => {
                if self.next == Next::Comma {
                    let is_list = self.open.last() == Some(&false);
                    let is_behind_another = self.tidied.json.trim_end().ends_with(['}', ']']);
                    (is_list && is_behind_another).then_some(())?;
                    self.add_comma();
                } else if self.next != Next::Value {
                    return None;
                }
                self.comma = None;
                self.open.push(bracket == '{');
                self.next = if bracket == '{' { Next::Name } else { Next::Value };
                self.replace(end, bracket.encode_utf8(&mut [0; 4]));
            }
            bracket @ ('}' | ']') => {
                self.drop_comma();
                (self.open.pop()? == (bracket == '}')).then_some(())?;
                self.next = Next::Comma;
                self.replace(end, bracket.encode_utf8(&mut [0; 4]));
            }
            ',' if self.next == Next::Comma => {
                self.comma = Some(self.tidied.json.len());
                self.next = if self.open.last()? == &true { Next::Name } else { Next::Value };
                self.replace(end, ",");
            }
            ':' if self.next == Next::Colon => {
                self.next = Next::Value;
                self.replace(end, ":");
            }
            _ => return self.scalar(letter),
        }
        Some(())
    }

    /// Reads a string, number or bare word as a value or field name.
    fn scalar(&mut self, first: char) -> Understood {
        let text = self.rest();
        let quoted = literal::quoted(text, first, |rest| self.is_end(rest));
        let (length, json) = match quoted {
            Some(quoted) => quoted?,
            None => {
                let length = literal::word_length(text);
                let is_name = self.is_before_colon(length) && self.next != Next::Value;
                let unit = (!is_name).then(|| with_unit(text, length)).flatten();
                unit.or_else(|| bare(&text[..length], is_name).map(|json| (length, json)))?
            }
        };
        match self.next {
            Next::Colon => return None,
            // A name and a colon can only begin the next field, so the comma is missing.
            Next::Comma if self.open.last()? == &true && self.is_before_colon(length) => {
                self.add_comma();
                self.next = Next::Colon;
            }
            Next::Comma => return None,
            Next::Name => self.next = Next::Colon,
            Next::Value => self.next = Next::Comma,
        }
        self.comma = None;
        self.replace(self.at + length, &json);
        Some(())
    }

    /// Adds a missing comma, in place of a space if there is one.
    fn add_comma(&mut self) {
        if self.tidied.json.ends_with(' ') {
            self.tidied.json.pop();
        }
        self.tidied.json.push(',');
    }

    fn is_before_colon(&self, length: usize) -> bool {
        let rest = &self.rest()[length..];
        rest[blanks(rest)..].starts_with([':', '\u{ff1a}'])
    }

    /// Returns true if `rest` can follow a complete value, as a separator, a line break or a comment can.
    fn is_end(&self, rest: &str) -> bool {
        let (space, rest) = rest.split_at(blanks(rest));
        let ends = [',', ':', '}', ']', '\u{ff0c}', '\u{ff1a}', '\u{ff5d}', '\u{ff3d}'];
        rest.is_empty()
            || space.contains(['\n', '\r'])
            || rest.starts_with(ends)
            || rest.starts_with("# ")
            || rest.starts_with("//")
            || rest.starts_with("/*")
    }
}

fn blanks(text: &str) -> usize {
    text.len() - text.trim_start_matches(is_blank).len()
}

/// Returns the length of the leading whitespace or comment, or `None` for an unclosed comment.
fn trivia(text: &str, is_outside: bool) -> Option<usize> {
    let line = || text.find(['\n', '\r']).unwrap_or(text.len());
    if text.starts_with("//") || text.starts_with('#') || is_outside && text.starts_with("```") {
        return Some(line());
    }
    if let Some(comment) = text.strip_prefix("/*") {
        return comment.find("*/").map(|length| length + "/**/".len());
    }
    Some(blanks(text))
}

#[cfg(test)]
mod tests {
    use super::tidied;
    use serde_json::{Value, json};

    #[test]
    fn comments_quotes_and_accents_are_read_side_by_side() {
        for (text, meant) in [
            ("{/*/ seed: 3, /* */}", json!({})),
            ("{title: 'a' # why\n}", json!({"title": "a"})),
            ("{title: 'a'\n seed: 3}", json!({"title": "a", "seed": 3})),
            ("{title: 'Bob\u{2019}s cart'}", json!({"title": "Bob\u{2019}s cart"})),
            ("[Zoe\u{308}]", json!(["Zoe\u{308}"])),
        ] {
            assert_eq!(
                serde_json::from_str::<Value>(&tidied(text).json).ok(),
                Some(meant),
                "{text}"
            );
        }
    }
}

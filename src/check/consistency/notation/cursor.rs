//! The smallest parts of the notation: filler, arrows, words and values.

use super::is_among;
use super::start::NIL;
use crate::sim::names::composed;

/// The hyphen, and the dashes and lines that word processors and diagrams use in its place.
pub(super) const DASHES: [char; 8] =
    ['-', '–', '—', '\u{2012}', '\u{2015}', '\u{2500}', '\u{2501}', '\u{2550}'];
pub(super) const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];
pub(super) const FILLER_WORDS: [&str; 2] = ["then", "and"];
const COMMENTS: [&str; 3] = ["#", "//", "```"];
const TAB_COLUMNS: u64 = 8;

/// Normalizes line endings and look-alike characters, so that texts that look the same are equal.
pub(super) fn cleaned(text: &str) -> String {
    let text = String::from_iter(text.replace("\r\n", "\n").chars().filter_map(plain_letter));
    composed(&text).into_owned()
}

fn plain_letter(letter: char) -> Option<char> {
    let moved = |from, to| char::from_u32(u32::from(letter) - u32::from(from) + u32::from(to));
    match letter {
        // Soft hyphens, zero-width characters, direction marks and variation selectors.
        '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' => None,
        '\u{2060}'..='\u{2069}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' => None,
        '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        // Subscripts, superscripts, full-width forms, and the italics of a formula.
        '\u{2080}'..='\u{2089}' => moved('\u{2080}', '0'),
        '\u{b9}' => Some('1'),
        '\u{b2}' | '\u{b3}' => moved('\u{b2}', '2'),
        '\u{2070}' | '\u{2074}'..='\u{2079}' => moved('\u{2070}', '0'),
        '\u{ff01}'..='\u{ff5e}' => moved('\u{ff01}', '!'),
        '\u{1d434}'..='\u{1d44d}' => moved('\u{1d434}', 'A'),
        '\u{1d44e}'..='\u{1d467}' => moved('\u{1d44e}', 'a'),
        // Hyphens and the minus sign, a drawn box's strokes, and spaces that don't break.
        '\u{2010}' | '\u{2011}' | '\u{2212}' => Some('-'),
        '\u{2502}' | '\u{251c}' | '\u{2524}' => Some('|'),
        '\u{a0}' | '\u{202f}' => Some(' '),
        _ => Some(letter),
    }
}

pub(crate) fn is_comment(line: &str) -> bool {
    COMMENTS.iter().any(|it| line.trim_start().starts_with(it))
}

/// Returns true if the parser needs quotes around `value` to read all of it back.
pub(crate) fn needs_quotes(value: &str) -> bool {
    Cursor::new(value).value() != Some(value)
}

/// Returns true for `>`, the characters in Unicode's blocks of arrows, and its triangles that point right.
fn is_arrowhead(letter: char) -> bool {
    matches!(letter, '>' | '\u{2190}'..='\u{21ff}' | '\u{25b6}'..='\u{25bb}')
        || matches!(letter, '\u{2794}'..='\u{27bf}' | '\u{27f5}'..='\u{27ff}')
}

/// Returns true for characters that carry no meaning: separators, lines, arrows, bullets, and the marks of Markdown and
/// TeX.
pub(super) fn is_filler(letter: char) -> bool {
    letter.is_whitespace()
        || DASHES.contains(&letter)
        || is_arrowhead(letter)
        || ",;._<~*`$\u{b7}\u{2022}\u{2026}\u{22ef}\u{2504}\u{2508}\u{25cf}\u{25e6}"
            .contains(letter)
}

/// A place in a line. Copy it to look ahead.
#[derive(Clone, Copy)]
pub(super) struct Cursor<'a> {
    whole: &'a str,
    pub rest: &'a str,
}

impl<'a> Cursor<'a> {
    pub fn new(whole: &'a str) -> Self {
        Self { whole, rest: whole }
    }

    /// Applies a parsing rule, and advances the cursor only if the rule succeeds.
    pub fn attempt<T>(&mut self, rule: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        let found = rule(&mut ahead)?;
        *self = ahead;
        Some(found)
    }

    pub fn is_at_end(self) -> bool {
        self.rest.trim_start().is_empty() || is_comment(self.rest)
    }

    pub fn skip_spaces(&mut self) {
        self.rest = self.rest.trim_start();
    }

    pub fn skip_filler(&mut self) {
        loop {
            self.skip_spaces();
            if self.is_at_end() {
                return;
            } else if let Some(rest) = self.rest.strip_prefix(is_filler) {
                self.rest = rest;
            } else if self.eat("==") || self.eat("=>") {
                self.take_while(|it| it == '=');
            } else if self.word_among(&FILLER_WORDS).is_none() {
                return;
            }
        }
    }

    pub fn after_filler(mut self) -> Self {
        self.skip_filler();
        self
    }

    /// Skips an arrow of any length, or the word "returns" or "returned". Returns false if there is nothing of the kind to
    /// skip.
    pub fn arrow(&mut self) -> bool {
        let drawn = self.attempt(|ahead| {
            ahead.skip_spaces();
            ahead.take_while(|it| it == '=' || DASHES.contains(&it));
            ahead.rest = ahead.rest.strip_prefix(is_arrowhead)?;
            Some(())
        });
        drawn.is_some() || self.eat("<-") || self.word_among(&["returns", "returned"]).is_some()
    }

    pub fn equals(&mut self) -> bool {
        [":=", "==", "=", ":"].iter().any(|it| self.eat(it))
    }

    pub fn word(&mut self) -> &'a str {
        let start = self.rest;
        let word = self.take_while(|it| it.is_alphanumeric() || it == '_');
        // Several underscores draw a line.
        self.rest = start;
        self.take(word.find("__").unwrap_or(word.len()))
    }

    pub fn word_among(&mut self, words: &[&str]) -> Option<&'a str> {
        self.attempt(|ahead| {
            ahead.skip_spaces();
            Some(ahead.take_while(char::is_alphanumeric)).filter(|it| is_among(it, words))
        })
    }

    pub fn digits(&mut self) -> &'a str {
        self.take_while(|it| it.is_ascii_digit())
    }

    /// Reads a value. It ends where a drawn line such as "--" begins, or where the next request does, as in
    /// "W(x)1R(x)2".
    pub fn value(&mut self) -> Option<&'a str> {
        if let Some(quoted) = self.rest.strip_prefix(QUOTES) {
            let (value, rest) = quoted.split_once(QUOTES)?;
            self.rest = rest;
            return Some(if value.is_empty() { NIL } else { value });
        }
        if self.rest.starts_with('?') {
            return Some(&self.take_while(|it| it == '?')[..1]);
        }
        let ends = |&(at, letter): &(usize, char)| {
            let (before, after) = self.rest.split_at(at);
            !(letter.is_alphanumeric() || "_.-\u{22a5}\u{2205}".contains(letter))
                || ["--", "..", "__"].iter().any(|it| after.starts_with(it))
                || Self::new(after).is_at_joined_request(before)
                || letter == '_' && Self::new(&after[1..]).is_at_brackets()
        };
        let end = self.rest.char_indices().find(ends).map_or(self.rest.len(), |it| it.0);
        let length = self.rest[..end].trim_end_matches(['.', '-']).len();
        (length > 0).then(|| self.take(length))
    }

    pub fn column(self) -> u64 {
        Self::new(self.whole).until(self).chars().fold(0, |column, it| {
            (column + 1).next_multiple_of(if it == '\t' { TAB_COLUMNS } else { 1 })
        })
    }

    /// Returns the text from here to a later place.
    pub fn until(self, later: Self) -> &'a str {
        &self.rest[..self.rest.len() - later.rest.len()]
    }

    /// Skips spaces and then `text`, in any letter case. Returns false, without moving, if `text` isn't there.
    pub fn eat(&mut self, text: &str) -> bool {
        match self.rest.trim_start().split_at_checked(text.len()) {
            Some((found, rest)) if found.eq_ignore_ascii_case(text) => {
                self.rest = rest;
                true
            }
            _ => false,
        }
    }

    pub fn take_while(&mut self, takes: impl Fn(char) -> bool) -> &'a str {
        self.take(self.rest.find(|it| !takes(it)).unwrap_or(self.rest.len()))
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        taken
    }
}

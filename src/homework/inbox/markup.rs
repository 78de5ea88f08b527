//! Splits XML or HTML into tags and text while it's being unpacked. No tree is built, so neither empty rows nor deep
//! nesting take memory.

use super::Cause;
use crate::limits::HAND_IN_BYTES_MAX;
use std::borrow::Cow;

/// Names lack their namespace's prefix. An empty element opens and closes.
#[derive(Clone, Copy)]
pub(super) enum Event<'a> {
    Open(&'a str, Tag<'a>),
    Close(&'a str),
    Text(&'a str),
}

pub(super) type Visitor<'a> = dyn FnMut(Event<'_>) -> Result<(), Cause> + 'a;

/// What stands between a tag's angle brackets.
#[derive(Clone, Copy)]
pub(super) struct Tag<'a>(pub &'a str);

impl<'a> Tag<'a> {
    pub fn get(self, attribute: &str) -> Option<Cow<'a, str>> {
        let mut rest = self.0;
        loop {
            let (before, after) = rest.split_once('=')?;
            let after = after.trim_start();
            let quote = if after.starts_with('\'') { '\'' } else { '"' };
            let (value, after) = after.strip_prefix(quote)?.split_once(quote)?;
            if before.trim_end().rsplit([' ', '\t', '\n', ':']).next() == Some(attribute) {
                return Some(unescaped(value));
            }
            rest = after;
        }
    }

    pub fn number(self, attribute: &str) -> Option<usize> {
        self.get(attribute)?.parse().ok()
    }
}

#[derive(Default)]
pub(super) struct Scanner {
    /// The tag or text so far.
    token: Vec<u8>,
    is_in_tag: bool,
    /// How many more elements have opened than closed.
    unclosed: isize,
}

impl Scanner {
    pub fn feed(&mut self, mut bytes: &[u8], visit: &mut Visitor<'_>) -> Result<(), Cause> {
        loop {
            let stop = if self.is_in_tag { b'>' } else { b'<' };
            let end = bytes.iter().position(|byte| *byte == stop);
            self.token.extend_from_slice(&bytes[..end.unwrap_or(bytes.len())]);
            if self.token.len() as u64 > HAND_IN_BYTES_MAX {
                return Err(Cause::TextTooLarge);
            }
            let Some(end) = end else { return Ok(()) };
            self.emit(visit)?;
            self.token.clear();
            self.is_in_tag = !self.is_in_tag;
            bytes = &bytes[end + 1..];
        }
    }

    /// Returns true if every element was closed.
    pub fn finish(mut self, visit: &mut Visitor<'_>) -> Result<bool, Cause> {
        self.emit(visit)?;
        Ok(self.unclosed == 0 && !self.is_in_tag)
    }

    fn emit(&mut self, visit: &mut Visitor<'_>) -> Result<(), Cause> {
        if self.token.is_empty() {
            return Ok(());
        }
        let token = String::from_utf8_lossy(&self.token);
        if !self.is_in_tag {
            return visit(Event::Text(&unescaped(&token)));
        }
        if let Some(text) = token.strip_prefix("![CDATA[") {
            return visit(Event::Text(text.trim_end_matches(']')));
        }
        let name = token.trim_matches('/').split_ascii_whitespace().next().unwrap_or_default();
        let name = name.split_once(':').map_or(name, |(_, local)| local);
        if !token.starts_with('/') {
            self.unclosed += 1;
            visit(Event::Open(name, Tag(&token)))?;
        }
        if token.starts_with(['/', '?', '!']) || token.ends_with('/') {
            self.unclosed -= 1;
            visit(Event::Close(name))?;
        }
        Ok(())
    }
}

/// Decodes entities. An unknown one stays as it is.
fn unescaped(text: &str) -> Cow<'_, str> {
    let Some((start, rest)) = text.split_once('&') else { return text.into() };
    let mut plain = start.to_owned();
    for piece in rest.split('&') {
        let decoded = piece.split_once(';').and_then(|(name, rest)| Some((entity(name)?, rest)));
        let (letter, rest) = decoded.unwrap_or(('&', piece));
        plain.push(letter);
        plain.push_str(rest);
    }
    plain.into()
}

fn entity(name: &str) -> Option<char> {
    match name {
        "amp" => Some('&'),
        "lt" => Some('<'),
        "gt" => Some('>'),
        "quot" => Some('"'),
        "apos" => Some('\''),
        "nbsp" => Some(' '),
        _ => match name.strip_prefix("#x") {
            Some(digits) => char::from_u32(u32::from_str_radix(digits, 16).ok()?),
            None => char::from_u32(name.strip_prefix('#')?.parse().ok()?),
        },
    }
}

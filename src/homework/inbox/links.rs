//! Finds links in text that mail programs, editors and learning systems have changed.

use super::{Cause, Content};
use crate::checked::saturate;
use crate::homework::receipt::Receipt;
use crate::homework::work::HandIn;
use crate::limits::{ARCHIVE_BYTES_MAX, LINK_PACKED_MAX, LINKS_PER_FILE_MAX, SCENARIO_BYTES_MAX};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use miniz_oxide::inflate::decompress_to_vec_with_limit;

const HAND_IN: &str = "handin";
const WORK: [&str; 2] = [HAND_IN, "receipt"];
/// The ways an equals sign can be written: plain, in quoted-printable mail (also after a soft line break),
/// percent-encoded in a redirecting link, and as an HTML entity.
const EQUALS: [&str; 8] = ["=", "=3d", "==3d", "%3d", "%253d", "&#61;", "&#x3d;", "&equals;"];
/// The forms of a line break, including mail's soft breaks and quoted lines. Any of them can split a link's name, such
/// as `handin`.
const BREAKS: [&[u8]; 5] = [b"=\r", b"=\n", b"\n> ", b"\r", b"\n"];
/// Escape sequences that may appear inside a link's code, each with the text that replaces it.
const ESCAPES: [(&str, &str); 13] = [
    ("%2D", "-"),
    ("%5F", "_"),
    ("&#45;", "-"),
    ("&#95;", "_"),
    ("%0A", ""),
    ("%0D", ""),
    ("%20", ""),
    ("&#10;", ""),
    ("&#13;", ""),
    ("&#8203;", ""),
    ("&gt;", ""),
    ("&nbsp;", ""),
    ("&shy;", ""),
];

/// A link that holds a student's homework answers or a receipt. The link may be damaged.
pub(super) struct Link {
    /// The offset in the text at which the link's name, such as `handin`, begins.
    pub at: usize,
    pub content: Content,
}

/// A place in a text where a link's name, such as `handin`, is followed by an equals sign.
struct Mention<'a> {
    at: usize,
    name: &'a str,
    /// The text from this link's equals sign up to the next link's name.
    rest: &'a str,
}

impl Mention<'_> {
    /// Returns the link's code, up to the first character that can't be part of a code.
    fn start(&self) -> &str {
        let sign = EQUALS.iter().filter_map(|sign| length_of(sign, self.rest.as_bytes())).max();
        let code = &self.rest[sign.unwrap_or_default()..];
        code.split(|it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it))
            .next()
            .unwrap_or(code)
    }

    /// Returns true if this mention and `next` belong to one hyperlink, as its target and its visible text. The visible
    /// text is often shortened. Only a bracket may separate the two. A matching start isn't enough, because two classmates'
    /// codes can begin alike too.
    fn is_paired_with(&self, next: &Self) -> bool {
        let gap = self.rest;
        let is_bracketed = gap.matches(['(', ')', '<', '>', '"']).count() == 1;
        // Mail programs may wrap the line before a target's opening bracket.
        let is_one_line = !gap.contains(['\r', '\n']) || gap.contains('<');
        is_bracketed
            && is_one_line
            && gap.split_whitespace().count() <= 2
            && (self.start().starts_with(next.start()) || next.start().starts_with(self.start()))
    }
}

/// Returns the length in bytes of `word` at the start of `text`, or `None` if it isn't there. Ignores case and line
/// breaks.
fn length_of(word: &str, text: &[u8]) -> Option<usize> {
    let mut at = 0;
    for letter in word.bytes() {
        while text.get(at)?.to_ascii_lowercase() != letter {
            at += BREAKS.iter().find(|it| text[at..].starts_with(it))?.len();
        }
        at += 1;
    }
    Some(at)
}

/// Finds the first mention of one of `names` at or after the offset `from`. Its `rest` runs to the end of the text.
fn next_mention<'a>(text: &'a str, names: &[&'a str], from: usize) -> Option<Mention<'a>> {
    let bytes = text.as_bytes();
    for (at, byte) in bytes.iter().enumerate().skip(from) {
        for name in names {
            if name.as_bytes()[0] == byte.to_ascii_lowercase()
                && let Some(length) = length_of(name, &bytes[at..])
                && EQUALS.iter().any(|sign| length_of(sign, &bytes[at + length..]).is_some())
            {
                return Some(Mention { at, name, rest: &text[at + length..] });
            }
        }
    }
    None
}

fn mentions<'a>(text: &'a str, names: &'a [&'a str]) -> impl Iterator<Item = Mention<'a>> {
    let mut next = next_mention(text, names, 0);
    std::iter::from_fn(move || {
        let mention = next.take()?;
        let start = text.len() - mention.rest.len();
        next = next_mention(text, names, start);
        let end = next.as_ref().map_or(text.len(), |it| it.at);
        Some(Mention { rest: &text[start..end], ..mention })
    })
}

/// Returns true if the text has a link with a student's work, even a damaged one.
pub(super) fn has_link(text: &str) -> bool {
    next_mention(text, &WORK, 0).is_some()
}

/// Finds the links of the kind `name` in `text`, and returns each one's unpacked contents. `None` stands for a damaged
/// link.
pub(in crate::homework) fn unpacked(text: &str, name: &str) -> Vec<Option<String>> {
    let mut reader = LinkReader::default();
    mentions(text, &[name]).map(|it| reader.unpack(&it).ok()).collect()
}

/// A reader of links. It counts how many it has read, and their total unpacked size in bytes.
#[derive(Default)]
pub(super) struct LinkReader {
    links: usize,
    bytes: u64,
}

impl LinkReader {
    /// Returns every link in `text` that holds a student's work. If there are too many, the list ends with one
    /// `TooManyLinks` entry for the rest.
    pub fn read(&mut self, text: &str) -> Vec<Link> {
        let mut links: Vec<Link> = Vec::new();
        let mut unpaired: Option<Mention<'_>> = None;
        for mention in mentions(text, &WORK) {
            let content = self.content(&mention).unwrap_or_else(Content::Unread);
            let link = Link { at: mention.at, content };
            if link.content == Content::Unread(Cause::TooManyLinks) {
                links.push(link);
                break;
            }
            let is_pair = unpaired.take().is_some_and(|it| it.is_paired_with(&mention));
            match links.last_mut() {
                Some(last) if is_pair && !last.content.is_work() => last.content = link.content,
                Some(last)
                    if is_pair && (!link.content.is_work() || link.content == last.content) => {}
                _ => {
                    links.push(link);
                    unpaired = Some(mention);
                }
            }
        }
        links
    }

    fn content(&mut self, mention: &Mention<'_>) -> Result<Content, Cause> {
        let json = self.unpack(mention)?;
        let content = if mention.name == HAND_IN {
            HandIn::parse(&json).map(|it| Content::HandIns(vec![it]))
        } else {
            Receipt::parse(&json).map(|it| Content::Receipts(vec![it]))
        };
        content.ok_or(Cause::DamagedLink)
    }

    fn unpack(&mut self, mention: &Mention<'_>) -> Result<String, Cause> {
        self.links += 1;
        if self.links > LINKS_PER_FILE_MAX || self.bytes > ARCHIVE_BYTES_MAX {
            return Err(Cause::TooManyLinks);
        }
        let signs = EQUALS.iter().filter_map(|sign| length_of(sign, mention.rest.as_bytes()));
        let mut texts = signs.filter_map(|length| self.inflate(&code(&mention.rest[length..])));
        texts.find(|it| it.starts_with('{')).ok_or(Cause::DamagedLink)
    }

    /// Decompresses a link's code like `link::unpack`, and counts the output bytes. If the code is damaged, the bytes
    /// produced before the error count too.
    fn inflate(&mut self, code: &str) -> Option<String> {
        let packed = BASE64_URL_SAFE_NO_PAD.decode(code).ok()?;
        let inflated = decompress_to_vec_with_limit(&packed, saturate(SCENARIO_BYTES_MAX));
        self.bytes += inflated.as_ref().unwrap_or_else(|error| &error.output).len() as u64;
        String::from_utf8(inflated.ok()?).ok()
    }
}

/// Returns a link's base64 code at the start of `text`, skipping line breaks, quoting and tags. It may run on into the
/// words after the link. That does no harm, because deflated data marks its own end.
fn code(mut text: &str) -> String {
    let mut code = String::new();
    while let Some(letter) = text.chars().next().filter(|_| code.len() < LINK_PACKED_MAX - 4) {
        let mut length = letter.len_utf8();
        match letter {
            'A'..='Z' | 'a'..='z' | '0'..='9' | '-' | '_' => code.push(letter),
            '=' | '>' | '\\' | '\0'..=' ' | '\u{80}'.. => {}
            '<' => length = text.find('>').unwrap_or(text.len()),
            _ => {
                let Some((escape, meant)) = ESCAPES.iter().find(|(it, _)| text.starts_with(it))
                else {
                    break;
                };
                code.push_str(meant);
                length = escape.len();
            }
        }
        text = &text[length..];
    }
    // "A" is six zero bits, which fill base64's last group.
    code.extend(std::iter::repeat_n('A', code.len().next_multiple_of(4) - code.len()));
    code
}

//! Splits XML or HTML into tags and text. No tree is built, so a sheet's empty rows take no memory.

use super::Cause;
use crate::limits::HAND_IN_BYTES_MAX;
use quick_xml::Reader;
use quick_xml::events::Event as XmlEvent;
use quick_xml::events::attributes::Attributes;
use std::borrow::Cow;
use std::io::{BufRead, Read};

/// The most memory for the names of open elements, which the XML reader keeps.
const OPEN_NAMES_BYTES_MAX: usize = 10_000_000;

/// An opening tag, a closing tag or text. Names have no namespace prefix, and an empty element gives both `Open` and
/// `Close`.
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
        let mut all = Attributes::html(self.0, 0);
        // The check for duplicates takes quadratic time.
        all.with_checks(false);
        let found = all.flatten().find(|it| it.key.local_name().as_ref() == attribute)?;
        Some(unescaped(&found.value).into_owned().into())
    }

    pub fn number(self, attribute: &str) -> Option<usize> {
        self.get(attribute)?.parse().ok()
    }
}

/// Visits XML while it's being read. Fails unless as many elements close as open.
pub(super) fn scan_xml(source: &mut dyn BufRead, visit: &mut Visitor<'_>) -> Result<(), Cause> {
    let mut reader = Reader::from_reader(source.take(0));
    reader.config_mut().expand_empty_elements = true;
    // A link after a flaw still counts.
    reader.config_mut().allow_dangling_amp = true;
    reader.config_mut().allow_unmatched_ends = true;
    reader.config_mut().check_end_names = false;
    let mut buffer = Vec::new();
    // For each open element, the memory of its name and those around it.
    let mut open: Vec<usize> = Vec::new();
    let mut stray_ends = 0;
    loop {
        let open_bytes = open.last().copied().unwrap_or(0);
        buffer.clear();
        reader.get_mut().set_limit(HAND_IN_BYTES_MAX);
        let event = reader.read_event_into(&mut buffer);
        if reader.get_ref().limit() == 0 || open_bytes > OPEN_NAMES_BYTES_MAX {
            return Err(Cause::TextTooLarge);
        }
        match event.map_err(|_| Cause::DamagedDocument)? {
            XmlEvent::Start(tag) => {
                open.push(open_bytes + size_of::<usize>() + tag.name().as_ref().len());
                visit(Event::Open(tag.local_name().as_ref(), Tag(&tag)))?;
            }
            XmlEvent::End(tag) => {
                if open.pop().is_none() {
                    stray_ends += 1;
                }
                visit(Event::Close(tag.local_name().as_ref()))?;
            }
            XmlEvent::Text(text) => visit(Event::Text(&text))?,
            XmlEvent::CData(text) => visit(Event::Text(&text))?,
            XmlEvent::GeneralRef(name) => visit(Event::Text(&unescaped(&format!("&{};", &*name))))?,
            XmlEvent::Eof if open.len() == stray_ends => return Ok(()),
            XmlEvent::Eof => return Err(Cause::DamagedDocument),
            _ => {}
        }
    }
}

/// Calls `visit` for the tags and text of a web page or an HTML email. These are seldom well-formed, so anything that
/// isn't a tag counts as text.
pub(super) fn scan_html(html: &str, visit: &mut Visitor<'_>) -> Result<(), Cause> {
    for piece in html.split_inclusive('>') {
        let (text, tag) = piece.rsplit_once('<').unwrap_or((piece, ""));
        if !text.is_empty() {
            visit(Event::Text(&unescaped(text)))?;
        }
        let tag = tag.trim_end_matches('>');
        let Some(name) = tag.trim_matches('/').split_ascii_whitespace().next() else { continue };
        let name = name.split_once(':').map_or(name, |(_, local)| local);
        if !tag.starts_with('/') {
            visit(Event::Open(name, Tag(tag)))?;
        }
        if tag.starts_with('/') || tag.ends_with('/') {
            visit(Event::Close(name))?;
        }
    }
    Ok(())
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

//! Reads emails and mailboxes. mail-parser decodes headers and bodies. The parts are split here, one level at a time,
//! because its own tree has no depth limit and can overflow the stack.

use super::{Cause, Content, Depth, Found, Inbox, Submission};
use super::{extension, has_several_names, inside, is_picture, links};
use crate::homework::roster::{Issuer, Sender};
use crate::limits::{MAIL_DEPTH_MAX, MAIL_PARTS_MAX};
use crate::sort::Gather;
use crate::text::page::marks as words;
use mail_parser::decoders::base64::base64_decode;
use mail_parser::decoders::quoted_printable::quoted_printable_decode;
use mail_parser::{MessageParser, MimeHeaders};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The file extensions of signatures and contact cards, which mail programs attach by themselves.
const SIGNATURES: [&str; 3] = ["p7s", "asc", "vcf"];
/// The size limit for a message's headers, in bytes. Mail servers already refuse headers that are far shorter.
const HEAD_BYTES_MAX: usize = 1_000_000;

/// A message, or one of its parts.
#[derive(Default)]
struct Part<'a> {
    head: &'a [u8],
    body: &'a [u8],
    sender: Sender,
    /// The MIME type in lower case, or empty.
    mime: String,
    boundary: Option<String>,
    encoding: String,
    file_name: Option<String>,
}

impl<'a> Part<'a> {
    fn parse(bytes: &'a [u8]) -> Self {
        let end: usize = head_lines(bytes).map(<[u8]>::len).sum();
        let blank = lines(&bytes[end..]).next().map_or(0, <[u8]>::len);
        let (head, body) = bytes.split_at(end + blank);
        let mut part = Self { head, body, ..Self::default() };
        let head = head.get(..HEAD_BYTES_MAX).unwrap_or(head);
        let Some(headers) = MessageParser::new().parse_headers(head) else { return part };
        if let Some(from) = headers.from().and_then(|it| it.first()) {
            let name = from.name().unwrap_or_default();
            part.sender = Sender::new(Issuer::Mail, name, from.address().as_slice());
        }
        if let Some(kind) = headers.content_type() {
            part.mime = format!("{}/{}", kind.ctype(), kind.subtype().unwrap_or_default());
            part.mime.make_ascii_lowercase();
            part.boundary = kind.attribute("boundary").map(str::to_owned);
        }
        part.encoding =
            headers.content_transfer_encoding().unwrap_or_default().to_ascii_lowercase();
        part.file_name = headers.attachment_name().map(str::to_owned);
        part
    }

    fn decoded(&self) -> Result<Cow<'a, [u8]>, Cause> {
        Ok(match self.encoding.trim() {
            "base64" => base64_decode(self.body).ok_or(Cause::DamagedMail)?.into(),
            // Links are found in undecoded text too.
            "quoted-printable" => {
                quoted_printable_decode(self.body).map_or(self.body.into(), Cow::Owned)
            }
            _ => self.body.into(),
        })
    }
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| *byte == b'\n')
}

fn head_lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    lines(bytes).take_while(|line| !line.trim_ascii().is_empty())
}

fn after_first_line(bytes: &[u8]) -> &[u8] {
    &bytes[lines(bytes).next().map_or(0, <[u8]>::len)..]
}

fn trimmed(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes).trim_ascii_start()
}

pub(super) fn is_mail(bytes: &[u8]) -> bool {
    head_lines(trimmed(bytes)).any(|line| {
        let begins =
            |name: &[u8]| line.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name));
        begins(b"content-t") || begins(b"from:") && line.contains(&b'@')
    })
}

pub(super) fn is_mailbox(bytes: &[u8]) -> bool {
    begins_message(trimmed(bytes))
}

/// Returns true if `rest` starts with a mailbox's separator line `From ADDRESS DATE`, followed by a header (RFC 4155). The
/// word "From" alone isn't enough, because some programs don't escape a sentence that begins with it.
fn begins_message(rest: &[u8]) -> bool {
    if !rest.starts_with(b"From ") {
        return false;
    }
    let mut lines = lines(rest);
    let has_envelope = lines.next().unwrap_or_default().iter().any(|byte| b":@-".contains(byte));
    let next = lines.next().unwrap_or_default();
    let name = next.iter().take_while(|it| it.is_ascii_alphanumeric() || **it == b'-').count();
    has_envelope && next[name..].starts_with(b":") && !next[name..].starts_with(b"://")
}

/// Splits `bytes` before each line for which `begins` returns true. `begins` receives all bytes from the start of that line
/// on. The first piece is what precedes the first such line, and may be empty.
fn split<'a>(bytes: &'a [u8], begins: &dyn Fn(&[u8]) -> bool) -> Result<Vec<&'a [u8]>, Cause> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut at = 0;
    for line in lines(bytes) {
        if begins(&bytes[at..]) {
            pieces.push(&bytes[start..at]);
            start = at;
        }
        if pieces.len() > MAIL_PARTS_MAX {
            return Err(Cause::TooManyMailParts);
        }
        at += line.len();
    }
    pieces.push(&bytes[start..]);
    Ok(pieces)
}

impl Inbox {
    pub(super) fn read_mailbox(&mut self, file: &str, bytes: &[u8], depth: Depth) -> Found {
        match self.pieces(trimmed(bytes), &begins_message) {
            Ok(messages) => Found::each(file, (1..).zip(&messages[1..]), |(number, message)| {
                let path = inside(file, &words::message(number));
                self.read_message(&path, after_first_line(message), depth)
            }),
            Err(cause) => Found::unread(file, cause),
        }
    }

    fn pieces<'a>(
        &mut self,
        bytes: &'a [u8],
        begins: &dyn Fn(&[u8]) -> bool,
    ) -> Result<Vec<&'a [u8]>, Cause> {
        let pieces = split(bytes, begins)?;
        self.budget.split_mail(pieces.len())?;
        Ok(pieces)
    }

    /// Reads an email into at least one submission. The work is credited to the email's sender, unless it's from
    /// several students.
    pub(super) fn read_message(&mut self, file: &str, bytes: &[u8], depth: Depth) -> Found {
        let message = Part::parse(trimmed(bytes));
        let mut found = self.read_part(file, &message, 1, depth);
        let attached = work_keys(found.iter().filter(|it| it.file != file));
        let has_work = found.works() > 0;
        found.set_aside(|it| {
            let is_body = it.file == file && it.line.is_none();
            match &it.content {
                Content::Unread(_) if SIGNATURES.contains(&&*extension(&it.file)) => true,
                Content::Unread(cause) if cause.is_wrong_link() => is_body && has_work,
                content => is_body && (content.is_blank() || attached.contains(&content.key())),
            }
        });
        let receipts = found.iter().filter(|it| matches!(it.content, Content::Receipts(_))).count();
        if receipts > 1 || has_several_names(found.iter().map(|it| &it.content)) {
            return found;
        }
        found
            .set_aside(|it| it.content == Content::Unread(Cause::Picture) && !it.sender.is_known());
        for submission in found.iter_mut().filter(|it| !it.sender.is_known()) {
            submission.sender.clone_from(&message.sender);
        }
        found
    }

    /// Reads one MIME part. `number` is its position among its parent's parts, counted from 1.
    fn read_part(&mut self, file: &str, part: &Part<'_>, number: usize, depth: Depth) -> Found {
        let is_message =
            part.mime.starts_with("message/") || part.mime.is_empty() && is_mail(part.body);
        let path = match &part.file_name {
            Some(name) => inside(file, name),
            None if is_message => inside(file, &words::message(number)),
            None => file.to_owned(),
        };
        let mut found = self
            .read_body(&path, part, is_message, depth)
            .unwrap_or_else(|cause| Found::unread(&path, cause));
        // This note belongs to the outermost email, which the teacher can find.
        for submission in found.iter_mut() {
            if submission.content == Content::Unread(Cause::MailTooDeep) {
                file.clone_into(&mut submission.file);
            }
        }
        self.add_stray_links(file, part.head, &mut found);
        found
    }

    fn read_body(
        &mut self,
        file: &str,
        part: &Part<'_>,
        is_message: bool,
        depth: Depth,
    ) -> Result<Found, Cause> {
        if depth.mail_parts >= MAIL_DEPTH_MAX {
            return Err(Cause::MailTooDeep);
        }
        let depth = Depth { mail_parts: depth.mail_parts + 1, ..depth };
        if part.mime.starts_with("multipart/") {
            return self.read_multipart(file, part, depth);
        }
        if part.mime.starts_with("image/") || is_picture(file) {
            return Err(Cause::Picture);
        }
        self.budget.decode(part.body.len() as u64)?;
        let body = part.decoded()?;
        if is_message {
            Ok(self.read_message(file, &body, depth))
        } else if part.file_name.is_some() {
            Ok(self.read(file, &body, depth))
        } else {
            self.open(file, &body, depth)
        }
    }

    /// Reads the parts between the lines `--BOUNDARY`, up to `--BOUNDARY--` (RFC 2046, section 5.1.1).
    fn read_multipart(
        &mut self,
        file: &str,
        whole: &Part<'_>,
        depth: Depth,
    ) -> Result<Found, Cause> {
        let opening = format!("--{}", whole.boundary.as_deref().unwrap_or_default());
        let closing = format!("{opening}--");
        let is_at = |rest: &[u8], line: &str| {
            rest.starts_with(b"--")
                && lines(rest).next().is_some_and(|it| it.trim_ascii_end() == line.as_bytes())
        };
        let pieces =
            self.pieces(whole.body, &|rest| is_at(rest, &opening) || is_at(rest, &closing))?;
        let is_closed = pieces.last().is_some_and(|it| is_at(it, &closing));
        let mut parts = Vec::new();
        let mut margins = Vec::new();
        for (number, piece) in pieces.into_iter().enumerate() {
            if is_at(piece, &opening) {
                let part = Part::parse(after_first_line(piece));
                parts.push(self.read_part(file, &part, number, depth));
            } else {
                margins.push(piece);
            }
        }
        if whole.mime == "multipart/alternative" {
            set_aside_alternatives(file, &mut parts);
        }
        // A part outside the boundaries means that one is damaged, or that messages were glued together.
        let has_lost_part = margins.iter().flat_map(|it| lines(it)).any(is_mail);
        if !is_closed || has_lost_part {
            parts.push(Found::unread(file, Cause::DamagedMail));
        }
        let mut found = Found::each(file, parts, |part| part);
        for margin in margins {
            self.add_stray_links(file, margin, &mut found);
        }
        Ok(found)
    }

    /// Adds the links outside any body, such as one in the subject.
    fn add_stray_links(&mut self, file: &str, bytes: &[u8], found: &mut Found) {
        let text = String::from_utf8_lossy(bytes);
        if links::has_link(&text) {
            found.add(self.read_list(file, &text));
        }
    }
}

fn work_keys<'a>(found: impl Iterator<Item = &'a Submission>) -> BTreeSet<String> {
    found.filter(|it| it.content.is_work()).map(|it| it.content.key()).gather()
}

/// Drops the duplicates among an email's alternative parts, such as its plain text and its HTML. Keeps the part with the
/// most student work, and any work that only the other parts have.
fn set_aside_alternatives(file: &str, parts: &mut [Found]) {
    let worth = |part: &Found| (part.works(), part.iter().any(|it| !it.content.is_blank()));
    let Some(best) = (0..parts.len()).max_by_key(|at| worth(&parts[*at])) else { return };
    parts.swap(0, best);
    let known = work_keys(parts[0].iter());
    for other in parts[1..].iter_mut().flat_map(|part| part.iter_mut()) {
        if other.file == file && (!other.content.is_work() || known.contains(&other.content.key()))
        {
            other.content = Content::SideFile;
        }
    }
}

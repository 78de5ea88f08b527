//! Finds links in text that mail programs, editors and learning systems have changed.

use crate::limits::{ARCHIVE_BYTES_MAX, DAMAGED_LINKS_MAX, LINK_PACKED_MAX, LINKS_PER_FILE_MAX};
use crate::link;

/// An equals sign: plain, in quoted-printable mail, in a redirecting link and in HTML.
const EQUALS: [&str; 7] = ["=", "=3d", "%3d", "%253d", "&#61;", "&#x3d;", "&equals;"];
/// What may stand in the middle of a code, with the letter that it means.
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

/// Returns the different texts that the links called `name` hold. `None` stands for damaged links.
pub(in crate::homework) fn unpacked(text: &str, name: &str) -> Vec<Option<String>> {
    LinkReader::default().unpack(text, name)
}

/// Counts the bytes that links have unpacked to.
#[derive(Default)]
pub(super) struct LinkReader(u64);

impl LinkReader {
    /// A file is read twice, row by row and as a whole.
    pub fn is_spent(&self) -> bool {
        self.0 > 2 * ARCHIVE_BYTES_MAX
    }

    /// Works like [`unpacked`], until the limit is spent.
    pub fn unpack(&mut self, text: &str, name: &str) -> Vec<Option<String>> {
        let (mut found, joined) = (Vec::new(), without_breaks(text));
        self.search(text, name, &mut found);
        if joined.len() < text.len() {
            self.search(&joined, name, &mut found);
        }
        found
    }

    fn search(&mut self, text: &str, name: &str, found: &mut Vec<Option<String>>) {
        let lower = text.to_ascii_lowercase();
        let signs = |at: usize| {
            Vec::from_iter(EQUALS.into_iter().filter(|sign| lower[at..].starts_with(sign)))
        };
        let starts = lower.match_indices(name).map(|(at, _)| at + name.len());
        let mut starts =
            starts.filter(|at| !signs(*at).is_empty()).take(LINKS_PER_FILE_MAX).peekable();
        let mut damaged = 0;
        while let Some(at) =
            starts.next().filter(|_| damaged < DAMAGED_LINKS_MAX && !self.is_spent())
        {
            let end = starts.peek().copied().unwrap_or(text.len());
            let unpack = |sign: &str| link::unpack(&code(text.get(at + sign.len()..end)?)).ok();
            let text = signs(at).into_iter().filter_map(unpack).find(|it| it.starts_with('{'));
            damaged += usize::from(text.is_none());
            self.0 += text.as_ref().map_or(0, |it| it.len() as u64);
            if !found.contains(&text) {
                found.push(text);
            }
        }
    }
}

/// Removes tags, line breaks and the soft breaks of quoted-printable mail. Any of them can split a link's name.
fn without_breaks(text: &str) -> String {
    let mut parts = text.split('<');
    let first = parts.next();
    let plain: String =
        first.into_iter().chain(parts.map(|it| it.split_once('>').map_or(it, |it| it.1))).collect();
    plain.replace('\r', "").replace("=\n", "").replace("\n> ", "").replace('\n', "")
}

/// Returns the code at the start of `text`, across line breaks, quoting and tags. It may run on into the words
/// after the link. That does no harm, because deflated data marks its own end.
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

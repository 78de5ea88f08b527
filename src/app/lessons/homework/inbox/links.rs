//! Finds links in text that mail programs, editors and learning systems have changed.

use crate::limits::{LINK_PACKED_MAX, LINKS_PER_FILE_MAX};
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
pub(in crate::app::lessons::homework) fn unpacked(text: &str, name: &str) -> Vec<Option<String>> {
    let lower = text.to_ascii_lowercase();
    let starts = lower.match_indices(name).map(|(at, _)| at + name.len());
    let signs = |at: usize| {
        EQUALS.into_iter().filter(|sign| lower[at..].starts_with(sign)).collect::<Vec<_>>()
    };
    let mut found = Vec::new();
    for at in starts.filter(|at| !signs(*at).is_empty()).take(LINKS_PER_FILE_MAX) {
        let unpack = |sign: &str| link::unpack(&code(&text[at + sign.len()..])).ok();
        let text = signs(at).into_iter().filter_map(unpack).find(|it| it.starts_with('{'));
        if !found.contains(&text) {
            found.push(text);
        }
    }
    found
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

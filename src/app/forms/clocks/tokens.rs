//! Splits one line of typed clocks into words, numbers and brackets.

use crate::app::forms::ring::tokens::plain;
use crate::text::page::own_clocks::Mistake;

const NAME_LETTERS_MAX: usize = 24;
const OPENING: &str = "([{<\u{27e8}\u{2329}\u{3008}";
const CLOSING: &str = ")]}>\u{27e9}\u{232a}\u{3009}";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Token {
    Word(String),
    Number(u64),
    /// A colon, an equals sign or an arrow.
    Assign,
    Open,
    Close,
}

/// Returns the line's label, such as the `b` of `b)`, and the tokens between its semicolons.
pub(super) fn of_line(line: &str) -> Result<(Option<String>, Vec<Vec<Token>>), Mistake> {
    let line: String = line.chars().filter_map(plain).collect();
    let line = line.replace("->", "=").replace("=>", "=");
    let line = line.trim().trim_start_matches("- ").trim_start_matches("* ").trim_end_matches('.');
    let is_label = |it: &str| (1..=2).contains(&it.len()) && it.chars().all(char::is_alphanumeric);
    let labelled =
        [") ", ". "].iter().find_map(|end| line.split_once(end).filter(|it| is_label(it.0)));
    let mut rest = labelled.map_or(line, |(_, rest)| rest);
    let mut statements = Vec::new();
    let mut tokens = Vec::new();
    let mut depth = 0_usize;
    while let Some(first) = rest.chars().next() {
        let mut length = first.len_utf8();
        match first {
            ';' if depth == 0 => statements.push(std::mem::take(&mut tokens)),
            ' ' | ',' | ';' | '"' | '\'' => {}
            ':' | '=' => tokens.push(Token::Assign),
            _ if OPENING.contains(first) => {
                depth += 1;
                tokens.push(Token::Open);
            }
            _ if CLOSING.contains(first) => {
                depth = depth.checked_sub(1).ok_or(Mistake::Brackets)?;
                tokens.push(Token::Close);
            }
            _ if first.is_alphanumeric() || first == '-' => {
                let is_inside = |it: char| it.is_alphanumeric() || "_-.'\u{2032}".contains(it);
                length = rest.find(|it| !is_inside(it)).unwrap_or(rest.len());
                let is_named =
                    rest[length..].trim_start_matches([' ', '"']).starts_with([':', '=']);
                // Outside brackets, an apostrophe is a prime, as in `a'`.
                let text = rest[..length].trim_end_matches(|it| it == '\'' && depth > 0);
                if text != "and" {
                    tokens.push(word(text, is_named)?);
                }
            }
            _ => return Err(Mistake::Symbol(first)),
        }
        rest = &rest[length..];
    }
    statements.push(tokens);
    let label = labelled.map(|(label, _)| label.to_owned());
    if depth == 0 { Ok((label, statements)) } else { Err(Mistake::Brackets) }
}

/// Reads `text` as a name or a counter. `is_named` is set if a colon or an equals sign follows, and then even a number is a
/// name.
fn word(text: &str, is_named: bool) -> Result<Token, Mistake> {
    if text.chars().count() > NAME_LETTERS_MAX {
        return Err(Mistake::TooMany { what: "characters in a word", most: NAME_LETTERS_MAX });
    }
    if is_named || !text.starts_with(|it: char| it.is_ascii_digit() || it == '-') {
        return Ok(Token::Word(text.to_owned()));
    }
    let counter = text.parse::<u32>().map_err(|_| Mistake::BadCounter(text.to_owned()))?;
    Ok(Token::Number(counter.into()))
}

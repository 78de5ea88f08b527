//! Splits one line of a typed ring into words, numbers and signs.

use crate::sim::names::is_direction_control;
use crate::text::page::own_ring::Mistake;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Token {
    Word(String),
    /// A name in quotes, which is never a keyword.
    Quoted(String),
    Number(i64),
    /// A colon, an equals sign or an arrow.
    Assign,
    /// The dots, the dash or the "to" between two numbers.
    To,
    /// The end of a half-open range such as `[0, 100)`.
    Excluded,
    Semicolon,
}

/// Returns the plain form of a look-alike character from a word processor, a PDF or another keyboard. Returns `None`
/// for a character to skip.
pub(in crate::app::forms) fn plain(letter: char) -> Option<char> {
    Some(match letter {
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' | '\u{b0}' => return None,
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe63}' => '-',
        '“' | '”' | '\u{201e}' => '"',
        '‘' | '’' => '\'',
        '→' | '\u{21a6}' | '@' => '=',
        '\u{3001}' => ',',
        '\u{2022}' => ' ',
        // Full-width forms of ASCII.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0)?,
        _ if is_direction_control(letter) => return None,
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    })
}

pub(super) fn of_line(line: &str) -> Result<Vec<Token>, Mistake> {
    let line: String = line.chars().filter_map(plain).collect();
    let line = line.replace('…', "..").replace("->", "=").replace("=>", "=");
    // A pasted list may have bullets.
    let mut rest = line.trim_start().trim_start_matches("- ").trim_start_matches("* ");
    let mut tokens = Vec::new();
    let mut bracket = ' ';
    let mut is_after_digit = false;
    while let Some(first) = rest.chars().next() {
        let after = &rest[first.len_utf8()..];
        let last = tokens.last();
        let (token, next) = match first {
            '#' => break,
            '/' if after.starts_with('/') => break,
            '(' | '[' | '{' => {
                bracket = first;
                (None, after)
            }
            ')' if bracket == '[' => (Some(Token::Excluded), after),
            '.' if after.starts_with('.') => {
                (Some(Token::To), after.trim_start_matches(['.', '=']))
            }
            '.' if !after.starts_with(|next: char| next.is_ascii_digit()) => (None, after),
            ' ' | ',' | '|' | '&' | ')' | ']' | '}' => (None, after),
            ':' | '=' => (Some(Token::Assign), after),
            ';' => (Some(Token::Semicolon), after),
            '"' | '\'' => {
                let (name, next) = after.split_once(first).ok_or(Mistake::OpenQuote)?;
                (Some(Token::Quoted(name.to_owned())), next)
            }
            '-' if is_after_digit => (Some(Token::To), after),
            '-' if after.starts_with(' ') => match last {
                Some(Token::Number(_)) if !is_in_list(&line, rest) => (Some(Token::To), after),
                Some(Token::Word(_) | Token::Quoted(_)) | None => return Err(Mistake::LooseDash),
                _ => word_or_number("-", after.trim_start(), last)?,
            },
            '-' | '+' => word_or_number(&rest[..1], after, last)?,
            _ => word_or_number("", rest, last)?,
        };
        is_after_digit = matches!(token, Some(Token::Number(_)));
        tokens.extend(token);
        rest = next;
    }
    Ok(tokens)
}

/// Returns true if a comma comes just before `rest`. `rest` must be a suffix of `line`.
fn is_in_list(line: &str, rest: &str) -> bool {
    line[..line.len() - rest.len()].trim_end().ends_with(',')
}

/// Returns the length in bytes of the word or number that starts `text`.
fn run_length(text: &str) -> usize {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_' || !letter.is_ascii();
    let is_name = !text.starts_with(|first: char| first.is_ascii_digit());
    let mut has_power = false;
    let ends = |(at, letter): &(usize, char)| {
        let goes_on = || text[at + 1..].starts_with(is_letter);
        has_power |= *letter == '^';
        match letter {
            '.' | '^' => !goes_on(),
            '-' => !((is_name || has_power) && goes_on()),
            _ => !is_letter(*letter),
        }
    };
    text.char_indices().find(ends).map_or(text.len(), |(at, _)| at)
}

/// Reads the word or number that starts `text`. Returns its token, if it makes one, and the rest of `text`.
fn word_or_number<'a>(
    sign: &str,
    text: &'a str,
    last: Option<&Token>,
) -> Result<(Option<Token>, &'a str), Mistake> {
    let mut length = run_length(text);
    let is_key = matches!(last, Some(Token::Word(word)) if word.eq_ignore_ascii_case("key"));
    if is_key && let Some(more) = text[length..].strip_prefix(':') {
        // In "key cart:42 = 5", the first colon is part of the name.
        let (part, after) = more.split_at(run_length(more));
        let after = after.trim_start();
        if !part.is_empty() && (after.starts_with([':', '=']) || after.starts_with("at ")) {
            length += 1 + part.len();
        }
    }
    let (run, rest) = text.split_at(length);
    if run.is_empty() {
        return Err(Mistake::Symbol(sign.chars().chain(text.chars()).next().unwrap_or(' ')));
    }
    let is_named = rest.trim_start_matches([' ', ')']).starts_with([':', '=']);
    let is_numeric = run.starts_with(|first: char| first.is_ascii_digit() || first == '.');
    let token = match run {
        _ if !sign.is_empty() || (is_numeric && !is_named) => Token::Number(number(sign, run)?),
        _ if rest.trim_start().starts_with("cop") || rest.trim_start().starts_with("replicas") => {
            // As in "two copies".
            let counts = ["one", "two", "three", "four", "five"].into_iter().zip(1..);
            let mut counts = counts.filter(|(word, _)| word.eq_ignore_ascii_case(run));
            counts
                .next()
                .map_or_else(|| Token::Word(run.to_owned()), |(_, count)| Token::Number(count))
        }
        "to" if matches!(last, Some(Token::Number(_))) => Token::To,
        _ => Token::Word(run.to_owned()),
    };
    Ok((Some(token), rest))
}

/// Reads a decimal or hexadecimal number, or a power such as `2^32-1`.
fn number(sign: &str, run: &str) -> Result<i64, Mistake> {
    let not_whole = || Mistake::NotWhole(format!("{sign}{run}"));
    let too_large = || Mistake::TooLarge(format!("{sign}{run}"));
    let whole = |digits: &str, radix| {
        if digits.is_empty() || !digits.chars().all(|digit| digit.is_digit(radix)) {
            return Err(not_whole());
        }
        u64::from_str_radix(digits, radix).map(i128::from).map_err(|_| too_large())
    };
    let (size, less) = match (run.strip_prefix("0x"), run.split_once('^')) {
        (Some(digits), _) => (whole(digits, 16)?, 0),
        (None, Some((base, power))) => {
            let (power, less) = power.split_once('-').unwrap_or((power, "0"));
            let base = whole(base, 10)?;
            let power = u32::try_from(whole(power, 10)?).ok();
            let size = power.and_then(|power| base.checked_pow(power));
            (size.ok_or_else(too_large)?, whole(less, 10)?)
        }
        // This is the end of "1,000", and not a second token at zero.
        _ if run == "000" => return Err(Mistake::Thousands),
        _ => (whole(run, 10)?, 0),
    };
    let signed = if sign == "-" { -size } else { size };
    i64::try_from(signed.saturating_sub(less)).map_err(|_| too_large())
}

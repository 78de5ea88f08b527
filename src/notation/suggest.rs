//! Suggests a near line for one that doesn't parse. A near line keeps every word that has a meaning.

use super::known::{KEYWORDS, Known, VERBS};
use super::parse::{self, Parsed};
use super::settings;
use super::tokens::{Kind, Token, joined};
use crate::text::forms::Form;
use crate::text::notation as words;

/// The most tokens in a line that gets a suggestion.
const TOKENS_MAX: usize = 16;
/// The words that a line means the same without.
const FILLERS: &str = "suddenly/please/just/also/then/now/simply/so";

/// The two errors that a line with a near one can get. Which applies is known only once the near line is checked.
#[derive(Clone, Debug)]
pub(super) struct Suggestion {
    pub offer: String,
    pub refusal: String,
}

/// Returns the step of the nearest line that parses, or else the line's error. If `has_time` is false, it doesn't search.
pub(super) fn nearest(
    tokens: &[Token],
    known: &Known,
    is_first: bool,
    has_time: bool,
) -> Result<Parsed, String> {
    let typed = joined(&tokens[..tokens.len().min(TOKENS_MAX)]);
    if !has_time || tokens.len() > TOKENS_MAX {
        return Err(words::unknown_word(&typed, None, false));
    }
    let has_data = tokens
        .iter()
        .any(|it| it.text.contains(char::is_numeric) || known.find(&it.text).is_some());
    let may_be_heading = is_first && !has_data;
    let refusal = words::unknown_word(&typed, unknown_word(tokens, known), may_be_heading);
    for near in neighbors(tokens, known, may_be_heading) {
        if let Some(Ok(parsed)) = parse::step(&near, known)
            && parsed.form != Some(Form::ShortSeed)
        {
            let offer = words::unread(&typed, &joined(&near));
            return Ok(Parsed { suggestion: Some(Suggestion { offer, refusal }), ..parsed });
        }
    }
    let setting = settings::respelled(tokens).filter(|it| is_first && it.len() == tokens.len());
    Err(setting.map_or(refusal, |it| words::unread(&typed, &joined(&it))))
}

fn is_keyword(token: &Token) -> bool {
    KEYWORDS.contains(&token.text.to_lowercase())
}

/// Returns the word at which reading stops: the one after the longest start that is a step, or else the first that is
/// neither a keyword nor a name.
fn unknown_word<'a>(tokens: &'a [Token], known: &Known) -> Option<&'a str> {
    let is_step =
        |count: &usize| parse::step(&tokens[..*count], known).is_some_and(|it| it.is_ok());
    let is_unknown = |it: &&Token| {
        it.kind == Kind::Word
            && it.text.starts_with(char::is_alphabetic)
            // A single letter is a key or a unit.
            && it.text.len() > 1
            && !is_keyword(it)
            && known.find(&it.text).is_none()
    };
    let word = match (2..tokens.len()).rev().find(is_step) {
        Some(count) => tokens[count..].iter().find(is_unknown).or(tokens.get(count)),
        // The first word may be a new client.
        None => tokens.iter().skip(1).find(is_unknown).or(tokens.iter().find(is_unknown)),
    };
    word.map(|it| it.text.as_str())
}

/// Lists the lines that differ by one corrected typo, one missing word or sign, a pair of quotes, or one filler.
fn neighbors(tokens: &[Token], known: &Known, may_be_heading: bool) -> Vec<Vec<Token>> {
    let replaced = |at: usize, count: usize, new: Option<Token>| {
        [&tokens[..at], new.as_slice(), &tokens[at + count..]].concat()
    };
    let is_name = |token: &Token| known.find(&token.text).is_some();
    let is_free = |it: &Token| it.kind == Kind::Word && !is_keyword(it) && !is_name(it);
    let mut all = Vec::new();
    for (at, token) in tokens.iter().enumerate() {
        if is_free(token) && (3..20).contains(&token.text.len()) {
            let word = token.text.to_lowercase();
            // In reverse, "puts" comes before "put".
            let near = KEYWORDS.iter().rev().filter(|it| strsim::osa_distance(it, &word) == 1);
            all.extend(near.map(|it| replaced(at, 1, Some(Token::word(it)))));
        }
        if token.is(FILLERS) {
            all.push(replaced(at, 1, None));
        }
        if at > 0 && is_name(token) {
            all.push(replaced(at, 0, Some(Token::word("via"))));
        }
        if at > 1 && tokens[at - 2].is("loss/duplicates") && token.text.parse::<u8>().is_ok() {
            all.push(replaced(at, 1, Some(Token::word(&format!("{}%", token.text)))));
        }
    }
    if may_be_heading {
        return all;
    }
    if VERBS.contains(&tokens[0].text.to_lowercase()) {
        let client = known.clients().first().map_or("Alice", String::as_str);
        all.push(replaced(0, 0, Some(Token::word(client))));
    }
    // An adverb says how, and is no part of a value.
    let is_noun = |it: &Token| {
        is_free(it) && it.text.starts_with(char::is_alphabetic) && !it.text.ends_with("ly")
    };
    for (at, pair) in tokens.windows(2).enumerate().skip(2) {
        if pair.iter().all(is_noun) {
            all.push(replaced(at, 2, Some(Token { kind: Kind::Quoted, text: joined(pair) })));
        }
    }
    all
}

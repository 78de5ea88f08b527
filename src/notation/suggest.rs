//! Suggests a similar valid line for one that doesn't parse.

use super::known::{KEYWORDS, Known};
use super::parse;
use super::tokens::{Kind, Token, joined};
use crate::text::forms::quoted;
use crate::text::notation as words;

/// The most tokens that an invalid line may have for its error to suggest a corrected line. The error for a longer line
/// shows only an example.
const TOKENS_MAX: usize = 16;

/// Returns the error for a line that matches no form, with a suggested line. If `has_time` is false, it skips the search
/// for a similar valid line and suggests an example.
pub(super) fn unread(tokens: &[Token], known: &Known, has_time: bool) -> String {
    let works = |tokens: &Vec<Token>| parse::step(tokens, known).is_some_and(|it| it.is_ok());
    let near =
        if has_time && tokens.len() <= TOKENS_MAX { neighbors(tokens, known) } else { Vec::new() };
    // Without "halfway" or "at the same time", a line would work but mean something else.
    let meant = likest_example(tokens);
    let keeps_sense = |it: &Vec<Token>| it.len() >= tokens.len() || likest_example(it) == meant;
    let line = near.into_iter().filter(keeps_sense).find(works);
    let line = line.map_or_else(|| with_names(meant, tokens, known), |it| joined(&it));
    words::unread(&joined(&tokens[..tokens.len().min(TOKENS_MAX)]), &line)
}

/// Lists variations of a line that might parse: with one typo fixed, a client added, one word removed, or the last few
/// words removed.
fn neighbors(tokens: &[Token], known: &Known) -> Vec<Vec<Token>> {
    let replaced = |at: usize, count: usize, new: Option<Token>| {
        tokens[..at]
            .iter()
            .cloned()
            .chain(new)
            .chain(tokens[at + count..].iter().cloned())
            .collect()
    };
    let mut all = Vec::new();
    for (at, token) in tokens
        .iter()
        .enumerate()
        .filter(|it| it.1.kind == Kind::Word && (3..20).contains(&it.1.text.len()))
    {
        let word = token.text.to_lowercase();
        let near = KEYWORDS
            .iter()
            .filter(|it| !KEYWORDS.contains(&word) && strsim::osa_distance(it, &word) == 1);
        let mut near = Vec::from_iter(near);
        // "Puts" is better English than "put".
        near.reverse();
        all.extend(near.into_iter().map(|it| replaced(at, 1, Some(Token::word(it)))));
    }
    let client = known.clients().first().map_or("Alice", String::as_str);
    all.push(replaced(0, 0, Some(Token::word(client))));
    let is_name = |at: &usize| known.find(&tokens[*at].text).is_some();
    all.extend(
        (1..tokens.len()).filter(is_name).map(|at| replaced(at, 0, Some(Token::word("via")))),
    );
    for at in 2..tokens.len().saturating_sub(1) {
        let pair = &tokens[at..at + 2];
        if pair
            .iter()
            .all(|it| it.kind == Kind::Word && !KEYWORDS.contains(&it.text.to_lowercase()))
        {
            all.push(replaced(at, 2, Some(Token { kind: Kind::Quoted, text: joined(pair) })));
        }
    }
    let is_spare = |at: &usize| !is_name(at) && !tokens[*at].is("not/never/no");
    all.extend((0..tokens.len()).filter(is_spare).map(|at| replaced(at, 1, None)));
    all.extend((2..tokens.len()).rev().map(|count| tokens[..count].to_vec()));
    all
}

/// Picks the example that shares the most words with the line.
fn likest_example(tokens: &[Token]) -> &'static str {
    let typed = Vec::from_iter(tokens.iter().map(|it| it.text.to_lowercase()));
    let score = |cues: &str| {
        cues.split(' ').filter(|cue| typed.iter().any(|it| it.starts_with(cue))).count()
    };
    words::EXAMPLES.iter().rev().max_by_key(|it| score(it.1)).map_or("", |it| it.0)
}

/// Fills an example's `{node}` and `{client}` placeholders, preferring names that occur in the typed line.
fn with_names(example: &str, tokens: &[Token], known: &Known) -> String {
    let named = |all: &[String], usual: &str| {
        let own = all
            .iter()
            .find(|name| tokens.iter().any(|it| it.text.to_lowercase() == name.to_lowercase()));
        quoted(own.or(all.last()).map_or(usual, String::as_str))
    };
    example
        .replace("{node}", &named(known.nodes(), "C"))
        .replace("{client}", &named(known.clients(), "Alice"))
}

//! Finds each key's value before its first write.

use super::call::has_request;
use super::cursor::{Cursor, QUOTES};
use super::{TypedHistory, is_among};
use crate::check::consistency::order::Precedence;
use crate::check::consistency::{Access, Consistency, INITIAL, REQUESTS_MAX, Request};

pub(super) const NIL: &str = "nil";
/// The words for "no value", with the signs for bottom and the empty set.
const NOTHING: [&str; 5] = [NIL, "\u{22a5}", "\u{2205}", "null", "none"];
/// The usual initial values of a key. If a read returns one of them and no request wrote it, it counts as the key's initial
/// value.
const USUAL: [&str; 3] = [NIL, "0", "v0"];
/// The words that mark a line as one that gives start values.
const MARKERS: [&str; 7] =
    ["initial", "initially", "init", "initialized", "initialised", "start", "starts"];
const EQUALS: [&str; 4] = ["is", "are", "to", "at"];
const FILLER: [&str; 14] = [
    "all",
    "and",
    "assume",
    "both",
    "keys",
    "locations",
    "of",
    "registers",
    "state",
    "that",
    "the",
    "value",
    "values",
    "variables",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Start {
    pub value: String,
    pub is_stated: bool,
}

pub(super) fn plain(value: &str) -> &str {
    if is_among(value, &NOTHING) { NIL } else { value }
}

/// Returns true if the line gives start values. It has a marker word such as "initially", or else braces, as in a
/// litmus test: "{ x=0; y=0 }".
pub(super) fn is_start_line(line: &str) -> bool {
    let line = line.split(['#', '/']).next().unwrap_or(line);
    let label = line.split_once(':').map_or(line, |it| it.0);
    let has_marker = label.split(|it: char| !it.is_alphanumeric()).any(|it| is_among(it, &MARKERS));
    let mut cursor = Cursor::new(line);
    cursor.first_name();
    let is_client = has_request(line)
        || cursor.after_filler().call(true).is_some_and(|it| it.has_value() && !it.may_be_word);
    is_among(label.trim(), &["initial", "initially"])
        || !is_client && (has_marker || line.starts_with('{') && line.contains('='))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Token<'a> {
    Word(&'a str),
    Equals,
}

fn tokens(mut cursor: Cursor<'_>) -> Option<Vec<Token<'_>>> {
    let mut tokens = Vec::new();
    let mut follows_sign = false;
    loop {
        cursor.take_while(|it| it.is_whitespace() || ",;(){}*`$".contains(it));
        if cursor.after_filler().is_at_end() {
            return Some(tokens);
        }
        if cursor.equals() {
            tokens.push(Token::Equals);
            follows_sign = true;
            continue;
        }
        let is_quoted = cursor.rest.starts_with(QUOTES);
        let word = cursor.value().filter(|it| *it != "?")?;
        // Any word can be a key or a value, as in "initial: state=start".
        let is_key = !tokens.is_empty() && cursor.rest.trim_start().starts_with('=');
        let is_value = follows_sign && (cursor.is_at_end() || cursor.rest.starts_with(','));
        if is_quoted || is_key || is_value {
            tokens.push(Token::Word(word));
        } else if is_among(word, &EQUALS) {
            tokens.push(Token::Equals);
        } else if !is_among(word, &MARKERS) && !is_among(word, &FILLER) {
            tokens.push(Token::Word(word));
        }
        follows_sign = false;
    }
}

struct Stated<'a> {
    /// The key that this start value is for. `None` means all keys that aren't named.
    key: Option<&'a str>,
    value: &'a str,
}

#[derive(Default)]
pub(super) struct StatedStarts<'a>(Vec<Stated<'a>>);

impl<'a> StatedStarts<'a> {
    /// Reads "initial: 0", "initially x = y = 0, z = 1" and the like.
    pub fn read(&mut self, cursor: Cursor<'a>) -> Option<()> {
        let tokens = tokens(cursor)?;
        let tokens = &tokens[tokens.iter().position(|it| *it != Token::Equals)?..];
        if let [Token::Word(value)] = tokens {
            return self.add(None, value);
        }
        let mut keys = Vec::new();
        for (at, token) in tokens.iter().enumerate() {
            let Token::Word(word) = *token else { continue };
            if tokens[..at].ends_with(&[Token::Equals])
                && tokens.get(at + 1) != Some(&Token::Equals)
            {
                for key in keys.drain(..) {
                    self.add(Some(key), word)?;
                }
            } else {
                keys.push(word);
            }
        }
        keys.is_empty().then_some(())
    }

    fn add(&mut self, key: Option<&'a str>, value: &'a str) -> Option<()> {
        let value = plain(value);
        if let Some(old) = self.of(key) {
            return (old == value).then_some(());
        }
        (self.0.len() <= REQUESTS_MAX).then(|| self.0.push(Stated { key, value }))
    }

    fn of(&self, key: Option<&str>) -> Option<&'a str> {
        self.0.iter().find(|it| it.key == key).map(|it| it.value)
    }

    pub fn only_key(&self) -> Option<&'a str> {
        if let [only] = &self.0[..] { only.key } else { None }
    }

    /// Finds each key's initial value in `history`, and replaces that value's index with [`INITIAL`].
    pub fn settle(&self, history: &mut TypedHistory) {
        let TypedHistory { requests, keys, values, starts, unused, .. } = history;
        let stated = Vec::from_iter(keys.iter().map(|key| self.of(Some(key)).or(self.of(None))));
        let writes =
            requests.iter().filter_map(|it| Some((it.key, &*values[it.access.written()?])));
        let writes = Vec::from_iter(writes);
        let mut implied = vec![None; keys.len()];
        for Request { key, access, .. } in requests {
            let numbers = match access {
                Access::Write(value) | Access::Read(value) => vec![value],
                Access::Swap { from, to } => vec![from, to],
                Access::FailedSwap { from, .. } => vec![from],
                Access::OpenRead => Vec::new(),
            };
            for number in numbers {
                let value = &*values[*number];
                let is_implied = USUAL.contains(&value) && !writes.contains(&(*key, value));
                if stated[*key].is_none() && is_implied {
                    implied[*key].get_or_insert(value);
                    *number = INITIAL;
                } else if stated[*key] == Some(value) {
                    *number = INITIAL;
                }
            }
        }
        for (key, stated) in stated.into_iter().enumerate() {
            // If nobody read it, it borrows a name that no write to this key has.
            let mut names = implied.iter().flatten().copied().chain(USUAL);
            let spare = names.find(|it| !writes.contains(&(key, *it))).unwrap_or("unset");
            let value = stated.or(implied[key]).unwrap_or(spare).to_owned();
            starts.push(Start { value, is_stated: stated.is_some() });
        }
        for Stated { key, value } in &self.0 {
            if let Some(key) = *key
                && !keys.iter().any(|it| it.as_str() == key)
            {
                unused.push(format!("{key}={value}"));
            }
        }
    }
}

impl TypedHistory {
    /// Guesses which value the author meant as a key's initial value. Returns (key index, value index). It's only a
    /// suggestion, because an exercise may deliberately have a read that no write explains.
    pub fn likely_start(&self) -> Option<(usize, usize)> {
        let all = &self.requests;
        let before = Precedence::of(all, Consistency::Linearizable);
        all.iter().enumerate().find_map(|(read, &Request { key, access, .. })| {
            let (Access::Read(value) | Access::Swap { from: value, .. }) = access else {
                return None;
            };
            let writes = || {
                (0..all.len())
                    .filter(|at| all[*at].key == key && all[*at].access.written().is_some())
            };
            let is_unwritten = writes().all(|at| all[at].access.written() != Some(value));
            let is_first = !writes().any(|at| before.holds(at, read));
            let is_early = writes()
                .all(|at| all[at].access.written() != Some(value) || before.holds(read, at));
            let is_usual = USUAL.contains(&self.value(key, value));
            let is_likely = !self.starts[key].is_stated && (is_early || is_first && is_usual);
            (value != INITIAL && (is_unwritten || is_likely)).then_some((key, value))
        })
    }
}

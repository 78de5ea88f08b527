//! Groups a line's tokens into entries: some words, then some numbers.

use super::tokens::{self, Token};
use crate::limits::{NAME_BYTES_MAX, REPLICAS_MAX};
use crate::text::page::own_ring::Mistake;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A name alone. It's a node unless [`find_counts`] or [`find_keys`] decides otherwise.
    Bare,
    Node,
    Join,
    Key,
    Ring,
    Copies,
    Reads,
    Writes,
}

#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub line: usize,
    pub kind: Kind,
    /// The name of the node or key. For a setting, the word that named it.
    pub name: String,
    pub numbers: Vec<i64>,
}

impl Entry {
    pub fn has_positions(&self) -> bool {
        matches!(self.kind, Kind::Bare | Kind::Node | Kind::Join | Kind::Key)
    }

    pub fn only_number(&self) -> Result<i64, Mistake> {
        match self.numbers[..] {
            [only] => Ok(only),
            _ => Err(Mistake::NotOneNumber(self.name.clone())),
        }
    }
}

/// Returns the kind of entry that a keyword announces, such as `Kind::Join` for "joins". A filler word gives `Kind::Bare`,
/// and a name gives `None`.
fn keyword(word: &str) -> Option<Kind> {
    Some(match word.to_ascii_lowercase().as_str() {
        "ring" | "range" | "mod" => Kind::Ring,
        "copies" | "copy" | "replicas" | "replication" | "replication_factor" | "rf" => {
            Kind::Copies
        }
        "join" | "joins" | "joining" | "add" | "new" => Kind::Join,
        "key" | "keys" | "row" => Kind::Key,
        "node" | "server" | "token" | "tokens" => Kind::Node,
        "nodes" | "servers" | "the" | "is" | "are" | "has" | "at" | "and" | "with" | "from"
        | "runs" | "of" | "size" | "factor" | "hash" | "position" | "positions" => Kind::Bare,
        _ => return None,
    })
}

/// Returns the setting's name that `word` is one typo away from, if any.
fn meant(word: &str) -> Option<&'static str> {
    let is_close = |known: &&str| strsim::damerau_levenshtein(&word.to_lowercase(), known) == 1;
    ["copies", "replicas", "replication", "range"].into_iter().find(is_close).filter(|_| {
        // "replica1" is a node's name.
        word.chars().all(char::is_alphabetic)
    })
}

fn kind_of(token: &Token) -> Option<Kind> {
    if let Token::Word(word) = token { keyword(word) } else { None }
}

fn text_of(token: &Token) -> Option<&str> {
    if let Token::Word(text) | Token::Quoted(text) = token { Some(text) } else { None }
}

pub(super) fn of_line(tokens: &[Token], line: usize) -> Result<Vec<Entry>, Mistake> {
    let mut entries = Vec::new();
    for mut rest in tokens.split(|token| *token == Token::Semicolon) {
        // After "keys: x=3", the rest of the list are keys too.
        let mut heading = None;
        while !rest.is_empty() {
            let is_number = |token: &Token| matches!(token, Token::Number(_));
            let (mut head, tail) =
                rest.split_at(rest.iter().position(is_number).unwrap_or(rest.len()));
            let is_head =
                |token: &Token| text_of(token).is_some() && kind_of(token) != Some(Kind::Bare);
            let (values, next) = tail.split_at(tail.iter().position(is_head).unwrap_or(tail.len()));
            rest = next;
            let has_name = head.iter().any(is_head);
            if !has_name && next.first().and_then(kind_of) == Some(Kind::Copies) {
                // As in "3 copies".
                (head, rest) = next.split_at(1);
            }
            let is_heading = |token: &Token| {
                *token == Token::Assign
                    || kind_of(token).is_some_and(|kind| matches!(kind, Kind::Bare | Kind::Node))
            };
            if values.is_empty() && head.iter().all(is_heading) {
                continue;
            }
            let (kind, name) = subject(head, heading)?;
            if name.len() > NAME_BYTES_MAX as usize {
                return Err(Mistake::LongName(NAME_BYTES_MAX));
            }
            if let [first, Token::Assign, _, ..] = head {
                heading = kind_of(first).filter(|kind| matches!(kind, Kind::Key | Kind::Join));
            }
            let numbers = numbers(values, kind)?;
            if numbers.is_empty() {
                return Err(Mistake::NoNumber(name));
            }
            if kind == Kind::Key && numbers.len() > 1 && keyword(&name).is_some() {
                let key = |(number, count)| Entry {
                    line,
                    kind,
                    name: format!("key{count}"),
                    numbers: vec![number],
                };
                entries.extend(numbers.into_iter().zip(1_usize..).map(key));
            } else {
                entries.push(Entry { line, kind, name, numbers });
            }
        }
    }
    Ok(entries)
}

/// Returns an entry's kind and name, read from `head`, the words before its numbers. Without a keyword, `heading` gives
/// the kind.
fn subject(head: &[Token], heading: Option<Kind>) -> Result<(Kind, String), Mistake> {
    let has = |kind: &Kind| head.iter().any(|token| kind_of(token) == Some(*kind));
    let kinds = [Kind::Ring, Kind::Copies, Kind::Join, Kind::Key, Kind::Node];
    let kind = kinds.into_iter().find(has).or(heading).unwrap_or(Kind::Bare);
    let names = head.iter().filter(|token| kind_of(token).is_none()).filter_map(text_of);
    let names: Vec<String> = names.filter(|name| !name.is_empty()).map(str::to_owned).collect();
    let own_word = head.iter().rfind(|token| kind_of(token) == Some(kind)).and_then(text_of);
    match (kind, &names[..], own_word) {
        (Kind::Ring | Kind::Copies, _, Some(word)) | (Kind::Key, [], Some(word)) => {
            Ok((kind, word.to_owned()))
        }
        (_, [], _) => Err(Mistake::NoName),
        (Kind::Bare, [name], _) if head.contains(&Token::Word(name.clone())) => match meant(name) {
            Some(meant) => Err(Mistake::Misspelled { word: name.clone(), meant }),
            None => Ok((kind, name.clone())),
        },
        (_, [name], _) => Ok((kind, name.clone())),
        // In "A: B: 10", the first name lacks its number.
        _ if head.iter().filter(|token| **token == Token::Assign).count() > 1 => {
            Err(Mistake::NoNumber(names[0].clone()))
        }
        _ => Err(Mistake::SeveralWords(names)),
    }
}

fn numbers(values: &[Token], kind: Kind) -> Result<Vec<i64>, Mistake> {
    let mut numbers: Vec<i64> = Vec::new();
    for token in values {
        match (token, &mut numbers[..]) {
            (Token::Number(number), _) => numbers.push(*number),
            (Token::To | Token::Excluded, _) if kind != Kind::Ring => {
                return Err(Mistake::RangeOfTokens);
            }
            (Token::Excluded, [_, end]) => *end = end.saturating_sub(1),
            _ => {}
        }
    }
    match values.last() {
        Some(Token::To) => Err(Mistake::BadRange),
        _ => Ok(numbers),
    }
}

/// Decides whether `N=3`, `R=2` and `W=2` are quorum settings or nodes. The letter names a node if its number can't be a
/// replica count, or if its neighbor in the alphabet names a node.
pub(super) fn find_counts(all: &mut [Entry]) {
    let named = |letter: &str, entry: &Entry| entry.name.eq_ignore_ascii_case(letter);
    let is_node = |entry: &&Entry| matches!(entry.kind, Kind::Bare | Kind::Node);
    let candidate = |[before, letter, after]: [&str; 3]| {
        let is_in_row = all.iter().filter(is_node).any(|it| named(before, it) || named(after, it));
        let is_count = |entry: &Entry| {
            entry.only_number().is_ok_and(|count| (1..=i64::from(REPLICAS_MAX)).contains(&count))
        };
        let found =
            all.iter().rposition(|it| it.kind == Kind::Bare && named(letter, it) && is_count(it));
        found.filter(|_| !is_in_row)
    };
    let [n, r, w] = [["m", "n", "o"], ["q", "r", "s"], ["v", "w", "x"]].map(candidate);
    let has_copies = all.iter().any(|entry| entry.kind == Kind::Copies);
    // A lone R or W is a node, since a quorum size means little without N.
    let has_quorum = has_copies || n.is_some();
    let found = [
        (n, Kind::Copies, !has_copies),
        (r, Kind::Reads, has_quorum),
        (w, Kind::Writes, has_quorum),
    ];
    for (at, kind, is_setting) in found {
        if let Some(at) = at.filter(|_| is_setting) {
            all[at].kind = kind;
        }
    }
}

/// Treats names such as `k1` and `key2` as keys, as most books do, unless that would leave no nodes.
pub(super) fn find_keys(all: &mut [Entry]) {
    let is_key = |entry: &Entry| entry.kind == Kind::Bare && is_key_name(&entry.name);
    if all.iter().any(|entry| matches!(entry.kind, Kind::Bare | Kind::Node) && !is_key(entry)) {
        all.iter_mut().filter(|entry| is_key(entry)).for_each(|entry| entry.kind = Kind::Key);
    }
}

fn is_key_name(name: &str) -> bool {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    stem != name && ["k", "key"].contains(&stem)
}

/// Formats a node's name so that the parser reads it as that node. For example, a node called N becomes "node N".
pub(in crate::app) fn written_node(name: &str) -> String {
    let is_count = ["n", "r", "w"].iter().any(|letter| name.eq_ignore_ascii_case(letter));
    if is_count || is_key_name(name) || meant(name).is_some() {
        format!("node {name}")
    } else {
        written(name)
    }
}

pub(in crate::app) fn written_key(name: &str) -> String {
    format!("key {}", if name == "row" { name.to_owned() } else { written(name) })
}

/// Puts a name in quotes, unless it would parse as one ordinary word.
fn written(name: &str) -> String {
    let is_word = tokens::of_line(name).is_ok_and(|read| read == [Token::Word(name.to_owned())]);
    match is_word && keyword(name).is_none() {
        true => name.to_owned(),
        false if name.contains('"') => format!("'{name}'"),
        false => format!("\"{name}\""),
    }
}

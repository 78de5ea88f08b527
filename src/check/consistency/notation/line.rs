//! Splits one line of a history into its client's name and its requests.

use super::Mistake;
use crate::check::consistency::{Access, Span};

/// Word processors and slides turn hyphens into the others.
const DASHES: [char; 5] = ['-', '–', '—', '−', '\u{2500}'];
const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];
const COMMENTS: [&str; 3] = ["#", "//", "```"];
const TAB_COLUMNS: u64 = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Write,
    Read,
    Swap,
}

/// A word comes before its own prefix.
const VERBS: [(&str, Verb); 8] = [
    ("write", Verb::Write),
    ("set", Verb::Write),
    ("put", Verb::Write),
    ("w", Verb::Write),
    ("read", Verb::Read),
    ("get", Verb::Read),
    ("r", Verb::Read),
    ("cas", Verb::Swap),
];

pub(crate) fn is_comment(line: &str) -> bool {
    COMMENTS.iter().any(|it| line.trim_start().starts_with(it))
}

pub(super) struct Written<'a> {
    verb: Verb,
    pub key: &'a str,
    /// The other arguments, then the result.
    values: Vec<&'a str>,
    pub span: Option<Span>,
}

impl Written<'_> {
    pub fn access(&self, mut number: impl FnMut(&str) -> usize) -> Result<Access, Mistake> {
        let is_unanswered = self.span.is_some_and(|it| it.reply.is_none());
        match (self.verb, &self.values[..]) {
            (Verb::Read, ["?"]) => Ok(Access::OpenRead),
            (Verb::Read, []) if is_unanswered => Ok(Access::OpenRead),
            (Verb::Read, [_]) if is_unanswered => Err(Mistake::Times),
            (Verb::Read, [value]) => Ok(Access::Read(number(value))),
            (Verb::Write, [value] | [value, "ok" | "OK"]) if *value != "?" => {
                Ok(Access::Write(number(value)))
            }
            (Verb::Read | Verb::Write, _) => Err(Mistake::NoValue),
            (Verb::Swap, [from, to, result @ ..]) if *from != "?" && *to != "?" => {
                let (from, to) = (number(from), number(to));
                match (&*result.concat().to_lowercase(), is_unanswered) {
                    ("true", false) | ("" | "?", true) => Ok(Access::Swap { from, to }),
                    ("false", false) => Ok(Access::FailedSwap { from, to }),
                    _ => Err(Mistake::Condition),
                }
            }
            (Verb::Swap, _) => Err(Mistake::Condition),
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    whole: &'a str,
    rest: &'a str,
}

impl<'a> Line<'a> {
    pub fn new(whole: &'a str) -> Self {
        Self { whole, rest: whole }
    }

    /// Skips separators. Returns `None` at the end, or at a comment.
    pub fn rest(&mut self) -> Option<&'a str> {
        self.take_while(|it| it.is_whitespace() || matches!(it, ',' | ';'));
        Some(self.rest).filter(|rest| !rest.is_empty() && !is_comment(rest))
    }

    pub fn name(&mut self) -> Option<&'a str> {
        let (name, rest) = self.rest()?.split_once(':')?;
        if name.is_empty()
            || name.contains(['|', '=', '#'])
            || self.is_at_call()
            || rest.starts_with('=')
        {
            return None;
        }
        self.rest = rest;
        Some(name.trim())
    }

    pub fn only_value(&mut self) -> Option<&'a str> {
        self.rest()?;
        self.value().filter(|it| *it != "?" && self.rest().is_none())
    }

    pub fn request(&mut self) -> Result<Written<'a>, Mistake> {
        let call = self.column();
        if !self.eat("|") {
            let written = self.untimed().ok_or(Mistake::NotARequest)?;
            let span = self.eat("@").then(|| self.span().ok_or(Mistake::Times)).transpose()?;
            return Ok(Written { span, ..written });
        }
        let inside = self.take_while(|it| it != '|');
        let (reply, after) = (Some(self.column()), self.rest.get(1..).ok_or(Mistake::OpenBar)?);
        // One stroke can end a bar and begin the next.
        if !after.starts_with(DASHES) {
            self.rest = after;
        }
        let mut inside =
            Self::new(inside.trim_matches(|it: char| DASHES.contains(&it) || it.is_whitespace()));
        let written =
            inside.untimed().filter(|_| inside.rest.is_empty()).ok_or(Mistake::NotARequest)?;
        Ok(Written { span: Some(Span { call, reply }), ..written })
    }

    fn untimed(&mut self) -> Option<Written<'a>> {
        let (verb, mut values) = (self.verb()?, Vec::new());
        let has_brackets = self.eat("(");
        self.rest = self.rest.trim_start();
        let mut key = if has_brackets {
            self.take_while(|it| !"(),=".contains(it)).trim().trim_matches(QUOTES)
        } else {
            self.take_while(|it| it.is_alphanumeric() || it == '_')
        };
        while has_brackets && !self.eat(")") {
            (self.eat(",") || self.eat("=")).then_some(())?;
            self.rest = self.rest.trim_start();
            values.push(self.value()?);
        }
        if ["->", "→", "=>", ":=", "=", ":"].iter().any(|it| self.eat(it))
            || self.rest.trim_start().starts_with(|it: char| it.is_ascii_digit() || it == '?')
        {
            self.rest = self.rest.trim_start();
        } else if let Some(digit) =
            key.find(|it: char| it.is_ascii_digit()).filter(|_| !has_brackets)
        {
            // As in "Wx1".
            values.push(Some(&key[digit..]).filter(|it| it.bytes().all(|it| it.is_ascii_digit()))?);
            key = &key[..digit];
        }
        values.extend(self.value());
        (!key.is_empty()).then_some(Written { verb, key, values, span: None })
    }

    /// Textbooks may add the client's number, as in "W1(x)a".
    fn verb(&mut self) -> Option<Verb> {
        let (_, verb) = VERBS.iter().find(|(word, _)| self.eat(word))?;
        self.take_while(char::is_numeric);
        Some(*verb)
    }

    fn is_at_call(mut self) -> bool {
        self.verb().is_some() && self.rest.starts_with('(')
    }

    /// A value ends where the next request begins, as in "W(x)1R(x)2".
    fn value(&mut self) -> Option<&'a str> {
        let (value, rest) = match self.rest.strip_prefix(QUOTES) {
            Some(quoted) => quoted.split_once(QUOTES)?,
            None => {
                let ends = |(at, letter): &(usize, char)| {
                    !(letter.is_alphanumeric() || "_.-?\u{22a5}".contains(*letter))
                        || Self::new(&self.rest[*at..]).is_at_call()
                };
                let (value, rest) = self.rest.split_at(
                    self.rest.char_indices().find(ends).map_or(self.rest.len(), |it| it.0),
                );
                (value.trim_end_matches(['.', '-']), rest)
            }
        };
        self.rest = rest;
        Some(value).filter(|it| !it.is_empty())
    }

    fn span(&mut self) -> Option<Span> {
        let call = self.time()?;
        let Some(rest) = self.rest.trim_start().strip_prefix(DASHES) else {
            return Some(Span { call, reply: Some(call) });
        };
        self.rest = rest;
        let reply = if self.eat("?") { None } else { Some(self.time().filter(|it| *it >= call)?) };
        Some(Span { call, reply })
    }

    fn time(&mut self) -> Option<u64> {
        self.rest = self.rest.trim_start();
        self.take_while(|it| it.is_ascii_digit() || it == '.').trim_end_matches('.').parse().ok()
    }

    fn column(&self) -> u64 {
        let before = self.whole[..self.whole.len() - self.rest.len()].chars();
        before.fold(0, |column, it| {
            (column + 1).next_multiple_of(if it == '\t' { TAB_COLUMNS } else { 1 })
        })
    }

    /// Skips spaces and this word in any case, or nothing.
    fn eat(&mut self, word: &str) -> bool {
        let found = self
            .rest
            .trim_start()
            .split_at_checked(word.len())
            .filter(|it| it.0.eq_ignore_ascii_case(word));
        self.rest = found.map_or(self.rest, |it| it.1);
        found.is_some()
    }

    fn take_while(&mut self, takes: impl Fn(char) -> bool) -> &'a str {
        let taken;
        (taken, self.rest) =
            self.rest.split_at(self.rest.find(|it| !takes(it)).unwrap_or(self.rest.len()));
        taken
    }
}

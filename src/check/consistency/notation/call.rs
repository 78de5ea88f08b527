//! Reads one request, in any of its spellings.

use super::cursor::{Cursor, FILLER_WORDS, QUOTES};
use super::{Mistake, is_among};
use crate::check::consistency::{Access, Span};

const SUCCESSES: [&str; 6] = ["ok", "true", "ack", "done", "success", "void"];
const FAILURES: [&str; 5] = ["false", "error", "fail", "failed", "failure"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Write,
    Read,
    Swap,
}

/// The spellings of each verb. A word is listed before any prefix of it, so that the longest one matches.
const VERBS: [(&str, Verb); 10] = [
    ("writes", Verb::Write),
    ("write", Verb::Write),
    ("set", Verb::Write),
    ("put", Verb::Write),
    ("w", Verb::Write),
    ("reads", Verb::Read),
    ("read", Verb::Read),
    ("get", Verb::Read),
    ("r", Verb::Read),
    ("cas", Verb::Swap),
];

/// A request as it was typed.
pub(super) struct Call<'a> {
    verb: Verb,
    /// The client's number, as in "W1(x)a".
    pub number: Option<u64>,
    /// The request's arguments. The key comes first, unless the history names no keys.
    arguments: Vec<&'a str>,
    result: Option<&'a str>,
    pub span: Option<Span>,
    /// Whether the text may be an ordinary word instead of a request. For example, "Week 3" and "Rel(L)" look like a write
    /// of the key "eek" and a read of "el".
    pub may_be_word: bool,
}

fn is_number(text: &str) -> bool {
    text.parse::<i64>().is_ok()
}

/// Returns true if this character can follow the key in a short form such as "Wx1".
fn begins_value(letter: char) -> bool {
    letter.is_ascii_digit() || "(?=".contains(letter)
}

/// Returns true if the word reports that a request failed. "False" doesn't count, since it can be a value that a read
/// found.
pub(super) fn is_failure(word: &str) -> bool {
    is_among(word, &FAILURES) && !is_among(word, &["false"]) || is_among(word, &["timeout"])
}

impl<'a> Call<'a> {
    /// Returns true if the request only makes sense without a key, like "put(5)" and "get()".
    pub fn is_keyless(&self) -> bool {
        match (self.verb, &self.arguments[..]) {
            (_, []) => true,
            (Verb::Read, [_]) if self.is_unanswered() => false,
            (Verb::Read | Verb::Write, [only]) => is_number(only) && self.result.is_none(),
            (Verb::Swap, [from, _]) => is_number(from),
            _ => false,
        }
    }

    pub fn has_value(&self) -> bool {
        self.arguments.len() > 1 || self.result.is_some() || self.is_keyless()
    }

    /// Returns true if this request confirms that `other` has a real key, and isn't just an ordinary word. It must have the
    /// same key. It must also be unambiguous itself, or have a different verb.
    pub fn confirms(&self, other: &Self) -> bool {
        self.arguments.first() == other.arguments.first()
            && (!self.may_be_word || self.verb != other.verb)
    }

    pub fn repeats_number(&self, other: &Self) -> bool {
        self.number.is_some() && (self.verb, self.number) == (other.verb, other.number)
    }

    fn is_unanswered(&self) -> bool {
        self.span.is_some_and(|it| it.reply.is_none())
    }

    /// Returns the request's key and what it did. `register` is the key to use if the history names none.
    pub fn meaning(
        &self,
        register: Option<&'a str>,
        number: &mut dyn FnMut(&str) -> usize,
    ) -> Result<(&'a str, Access), Mistake> {
        let parts = [register.as_slice(), &self.arguments, self.result.as_slice()].concat();
        let (key, values) = parts.split_first().ok_or(Mistake::NoValue)?;
        match self.access(values, number) {
            Ok(access) => Ok((key, access)),
            Err(_) if register.is_some() && self.meaning(None, number).is_ok() => {
                Err(Mistake::MixedKeys)
            }
            Err(mistake) => Err(mistake),
        }
    }

    fn access(
        &self,
        values: &[&str],
        number: &mut dyn FnMut(&str) -> usize,
    ) -> Result<Access, Mistake> {
        match (self.verb, values) {
            (Verb::Read, ["?"]) => Ok(Access::OpenRead),
            (Verb::Read, []) if self.is_unanswered() => Ok(Access::OpenRead),
            (Verb::Read, [_]) if self.is_unanswered() => Err(Mistake::Times),
            (Verb::Read, [value]) => Ok(Access::Read(number(value))),
            (Verb::Write, ["?", ..]) => Err(Mistake::NoValue),
            (Verb::Write, [value]) => Ok(Access::Write(number(value))),
            (Verb::Write, [value, result]) if is_among(result, &SUCCESSES) => {
                Ok(Access::Write(number(value)))
            }
            (Verb::Write, [_, result]) if is_among(result, &FAILURES) => Err(Mistake::FailedWrite),
            (Verb::Read | Verb::Write, _) => Err(Mistake::NoValue),
            (Verb::Swap, [from, to, result @ ..]) if *from != "?" && *to != "?" => {
                let from = number(from);
                let to = number(to);
                match (result, self.is_unanswered()) {
                    ([] | ["?"], true) => Ok(Access::Swap { from, to }),
                    ([it], false) if is_among(it, &SUCCESSES) => Ok(Access::Swap { from, to }),
                    ([it], false) if is_among(it, &FAILURES) => Ok(Access::FailedSwap { from, to }),
                    _ => Err(Mistake::Condition),
                }
            }
            (Verb::Swap, _) => Err(Mistake::Condition),
        }
    }
}

impl<'a> Cursor<'a> {
    /// Parses a request, without its start and end times. `is_expected` means that the text must be a request and can't be
    /// a title. That's the case after a name, or inside a bar drawn in the text.
    pub fn call(&mut self, is_expected: bool) -> Option<Call<'a>> {
        let object = self.attempt(Self::object);
        let start = *self;
        let verb = self.verb()?;
        let is_spelled_out = start.until(*self).len() > 1;
        let number = self.attempt(Self::client_number);
        let arguments = Vec::from_iter(object);
        let mut call =
            Call { verb, number, arguments, result: None, span: None, may_be_word: false };
        let joined = self.word().trim_start_matches('_');
        let letters = joined.chars().filter(|it| it.is_alphabetic()).count();
        call.may_be_word = letters > 1 || letters == 1 && is_spelled_out;
        let has_brackets = self.rest.starts_with(['(', '['])
            || joined.is_empty() && self.rest.trim_start().starts_with('(');
        if has_brackets {
            call.arguments.extend(Some(joined).filter(|it| !it.is_empty()));
            self.brackets(&mut call.arguments)?;
        } else if joined.is_empty() {
            self.skip_spaces();
            // "W1 R1" has no key called R.
            if number.is_some() && self.is_at_numbered_verb() {
                return None;
            }
            let word = self.word();
            self.bare_key(word, &mut call)?;
        } else {
            self.bare_key(joined, &mut call)?;
            if is_expected && (call.has_value() || self.rest.trim_start().starts_with(['=', '?'])) {
                call.may_be_word = false;
            }
        }
        // In Herlihy and Wing's "W(0) A", the word is a client.
        let takes_word = has_brackets && !call.has_value();
        call.result = self.attempt(|it| it.result(&call, takes_word));
        (has_brackets || call.result.is_some() || !call.arguments.is_empty()).then_some(call)
    }

    /// Reads the key in front of a request that is written like a method call: the "x" of "x.write(1)".
    fn object(&mut self) -> Option<&'a str> {
        if self.is_at_short_form() || !self.rest.starts_with(char::is_alphabetic) {
            return None;
        }
        let key = self.word();
        self.rest = self.rest.strip_prefix('.')?;
        self.is_at_brackets().then_some(key)
    }

    pub fn verb(&mut self) -> Option<Verb> {
        VERBS.iter().find(|(word, _)| self.eat(word)).map(|it| it.1)
    }

    fn is_at_numbered_verb(mut self) -> bool {
        self.verb().is_some() && self.client_number().is_some()
    }

    /// Reads "1", or TeX's "_1" and "_{1}".
    fn client_number(&mut self) -> Option<u64> {
        let opening = self.take_while(|it| "_{".contains(it));
        let number = self.digits().parse().ok()?;
        (!opening.contains('{') || self.eat("}")).then_some(number)
    }

    fn brackets(&mut self, arguments: &mut Vec<&'a str>) -> Option<()> {
        let close = if self.eat("(") { ")" } else { self.eat("[").then_some("]")? };
        if self.eat(close) {
            return Some(());
        }
        // A key may have spaces and punctuation.
        let start = *self;
        let mut first = self.take_while(|it| !"(),=→\u{2190}".contains(it) && !close.contains(it));
        // The arrow in "W(p->next)1" is part of the key, but not the one in "W(x<-1)".
        if let Some((key, value)) = first.split_once("<-").or(first.split_once("->"))
            && is_number(value.trim())
        {
            first = key;
            self.rest = &start.rest[key.len()..];
        }
        if self.rest.starts_with('=') {
            first = first.trim_end_matches(':');
        }
        first = first.trim_matches(|it: char| it.is_whitespace() || QUOTES.contains(&it));
        arguments.push(Some(first).filter(|it| !it.is_empty())?);
        while !self.eat(close) {
            if !(self.eat(",") || self.arrow() || self.equals()) {
                return None;
            }
            self.skip_spaces();
            arguments.push(self.value()?);
        }
        Some(())
    }

    /// Splits the "x1" of "Wx1" into key and value, unless the value follows, as in "W x1=5".
    fn bare_key(self, word: &'a str, call: &mut Call<'a>) -> Option<()> {
        let mut ahead = self;
        let value_follows = if ahead.arrow() {
            let is_read = call.verb == Verb::Read;
            is_read && !ahead.is_at_short_name() && !ahead.is_at_verb() && ahead.is_at_value()
        } else if ahead.equals() {
            !ahead.is_at_request() && ahead.is_at_value()
        } else {
            ahead.is_at_number() && !ahead.is_at_short_name()
        };
        match word.find(|it: char| it.is_ascii_digit()) {
            Some(digit) if digit > 0 && !value_follows => {
                let (key, value) = word.split_at(digit);
                if !value.bytes().all(|it| it.is_ascii_digit()) {
                    return None;
                }
                call.arguments.extend([key, value]);
            }
            _ if word.is_empty() => {}
            _ => call.arguments.push(word),
        }
        Some(())
    }

    /// Reads the result that follows a request, if any. An arrow doesn't always introduce a result: if another request
    /// follows the arrow, this returns `None`.
    fn result(&mut self, call: &Call<'_>, takes_word: bool) -> Option<&'a str> {
        let has_arrow = self.arrow();
        let has_sign = has_arrow || self.equals();
        let is_apart = has_arrow || !has_sign && self.rest.starts_with(char::is_whitespace);
        self.skip_spaces();
        if is_apart && (self.is_at_request() || self.is_at_short_name()) {
            return None;
        }
        let is_number = self.is_at_number();
        let value = self.value()?;
        let is_outcome = is_among(value, &SUCCESSES) || is_among(value, &FAILURES);
        let is_word = takes_word && !is_among(value, &FILLER_WORDS);
        let fits = call.arguments.len() < 2 && (has_sign || !is_apart || is_word);
        (fits || is_outcome || is_number).then_some(value)
    }

    fn is_at_verb(mut self) -> bool {
        self.is_at_request() || self.verb().is_some()
    }

    fn is_at_value(mut self) -> bool {
        self.skip_spaces();
        self.value().is_some()
    }

    fn is_at_number(self) -> bool {
        self.rest.trim_start().starts_with(|it: char| it.is_ascii_digit() || it == '?')
    }

    /// Returns true if the text continues with a verb and a bracket, such as "W(" or "W1(".
    pub fn is_at_brackets(mut self) -> bool {
        if self.verb().is_none() {
            return false;
        }
        self.attempt(Self::client_number);
        self.rest.starts_with(['(', '['])
    }

    /// Returns true if the text continues with a short request such as "Wx1", "Wx(" or "Rx?".
    pub fn is_at_short_form(self) -> bool {
        let key = self.rest.strip_prefix(['W', 'w', 'R', 'r']);
        let value = key.and_then(|it| it.strip_prefix(char::is_alphabetic));
        value.is_some_and(|it| it.starts_with(begins_value))
    }

    /// Returns true if the remaining text starts with a new request, although no space separates it from `value`, which was
    /// just read.
    pub fn is_at_joined_request(self, value: &str) -> bool {
        let is_capital = self.rest.starts_with(['W', 'R']);
        if self.is_at_brackets() {
            return true;
        }
        if self.is_at_short_form() {
            return value
                .ends_with(|it: char| !it.is_alphabetic() || is_capital && it.is_lowercase());
        }
        // A longer key counts only after a number: "helloWorld2" and "24-week1" are values.
        let number = if is_capital { value.trim_end_matches(['-', '.']) } else { value };
        is_number(number) && self.is_at_long_key()
    }

    /// Returns true if the text continues with a request whose key is a longer word, such as "Wcart1", "Wcart(" or
    /// "Rcart?".
    fn is_at_long_key(mut self) -> bool {
        self.verb().is_some()
            && !self.take_while(char::is_alphabetic).is_empty()
            && self.rest.starts_with(begins_value)
    }

    /// Returns true if the text continues with a request that can't be mistaken for an ordinary word.
    pub fn is_at_request(mut self) -> bool {
        self.skip_spaces();
        self.is_at_brackets() || self.is_at_short_form() || self.object().is_some()
    }
}

pub(super) fn has_request(text: &str) -> bool {
    let mut words = text.split(|it: char| !it.is_alphanumeric() && !"_{}(?".contains(it));
    words.any(|it| Cursor::new(it).is_at_request())
}

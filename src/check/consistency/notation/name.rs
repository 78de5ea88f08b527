//! Tells a client's name from a request, a title and a list's number.

use super::call::has_request;
use super::cursor::{Cursor, is_filler};
use super::error::EVENT_WORDS;
use super::is_among;

/// Client names that start with W or R, as a request does. "Writer1", for example, isn't a write of 1.
const ROLES: [&str; 4] = ["reader", "writer", "replica", "worker"];
const USUAL_KEYS: [char; 4] = ['k', 'x', 'y', 'z'];
const TITLES: [&str; 8] =
    ["h", "history", "execution", "schedule", "example", "exercise", "figure", "question"];

fn first_word(name: &str) -> &str {
    Cursor::new(name).take_while(char::is_alphabetic)
}

pub(super) fn has_title_word(name: &str) -> bool {
    is_among(first_word(name), &TITLES)
}

/// Returns true if a name could be the title of the whole history, and not a client.
pub(super) fn is_title(name: &str) -> bool {
    has_title_word(name) || name.split_whitespace().count() > 2
}

/// Returns true for a word like "Wxa": a W or an R, followed by one of `USUAL_KEYS` or `keys`.
pub(super) fn resembles_request(word: &str, keys: &[String]) -> bool {
    let Some(rest) = word.strip_prefix(['W', 'w', 'R', 'r']) else { return false };
    let rest = rest.trim_start_matches(|it: char| it.is_ascii_digit() || it == '_');
    let has_key =
        rest.starts_with(USUAL_KEYS) || keys.iter().any(|it| rest.starts_with(it.as_str()));
    has_key && !is_among(first_word(word), &ROLES)
}

impl<'a> Cursor<'a> {
    /// Skips "1.", "2)", "(3)", "a)" and "+", and a line's number before a name.
    pub fn list_mark(&mut self) -> Option<()> {
        if self.eat("+ ") {
            return Some(());
        }
        self.eat("step ");
        let has_bracket = self.eat("(") || self.eat("[");
        let mark = self.word();
        let is_number = mark.parse::<u64>().is_ok();
        let has_end = self.eat(")") || self.eat(".") || has_bracket && self.eat("]");
        let is_mark = match (is_number, has_end) {
            (true, true) => self.digits().is_empty(),
            (true, false) | (false, true) => {
                let is_short =
                    is_number || mark.len() == 1 || mark.chars().all(|it| "ivx".contains(it));
                is_short && self.rest.starts_with(char::is_whitespace) && self.is_at_short_name()
            }
            (false, false) => false,
        };
        is_mark.then_some(())
    }

    /// Reads the client's name that begins a line. A name that is followed by a colon may be almost any text.
    pub fn first_name(&mut self) -> Option<&'a str> {
        self.attempt(Self::long_name).or_else(|| self.attempt(Self::bare_name))
    }

    fn long_name(&mut self) -> Option<&'a str> {
        let (name, rest) = self.rest.split_once(':')?;
        let name = name.trim_end_matches(is_filler);
        let is_one_word = name.chars().all(char::is_alphanumeric);
        // "t1 P1" and "t2 P1" aren't two clients.
        let has_time = name.split_once(char::is_whitespace).is_some_and(|(first, _)| {
            first.strip_prefix(['t', '@']).is_some_and(|it| it.parse::<u64>().is_ok())
        });
        if name.is_empty()
            || has_time
            || name.contains(['|', '=', '#', ';'])
            || name.contains("//")
            || rest.starts_with('=')
            || !is_one_word && has_request(name)
        {
            return None;
        }
        self.rest = rest;
        Some(name)
    }

    /// Reads a client's name that no colon follows. It must look like a name, and a request must come next.
    fn bare_name(&mut self) -> Option<&'a str> {
        let start = *self;
        let first = self.word();
        let is_request = start.is_at_whole_request() && !is_among(first_word(first), &ROLES);
        let mut verb = Self::new(first);
        let lacks_value = verb.verb().is_some() && verb.digits().is_empty() && verb.rest.len() <= 1;
        let is_role = is_among(first, &ROLES);
        if first.is_empty()
            || is_request
            || lacks_value && !is_role
            || is_among(first, &EVENT_WORDS)
        {
            return None;
        }
        if !self.after_filler().is_at_whole_request() {
            self.attempt(Self::name_suffix);
        }
        let name = start.until(*self);
        let is_prose = name.len() > 1 && name.chars().all(char::is_lowercase);
        let is_apart = self.rest.starts_with("  ") || self.rest.starts_with('\t');
        self.eat("= ");
        let next = self.after_filler();
        (next.is_at_bar() || next.is_at_whole_request() && (is_apart || !is_prose)).then_some(name)
    }

    fn is_at_whole_request(mut self) -> bool {
        self.is_at_request() || self.call(true).is_some_and(|it| it.has_value())
    }

    /// Reads a client's name and the colon after it within a line, as in "P2:" or "| Client B:". Returns the name.
    pub fn short_name(&mut self) -> Option<&'a str> {
        self.take_while(|it| it.is_whitespace() || "|/".contains(it));
        let start = *self;
        if self.is_at_request() || self.word().is_empty() {
            return None;
        }
        // In "R(x) -> on B: W(x)off", only B is the name.
        let kinds = ["client", "process", "processor", "thread", "peer", "node", "user", "p"];
        if is_among(start.until(*self), &kinds) || is_among(start.until(*self), &ROLES) {
            self.attempt(Self::name_suffix);
        }
        let name = start.until(*self);
        if self.eat(":=") || !self.eat(":") {
            return None;
        }
        // "Rx: 1" is a read.
        let is_read = Self::new(name).verb().is_some() && {
            let mut next = self.after_filler();
            !(next.is_at_end() || next.is_at_bar() || next.is_at_request() || next.verb().is_some())
        };
        (!is_read).then_some(name)
    }

    pub fn is_at_short_name(mut self) -> bool {
        self.short_name().is_some()
    }

    /// Reads the part of a name that follows its first word, such as the " A" of "Client A" or the " P1" of "Process P1".
    fn name_suffix(&mut self) -> Option<()> {
        self.rest = self.rest.strip_prefix(' ')?;
        let word = self.word();
        let letters = word.chars().filter(|it| !it.is_ascii_digit()).count();
        (!word.is_empty() && letters <= 1).then_some(())
    }
}

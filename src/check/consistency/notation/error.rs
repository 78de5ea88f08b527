//! Says where a typed history is wrong, and what to write instead.

use super::call::has_request;
use super::cursor::DASHES;
use super::{is_among, is_comment};
use crate::check::consistency::{CLIENTS_MAX, REQUESTS_MAX};
use std::fmt;

/// How much of a line with an error is quoted, in characters.
const QUOTED_MAX: usize = 24;
/// The words with which Jepsen's logs and Herlihy's histories mark a call or a reply.
pub(super) const EVENT_WORDS: [&str; 13] = [
    "invoke",
    "invokes",
    "invocation",
    "inv",
    "call",
    "calls",
    "ok",
    "void",
    "ret",
    "return",
    "res",
    "resp",
    "response",
];

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct NotationError {
    /// The number of the line with the error, counted from 1.
    pub line: usize,
    /// The rest of the line, from the part that is wrong.
    pub found: String,
    pub mistake: Mistake,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mistake {
    Empty,
    NotARequest,
    NoValue,
    NameOrRequest,
    FailedRead,
    FailedWrite,
    Condition,
    Bar,
    Times,
    MixedTimes,
    MixedKeys,
    Initial,
    Assignment,
    ClientNumber,
    NoClient,
    SecondHistory,
    Table,
    Events,
    TooManyRequests,
    TooManyClients,
}

/// A position to report an error at: the line's number, and the text found there.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    pub line: usize,
    pub found: &'a str,
}

impl Place<'_> {
    pub fn error(self, mistake: Mistake) -> NotationError {
        NotationError { line: self.line, found: self.found.trim().to_owned(), mistake }
    }
}

impl NotationError {
    /// Makes the error more specific if the text is in a known but unsupported form, such as an event log or a table.
    pub(super) fn diagnosed(mut self, text: &str) -> Self {
        let lines = || text.lines().filter(|it| !is_comment(it));
        let own = text.lines().nth(self.line - 1).unwrap_or_default();
        let is_unread =
            matches!(self.mistake, Mistake::NotARequest | Mistake::Bar | Mistake::Table);
        if !is_unread {
            return self;
        }
        let is_event = words(&self.found).take(2).any(|it| is_among(it, &EVENT_WORDS));
        if is_event || lines().any(is_log_line) {
            self.mistake = Mistake::Events;
        } else if is_table_row(own) {
            self.mistake = Mistake::Table;
        } else if self.found.trim_start_matches(char::is_alphanumeric).trim_start().starts_with('=')
        {
            self.mistake = Mistake::Assignment;
        }
        self
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

/// Returns true if the line looks like part of an event log: a request marked "invoke", or an event word without a
/// request.
fn is_log_line(line: &str) -> bool {
    let marks: &[&str] = if has_request(line) { &["invoke"] } else { &EVENT_WORDS };
    words(line).any(|it| is_among(it, marks))
}

/// Returns true for a row of cells, or for column titles such as "P1   P2".
fn is_table_row(line: &str) -> bool {
    let line = line.trim();
    let has_cells = line.contains('|') && !line.contains(DASHES);
    let has_columns = line.contains('\t') || line.contains("  ");
    has_cells || has_columns && !has_request(line) && !line.contains([':', '(', '|', '='])
}

impl fmt::Display for NotationError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, found, mistake } = self;
        let advice = match mistake {
            Mistake::Empty => {
                return formatter.write_str(
                    "there are no requests; write a line for each client, such as P1: W(x)a R(x)b",
                );
            }
            Mistake::NotARequest => {
                "this isn't a request; write W(x)1 or R(x)1, a colon after a client's name, and # before a remark"
            }
            Mistake::NoValue => {
                "this needs exactly one value; write W(x)1 or R(x)1, or ask with R(x)?"
            }
            Mistake::Condition => {
                "a condition needs two values and its result; write CAS(x,1,2)true, CAS(x,1,2)false, or CAS(x,1,2)@3-? if it got no reply"
            }
            Mistake::Bar => {
                "a bar needs two ends and one request; write |--Wx1--| or [--Wx1--], or give times as in W(x)1@3-8"
            }
            Mistake::Times => {
                "these times don't fit; write whole numbers from call to reply, as in @3-8, or @3-? if there was no reply"
            }
            Mistake::MixedTimes => {
                "only some requests have times; give them to all, as in W(x)1@3-8, or to none"
            }
            Mistake::Initial => {
                "each key needs one start value, on a line without requests; write initial: 0, or initial: x=0, y=1"
            }
            Mistake::Assignment => {
                "this could be a write, a read or a start value; write W(x)1, R(x)1 or initial: x=1"
            }
            Mistake::NameOrRequest => {
                "this could be a request or a client's name; write W(x)a, or a colon after the name"
            }
            Mistake::FailedRead => "a failed read found no value; leave it out",
            Mistake::FailedWrite => {
                "a failed write may still take effect; write W(x)1@3-? if it may, or else leave it out"
            }
            Mistake::MixedKeys => {
                "only some requests have a key; give one to all, as in W(x)1, or to none, as in put(1)"
            }
            Mistake::ClientNumber => {
                "this request's number doesn't match its client; write P1: W1(x)a, or leave out the numbers"
            }
            Mistake::NoClient => {
                "it isn't clear whose request this is; write its client's name first, as in P1: W(x)a"
            }
            Mistake::SecondHistory => {
                "this seems to begin another history; keep one, or write # before a remark"
            }
            Mistake::Table => {
                "a table isn't read; write a line for each client, with one name, such as P1: W(x)a R(x)b"
            }
            Mistake::Events => {
                "a log of calls and replies isn't read; write each request once, with its times, as in P1: W(x)1@3-8"
            }
            Mistake::TooManyRequests => {
                &format!("the history is too long; keep at most {REQUESTS_MAX} requests")
            }
            Mistake::TooManyClients => {
                &format!("there are too many clients; keep at most {CLIENTS_MAX}")
            }
        };
        write!(
            formatter,
            "line {line}, at {:?}: {advice}",
            String::from_iter(found.chars().take(QUOTED_MAX))
        )
    }
}

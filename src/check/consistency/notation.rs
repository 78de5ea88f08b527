//! Reads a history as courses write it (`docs/reference/cli.md`).
//!
//! Nothing typed is ignored. A `Cursor` moves only past what a rule uses, or past known filler, and what's left of
//! a line is an error. `line` collects a `Draft`. Clients, keys and start values depend on the whole text, so they
//! are settled afterward.

mod call;
mod clients;
mod cursor;
mod error;
mod line;
mod name;
mod start;
mod times;

use super::{Access, INITIAL, Request};
use call::Call;
pub(crate) use cursor::{is_comment, needs_quotes};
use error::Place;
pub(crate) use error::{Mistake, NotationError};
use line::Draft;
pub(crate) use start::Start;

/// The key's name in a typed history that doesn't name any key.
const REGISTER: &str = "x";

/// A parsed history: its requests, and the names of the clients, keys and values that they refer to by number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TypedHistory {
    pub requests: Vec<Request>,
    pub clients: Vec<ClientName>,
    pub keys: Vec<String>,
    /// Each value's text, by its number. The entry for [`INITIAL`] isn't used, because each key has its own start
    /// value.
    pub values: Vec<String>,
    /// Each key's value before its first write.
    pub starts: Vec<Start>,
    /// The clients and start values that the text names, but no request uses.
    pub unused: Vec<String>,
    pub assumptions: Vec<Assumption>,
}

/// A guess that the parser made about which client a request belongs to, because the text was ambiguous.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Assumption {
    NamesOverNumbers,
    NumbersAreClients,
    /// An indented line without a client's name was taken as a new client, although it may only continue the line above.
    /// Holds the number of the first such line.
    IndentedClient(usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClientName {
    Given(String),
    Line(usize),
}

impl TypedHistory {
    pub fn value(&self, key: usize, value: usize) -> &str {
        if value == INITIAL { &self.starts[key].value } else { &self.values[value] }
    }

    /// Finds a value that may really contain another request, such as "aRxa" in "W(x)aRxa".
    pub fn doubtful_value(&self) -> Option<&str> {
        self.values.iter().map(String::as_str).find(|value| {
            let mut verbs = value.match_indices(['W', 'R']);
            verbs.any(|(at, _)| name::resembles_request(&value[at..], &self.keys))
        })
    }
}

pub(crate) fn read(text: &str) -> Result<TypedHistory, NotationError> {
    let text = cursor::cleaned(text);
    Draft::read(&text).and_then(|draft| settle(&draft)).map_err(|error| error.diagnosed(&text))
}

fn settle(draft: &Draft<'_>) -> Result<TypedHistory, NotationError> {
    if draft.entries.is_empty() {
        return Err(Place { line: 1, found: "" }.error(Mistake::Empty));
    }
    let calls = || draft.entries.iter().map(|it| &it.call);
    let register =
        calls().any(Call::is_keyless).then(|| draft.starts.only_key().unwrap_or(REGISTER));
    let mut history = TypedHistory { values: vec![String::new()], ..TypedHistory::default() };
    let owners = clients::settle(draft, &mut history)?;
    for (entry, client) in draft.entries.iter().zip(owners) {
        let call = &entry.call;
        if call.may_be_word && !calls().any(|it| it.confirms(call)) {
            return Err(entry.place.error(Mistake::NotARequest));
        }
        let (key, access) = call
            .meaning(register, &mut |it| number(&mut history.values, start::plain(it).to_owned()))
            .map_err(|it| entry.place.error(it))?;
        if call.span.is_some() != draft.entries[0].call.span.is_some() {
            return Err(entry.place.error(Mistake::MixedTimes));
        }
        let key = number(&mut history.keys, key.to_owned());
        history.requests.push(Request { client, key, access, span: call.span });
    }
    draft.starts.settle(&mut history);
    refuse_doubts(draft, &history)?;
    Ok(history)
}

/// Fails if the parser has probably misread part of the history. It looks for a client's name that resembles a request, and
/// for a read's value that really reports a failure. Both checks need the whole history.
fn refuse_doubts(draft: &Draft<'_>, history: &TypedHistory) -> Result<(), NotationError> {
    for place in &draft.bare_names {
        if name::resembles_request(place.found, &history.keys) {
            return Err(place.error(Mistake::NameOrRequest));
        }
    }
    for (entry, request) in draft.entries.iter().zip(&history.requests) {
        if let Access::Read(value) = request.access
            && call::is_failure(&history.values[value])
            && history.requests.iter().all(|it| it.access.written() != Some(value))
        {
            return Err(entry.place.error(Mistake::FailedRead));
        }
    }
    Ok(())
}

fn number<T: PartialEq>(known: &mut Vec<T>, name: T) -> usize {
    known.iter().position(|it| *it == name).unwrap_or_else(|| {
        known.push(name);
        known.len() - 1
    })
}

/// Returns true if the list has this word, in any letter case.
fn is_among(word: &str, list: &[&str]) -> bool {
    list.iter().any(|it| it.eq_ignore_ascii_case(word))
}

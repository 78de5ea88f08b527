//! Reads a history as courses write it, with one line for each client (`docs/cli.md`).

mod error;
mod line;

use super::{Access, INITIAL, Request};
use crate::check::consistency::{CLIENTS_MAX, REQUESTS_MAX};
pub(crate) use line::is_comment;
use line::{Line, Written};

/// The words for "no value", with logic's bottom sign. Only the first is ever shown.
const NOTHING: [&str; 4] = ["nil", "\u{22a5}", "null", "none"];

/// Requests, and the names behind their numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TypedHistory {
    pub requests: Vec<Request>,
    pub clients: Vec<ClientName>,
    pub keys: Vec<String>,
    pub values: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClientName {
    Given(String),
    Line(usize),
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct NotationError {
    /// Counts from 1.
    pub line: usize,
    /// The rest of the line, from the request that is wrong.
    pub found: String,
    pub mistake: Mistake,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mistake {
    Empty,
    NotARequest,
    NoValue,
    Condition,
    OpenBar,
    Times,
    MixedTimes,
    Initial,
    TooManyRequests,
    TooManyClients,
}

pub(crate) fn read(text: &str) -> Result<TypedHistory, NotationError> {
    let (mut history, mut initial) = (TypedHistory::default(), None);
    let text = text.replace("\r\n", "\n").replace(['\u{feff}', '\u{200b}'], "");
    // The initial value gets its name at the end.
    history.values.push(String::new());
    for (number, text) in (1..).zip(text.split(['\n', '\r'])) {
        let error = |found: &str, mistake| NotationError {
            line: number,
            found: found.trim().to_owned(),
            mistake,
        };
        let mut line = Line::new(text);
        let name = line.name();
        if name.is_some_and(|it| ["initial", "initially"].contains(&&*it.to_lowercase())) {
            let value =
                line.only_value().map(plain).filter(|it| initial.is_none_or(|old| old == *it));
            initial = Some(value.ok_or_else(|| error(text, Mistake::Initial))?);
            continue;
        }
        while let Some(found) = line.rest() {
            let client =
                name.map_or(ClientName::Line(number), |it| ClientName::Given(it.to_owned()));
            line.request()
                .and_then(|it| history.add(client, &it))
                .map_err(|it| error(found, it))?;
        }
    }
    if history.requests.is_empty() {
        return Err(NotationError { line: 1, found: String::new(), mistake: Mistake::Empty });
    }
    history.settle_initial(initial);
    Ok(history)
}

fn plain(value: &str) -> &str {
    if NOTHING.iter().any(|it| it.eq_ignore_ascii_case(value)) { NOTHING[0] } else { value }
}

fn number<T: PartialEq>(known: &mut Vec<T>, name: T) -> usize {
    known.iter().position(|it| *it == name).unwrap_or_else(|| {
        known.push(name);
        known.len() - 1
    })
}

impl TypedHistory {
    fn add(&mut self, client: ClientName, written: &Written<'_>) -> Result<(), Mistake> {
        let access = written.access(|value| number(&mut self.values, plain(value).to_owned()))?;
        let (client, key) =
            (number(&mut self.clients, client), number(&mut self.keys, written.key.to_owned()));
        self.requests.push(Request { client, key, access, span: written.span });
        if self.requests[0].span.is_some() != written.span.is_some() {
            Err(Mistake::MixedTimes)
        } else if self.requests.len() > REQUESTS_MAX {
            Err(Mistake::TooManyRequests)
        } else if self.clients.len() > CLIENTS_MAX {
            Err(Mistake::TooManyClients)
        } else {
            Ok(())
        }
    }

    /// Without a stated initial value, it's a 0 or nil that nobody wrote to the key.
    fn settle_initial(&mut self, stated: Option<&str>) {
        let writes = Vec::from_iter(self.requests.iter().map(|it| (it.key, it.access.written())));
        let mut name = stated;
        for Request { key, access, .. } in &mut self.requests {
            let values = match access {
                Access::Write(value) | Access::Read(value) => vec![value],
                Access::Swap { from, to } => vec![from, to],
                Access::FailedSwap { from, .. } => vec![from],
                Access::OpenRead => Vec::new(),
            };
            for value in values {
                let text = &*self.values[*value];
                let is_implied =
                    ["0", NOTHING[0]].contains(&text) && !writes.contains(&(*key, Some(*value)));
                if stated.map_or(is_implied, |it| it == text) {
                    name.get_or_insert(text);
                    *value = INITIAL;
                }
            }
        }
        self.values[INITIAL] = name.unwrap_or(NOTHING[0]).to_owned();
    }
}

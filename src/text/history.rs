//! The notation of histories, and the words of `quorumscope history`.

use crate::check::consistency::notation::{self, ClientName, TypedHistory};
use crate::check::consistency::{Access, Choice, Consistency, Doubt, Judged, Request, Span};

#[cfg(not(target_arch = "wasm32"))]
mod program;
mod reading;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use program::*;
pub(crate) use reading::{notes, start_advice, summary, written};

pub(crate) fn client(history: &TypedHistory, client: usize) -> String {
    match &history.clients[client] {
        ClientName::Given(name) => name.clone(),
        ClientName::Line(number) => format!("Line {number}"),
    }
}

/// Writes a value, in quotes unless it's one word.
fn quoted(value: &str) -> String {
    if notation::needs_quotes(value) { format!("\"{value}\"") } else { value.to_owned() }
}

/// Writes a request in the notation for typed histories, without its times.
pub(crate) fn access(history: &TypedHistory, request: &Request) -> String {
    let key = &history.keys[request.key];
    let value = |it| quoted(history.value(request.key, it));
    let swap = |from, to, result| format!("CAS({key},{},{}){result}", value(from), value(to));
    match request.access {
        Access::Write(written) => format!("W({key}){}", value(written)),
        Access::Read(read) => format!("R({key}){}", value(read)),
        Access::OpenRead => format!("R({key})?"),
        Access::Swap { from, to } => {
            swap(from, to, if request.is_answered() { "true" } else { "" })
        }
        Access::FailedSwap { from, to } => swap(from, to, "false"),
    }
}

/// Writes a request in the notation for typed histories.
pub(crate) fn request(history: &TypedHistory, request: &Request) -> String {
    let access = access(history, request);
    match request.span {
        None => access,
        Some(Span { call, reply: None }) => format!("{access}@{call}-?"),
        Some(Span { call, reply: Some(reply) }) if reply == call => format!("{access}@{call}"),
        Some(Span { call, reply: Some(reply) }) => format!("{access}@{call}-{reply}"),
    }
}

pub(crate) fn name(model: Consistency) -> &'static str {
    match model {
        Consistency::Linearizable => "Linearizable",
        Consistency::Sequential => "Sequential",
        Consistency::Causal => "Causal",
        Consistency::Pram => "PRAM",
    }
}

/// Names what a consistency model's order of requests must respect, such as "real time".
pub(crate) fn kept(model: Consistency) -> &'static str {
    match model {
        Consistency::Linearizable => "real time",
        Consistency::Sequential | Consistency::Pram => "each client's own order",
        Consistency::Causal => "causes before their effects",
    }
}

pub(crate) fn doubt(doubt: Doubt) -> &'static str {
    match doubt {
        Doubt::NoTimes => "It depends on real time. Add times, as in W(x)1@3-8.",
        Doubt::Conditions => "This model isn't defined for conditions.",
        Doubt::OutOfSteps => "There are too many orders to try.",
    }
}

/// Writes the request at index `at`, after its client's name.
pub(crate) fn named(history: &TypedHistory, at: usize) -> String {
    let own = &history.requests[at];
    format!("{} {}", client(history, own.client), request(history, own))
}

/// Writes the requests whose index `is_shown` accepts, in the notation for typed histories. Returns one line for each
/// client that has such a request.
pub(crate) fn lanes(history: &TypedHistory, is_shown: &dyn Fn(usize) -> bool) -> Vec<String> {
    let lane = |number| {
        let all = history.requests.iter().enumerate();
        let own = all.filter(|(at, it)| it.client == number && is_shown(*at));
        let own = Vec::from_iter(own.map(|(_, it)| request(history, it)));
        (!own.is_empty()).then(|| format!("{}: {}", client(history, number), own.join(" ")))
    };
    (0..history.clients.len()).filter_map(lane).collect()
}

pub(crate) fn open_read(history: &TypedHistory, read: usize) -> String {
    format!("What {} may return:", named(history, read))
}

pub(crate) fn allowed(judged: &Judged, choices: &[Choice], model: Consistency) -> String {
    let [allowed, undecided] = [Some(true), None].map(|it| judged.values(choices, model, it));
    let values = match (&allowed[..], &undecided[..]) {
        ([], []) => "no value".to_owned(),
        (_, []) => allowed.join(", "),
        ([], _) => format!("not decided for {}", undecided.join(", ")),
        _ => format!("{}; not decided for {}", allowed.join(", "), undecided.join(", ")),
    };
    format!("{}: {values}", name(model))
}

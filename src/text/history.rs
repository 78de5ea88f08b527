//! The words of `quorumscope history`.

use crate::check::consistency::notation::{ClientName, Mistake, NotationError, TypedHistory};
use crate::check::consistency::{Access, Consistency, Doubt, Request, Rung, Span};
use crate::check::consistency::{CLIENTS_MAX, REQUESTS_MAX};

pub(crate) const ABOUT: &str =
    "Judge a history of reads and writes against four consistency models";
pub(crate) const FILE: &str =
    "One line for each client, such as \"P1: W(x)a R(x)b\", or - for standard input";
pub(crate) const JSON: &str = "Print one JSON object";
pub(crate) const AS_ABOVE: &str = "It follows from the model above.";

/// How much of a wrong line is quoted, in characters.
const QUOTED_MAX: usize = 24;

pub(crate) fn error(NotationError { line, found, mistake }: &NotationError) -> String {
    let advice = match mistake {
        Mistake::Empty => {
            return "there are no requests; write a line for each client, such as P1: W(x)a R(x)b"
                .to_owned();
        }
        Mistake::NotARequest => {
            "this isn't a request; write W(x)1 or R(x)1, and a colon after a client's name"
        }
        Mistake::NoValue => "this needs exactly one value; write W(x)1 or R(x)1, or ask with R(x)?",
        Mistake::Condition => {
            "a condition needs two values and its result; write CAS(x,1,2)true, CAS(x,1,2)false, or CAS(x,1,2)@3-? if it got no reply"
        }
        Mistake::OpenBar => "this bar has no end; write |--Wx1--|",
        Mistake::Times => {
            "these times don't fit; write whole numbers from call to reply, as in @3-8, or @3-? if there was no reply"
        }
        Mistake::MixedTimes => {
            "only some requests have times; give them to all, as in W(x)1@3-8, or to none"
        }
        Mistake::Initial => "all keys share one initial value; write initial: 0",
        Mistake::TooManyRequests => {
            &format!("the history is too long; keep at most {REQUESTS_MAX} requests")
        }
        Mistake::TooManyClients => {
            &format!("there are too many clients; keep at most {CLIENTS_MAX}")
        }
    };
    format!("line {line}, at {:?}: {advice}", String::from_iter(found.chars().take(QUOTED_MAX)))
}

pub(crate) fn client(history: &TypedHistory, client: usize) -> String {
    match &history.clients[client] {
        ClientName::Given(name) => name.clone(),
        ClientName::Line(number) => format!("Line {number}"),
    }
}

/// Writes a request in the notation.
pub(crate) fn request(history: &TypedHistory, request: &Request) -> String {
    let (key, values) = (&history.keys[request.key], &history.values);
    let swap = |from: usize, to: usize, result| {
        format!("CAS({key},{},{}){result}", values[from], values[to])
    };
    let access = match request.access {
        Access::Write(value) => format!("W({key}){}", values[value]),
        Access::Read(value) => format!("R({key}){}", values[value]),
        Access::OpenRead => format!("R({key})?"),
        Access::Swap { from, to } => {
            swap(from, to, if request.is_answered() { "true" } else { "" })
        }
        Access::FailedSwap { from, to } => swap(from, to, "false"),
    };
    match request.span {
        None => access,
        Some(Span { call, reply: None }) => format!("{access}@{call}-?"),
        Some(Span { call, reply: Some(reply) }) if reply == call => format!("{access}@{call}"),
        Some(Span { call, reply: Some(reply) }) => format!("{access}@{call}-{reply}"),
    }
}

fn name(model: Consistency) -> &'static str {
    match model {
        Consistency::Linearizable => "Linearizable",
        Consistency::Sequential => "Sequential",
        Consistency::Causal => "Causal",
        Consistency::Pram => "PRAM",
    }
}

pub(crate) fn verdict(model: Consistency, holds: Option<bool>, reason: &str) -> String {
    let answer = holds.map_or("not decided", |holds| if holds { "yes" } else { "no" });
    format!("{}: {answer}. {reason}", name(model))
}

pub(crate) fn reason(model: Consistency, rung: &Rung) -> String {
    let kept = match model {
        Consistency::Linearizable => "real time",
        Consistency::Sequential | Consistency::Pram => "each client's own order",
        Consistency::Causal => "causes before their effects",
    };
    match rung {
        Rung::Holds(orders) if orders.iter().all(|it| it.client.is_none()) => {
            format!("This order explains every read, and keeps {kept}.")
        }
        Rung::Holds(_) => {
            format!("Each reader has an order that explains its reads, and keeps {kept}.")
        }
        Rung::Clash(clash) if clash.len() == 1 => {
            "No write explains what this request found.".to_owned()
        }
        Rung::Clash(_) if model < Consistency::Causal => {
            format!("No order of these requests explains their reads and keeps {kept}.")
        }
        Rung::Clash(_) => {
            format!("For some reader here, no order explains its reads and keeps {kept}.")
        }
        Rung::Undecided(Doubt::NoTimes) => {
            "It depends on real time. Add times, as in W(x)1@3-8.".to_owned()
        }
        Rung::Undecided(Doubt::Conditions) => "This model isn't defined for conditions.".to_owned(),
        Rung::Undecided(Doubt::OutOfSteps) => "There are too many orders to try.".to_owned(),
    }
}

pub(crate) fn seen_by(client: &str, order: &str) -> String {
    format!("For {client}: {order}")
}

pub(crate) fn open_read(read: &str) -> String {
    format!("What {read} may return:")
}

pub(crate) fn allowed(model: Consistency, allowed: &[&str], undecided: &[&str]) -> String {
    let values = match (allowed, undecided) {
        ([], []) => "no value".to_owned(),
        (_, []) => allowed.join(", "),
        ([], _) => format!("not decided for {}", undecided.join(", ")),
        _ => format!("{}; not decided for {}", allowed.join(", "), undecided.join(", ")),
    };
    format!("{}: {values}", name(model))
}

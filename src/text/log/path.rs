//! Log lines for connecting, forwarding and retrying.

use super::{RequestSubject, length};
use crate::time::SimDuration;

pub fn forwards(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{node} isn't a replica of {}, so it forwards {} to {to}.", ask.key, ask.of())
}

pub fn routes(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{node} forwards {} to {to}, its last known leader for {}.", ask.of(), ask.key)
}

pub fn forwards_next(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{node} tries again and forwards {} to {to}.", ask.of())
}

pub fn connects(from: &str, to: &str) -> String {
    format!("{from} tries to connect to {to}.")
}

pub fn no_connection(from: &str, to: &str, after: SimDuration, suspects: bool) -> String {
    let belief =
        if suspects { format!(" {from} now suspects {to} is down.") } else { String::new() };
    format!(
        "{from} couldn't connect to {to} within {}, so this attempt changed nothing.{belief}",
        length(after)
    )
}

/// Reports that a forwarded request wasn't confirmed in time. `news` is true if `peer` wasn't already
/// suspected.
pub fn unheard(
    node: &str,
    peer: &str,
    ask: RequestSubject<'_>,
    after: SimDuration,
    news: bool,
) -> String {
    let belief = if news { "now suspects" } else { "still suspects" };
    format!(
        "After {}, {peer} hasn't confirmed receiving {}. {node} {belief} {peer} is down, but the \
         request may still run.",
        length(after),
        ask.of()
    )
}

pub fn asks_instead(ask: RequestSubject<'_>, node: &str) -> String {
    format!("{} asks {node} instead.", ask.client)
}

pub fn asks_again(ask: RequestSubject<'_>, before: &str, node: &str) -> String {
    format!(
        "{} got no answer from {before} and retries the {} through {node}. It may run twice.",
        ask.client,
        super::verb(ask.kind)
    )
}

pub fn coordinates_too(node: &str, ask: RequestSubject<'_>, other: &str) -> String {
    if node == other {
        return format!("{} reached {node} twice, so it may run twice.", ask.of());
    }
    format!("Both {other} and {node} coordinate {}, so it may run twice.", ask.of())
}

pub fn takes_up_again(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} resumes {} in its new term. It runs only once.", ask.of())
}

pub fn not_connected(ask: RequestSubject<'_>, node: &str, asked: usize) -> String {
    let whom = match asked {
        0 | 1 => format!("{} couldn't reach {node}", ask.client),
        _ => format!("{} couldn't reach any node", ask.client),
    };
    format!("Failed: {whom}. {} changed nothing.", ask.of())
}

pub fn why_request_again(ask: RequestSubject<'_>, before: &str, node: &str) -> String {
    format!("{} got no answer from {before} and is retrying through {node}.", ask.client)
}

pub fn why_forward_again(from: &str, ask: RequestSubject<'_>, before: &str, to: &str) -> String {
    format!("{before} didn't accept {}, so {from} forwards it to {to} instead.", ask.of())
}

pub fn why_refusal(from: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{to} forwarded {} to {from}, which refused it.", ask.of())
}

//! Log lines for network changes and hold-all.

use super::length;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::latency::Latency;
use crate::sim::setup::{Network, Probability};
use crate::text::terms::Terms;
use crate::time::SimDuration;

pub fn network_changed(network: &Network) -> String {
    let Network { latency, client_latency, remote_latency, loss, duplicate } = network;
    let delays = match latency == client_latency {
        true => delay(latency),
        false => {
            format!(
                "{} between nodes and {} to or from a client",
                delay(latency),
                delay(client_latency)
            )
        }
    };
    let remote =
        remote_latency.as_ref().map(|it| format!(", or {} between data centers", delay(it)));
    let remote = remote.unwrap_or_default();
    format!(
        "Messages now take {delays}{remote}. Dropped: {}. Duplicated: {}.",
        share(*loss),
        share(*duplicate)
    )
}

pub fn delay(latency: &Latency) -> String {
    match latency {
        Latency::Fixed(delay) => length(*delay),
        Latency::Uniform(low, high) => format!("{} to {}", length(*low), length(*high)),
        Latency::Exponential { min, mean } => {
            format!("at least {} and on average {}", length(*min), length(*mean))
        }
        Latency::Table(table) => format!("up to {}", length(table.longest())),
    }
}

fn share(share: Probability) -> String {
    let common = greatest_common_divisor(share.of, share.out_of);
    match (share.of / common, share.out_of / common) {
        (0, _) => "none".to_owned(),
        (of, out_of) if of == out_of => "all".to_owned(),
        (of, out_of) => format!("{of} in {out_of}"),
    }
}

/// Returns the largest number that divides both. `other` must be nonzero.
fn greatest_common_divisor(one: u32, other: u32) -> u32 {
    if one == 0 { other } else { greatest_common_divisor(other % one, one) }
}

pub const fn holds_all() -> &'static str {
    "You are the network: messages between nodes wait until you deliver them."
}

pub const fn releases_all() -> &'static str {
    "Messages are delivered automatically again, including the held ones."
}

pub(crate) fn lags(node: &str, by: SimDuration) -> String {
    format!("{node} now lags: writes reach it {} late.", length(by))
}

pub(crate) fn catches_up(node: &str) -> String {
    format!("{node} catches up, and no longer lags.")
}

pub(crate) fn link_ruled(from: &str, to: &str, rule: &LinkRule, terms: &Terms) -> String {
    let kind = rule.kind.map(|kind| format!(" ({} only)", terms.message(kind))).unwrap_or_default();
    let LinkConditions { latency, loss, duplicate } = match &rule.effect {
        LinkEffect::Travel(conditions) => conditions,
        LinkEffect::Usual => {
            return format!("Messages{kind} from {from} to {to} are back to normal.");
        }
        LinkEffect::Delay(by) => {
            return format!(
                "Messages{kind} from {from} to {to} are now slow. The delay is {}.",
                length(*by)
            );
        }
        LinkEffect::Drop => return format!("Messages{kind} from {from} to {to} are now dropped."),
        LinkEffect::Hold => {
            return format!("Messages{kind} from {from} to {to} are now held.");
        }
    };
    let parts = [
        latency.as_ref().map(|latency| format!("Latency: {}", delay(latency))),
        loss.map(|lost| format!("Dropped: {}", share(lost))),
        duplicate.map(|twice| format!("Duplicated: {}", share(twice))),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    format!("New settings for messages{kind} from {from} to {to}. {}.", parts.join(". "))
}

pub(crate) fn handled_named(
    what: &str,
    from: &str,
    to: &str,
    handling: Handling,
    until: Option<SimDuration>,
) -> String {
    let when = match until {
        None | Some(SimDuration::ZERO) => "immediately".to_owned(),
        Some(until) => format!("in {}", length(until)),
    };
    match handling {
        Handling::Hold => format!("The {what} from {from} to {to} is held."),
        Handling::Release => {
            format!("The {what} from {from} to {to} is released. It's due {when}.")
        }
        Handling::Delay(_) => {
            format!("The {what} from {from} to {to} is delayed. It's due {when}.")
        }
        Handling::Duplicate => {
            format!("The {what} from {from} to {to} is duplicated.")
        }
    }
}

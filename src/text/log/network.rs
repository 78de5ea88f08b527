//! The network changes while a run goes on.

use super::{length, message};
use crate::dynamo::message::MessageKind;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::latency::Latency;
use crate::sim::setup::{Network, Probability};
use crate::time::SimDuration;

/// Messages travel in another way from now on.
#[must_use]
pub fn network_changed(network: &Network) -> String {
    let Network { latency, client_latency, loss, duplicate } = network;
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
    format!(
        "From now on a message takes {delays}; {} is lost, {} comes twice.",
        share(*loss),
        share(*duplicate)
    )
}

/// How long messages take.
#[must_use]
pub fn delay(law: &Latency) -> String {
    match law {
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
        (of, out_of) if of == out_of => "each".to_owned(),
        (of, out_of) => format!("{of} in {out_of}"),
    }
}

/// Of two numbers, the second of which is not zero.
fn greatest_common_divisor(one: u32, other: u32) -> u32 {
    if one == 0 { other } else { greatest_common_divisor(other % one, one) }
}

/// Somebody is the network.
#[must_use]
pub const fn holds_all() -> &'static str {
    "You are the network: every message between nodes waits until it is delivered by hand."
}

/// Nobody is the network any more.
#[must_use]
pub const fn releases_all() -> &'static str {
    "The network delivers by itself again: what waited goes on its way."
}

/// A link gets a rule.
#[must_use]
pub fn link_ruled(from: &str, to: &str, rule: &LinkRule) -> String {
    let kind = rule.kind.map(|kind| format!(" of the kind {}", message(kind))).unwrap_or_default();
    let LinkConditions { latency, loss, duplicate } = match &rule.effect {
        LinkEffect::Travel(conditions) => conditions,
        LinkEffect::Usual => {
            return format!("Messages{kind} from {from} to {to} travel as usual again.");
        }
        LinkEffect::Delay(by) => {
            return format!(
                "Messages{kind} from {from} to {to} are now slow. The delay is {}.",
                length(*by)
            );
        }
        LinkEffect::Drop => return format!("Messages{kind} from {from} to {to} are now lost."),
        LinkEffect::Hold => {
            return format!("Messages{kind} from {from} to {to} are now held back.");
        }
    };
    let parts = [
        latency.as_ref().map(|law| format!("each takes {}", delay(law))),
        loss.map(|lost| format!("{} is lost", share(lost))),
        duplicate.map(|twice| format!("{} comes twice", share(twice))),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    format!("From now on, of the messages{kind} from {from} to {to}: {}.", parts.join("; "))
}

/// Something is done to a message by hand; `until`: how long until it ends.
#[must_use]
pub fn handled(
    kind: MessageKind,
    from: &str,
    to: &str,
    handling: Handling,
    until: Option<SimDuration>,
) -> String {
    let what = message(kind);
    let when = match until {
        None | Some(SimDuration::ZERO) => "at once".to_owned(),
        Some(until) => format!("{} from now", length(until)),
    };
    match handling {
        Handling::Hold => format!("The {what} from {from} to {to} is held back."),
        Handling::Release => format!("The {what} from {from} to {to} goes on: it is due {when}."),
        Handling::Delay(_) => {
            format!("The {what} from {from} to {to} is delayed: it is due {when}.")
        }
        Handling::Duplicate => {
            format!("The {what} from {from} to {to} is doubled: a second copy is under way.")
        }
    }
}

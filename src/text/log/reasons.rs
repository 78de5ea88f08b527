//! Explanations of why each message was sent.

use super::{RequestSubject, verb};

pub fn why_request(ask: RequestSubject<'_>, node: &str) -> String {
    format!("{} wants to {} {} through {node}.", ask.client, verb(ask.kind), ask.key)
}

pub fn why_forward(from: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("Only a replica of {} can coordinate, so {from} forwards the request to {to}.", ask.key)
}

pub fn why_reply(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} sends {} the result of the {}.", ask.client, verb(ask.kind))
}

pub fn why_write(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!(
        "{node} coordinates {}'s put of {}, and {to} is one of its replicas.",
        ask.client, ask.key
    )
}

pub fn why_hinted_write(node: &str, to: &str, primary: &str) -> String {
    format!("{node} suspects {primary} is down, so {to} keeps its copy until it's back.")
}

pub fn why_stored(from: &str, to: &str) -> String {
    format!("{from} acknowledges the copy that {to} sent.")
}

pub fn why_read(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{node} coordinates {}'s get of {}, and asks {to} for its copy.", ask.client, ask.key)
}

pub fn why_copy(from: &str, to: &str) -> String {
    format!("{to} asked {from} for its copy.")
}

pub fn why_digest_read(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!(
        "{node} reads {} from the nearest replica. A digest shows whether {to}'s copy matches.",
        ask.key
    )
}

pub fn why_digest(from: &str, to: &str) -> String {
    format!("{to} asked {from} for a digest of its copy, including timestamps and tombstones.")
}

pub fn why_repair(node: &str, ask: RequestSubject<'_>, to: &str) -> String {
    format!("{}'s get of {} showed {node} that {to}'s copy is stale.", ask.client, ask.key)
}

pub fn why_handoff(from: &str, to: &str) -> String {
    format!("{from} kept this copy for {to} and is trying to hand it off.")
}

pub fn why_follower_tells(from: &str, to: &str, leader: &str) -> String {
    format!("{from} tells {to} that {leader} is the leader, and sends its data.")
}

pub fn why_entrust(from: &str, to: &str) -> String {
    format!("{from} has left, so {to} will keep this hint until the replica is back.")
}

pub fn why_reap(node: &str, ask: RequestSubject<'_>) -> String {
    format!(
        "{}'s get showed {node} that {} had been deleted from every replica.",
        ask.client, ask.key
    )
}

pub fn why_heard(from: &str, to: &str) -> String {
    format!("{from} confirms that it accepted the request {to} forwarded.")
}

pub fn why_lead(from: &str, to: &str) -> String {
    format!("{from} announces itself as leader and sends {to} its data.")
}

pub fn why_lead_done(from: &str, to: &str) -> String {
    format!("{from} acknowledges {to}'s leader announcement.")
}

pub fn why_follow(from: &str, to: &str) -> String {
    format!("{from} needs a full copy of {to}'s data before it can apply the log.")
}

pub fn why_take_over(from: &str, to: &str, key: &str) -> String {
    format!(
        "{from} wants to lead {key}. It asks {to} for its copy and a promise to reject older terms."
    )
}

pub fn why_promise(from: &str, to: &str) -> String {
    format!("{from} sends its copy to {to} and promises to reject older terms.")
}

pub fn why_deposed(from: &str, to: &str) -> String {
    format!("{from} refuses because it has accepted a later term than {to}'s.")
}

pub fn why_confirm(from: &str, to: &str) -> String {
    format!("Before answering a read, {from} checks with {to} that it's still the leader.")
}

pub fn why_confirmed(from: &str, to: &str) -> String {
    format!("{from} hasn't accepted a later term than {to}'s.")
}

pub fn why_catch_up(from: &str, to: &str) -> String {
    format!("The new leader, {from}, is bringing {to} up to date.")
}

pub fn arrival_of(message: &str) -> String {
    format!("the arrival of {message}")
}

pub fn wish_of(client: &str) -> String {
    format!("{client}'s request")
}

pub fn timer_of(node: &str) -> String {
    format!("a timer on {node}")
}

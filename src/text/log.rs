//! Sentences for the log, landmarks, notices and message explanations, one function per sentence.
//!
//! Writes are never rolled back, so a sentence must not say that a timed-out write failed or was undone.

mod actions;
mod answers;
mod cells;
mod comparison;
pub(crate) mod conditions;
mod conflicts;
mod data_centers;
mod deletes;
mod faults;
mod followers;
mod hints;
mod leaders;
mod many_keys;
mod members;
mod network;
mod notices;
mod path;
mod queues;
mod reasons;
mod results;
mod roll_call;
mod shop;
mod shortfall;
mod updates;
mod waits;

pub use actions::*;
pub use answers::*;
pub use cells::*;
pub use comparison::*;
pub use conflicts::*;
pub(crate) use data_centers::*;
pub use deletes::*;
pub use faults::*;
pub(crate) use followers::*;
pub use hints::*;
pub use leaders::*;
pub(crate) use many_keys::*;
pub use members::*;
pub use network::*;
pub use notices::*;
pub use path::*;
pub(crate) use queues::*;
pub use reasons::*;
pub(crate) use results::*;
pub(crate) use roll_call::*;
pub(crate) use shop::*;
pub use shortfall::*;
pub(crate) use updates::*;
pub(crate) use waits::*;

use crate::depiction::{RequestKind, RequestOutcome};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::value::Value;
use crate::sim::flight::Loss;
use crate::time::SimDuration;

/// The client, kind and key that identify a request in a sentence.
#[derive(Clone, Copy, Debug)]
pub struct RequestSubject<'a> {
    pub client: &'a str,
    pub kind: RequestKind,
    pub key: &'a str,
}

/// A request's progress toward its quorum.
#[derive(Clone, Copy, Debug)]
pub struct Tally {
    /// Answers counted so far.
    pub filled: u8,
    pub needed: u8,
    /// Whether a read is waiting for repairs, in which case only up-to-date replicas count.
    pub mends: bool,
    /// Whether this tally is for the read that precedes a delete.
    pub reads_first: bool,
}

impl Tally {
    /// Formats the tally as "1 of 2 (W = 2)", or "3 so far (W = 2)" once it exceeds the quorum.
    fn of(self, letter: char) -> String {
        let Self { filled, needed, .. } = self;
        if needed == 0 {
            format!("{filled} so far")
        } else if filled > needed {
            format!("{filled} so far ({letter} = {needed})")
        } else {
            format!("{filled} of {needed} ({letter} = {needed})")
        }
    }

    fn done(self) -> &'static str {
        if self.mends { "are up to date" } else { "answered" }
    }
}

impl RequestSubject<'_> {
    /// Names the request, as in "Alice's put of cart:42".
    pub fn of(self) -> String {
        let preposition = match self.kind {
            RequestKind::Add => "to",
            RequestKind::Remove => "from",
            _ => "of",
        };
        format!("{}'s {} {preposition} {}", self.client, verb(self.kind), self.key)
    }

    const fn stored_or_read(self) -> &'static str {
        if matches!(self.kind, RequestKind::Get) { "read" } else { "stored" }
    }

    const fn letter(self, tally: Tally) -> char {
        if tally.reads_first { 'R' } else { quorum_letter(self.kind) }
    }
}

pub const fn verb(kind: RequestKind) -> &'static str {
    match kind {
        RequestKind::Get => "get",
        RequestKind::Put => "put",
        RequestKind::Delete => "delete",
        RequestKind::Add => "add",
        RequestKind::Remove => "remove",
        RequestKind::Increment => "increment",
    }
}

const fn quorum_letter(kind: RequestKind) -> char {
    match kind {
        RequestKind::Get => 'R',
        RequestKind::Put
        | RequestKind::Delete
        | RequestKind::Add
        | RequestKind::Remove
        | RequestKind::Increment => 'W',
    }
}

/// Joins names as in "A, B and C".
pub fn list<T: AsRef<str>>(names: &[T]) -> String {
    match names {
        [] => "nobody".to_owned(),
        [only] => only.as_ref().to_owned(),
        [first @ .., last] => {
            let first: Vec<&str> = first.iter().map(AsRef::as_ref).collect();
            format!("{} and {}", first.join(", "), last.as_ref())
        }
    }
}

/// Formats a duration in milliseconds, or in seconds if it's at least one second.
pub fn length(length: SimDuration) -> String {
    let us = length.as_us();
    match us {
        0..1_000_000 if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
        0..1_000_000 => format!("{}.{} ms", us / 1_000, us % 1_000 / 100),
        LONG_US.. => long_length(us / 1_000_000),
        _ if us.is_multiple_of(1_000_000) => format!("{} s", us / 1_000_000),
        _ => format!("{}.{} s", us / 1_000_000, us % 1_000_000 / 100_000),
    }
}

/// The shortest duration that is hard to read as plain seconds: two minutes, in microseconds.
pub(crate) const LONG_US: u64 = 120_000_000;

/// Formats a duration in its largest unit and the one after that, as in "1 hour 5 min".
fn long_length(seconds: u64) -> String {
    let named =
        |count: u64, unit: &str| format!("{count} {unit}{}", if count == 1 { "" } else { "s" });
    let (minutes, hours) = (seconds / 60, seconds / 3_600);
    let (whole, rest, part) = match hours {
        0 => (format!("{minutes} min"), seconds % 60, format!("{} s", seconds % 60)),
        1..24 => (named(hours, "hour"), minutes % 60, format!("{} min", minutes % 60)),
        _ => (named(hours / 24, "day"), hours % 24, named(hours % 24, "hour")),
    };
    if rest == 0 { whole } else { format!("{whole} {part}") }
}

pub fn quoted(value: &Value) -> String {
    format!("“{}”", self::value(value))
}

pub fn value(value: &Value) -> String {
    match value {
        Value::Tombstone => deleted().to_owned(),
        Value::Cart(items) if items.is_empty() => empty_cart().to_owned(),
        Value::Cart(items) => items.join(", "),
        Value::Text(text) => text.to_string(),
        Value::Row(cells) => {
            cells.iter().map(|(name, text)| cell(name, text)).collect::<Vec<_>>().join(", ")
        }
    }
}

pub fn cell(name: &str, text: &str) -> String {
    format!("{name}={text}")
}

pub const fn deleted() -> &'static str {
    "deleted"
}

pub const fn empty_cart() -> &'static str {
    "empty cart"
}

/// Labels a version whose value is the union of its ancestors.
pub const fn merged() -> &'static str {
    "merged"
}

/// Formats added and removed items, as in "+eggs −milk".
pub fn change<T: AsRef<str>>(added: &[T], removed: &[T]) -> String {
    let plus = added.iter().map(|item| format!("+{}", item.as_ref()));
    let minus = removed.iter().map(|item| format!("−{}", item.as_ref()));
    plus.chain(minus).collect::<Vec<_>>().join(" ")
}

/// Returns the author shown for initial data.
pub const fn seed_author() -> &'static str {
    "setup"
}

/// Describes a client's request. `cells` is empty unless it asks for specific cells.
pub fn invoked<T: AsRef<str>>(ask: RequestSubject<'_>, node: &str, cells: &[T]) -> String {
    let only = if cells.is_empty() { String::new() } else { format!(", only {}", list(cells)) };
    if node == ask.client {
        return format!("{node} begins to {} {}{only}.", verb(ask.kind), ask.key);
    }
    format!("{} asks {node} to {} {}{only}.", ask.client, verb(ask.kind), ask.key)
}

pub fn in_place_of(holder: &str, primary: &str) -> String {
    format!("{holder} in place of {primary}")
}

pub fn coordinates<T: AsRef<str>>(
    node: &str,
    ask: RequestSubject<'_>,
    stores_first: bool,
    asked: &[T],
    needed: u8,
    n: u8,
) -> String {
    let letter = quorum_letter(ask.kind);
    let whom = list(asked);
    match (stores_first, asked.is_empty()) {
        _ if node == ask.client => format!(
            "{node} sends the {} straight to {whom}. {letter} = {needed} of N = {n}.",
            verb(ask.kind)
        ),
        (true, false) => format!(
            "{node} coordinates {}: it stores a copy, then asks {whom}. {letter} = {needed} of N = {n}.",
            ask.of()
        ),
        (true, true) => format!(
            "{node} coordinates {} and stores the only copy. {letter} = {needed} of N = {n}.",
            ask.of()
        ),
        (false, _) => format!(
            "{node} coordinates {} and asks {whom}. {letter} = {needed} of N = {n}.",
            ask.of()
        ),
    }
}

/// Describes a replica's answer. For a read, `siblings` is the number of versions it returned.
pub fn replica_answered(
    node: &str,
    replica: &str,
    ask: RequestSubject<'_>,
    siblings: Option<u32>,
    tally: Tally,
) -> String {
    let tally = tally.of(ask.letter(tally));
    match (ask.kind, siblings) {
        (RequestKind::Get, None | Some(0)) if node == replica => {
            format!("{node} has no local copy: {tally}.")
        }
        (RequestKind::Get, _) if node == replica => {
            format!("{node} reads its own copy: {tally}.")
        }
        (RequestKind::Get, None | Some(0)) => {
            format!("{replica} tells {node} that it has no copy: {tally}.")
        }
        (RequestKind::Get, Some(1)) => format!("{replica} sends {node} its copy: {tally}."),
        (RequestKind::Get, Some(count)) => {
            format!("{replica} sends {node} its {count} siblings: {tally}.")
        }
        _ => format!("{node} gets an acknowledgement from {replica}: {tally}."),
    }
}

/// How a time-out affects a node's suspicion of its peer.
#[derive(Clone, Copy, Debug)]
pub enum SilenceVerdict {
    /// The peer is now suspected.
    New,
    /// The peer was already suspected.
    Old,
    /// No effect, because the node uses heartbeats to detect failures.
    None,
}

/// The node a coordinator falls back to after a time-out.
#[derive(Clone, Copy, Debug)]
pub enum Instead<'a> {
    Nobody,
    StandIn(&'a str),
    Replica(&'a str),
}

/// Reports that `peer` didn't answer in time.
pub fn silent(
    node: &str,
    peer: &str,
    after: SimDuration,
    belief: SilenceVerdict,
    instead: Instead<'_>,
) -> String {
    let belief = match belief {
        SilenceVerdict::New => format!("now suspects {peer} is down"),
        SilenceVerdict::Old => format!("still suspects {peer} is down"),
        SilenceVerdict::None => "continues without it".to_owned(),
    };
    let then = match instead {
        Instead::Nobody => String::new(),
        Instead::StandIn(name) if name == node => ", and stands in itself".to_owned(),
        Instead::Replica(name) if name == node => ", and uses its own copy instead".to_owned(),
        Instead::StandIn(name) => format!(", and asks {name} to stand in"),
        Instead::Replica(name) => format!(", and asks {name} instead"),
    };
    format!("No answer from {peer} within {}: {node} {belief}{then}.", length(after))
}

pub fn suspects(node: &str, peer: &str) -> String {
    format!("{node} now suspects {peer} is down.")
}

pub fn trusts(node: &str, peer: &str) -> String {
    format!("{node} hears from {peer} and no longer suspects it.")
}

pub(crate) fn hears_again(node: &str, peer: &str) -> String {
    format!("{node} hears from {peer} again.")
}

pub fn quorum_met(node: &str, ask: RequestSubject<'_>, tally: Tally) -> String {
    let Tally { filled, needed, .. } = tally;
    let letter = ask.letter(tally);
    let done = tally.done();
    if filled < needed && ask.kind != RequestKind::Get {
        return format!("At level ANY, a hint is enough: {node} can answer {}.", ask.client);
    }
    let count = if filled > needed { filled.to_string() } else { format!("{filled} of {needed}") };
    if node == ask.client {
        return format!("{count} {done} ({letter} = {needed}), so {node} stops waiting.");
    }
    format!("{count} {done} ({letter} = {needed}): {node} can answer {}.", ask.client)
}

pub fn quorum_failed(
    node: &str,
    ask: RequestSubject<'_>,
    outcome: RequestOutcome,
    tally: Tally,
    shortfall: Shortfall,
) -> String {
    let Tally { filled, needed, .. } = tally;
    let letter = ask.letter(tally);
    let done = tally.done();
    match (outcome, shortfall) {
        (RequestOutcome::Unavailable, Shortfall::MoreThanN { n, asked }) => {
            more_than_n(node, ask, n, asked)
        }
        (RequestOutcome::Unavailable, Shortfall::Primaries { filled, needed }) => {
            too_few_primaries(node, ask, filled, needed)
        }
        (RequestOutcome::Unknown, Shortfall::Primaries { filled, needed }) => {
            primaries_missing(node, ask, filled, needed)
        }
        (_, Shortfall::DataCenter { filled, needed, .. }) => {
            let is_refusal = outcome == RequestOutcome::Unavailable;
            short_in_center(node, ask, is_refusal, "one data center", filled, needed)
        }
        (_, Shortfall::Siblings { most }) => {
            format!("{node} refuses {}: it would leave more than {most} siblings.", ask.of())
        }
        (_, Shortfall::PendingReplicas) => {
            format!("{node} refuses {}: {}.", ask.of(), conditions::TOO_MANY_PENDING)
        }
        (_, Shortfall::Commit) => conditions::sends_no_commit(node, ask),
        (_, Shortfall::Majority) => {
            format!("{node} refuses {}: it sees too few replicas up to elect a leader.", ask.of())
        }
        (RequestOutcome::Unavailable, Shortfall::Answers) => format!(
            "{node} refuses {}: it sees fewer than {letter} = {needed} replicas up. Nothing was {}.",
            ask.of(),
            ask.stored_or_read()
        ),
        (RequestOutcome::NotLeader, _) => {
            format!("{node} refuses {}: it isn't the leader.", ask.of())
        }
        _ => format!(
            "{node} gives up on {}: {filled} of {needed} {done} ({letter} = {needed}).",
            ask.of()
        ),
    }
}

pub fn stored(node: &str, key: &str, what: &str) -> String {
    format!("{node} stores {key}: {what}.")
}

pub fn repairs<T: AsRef<str>>(node: &str, ask: RequestSubject<'_>, stale: &[T]) -> String {
    format!("{} found stale data on {}: {node} sends the newest versions.", ask.of(), list(stale))
}

/// Reports a read repair of the `empty` replicas, which had no copy, and of any `stale` ones.
pub(crate) fn repairs_missing(
    node: &str,
    ask: RequestSubject<'_>,
    empty: &[String],
    stale: &[String],
) -> String {
    let also = if stale.is_empty() {
        String::new()
    } else {
        format!(", and stale data on {}", list(stale))
    };
    format!(
        "{} found that {} had no copy{also}: {node} sends the newest versions.",
        ask.of(),
        list(empty)
    )
}

/// Reports that a slow read repair is being extended to replicas the read didn't contact.
pub fn repairs_more<T: AsRef<str>>(node: &str, ask: RequestSubject<'_>, more: &[T]) -> String {
    let (of, more) = (ask.of(), list(more));
    format!("{of} is still waiting for a repair. {node} also sends the newest versions to {more}.")
}

pub fn mended_before_reply(
    node: &str,
    replica: &str,
    ask: RequestSubject<'_>,
    tally: Tally,
) -> String {
    format!("{node} learns that {replica} is repaired: {}.", tally.of(ask.letter(tally)))
}

pub fn refused(node: &str, replica: &str, ask: RequestSubject<'_>) -> String {
    format!("{replica} refuses {} from {node}, whose view of the ring is out of date.", ask.of())
}

pub fn repaired(node: &str, key: &str) -> String {
    format!("Read repair: {node} gets what the read found for {key}.")
}

pub fn reaps(node: &str, key: &str) -> String {
    format!("All replicas of {key} have its tombstone, so {node} tells them to purge it.")
}

pub fn reaped(node: &str, key: &str) -> String {
    format!("{node} purges the tombstone for {key}.")
}

/// Returns the alt text of an exported image.
pub fn picture(at: &str) -> String {
    format!("The cluster at {at}")
}

pub(crate) fn lost_named(what: &str, from: &str, to: &str, loss: Loss) -> String {
    match loss {
        Loss::Chance => format!("The network drops the {what} from {from} to {to}."),
        Loss::Partition => format!("The partition blocks the {what} from {from} to {to}."),
        Loss::Down => format!("The {what} from {from} to {to} is dropped: one of them is down."),
        Loss::Overload => format!("{to}'s queue has no room for the {what} from {from}."),
        Loss::Dropped => format!("The {what} from {from} to {to} is dropped."),
    }
}

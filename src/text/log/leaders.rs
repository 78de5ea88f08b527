//! What the account says of leaders.

use super::{RequestSubject, length};
use crate::scene::RequestKind;
use crate::time::SimDuration;

/// A client has no more than that nobody led the key of its request in time.
#[must_use]
pub fn no_leader(ask: RequestSubject<'_>) -> String {
    match ask.kind {
        RequestKind::Get => {
            format!("Timed out: the key had no leader. {} has no answer.", ask.of())
        }
        _ => format!("Timed out: the key had no leader. {} may or may not be saved.", ask.of()),
    }
}

/// A request waited in vain for the lead of its key.
#[must_use]
pub fn no_term(node: &str, ask: RequestSubject<'_>) -> String {
    format!(
        "{node} gives {} up: no majority of the replicas let it lead in time. Nothing was written.",
        ask.of()
    )
}

/// A node that does not lead has refused a write.
#[must_use]
pub fn not_leader(ask: RequestSubject<'_>, leader: &str) -> String {
    format!("Refused: only the leader, {leader}, takes writes. {} changed nothing.", ask.of())
}

/// A node was promoted.
#[must_use]
pub fn leads(node: &str) -> String {
    format!("{node} now leads: it takes writes, and gives them their order.")
}

/// A leader was fenced.
#[must_use]
pub fn steps_down(node: &str) -> String {
    format!("{node} no longer leads. It keeps its data until you tell it to follow.")
}

/// A node gives up what its new leader does not have.
#[must_use]
pub fn discards_log(node: &str, leader: &str, writes: u32) -> String {
    format!("{node} discards {} that {leader} doesn't have.", writes_counted(writes))
}

/// A node follows a leader, and holds what it does.
#[must_use]
pub fn follows(node: &str, leader: &str, discarded: u32) -> String {
    match discarded {
        0 => format!("{node} follows {leader}."),
        _ => format!("{node} follows {leader} and discards {}.", writes_counted(discarded)),
    }
}

/// A node holds writes that its new leader lacks.
#[must_use]
pub fn detaches(node: &str, leader: &str, writes: u32) -> String {
    let what = writes_counted(writes);
    format!(
        "{node} has {what} that {leader} doesn't have. It keeps them until you tell it to follow."
    )
}

/// The leader has waited too long for acknowledgements.
#[must_use]
pub fn semi_sync_off(node: &str, after: Option<SimDuration>) -> String {
    let after = after.map(length).unwrap_or_default();
    format!("{node} got no acknowledgement for {after}. From now on it saves writes alone.")
}

/// The leader waits for acknowledgements again.
#[must_use]
pub fn semi_sync_on(node: &str) -> String {
    format!("A follower has caught up: {node} waits for acknowledgements again.")
}

fn writes_counted(writes: u32) -> String {
    if writes == 1 { "1 write".to_string() } else { format!("{writes} writes") }
}

/// A leader was told to follow one of its followers, and got its own copies back.
#[must_use]
pub fn leads_on(node: &str) -> String {
    format!("{node} stays leader: the node it was told to follow already follows it.")
}

/// A node is to lead a key.
#[must_use]
pub fn takes_over(node: &str, key: &str, term: u32) -> String {
    format!("{node} is to lead {key}: for term {term} it asks the other replicas for a promise.")
}

/// A node leads a key.
#[must_use]
pub fn leads_key(node: &str, key: &str, term: u32) -> String {
    format!("{node} leads {key} in term {term}: a majority has promised, and holds what it holds.")
}

/// A node leads a key no longer.
#[must_use]
pub fn deposed(node: &str, key: &str, term: u32, leader: &str) -> String {
    format!("{node} does not lead {key}: term {term} of {leader} has begun.")
}

/// A leader begins a new term.
#[must_use]
pub fn begins_anew(node: &str, key: &str) -> String {
    format!("{node} learns of a copy of {key} that it did not know: it is to begin a new term.")
}

/// A leader answers with an older copy, because the newest is not acknowledged yet.
#[must_use]
pub fn withholds(node: &str, key: &str) -> String {
    format!(
        "{node} shows the last copy of {key} that is acknowledged: a newer one waits for followers."
    )
}

/// A write that was given up is acknowledged after all.
#[must_use]
pub fn shows(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{} is acknowledged after all: {node} shows it from now on.", ask.of())
}

/// A follower does not store what another than its leader sent.
#[must_use]
pub fn ignores(node: &str, key: &str, from: &str) -> String {
    format!("{node} does not store {from}'s write of {key}: {from} is not the leader it follows.")
}

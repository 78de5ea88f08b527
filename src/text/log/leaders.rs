//! Log lines for leaders, followers and elections.

use super::{RequestSubject, length};
use crate::depiction::RequestKind;
use crate::time::SimDuration;

pub fn no_leader(ask: RequestSubject<'_>) -> String {
    match ask.kind {
        RequestKind::Get => {
            format!("Timed out: the key had no leader. {} failed.", ask.of())
        }
        _ => format!("Timed out: the key had no leader. {} may or may not be saved.", ask.of()),
    }
}

pub fn no_term(node: &str, ask: RequestSubject<'_>) -> String {
    format!(
        "{node} gives up on {}: it wasn't elected leader in time. Nothing was written.",
        ask.of()
    )
}

pub fn not_leader(ask: RequestSubject<'_>, leader: &str) -> String {
    format!("Refused: only the leader, {leader}, takes writes. {} changed nothing.", ask.of())
}

pub fn leads(node: &str) -> String {
    format!("{node} is now the leader: it accepts writes and orders them.")
}

pub fn steps_down(node: &str) -> String {
    format!("{node} is no longer the leader. It keeps its data until you rebuild it.")
}

pub fn discards_log(node: &str, leader: &str, writes: u32) -> String {
    format!("{node} discards {} that {leader} doesn't have.", writes_counted(writes))
}

pub fn follows(node: &str, leader: &str, discarded: u32) -> String {
    match discarded {
        0 => format!("{node} follows {leader}."),
        _ => format!("{node} is rebuilt from {leader} and loses {}.", writes_counted(discarded)),
    }
}

pub fn detaches(node: &str, leader: &str, writes: u32) -> String {
    let what = writes_counted(writes);
    format!("{node} has {what} that {leader} doesn't have. It keeps its data until you rebuild it.")
}

pub fn semi_sync_off(node: &str, after: Option<SimDuration>) -> String {
    let after = after.map(length).unwrap_or_default();
    format!("{node} got too few acknowledgements in {after}, so it stops waiting for followers.")
}

pub fn semi_sync_on(node: &str) -> String {
    format!("A follower has caught up, so {node} waits for acknowledgements again.")
}

fn writes_counted(writes: u32) -> String {
    if writes == 1 { "1 write".to_string() } else { format!("{writes} writes") }
}

pub fn leads_on(node: &str) -> String {
    format!("{node} stays leader: it can't be rebuilt from its own follower.")
}

pub fn takes_over(node: &str, key: &str, term: u32) -> String {
    format!("{node} asks the other replicas to elect it leader of {key} for term {term}.")
}

pub fn leads_key(node: &str, key: &str, term: u32) -> String {
    format!("{node} leads {key} in term {term}. A majority elected it and has the same data.")
}

pub fn deposed(node: &str, key: &str, term: u32, leader: &str) -> String {
    format!("{node} isn't the leader of {key}: {leader} has started term {term}.")
}

pub fn begins_anew(node: &str, key: &str) -> String {
    format!("{node} discovers a copy of {key} it hadn't seen, so it needs a new term.")
}

pub fn withholds(node: &str, key: &str) -> String {
    format!(
        "{node} returns the last acknowledged copy of {key}. A newer one is waiting for followers."
    )
}

pub fn shows(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{} is finally acknowledged, so reads at {node} now see it.", ask.of())
}

pub fn ignores(node: &str, key: &str, from: &str) -> String {
    format!("{node} ignores {from}'s write to {key}: {from} isn't its leader.")
}

pub(crate) fn defers(node: &str, key: &str, missing: &str) -> String {
    format!("{node} can't apply the write to {key} yet: an earlier write to {missing} is missing.")
}

pub fn leader_crashed(leader: &str) -> String {
    format!("The leader, {leader}, is down. Writes stop until it's back or you promote a follower.")
}

pub fn kept_in_log(leader: &str, key: &str, follower: &str) -> String {
    format!(
        "{follower} didn't confirm a write to {key}. It can catch up from {leader}'s log later."
    )
}

pub(crate) fn confirmed_from_log(leader: &str, key: &str, follower: &str) -> String {
    format!("{leader} hears that {follower} has caught up on {key}.")
}

pub fn got_from_log(leader: &str, key: &str, follower: &str) -> String {
    format!("{follower} gets a missed write to {key} from {leader}'s log.")
}

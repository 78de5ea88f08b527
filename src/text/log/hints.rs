//! Log lines for hinted handoff.

/// Reports a hint stored on a stand-in.
pub fn hint_stored(node: &str, key: &str, primary: &str) -> String {
    format!("{node} keeps {key} for {primary}, and will pass it on once it reaches {primary}.")
}

pub fn hint_received(node: &str, key: &str) -> String {
    format!("{node} stores the copy of {key} that was kept for it.")
}

pub fn hint_delivered(node: &str, key: &str, primary: &str) -> String {
    format!("{node}'s hint is delivered: {primary} now has {key}, and {node} drops the hint.")
}

/// Reports a hint stored on the coordinator.
pub fn hint_kept(node: &str, key: &str, target: &str) -> String {
    format!(
        "{node} keeps a hint because {target} didn't confirm a write to {key}. Reads can't see the hint."
    )
}

pub fn hint_refused(node: &str, key: &str, target: &str) -> String {
    format!("{node} skips the hint for {key}: {target} has been down longer than the hint window.")
}

pub fn hint_expired(node: &str, key: &str, target: &str) -> String {
    format!("{node} drops its {key} hint for {target}: it's older than the tombstone grace period.")
}

pub fn hint_readdressed(node: &str, key: &str, target: &str) -> String {
    format!(
        "{target} is no longer a replica of {key}. {node} keeps the hint for the current replicas."
    )
}

pub fn hint_entrusted(node: &str, key: &str, target: &str) -> String {
    format!("{node} has left, so another node now keeps {key} for {target}.")
}

pub fn hint_too_late(key: &str, target: &str) -> String {
    format!("{target} ignores the hint for {key}: it's older than the tombstone grace period.")
}

pub fn hint_replayed(node: &str, key: &str, target: &str) -> String {
    format!("{node}'s hint is delivered: {target} now has {key}, with its original timestamp.")
}

pub(crate) fn hint_arrived(node: &str, key: &str, target: &str) -> String {
    format!("{node}'s hint is delivered: {target} now has {key}.")
}

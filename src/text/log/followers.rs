//! Log lines for systems with leaders, used instead of the lines about hints and the ring.

use super::list;

pub(crate) fn join_as_followers<T: AsRef<str>>(nodes: &[T]) -> String {
    let (verb, role, they) = if nodes.len() == 1 {
        ("joins", "a follower", "It gets")
    } else {
        ("join", "followers", "They get")
    };
    format!("{} {verb} as {role}. {they} a copy of all data.", list(nodes))
}

pub(crate) fn leave_followers<T: AsRef<str>>(nodes: &[T]) -> String {
    format!("{} {} for good.", list(nodes), if nodes.len() == 1 { "leaves" } else { "leave" })
}

pub(crate) fn members_wait<T: AsRef<str>>(nodes: &[T]) -> String {
    let (are, them) = if nodes.len() == 1 { ("is", "it") } else { ("are", "them") };
    format!(
        "The change of members waits for {}, which {are} down. Restart, remove or replace {them}.",
        list(nodes)
    )
}

pub(crate) fn members_changed(is_settled: bool) -> &'static str {
    if is_settled { "The change of members is complete." } else { "Reads use the new members now." }
}

pub(crate) fn learns_members(node: &str) -> String {
    format!("{node} learns about the change of members.")
}

pub(crate) fn log_redirected(node: &str, key: &str, target: &str) -> String {
    format!("{node} no longer keeps its write to {key} for {target}, because the members changed.")
}

pub(crate) fn told_to_send_log(from: &str, to: &str) -> String {
    format!("{from} is told to send its log to {to}.")
}

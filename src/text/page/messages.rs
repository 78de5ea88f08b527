//! Labels for message controls and hold-all.

use super::time;
use crate::time::SimTime;

pub const DELIVER: &str = "Deliver now";
pub const DROP: &str = "Drop";
pub const HOLD: &str = "Hold";
pub const HOLD_TIP: &str = "Holds the message until you deliver or release it";
pub const LET_GO: &str = "Release";
pub const TWICE: &str = "Clone";
pub const TWICE_TIP: &str = "Duplicates the message, so it arrives twice";
pub const DELAY: &str = "Delay";
pub const DELAY_FIELD: &str = "Delay or arrival";
pub const DELAY_TIP: &str = "A delay such as +20 ms, or an arrival time such as 0.25 s";
/// The delay field's initial value.
pub const DELAY_FIRST: &str = "+20 ms";
pub const SENT_FOR: &str = "trigger";
pub const NEVER_HAPPENED: &str = "What if it was dropped?";
pub const NEVER_HAPPENED_MEANING: &str = "Plays the run with this message dropped. Undo goes back.";

pub const YOUR_NETWORK: &str = "You are the network";
pub const YOUR_NETWORK_MEANING: &str = "every message between nodes waits until you deliver it";
pub const DELIVER_NEXT: &str = "Deliver the next one";
const NONE_WAITS: &str = "No messages are waiting. Try a put or a get";
pub const GIVE_BACK: &str = "Release all messages";
pub const GIVE_BACK_SHORT: &str = "Release";
pub const GIVE_BACK_TIP: &str =
    "Messages are delivered automatically again, including the held ones (N)";
pub const WAITING: &str = "Waiting for you";
pub const WAITING_EMPTY: &str = "No messages are waiting. Press Put or Get to send some.";

pub fn deliver_next(next: Option<&str>, count: usize) -> String {
    match next {
        Some(next) => format!("{DELIVER_NEXT} {count}: {next} (D)"),
        None => format!("{DELIVER_NEXT} {count}: {NONE_WAITS}"),
    }
}

pub fn message_on_way(label: &str, way: &str) -> String {
    format!("{label} {way}")
}

pub fn cause(what: &str, at: SimTime) -> String {
    format!("{what}, {}", time(at))
}

pub fn deliver_one(message: &str) -> String {
    format!("Deliver {message}")
}

pub fn drop_one(message: &str) -> String {
    format!("{DROP} {message}")
}

pub fn more_messages(count: usize) -> String {
    format!("and {count} more")
}

pub(crate) fn why_log_entry(leader: &str, follower: &str) -> String {
    format!("{follower} missed this write, so {leader} sends it from its log.")
}

//! Labels for membership status and ring views.

use crate::depiction::MemberStatus;
use crate::dynamo::failure_detector::phi::THRESHOLD;

/// Labels a node that is joining, is leaving or has left. Returns an empty string for a regular member.
pub fn member_status(member_status: MemberStatus) -> String {
    match member_status {
        MemberStatus::Member => String::new(),
        MemberStatus::Joining { moved, of } => under_way("joining", moved, of),
        MemberStatus::Leaving { moved, of } => under_way("leaving", moved, of),
        MemberStatus::Left => "left".to_owned(),
    }
}

fn under_way(what: &str, moved: u32, of: u32) -> String {
    if of == 0 { what.to_owned() } else { format!("{what}, {moved} of {of} keys") }
}

pub const OLD_RING: &str = "old ring";

pub fn ring_known(version: u16, is_old: bool) -> String {
    format!("ring {version}{}", if is_old { ", out of date" } else { "" })
}

/// Formats a peer's phi, given in thousandths, next to the suspicion threshold.
pub fn phi(peer: &str, milli: u64) -> String {
    format!("{peer} {}.{:02} of {THRESHOLD}", milli / 1_000, milli % 1_000 / 10)
}

pub fn follow(discards: u32) -> String {
    match discards {
        0 => super::labels::FOLLOW.to_string(),
        1 => "Rebuild from the leader, lose 1 write".to_string(),
        _ => format!("Rebuild from the leader, lose {discards} writes"),
    }
}

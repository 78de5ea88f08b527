//! What the timeline says: of its landmarks, of gaps and messages, and of what it does not draw.

use super::time;
use crate::dynamo::message::MessageKind;
use crate::scene::{Landmark, LandmarkKind, StrokePart};
use crate::text::log;
use crate::time::{SimDuration, SimTime};

/// The window over the whole run.
pub const WINDOW: &str = "What the timeline shows of the run";
/// The messages in sight, for whoever goes through them by keyboard.
pub const MESSAGES: &str = "Messages in sight";
/// What changes the stretch that is shown.
pub const TOOLS: &str = "Zoom";
/// The number on a landmark that stands for a hundred or more.
pub const MANY: &str = "99+";
/// Shows less, larger.
pub const CLOSER: &str = "Zoom in (Ctrl and wheel)";
/// Shows more, smaller.
pub const FURTHER: &str = "Zoom out (Ctrl and wheel)";
/// Shows the selected request, or the whole run.
pub const FIT: &str = "Fit the selected request; again: the whole run (F)";
/// Shows what was before.
pub const EARLIER: &str = "Earlier";
/// Shows what comes after.
pub const LATER: &str = "Later";

/// What a landmark marks, in a few words.
#[must_use]
pub fn landmark(kind: LandmarkKind) -> &'static str {
    match kind {
        LandmarkKind::QuorumMet => "Quorum met",
        LandmarkKind::QuorumFailed => "Quorum not met",
        LandmarkKind::HintStored => "Hint stored",
        LandmarkKind::HintDelivered => "Hint delivered",
        LandmarkKind::Repaired => "Replica repaired",
        LandmarkKind::ConflictBorn => "Conflict born",
        LandmarkKind::ConflictMerged => "Conflict merged",
        LandmarkKind::Fault => "Fault",
        LandmarkKind::Healed => "Healed",
        LandmarkKind::StaleRead => "Stale read",
        LandmarkKind::LostWrite => "Acknowledged write lost",
        LandmarkKind::Members => "Members change",
    }
}

/// A landmark's whole tooltip. Of several that share a button the gravest is told first, and where they
/// are many, not all.
#[must_use]
pub fn landmark_tip(mark: &Landmark) -> String {
    let (kind, texts) = (landmark(mark.kind), mark.texts.join(" "));
    if mark.count < 2 {
        return format!("{kind} at {}. {texts}", time(mark.at));
    }
    let (count, first, last) = (mark.count, time(mark.first), time(mark.last));
    let rest = match count.saturating_sub(mark.texts.len()) {
        0 => String::new(),
        rest => format!(" And {rest} more: zoom in to see each."),
    };
    format!("{kind}, one of {count} moments from {first} to {last}. {texts}{rest}")
}

/// How long nothing happens.
#[must_use]
pub fn idle(length: SimDuration) -> String {
    let tenths = length.as_us() / 100_000;
    match length.as_us() / 1_000 {
        ms @ 0..1_000 => format!("{ms} ms idle"),
        _ if tenths < 1_000 => format!("{}.{} s idle", tenths / 10, tenths % 10),
        _ => format!("{} s idle", tenths / 10),
    }
}

/// The messages that are too close together to be drawn one by one.
#[must_use]
pub fn crowd(count: usize) -> String {
    format!("{count} messages, drawn as density: zoom in to see each")
}

/// What the window shows, for whoever hears it.
#[must_use]
pub fn window((from, to): (SimTime, SimTime), edge: SimTime) -> String {
    format!("{} to {} of {}", time(from), time(to), time(edge))
}

/// A message on the timeline, or one of its ends.
#[must_use]
pub fn message_tip(
    part: StrokePart,
    kind: MessageKind,
    (from, to): (&str, &str),
    (sent, ended): (SimTime, SimTime),
    is_lost: bool,
) -> String {
    let (name, sent, ended) = (log::message(kind), time(sent), time(ended));
    match (part, is_lost) {
        (StrokePart::Start, _) => format!("{from} sends the {name} to {to} at {sent}"),
        (StrokePart::End, false) => format!("The {name} from {from} reaches {to} at {ended}"),
        (StrokePart::End, true) => format!("The {name} from {from} to {to} is lost at {ended}"),
        (StrokePart::Way, _) => format!("The {name} from {from} to {to}, {sent} to {ended}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_length_of_a_gap_is_short_and_true() {
        let said = [17, 999, 1_000, 2_149, 99_999, 100_000, 3_600_000]
            .map(|ms| idle(SimDuration::from_ms(ms)));
        let wanted = ["17 ms", "999 ms", "1.0 s", "2.1 s", "99.9 s", "100 s", "3600 s"];
        for (said, length) in said.iter().zip(wanted) {
            assert!(said.contains(length), "{said} lacks {length}");
        }
    }
}

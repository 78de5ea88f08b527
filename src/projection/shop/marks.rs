//! The faults and changes of settings that the strip marks.

use crate::checked::narrow;
use crate::depiction::StripMark;
use crate::dynamo::ids::{NodeId, by_number};
use crate::projection::typeset::Font;
use crate::projection::view::Selection;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::traffic::Second;
use crate::text::page::shop as words;
use crate::text::width::wrap;
use crate::time::SimTime;
use std::borrow::Cow;
use std::ops::Range;

/// The font size of the labels that mark changes on the traffic chart, in CSS pixels. It matches `www/shop.css`.
const MARK_LETTERS: f64 = 12.5;

pub(super) struct Change<'a> {
    pub at: SimTime,
    pub command: Cow<'a, Command>,
    /// Whether this changes protocol settings without touching the quorum settings.
    pub keeps_quorum: bool,
    text: String,
}

/// Lists the faults and changes of settings since background traffic first started, among the first `count` commands. Also
/// returns when the traffic last started. A start isn't listed as a change, because the gap in the chart's bars already
/// shows it.
pub(super) fn changes(history: &History, count: usize) -> (Vec<Change<'_>>, SimTime) {
    let (mut policy, names) = (&history.beginning().cluster().policy, history.edge_world().names());
    let (mut changes, mut opened_at, mut is_open) = (Vec::<Change<'_>>::new(), None, false);
    for logged in &history.commands()[..count] {
        let command = &*logged.command;
        if matches!(command, Command::Traffic(Some(_))) && !is_open {
            opened_at = Some(logged.at);
        } else if opened_at.is_some() {
            let keeps_quorum =
                matches!(command, Command::Set(next) if next.quorum == policy.quorum);
            // Marks at one time would hide each other.
            let simultaneous = changes.last().filter(|last| last.at == logged.at);
            let both = simultaneous.and_then(|last| combined(&last.command, command));
            changes.pop_if(|_| both.is_some());
            let command = both.map_or(Cow::Borrowed(command), Cow::Owned);
            let text = words::mark(names, &command, policy);
            changes.extend(text.map(|text| Change { at: logged.at, command, keeps_quorum, text }));
        }
        match command {
            Command::Set(next) => policy = next,
            Command::Traffic(traffic) => is_open = traffic.is_some(),
            _ => {}
        }
    }
    (changes, opened_at.unwrap_or_default())
}

/// Merges two commands that do the same thing to different nodes into one. Returns `None` if they can't be merged.
fn combined(first: &Command, second: &Command) -> Option<Command> {
    use Command::{Crash, Kill, Leave, Pause, Restart, Resume};
    Some(match (first, second) {
        (Crash(one) | Kill(one), Crash(two) | Kill(two)) => Kill([&one[..], two].concat()),
        (Restart(one), Restart(two)) => Restart([&one[..], two].concat()),
        (Pause(one), Pause(two)) => Pause([&one[..], two].concat()),
        (Resume(one), Resume(two)) => Resume([&one[..], two].concat()),
        (Leave(one), Leave(two)) => Leave([&one[..], two].concat()),
        _ => return None,
    })
}

/// Returns the nodes named by the leave commands at the end of `changes`. Any other kind of change ends the search.
pub(super) fn last_leavers(changes: &[Change<'_>]) -> Vec<NodeId> {
    let leaves = changes.iter().rev().map_while(|change| match &*change.command {
        Command::Leave(nodes) => Some(nodes),
        _ => None,
    });
    by_number(leaves.flatten().copied().collect())
}

/// Returns a marker on the traffic chart for each change within `seconds`. A label must end before the next marker, and
/// wraps to two lines if needed.
pub(super) fn marks(
    changes: &[Change<'_>],
    seconds: Range<u64>,
    selection: &Selection,
) -> Vec<StripMark> {
    let size = MARK_LETTERS.max(f64::from(selection.needs.least_letters) / 10.0);
    let font = Font { size: if selection.is_large { size * 1.3 } else { size }, weight: 600 };
    let shown = changes.iter().rev().filter(|it| seconds.contains(&Second::number_at(it.at)));
    let place = |at: SimTime| {
        narrow::<u32>((at.as_us() / 1_000 - seconds.start * 1_000) / (seconds.end - seconds.start))
    };
    let mut free_until = 1_000;
    let mark = |change: &Change<'_>| {
        // The strip is a little narrower than the stage, and labels need a gap.
        let width = |text: &str| {
            narrow::<u32>(font.width(text) + 70) * 1_070
                / narrow::<u32>(selection.stage.width.max(1))
        };
        let place = place(change.at);
        let fits = |line: &str| place + width(line) <= free_until;
        let mut choices = [", ", " "].into_iter().map(|between| wrap(&change.text, between, &fits));
        let lines = choices.find(|lines| lines.len() <= 2 && lines.iter().all(|line| fits(line)));
        free_until = place;
        StripMark { place, lines: lines.into_iter().flatten().map(str::to_owned).collect() }
    };
    shown.map(mark).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::depiction::Size;

    #[test]
    fn a_label_wraps_or_goes_before_it_would_cover_other_seconds() {
        let changes = [1, 14, 15].map(|second| Change {
            at: SimTime(second * 1_000_000),
            command: Cow::Owned(Command::Heal),
            keeps_quorum: false,
            text: "N = 12, R = 1, W = 1".to_owned(),
        });
        let phone =
            Selection { stage: Size { width: 3_900, height: 3_000 }, ..Selection::default() };
        let shown = marks(&changes, 0..20, &phone).into_iter().map(|it| (it.place, it.lines.len()));
        assert_eq!(Vec::from_iter(shown), [(750, 2), (700, 0), (50, 1)]);
    }
}

//! The log as plain text.

use super::printable;
use crate::depiction::Importance;
use crate::projection::{View, whole_log};
use crate::text::page;

/// Lists the events up to the playhead, one per line, in as much detail as the page shows.
pub(super) fn log(view: &View<'_>) -> String {
    let mut lines = whole_log(view.history);
    lines.retain(|line| view.selection.show_background || line.importance >= Importance::Step);
    lines
        .iter()
        .map(|line| format!("{}  {}\n", page::time(line.at), printable(&line.text)))
        .collect()
}

/// Returns true if the text is an exported log, as plain text or as CSV.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn is_log(text: &str) -> bool {
    let is_time = |time: &str| {
        time.contains('.')
            && time
                .split([' ', '.'])
                .all(|it| ["d", "h", "min"].contains(&it) || it.parse::<u64>().is_ok())
    };
    text.lines().next() == super::csv::HEADER.trim_start_matches('\u{feff}').lines().next()
        || text.lines().all(|line| line.split_once(" s  ").is_some_and(|it| is_time(it.0)))
}

//! The log as plain text.

use super::printable;
use crate::projection::{View, whole_log};
use crate::scene::Importance;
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

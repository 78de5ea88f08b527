//! The log as CSV (RFC 4180).

use super::printable;
use crate::depiction::{Importance, LogLine};
use crate::projection::{View, whole_log};

/// The header row. It starts with a byte order mark, which Excel needs to read the file as UTF-8.
pub(super) const HEADER: &str = "\u{feff}time_us,event,level,text\r\n";

/// Lists every log line up to the playhead, including details.
pub(super) fn log(view: &View<'_>) -> String {
    let mut table = HEADER.to_owned();
    table.extend(whole_log(view.history).iter().map(row));
    table
}

fn row(line: &LogLine) -> String {
    let level = match line.importance {
        Importance::Detail => "detail",
        Importance::Step => "step",
        Importance::Outcome => "outcome",
    };
    format!("{},{},{level},\"{}\"\r\n", line.at.as_us(), line.event, cell(&line.text))
}

/// Doubles quotes, and puts an apostrophe before anything a spreadsheet could read as a formula. That includes
/// text after a semicolon, which separates cells in many locales.
pub(crate) fn cell(text: &str) -> String {
    let mut cell = String::new();
    for part in printable(text).split_inclusive(';') {
        if part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']) {
            cell.push('\'');
        }
        cell.push_str(&part.replace('"', "\"\""));
    }
    cell
}

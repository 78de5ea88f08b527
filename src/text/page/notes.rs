//! Text for the speaker's window.

pub(crate) const TITLE: &str = "Speaker notes";
pub(crate) const NONE: &str = "No notes here.";
pub(crate) const ON_PAGE: &str = "Show a lesson's notes to the class too";
pub(crate) const BLOCKED: &str = "Your browser blocked the window for the notes.";
pub(crate) const SHOW_HERE: &str = "Show them here";
pub(crate) const VOTES: &str = "Votes";
pub(crate) const VOTES_TIP: &str = "Counts a show of hands";

pub(crate) fn next_click(action: &str) -> String {
    format!("Next click: {action}")
}

pub(crate) fn without_change(note: &str) -> String {
    format!("Without your change: {note}")
}

//! Messages about Compare settings.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareMsg {
    /// Opens the panel and starts replaying the run with each R and W.
    Start,
    /// Runs the next batch of work on the replays that compare R and W settings.
    Work,
    Cancel,
    /// Sets R and W to those of the table cell with this index. Cells are counted row by row.
    Use(usize),
}

impl From<CompareMsg> for Msg {
    fn from(msg: CompareMsg) -> Self {
        Self::Compare(msg)
    }
}

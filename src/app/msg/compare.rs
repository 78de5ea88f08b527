//! Messages about Compare settings.

use super::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareMsg {
    /// Opens the panel and starts replaying the run with each R and W.
    Start,
    /// Runs the next batch of work on the replays that compare R and W settings.
    Work,
    Cancel,
    /// Applies the R and W of one cell in the comparison table. Holds the cell's index, counted row by row.
    Use(usize),
}

impl From<CompareMsg> for Msg {
    fn from(msg: CompareMsg) -> Self {
        Self::Compare(msg)
    }
}

//! The table that compares settings of R and W.

use crate::check::sweep::Setting;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SettingsTable {
    /// The text that introduces the table: which faults are replayed, and what that means for R + W > N.
    pub intro: String,
    /// The index of the measure that every cell shows first, until the user picks another.
    pub lead: usize,
    /// The table's cells, row by row, with one row for each R.
    pub cells: Vec<SettingCell>,
    /// A summary of what the numbers show, once all cells have been measured.
    pub finding: Option<String>,
    /// Notes that say which visits were counted, and under which conditions. In a visit, a shopper reads, saves and reloads
    /// a cart.
    pub notes: Vec<String>,
    /// Whether the table compares consistency levels. Each cell is then a whole row, for one level.
    pub is_by_level: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SettingCell {
    pub setting: Setting,
    pub r: String,
    pub w: String,
    /// The cell's results: failures, stale reads and lost writes, in that order. Empty until the replay has finished. In a
    /// table of consistency levels, there are always four entries instead: the level's name, its latencies, how it fares
    /// without the last data center, and the stale reads there. Each has a value in `share` and a caption in `count`.
    pub measures: Vec<ShopperProblem>,
    /// The median latencies of a put and a get, in milliseconds.
    pub medians: [String; 2],
    /// Whether the setting rules out stale reads under the run's faults. If it doesn't, a replay without stale reads may be
    /// luck.
    pub is_never_stale: bool,
    /// How bad the results are, from 0 (nothing went wrong) to 4.
    pub badness: u8,
    /// Whether `badness` comes from failed requests or lost writes, rather than from stale reads.
    pub is_severe: bool,
    /// This cell's R, W and all its results, in words.
    pub description: String,
}

/// One kind of problem that shoppers had, such as stale reads, and how often it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ShopperProblem {
    pub name: &'static str,
    /// The share of visits that went wrong, such as "3.2%" or "none". A visit is one shopper's read, put and reload.
    pub share: String,
    /// The same rate as a count, such as "32 in 1,000". If `share` is "none", it's just "in 1,000".
    pub count: String,
    pub is_zero: bool,
    /// False if there was nothing to count.
    pub has_data: bool,
    /// Whether this measure's problem occurred at all, and is worse than a stale read.
    pub is_severe: bool,
}

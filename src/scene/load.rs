//! The measured plot of visits against nodes.

/// The most visits a second that two systems save, in each cluster size.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScalePlot {
    /// The run's system and its rival, and then both again with one hot cart.
    pub lines: Vec<ScaleLine>,
    /// Each node's jobs a second.
    pub capacity: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScaleLine {
    pub preset: &'static str,
    pub has_leader: bool,
    pub is_hot: bool,
    pub points: Vec<ScalePoint>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ScalePoint {
    /// Its place among all points.
    pub index: usize,
    pub nodes: u16,
    /// `None` until it's measured.
    pub visits: Option<u16>,
}

impl ScalePlot {
    pub(crate) fn percent_done(&self) -> usize {
        let points = || self.lines.iter().flat_map(|line| &line.points);
        100 * points().filter(|point| point.visits.is_some()).count() / points().count().max(1)
    }
}

//! What the Load view shows: how busy the nodes are, and the measured plot of visits against nodes.

use crate::dynamo::ids::NodeId;
use std::ops::Range;
use std::rc::Rc;

/// A cluster's work in its last few seconds of traffic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Load {
    /// By node ID.
    pub nodes: Vec<NodeLoad>,
    /// The jobs a second of a node that has no capacity of its own.
    pub capacity: Option<u32>,
    pub has_leader: bool,
    /// N.
    pub copies: u8,
    pub visits_per_second: u16,
    pub seconds: Range<u64>,
    /// Whether the shop has closed since.
    pub is_over: bool,
    /// The visits that began in these seconds, those saved so far, and those that failed.
    pub visits: [u32; 3],
    /// `None` without visits or capacities, and right after a change.
    pub bottleneck: Option<Bottleneck>,
    /// Only a lesson's chart keeps score.
    pub score: Option<Score>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeLoad {
    pub name: Rc<str>,
    /// Its data center, if there are several.
    pub center: Option<Rc<str>>,
    /// In thousandths of its time.
    pub reads: u32,
    pub writes: u32,
    /// The jobs in its queue now. After closing time, as many as a job typically found there.
    pub waiting: usize,
    pub queue_limit: usize,
    pub dropped: u32,
    pub capacity: Option<u32>,
    pub is_member: bool,
    /// Whether it's a member, and neither down nor paused.
    pub is_working: bool,
    pub is_full: bool,
    /// Whether much of its work is for the hot cart.
    pub is_hot: bool,
    /// Whether it's one of that cart's replicas.
    pub keeps_hot_cart: bool,
    pub leads: bool,
}

/// Which nodes are full, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Bottleneck {
    None {
        busiest: NodeId,
    },
    /// These are slower than all that have room.
    Slow(Vec<NodeId>),
    HotCart(Vec<NodeId>),
    /// The visits alone would fit, but each causes more jobs than usual.
    Retries {
        each: u32,
        usual: u32,
    },
    /// The same, but the extra jobs are mostly hints, and nothing suffers.
    CatchingUp,
    /// Most nodes, or all.
    Cluster {
        is_all: bool,
    },
    Leader(NodeId),
    Nodes(Vec<NodeId>),
}

impl Load {
    pub(crate) fn members(&self) -> usize {
        self.nodes.iter().filter(|node| node.is_member).count()
    }

    pub(crate) fn has_capacity(&self) -> bool {
        self.nodes.iter().any(|node| node.capacity.is_some())
    }

    pub(crate) fn has_outage(&self) -> bool {
        self.nodes.iter().any(|node| node.is_member && !node.is_working)
    }

    pub(crate) fn is_overloaded(&self) -> bool {
        self.bottleneck.as_ref().is_some_and(|it| !matches!(it, Bottleneck::None { .. }))
    }
}

impl NodeLoad {
    /// In thousandths of its time.
    pub(crate) fn busy(&self) -> u32 {
        self.reads + self.writes
    }
}

/// What became of the visits since the shop last opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Score {
    pub saved: u32,
    pub failed: u32,
    /// The latency that a puzzle's goal limits.
    pub latency: Option<crate::time::SimDuration>,
}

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

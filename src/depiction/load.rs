//! What the Load view shows: how busy the nodes are, and the measured plot of visits against nodes.

use crate::dynamo::ids::NodeId;
use std::ops::Range;
use std::rc::Rc;

/// How busy a cluster was during its last few seconds of traffic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Load {
    /// Each node's load, indexed by node ID.
    pub nodes: Vec<NodeLoad>,
    /// The cluster's capacity in jobs a second. It applies to each node that has none of its own.
    pub capacity: Option<u32>,
    pub has_leader: bool,
    /// N, the number of replicas per key.
    pub copies: u8,
    pub visits_per_second: u16,
    pub seconds: Range<u64>,
    /// Whether the simulated shop's traffic has stopped, so these figures describe the past.
    pub is_over: bool,
    /// Counts of the shopper visits that began in `seconds`, as `[all, saved so far, failed]`.
    pub visits: [u32; 3],
    /// Which nodes are full, and why. `None` without visits or capacities, and right after a change.
    pub bottleneck: Option<Bottleneck>,
    /// The visits' results since the shop last opened. Set only for a lesson's chart.
    pub score: Option<Score>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeLoad {
    pub name: Rc<str>,
    /// Its data center, if there are several.
    pub center: Option<Rc<str>>,
    /// The share of its time that the node spends on reads, in thousandths.
    pub reads: u32,
    pub writes: u32,
    /// The number of jobs in its queue now. Once the shop has closed, the queue length that a job typically found.
    pub waiting: usize,
    pub queue_limit: usize,
    pub dropped: u32,
    pub capacity: Option<u32>,
    pub is_member: bool,
    /// Whether it's a member, and neither down nor paused.
    pub is_working: bool,
    pub is_full: bool,
    /// Whether much of this node's work is for the hot cart (the key that gets much of the traffic).
    pub is_hot: bool,
    /// Whether this node is a replica of the hot cart (the key that gets much of the traffic).
    pub keeps_hot_cart: bool,
    pub leads: bool,
}

/// Which nodes are full, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Bottleneck {
    None {
        busiest: NodeId,
    },
    /// These nodes are full, and are slower than every node that has room.
    Slow(Vec<NodeId>),
    HotCart(Vec<NodeId>),
    /// The nodes have enough capacity for the shoppers' visits, but retries add work. A visit now causes `each` jobs
    /// instead of `usual`.
    Retries {
        each: u32,
        usual: u32,
    },
    /// Each shopper's visit causes more jobs than usual. The extra jobs are mostly hints, and do no harm.
    CatchingUp,
    /// Most nodes are full, or all of them.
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
    /// Returns the share of its time that the node spends on reads and writes, in thousandths.
    pub(crate) fn busy(&self) -> u32 {
        self.reads + self.writes
    }
}

/// The results of the shoppers' visits since the shop last opened. A visit is one shopper's get, put and reload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Score {
    pub saved: u32,
    pub failed: u32,
    /// The measured latency, if a puzzle's goal sets a limit on it.
    pub latency: Option<crate::time::SimDuration>,
}

/// A plot of two systems' maximum throughput at each cluster size, in saved shopper visits a second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScalePlot {
    /// The plot's lines. The first two are the run's system and the system that it's compared with. The next two are the
    /// same systems with one hot key.
    pub lines: Vec<ScaleLine>,
    /// How many jobs each node can serve in a second.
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
    /// The point's index among the points of all lines.
    pub index: usize,
    pub nodes: u16,
    /// The highest rate of shopper visits per second at which the cluster still saves the carts. `None` until it's
    /// measured.
    pub visits: Option<u16>,
}

impl ScalePlot {
    pub(crate) fn percent_done(&self) -> usize {
        let points = || self.lines.iter().flat_map(|line| &line.points);
        100 * points().filter(|point| point.visits.is_some()).count() / points().count().max(1)
    }
}

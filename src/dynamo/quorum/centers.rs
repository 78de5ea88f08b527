//! Consistency levels that count answers by data center (Cassandra's `ConsistencyLevel.blockFor`,
//! `DatacenterWriteResponseHandler` and `DatacenterSyncWriteResponseHandler`). "Local" means the
//! coordinator's data center.

use super::level::{Level, Shortfall};
use crate::dynamo::data_centers::{CenterId, DataCenters};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Quorum;
use crate::limits::DATA_CENTERS_MAX;
use std::rc::Rc;

/// A number for each data center.
pub(crate) type PerCenter = [u8; DATA_CENTERS_MAX];

/// How N is split among data centers, and which of them is local. The default has no data centers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CenterCopies {
    copies: PerCenter,
    /// The coordinator's data center. Until a coordinator accepts the request, it's the first data center.
    local: CenterId,
}

impl CenterCopies {
    pub(crate) const NONE: Self = Self { copies: [0; DATA_CENTERS_MAX], local: 0 };

    /// Creates the split of N among data centers. `each` has every data center's number of replicas, which must be at least
    /// 1.
    pub(crate) fn new(each: impl Iterator<Item = u8>) -> Self {
        let mut new = Self::NONE;
        new.copies.iter_mut().zip(each).for_each(|(copies, n)| *copies = n);
        new
    }

    pub(crate) const fn has_any(self) -> bool {
        self.copies[0] > 0
    }

    pub(crate) fn ids(self) -> impl Iterator<Item = CenterId> {
        (0..).zip(self.copies).filter(|(_, n)| *n > 0).map(|(center, _)| center)
    }

    /// Returns the answers that a level needs from each data center, or `None` if any replica counts.
    pub(crate) const fn needed(self, level: Level) -> Option<PerCenter> {
        if !level.names_data_centers() || self.copies[1] == 0 {
            return None;
        }
        Some(self.split(level))
    }

    // Cold functions stay out of line, so that they don't slow down runs without data centers.
    #[cold]
    const fn split(self, level: Level) -> PerCenter {
        let (mut needed, mut center) = ([0; DATA_CENTERS_MAX], 0);
        while center < DATA_CENTERS_MAX && self.copies[center] > 0 {
            if matches!(level, Level::EachQuorum) || center == self.local as usize {
                needed[center] = level.of(self.copies[center]);
            }
            center += 1;
        }
        needed
    }
}

/// Adds up the data centers' numbers. It's a loop because [`Quorum::reads`] is `const`.
const fn total(each: PerCenter) -> u8 {
    let (mut sum, mut center) = (0_u8, 0);
    while center < DATA_CENTERS_MAX {
        sum = sum.saturating_add(each[center]);
        center += 1;
    }
    sum
}

impl Quorum {
    /// Returns the number of answers that a level needs in all.
    pub(crate) const fn count(self, level: Level) -> u8 {
        match self.centers.needed(level) {
            Some(each) => total(each),
            None => level.of(self.n),
        }
    }

    /// Returns this quorum for a coordinator in the data center `local`.
    pub(crate) const fn at(self, local: CenterId) -> Self {
        Self { centers: CenterCopies { local, ..self.centers }, ..self }
    }

    /// Returns true if it matters which data centers the answers to a read or to a write come from.
    pub(crate) fn counts_by_center(self) -> bool {
        self.centers.needed(self.r).or(self.centers.needed(self.w)).is_some()
    }

    /// Returns the fewest replicas that a write and a read must share, if their coordinators are in the data centers
    /// `writer` and `reader`.
    pub(crate) fn overlap_between(self, writer: CenterId, reader: CenterId) -> u8 {
        let (write, read) = (self.at(writer), self.at(reader));
        let shared = |w: u8, r: u8, n: u8| w.saturating_add(r).saturating_sub(n);
        match write.centers.needed(self.w).zip(read.centers.needed(self.r)) {
            Some((w, r)) => total(std::array::from_fn(|center| {
                shared(w[center], r[center], self.centers.copies[center])
            })),
            None => shared(write.stored(), read.reads(), self.n),
        }
    }
}

/// The answers that one request needs from each data center.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CenterQuorum {
    centers: Rc<DataCenters>,
    needed: PerCenter,
}

impl CenterQuorum {
    /// Works out how many answers `level` needs from each data center. Returns `None` if the level counts replicas
    /// regardless of their data center.
    #[cold]
    pub fn of(centers: &Rc<DataCenters>, quorum: Quorum, level: Level) -> Option<Box<Self>> {
        let needed = quorum.centers.needed(level)?;
        Some(Box::new(Self { centers: Rc::clone(centers), needed }))
    }

    /// Returns true if the node's data center has to answer.
    pub fn includes(&self, node: NodeId) -> bool {
        self.needed[self.index(node)] > 0
    }

    /// Requires one more answer from the data center of each of `nodes`, which are gaining or losing the key. Skips a data
    /// center that the request needs no answers from. Returns how many answers were added in all.
    #[cold]
    pub fn add_pending(&mut self, nodes: &[NodeId]) -> u8 {
        let before = total(self.needed);
        for node in nodes {
            let needed = &mut self.needed[usize::from(self.centers.center_of(*node))];
            *needed = needed.saturating_add((*needed > 0).into());
        }
        total(self.needed) - before
    }

    /// Counts the answers from these nodes. A data center's surplus doesn't make up for another's.
    #[cold]
    pub fn filled(&self, nodes: &mut dyn Iterator<Item = NodeId>) -> u8 {
        total(self.counted(nodes))
    }

    /// Returns the first data center that has too few answers, given the `nodes` that answered.
    #[cold]
    pub fn shortfall(&self, nodes: &mut dyn Iterator<Item = NodeId>) -> Option<Shortfall> {
        let mut each = (0..).zip(self.counted(nodes).into_iter().zip(self.needed));
        let (center, (filled, needed)) = each.find(|(_, (filled, needed))| filled < needed)?;
        Some(Shortfall::DataCenter { center, filled, needed })
    }

    /// Returns true if `node`'s data center still needs an answer after `others` have answered.
    #[cold]
    pub fn has_room(&self, node: NodeId, others: &mut dyn Iterator<Item = NodeId>) -> bool {
        self.counted(others)[self.index(node)] < self.needed[self.index(node)]
    }

    fn counted(&self, nodes: &mut dyn Iterator<Item = NodeId>) -> PerCenter {
        let mut counted = [0; DATA_CENTERS_MAX];
        for center in nodes.map(|node| self.index(node)) {
            counted[center] += u8::from(counted[center] < self.needed[center]);
        }
        counted
    }

    fn index(&self, node: NodeId) -> usize {
        self.centers.center_of(node).into()
    }
}

//! Network partitions, in the panel and on the stage.

use super::{Area, Mark};
use std::rc::Rc;

/// A message endpoint: a node or client ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum End {
    Node(u16),
    Client(u16),
}

impl End {
    /// Returns true if there is a link to `other`. There are no links to self or between clients.
    pub fn sends_to(self, other: Self) -> bool {
        let has_node = [self, other].iter().any(|end| matches!(end, Self::Node(_)));
        self != other && has_node
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedEnd {
    pub end: End,
    pub name: Rc<str>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionPanel {
    /// The nodes that haven't left, followed by the clients.
    pub ends: Rc<[NamedEnd]>,
    /// The partition's groups. Empty if there is no partition.
    pub groups: Vec<StandingGroup>,
}

/// A group of endpoints with identical connectivity during a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StandingGroup {
    /// The group's number, counted from 1 in the order in which the groups were cut off.
    pub number: u16,
    pub members: Vec<NamedEnd>,
    /// The numbers of the groups that this group can't send to.
    pub cannot_reach: Vec<u16>,
    /// The numbers of the groups that this group can send to but not receive from.
    pub cannot_hear: Vec<u16>,
}

/// The reason a requested partition is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartitionProblem {
    /// All endpoints are in the same group.
    OneGroup,
    /// A one-way partition needs exactly two groups.
    OneWayOfMany,
    /// The groups are already partitioned.
    ApartAlready,
}

/// The tinted area under one node's or client's card during a network partition. The areas of one group merge, and a gap
/// separates the groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupArea {
    pub id: u32,
    /// The group number, which selects the tint.
    pub number: u16,
    /// A convex polygon as an SVG path.
    pub path: Rc<str>,
}

/// The label on a network partition's line. Pressing it opens the controls for healing the partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionTag {
    pub area: Area,
    pub marks: Vec<Mark>,
}

/// The cut between two groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutLine {
    pub id: u32,
    /// The line of the cut, as an SVG path.
    pub path: Rc<str>,
    /// For a one-way cut, an SVG arrow in the direction that still works.
    pub arrows: Rc<str>,
}

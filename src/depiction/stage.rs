//! The stage: the hash ring, the selected key, nodes, clients and in-flight messages.

use super::{
    ClientGlyph, CutLine, Drawing, End, FlightGlyph, FlightPath, GroupArea, Label, LinkMark,
    NodeGlyph, PartitionTag, Point, Shape, Size, StagePieces, StageView,
};
use crate::dynamo::ids::ClientId;
use crate::sim::traffic::is_shopper;
use std::rc::Rc;

pub use crate::dynamo::message::RequestOutcome;

/// One frame of the stage. Static parts are shared between frames, so they can be compared by pointer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    /// The stage size used for layout. It's taller than the selected size if the view's data needs that.
    pub size: Size,
    /// How much taller the stage is than the selected size, in tenths of a CSS pixel.
    pub(crate) overflow: i32,
    pub view: StageView,
    pub drawing: Rc<Drawing>,
    /// The text in the center of the ring.
    pub middle: Rc<Vec<Label>>,
    /// Font size of message labels, in tenths of a CSS pixel.
    pub letters: i32,
    /// The nodes on the stage, indexed by node ID.
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub clients: Rc<[Rc<ClientGlyph>]>,
    /// Message routes, drawn beneath the cards.
    pub flight_paths: Rc<[FlightPath]>,
    /// Whether there are too many messages to draw labels and routes.
    pub is_crowded: bool,
    /// In-flight and recently lost messages.
    pub flights: Rc<[FlightGlyph]>,
    /// The position of each of `flights`. Kept separate because it changes every frame.
    pub places: Rc<[Point]>,
    /// The dots for the shoppers' recent requests, or the Sequence view's growing arrows. They change every frame.
    pub trips: Rc<[Shape]>,
    /// The network links that have a fault rule.
    pub links: Rc<Vec<LinkMark>>,
    /// Partition boundaries.
    pub cuts: Rc<Vec<CutLine>>,
    /// Partition groups. Empty if there is no partition.
    pub groups: Rc<Vec<GroupArea>>,
    pub(crate) pieces: Rc<StagePieces>,
    /// The Sequence view's diagram, if that view is shown. It draws messages as arrows, so `flights` then only lists
    /// them.
    pub(crate) sequence: Option<Rc<super::Sequence>>,
    /// Whether a ring is drawn. False when a picture of a leader or of data centers replaces the ring.
    pub(crate) is_ring: bool,
    /// The ring around the quorum counter, which shrinks as the time-out nears. It changes every frame.
    pub(crate) countdown: Rc<[Shape]>,
    pub partition_tag: Option<Rc<PartitionTag>>,
    /// Whether the network is partitioned. It's set even in a view that doesn't label the partition.
    pub(crate) is_partitioned: bool,
    /// The center and the radius of the circle that the ring's tokens lie on.
    pub(crate) circle: (Point, i32),
    /// Whether the view doesn't fit the stage's width.
    pub(crate) lacks_room: bool,
}

impl Stage {
    /// Splits the clients and nodes by which side of a line they're on. Skips nodes that have left.
    pub fn sides(&self, from: Point, to: Point) -> [Vec<End>; 2] {
        let is_left = |place: Point| {
            let (along, aside) = (i64::from(to.x - from.x), i64::from(to.y - from.y));
            along * i64::from(place.y - from.y) < aside * i64::from(place.x - from.x)
        };
        let nodes = self.nodes.iter().filter(|node| node.member_status != MemberStatus::Left);
        let nodes = nodes.map(|node| (End::Node(node.id), node.area.middle()));
        // Shoppers reach both sides of any partition.
        let clients = self.clients.iter().filter(|client| !is_shopper(ClientId(client.id)));
        let clients = clients.map(|client| (End::Client(client.id), client.area.middle()));
        let (mut left, mut right) = (Vec::new(), Vec::new());
        for (end, place) in nodes.chain(clients) {
            if is_left(place) { left.push(end) } else { right.push(end) }
        }
        [left, right]
    }

    /// Returns an endpoint's name, or an empty string if it doesn't exist.
    pub fn name(&self, end: End) -> &str {
        let node = |id: u16| self.nodes.iter().find(|node| node.id == id).map(|node| &*node.name);
        let client = |id: u16| {
            self.clients.iter().find(|client| client.id == id).map(|client| &*client.name)
        };
        match end {
            End::Node(id) => node(id).unwrap_or_default(),
            End::Client(id) => client(id).unwrap_or_default(),
        }
    }
}

/// An arc's role in the walk that builds the preference list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArcPart {
    /// The clockwise walk that picks the key's replicas doesn't reach this arc. It's drawn faint.
    Outside,
    /// The arc makes its owner the replica at this one-based position in the preference list.
    Replica(u8),
    /// The arc is skipped, because its owner is already in the preference list.
    Skipped,
    /// The arc's owner stands in for a suspected replica.
    StandIn,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeState {
    Up,
    /// Crashed. Memory and timers are lost, but stored data survives.
    Down,
    /// Stalled. Nothing is lost, but responses are delayed.
    Paused,
}

/// A node's membership state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberStatus {
    Member,
    Joining {
        /// Keys streamed so far.
        moved: u32,
        /// Total keys to stream.
        of: u32,
    },
    Leaving {
        /// Keys streamed so far.
        moved: u32,
        /// Total keys to stream.
        of: u32,
    },
    Left,
}

impl MemberStatus {
    pub fn may_leave(self) -> bool {
        matches!(self, Self::Member | Self::Joining { .. })
    }
}

/// A coordinator's progress toward its quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    /// The kind of request. Writes count toward W, and reads toward R.
    pub kind: RequestKind,
    pub needed: u8,
    /// Responses counted so far.
    pub filled: u8,
    pub outcome: RequestOutcome,
    /// The Paxos phase. Set while Paxos counts a majority instead of R or W.
    pub(crate) phase: Option<crate::dynamo::paxos::Phase>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    Get,
    Put,
    /// Writes a tombstone.
    Delete,
    /// Adds an item to a set.
    Add,
    /// Removes an item from a set.
    Remove,
    /// Changes a counter.
    Increment,
}

impl RequestKind {
    pub(crate) const fn is_update(self) -> bool {
        matches!(self, Self::Add | Self::Remove | Self::Increment)
    }
}

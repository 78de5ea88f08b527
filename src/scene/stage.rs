//! The stage: the ring as a band of virtual nodes, the key and its walk, nodes, clients, and the
//! messages on their way.

use super::{
    Area, ClientGlyph, CutLine, End, FlightGlyph, FlightPath, GroupArea, Label, LinkMark,
    NodeColor, NodeGlyph, PartitionTag, Point, Size,
};
use std::rc::Rc;

pub use crate::dynamo::message::RequestOutcome;

/// The stage. Its static parts are shared, so that a frame in which only messages move
/// compares by pointer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    /// The size the layout was made for.
    pub size: Size,
    /// Whether the clients' cards leave room for their carts and buttons.
    pub has_controls: bool,
    /// The band of virtual nodes.
    pub band: Rc<Band>,
    /// The key's mark and its walk.
    pub key: Option<Rc<KeyMark>>,
    /// What the middle of the ring says, while no partition's tag stands there.
    pub middle: Rc<Vec<Label>>,
    /// Whether the words in the ring are hidden for a moment, because a message passes over them.
    pub hides_ring_words: bool,
    /// The size of the letters of messages, in tenths of a CSS pixel.
    pub letters: i32,
    /// The nodes, in ring-name order.
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    /// The clients.
    pub clients: Rc<[Rc<ClientGlyph>]>,
    /// Lines between the ends of messages, drawn under everything else.
    pub flight_paths: Rc<[FlightPath]>,
    /// Whether there are too many messages for words and ways.
    pub is_crowded: bool,
    /// Messages on their way, and those that were just lost.
    pub flights: Rc<[FlightGlyph]>,
    /// Where each of them is now, in the same order: all that changes while only time passes.
    pub places: Rc<[Point]>,
    /// The links that have rules of their own.
    pub links: Rc<Vec<LinkMark>>,
    /// Partition cuts: lines that no message crosses.
    pub cuts: Rc<Vec<CutLine>>,
    /// The groups that partitions have made; none while all reach all.
    pub groups: Rc<Vec<GroupArea>>,
    /// The tag of the partitions, while one stands.
    pub partition_tag: Option<Rc<PartitionTag>>,
}

impl Stage {
    /// Returns the words in the ring that are shown now.
    pub fn ring_words(&self) -> impl Iterator<Item = &Label> {
        let all = self.key.iter().flat_map(|key| &key.labels).chain(&*self.middle);
        all.filter(|_| !self.hides_ring_words)
    }

    /// Who stands on the two sides of a straight line through these places. Who has left is on neither.
    #[must_use]
    pub fn sides(&self, from: Point, to: Point) -> [Vec<End>; 2] {
        let is_left = |place: Point| {
            let (along, aside) = (i64::from(to.x - from.x), i64::from(to.y - from.y));
            along * i64::from(place.y - from.y) < aside * i64::from(place.x - from.x)
        };
        let nodes = self.nodes.iter().filter(|node| node.member_status != MemberStatus::Left);
        let nodes = nodes.map(|node| (End::Node(node.id), node.area.middle()));
        let clients =
            self.clients.iter().map(|client| (End::Client(client.id), client.area.middle()));
        let (mut left, mut right) = (Vec::new(), Vec::new());
        for (end, place) in nodes.chain(clients) {
            if is_left(place) { left.push(end) } else { right.push(end) }
        }
        [left, right]
    }

    /// The name of a node or of a client; nothing for one that is not there.
    #[must_use]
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

/// The ring as arcs, one a virtual node; each is the range of hashes that ends at its token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// Center of the ring.
    pub center: Point,
    /// Radius of the middle of the band.
    pub radius: i32,
    /// Thickness of the band.
    pub thickness: i32,
    /// The arcs, clockwise from the top.
    pub arcs: Vec<Arc>,
    /// For each arc its owner's name, where that has room.
    pub owners: Vec<Option<Label>>,
    /// The places of those who keep the key, on the arcs that make them keep it.
    pub numbers: Vec<ArcNumber>,
}

/// A place in the order of those who keep the key, on an arc.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArcNumber {
    /// Who keeps it.
    pub node: u16,
    /// Its color.
    pub color: NodeColor,
    /// The disc behind the number.
    pub area: Area,
    /// The number.
    pub label: Label,
}

/// One virtual node's range on the band.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arc {
    /// Stable identity: the virtual node's index on the ring.
    pub id: u32,
    /// Owner's number.
    pub node: u16,
    /// Owner's color.
    pub color: NodeColor,
    /// Owner's name.
    pub owner: Rc<str>,
    /// An SVG path along the middle of the band (stroke it).
    pub path: Rc<str>,
    /// Its part in the selected key's walk.
    pub part: ArcPart,
    /// Whether its owner is down.
    pub is_broken: bool,
}

/// What an arc is in the walk that finds the preference list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArcPart {
    /// Not met by the walk: drawn faint.
    Outside,
    /// The virtual node that makes its owner the replica with this number, from 1.
    Replica(u8),
    /// Met again by the walk, its owner is on the list already: hatched.
    Skipped,
    /// Its owner stands in for a primary that the coordinator believes down.
    StandIn,
}

/// The selected key on the ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMark {
    /// The key.
    pub name: Rc<str>,
    /// The first hexadecimal digits of its hash.
    pub hash: Rc<str>,
    /// Its place on the band.
    pub place: Point,
    /// Its name and its hash beside the band; the hash only where it has room.
    pub labels: Vec<Label>,
    /// The clockwise walk as an SVG path with an arrow at its end.
    pub walk: Rc<str>,
}

/// How a node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeState {
    /// Running.
    Up,
    /// Crashed: memory and timers are lost, what was stored is kept.
    Down,
    /// Stalled: nothing is lost, all its answers are late.
    Paused,
}

/// How a node stands among the members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberStatus {
    /// It is one of them.
    Member,
    /// It joins.
    Joining {
        /// Keys that have been streamed.
        moved: u32,
        /// Keys that are streamed in all.
        of: u32,
    },
    /// It leaves.
    Leaving {
        /// Keys that have been streamed.
        moved: u32,
        /// Keys that are streamed in all.
        of: u32,
    },
    /// It has left for good.
    Left,
}

impl MemberStatus {
    /// Whether it can be told to leave.
    #[must_use]
    pub fn may_leave(self) -> bool {
        matches!(self, Self::Member | Self::Joining { .. })
    }
}

/// The coordinator's gauge: segments that fill as answers come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    /// A write counts acknowledgements towards W, a read replies towards R.
    pub kind: RequestKind,
    /// Answers needed.
    pub needed: u8,
    /// Answers that count, so far.
    pub filled: u8,
    /// Whether the outcome is known and what it is.
    pub outcome: RequestOutcome,
}

/// What a client asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    /// A read.
    Get,
    /// A write.
    Put,
    /// A write of a tombstone.
    Delete,
}

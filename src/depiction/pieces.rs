//! The parts of a picture, each with what it stands for. The page animates them, and tests compare them with the
//! trace.

use super::{Area, End, Mark, Point};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Piece {
    pub subject: Subject,
    pub area: Area,
    pub marks: Vec<Mark>,
    /// Where the piece's entry animation starts.
    pub origin: Option<Point>,
}

impl Piece {
    pub fn new(subject: Subject, area: Area, marks: Vec<Mark>) -> Self {
        Self { subject, area, marks, origin: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Disc(NodeLook),
    /// The circle around a coordinator's disc.
    Coordinator,
    /// A stored version. `write` is the number of the request that made it.
    Cart {
        write: u32,
        is_old: bool,
        is_merge: bool,
    },
    /// The value that a node answered with, before its copy changed.
    Answered,
    Note,
    Hub,
    /// A slot for one answer that a quorum needs. Each of the quorum's conditions has a row of slots.
    Slot {
        row: u8,
        node: Option<u16>,
    },
    /// An arrow along the path that a message took.
    Arrow {
        /// The message's ID, or `None` if the arrow stands for a failed connection.
        message: Option<u64>,
        from: End,
        to: End,
        is_lost: bool,
        points: Rc<[Point]>,
    },
}

/// The row number given to quorum slots that don't belong to the request being shown.
pub(crate) const OTHER_REQUESTS_ROW: u8 = u8::MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeLook {
    /// The look of a node that isn't a replica of the key.
    Plain,
    Replica,
    StandIn,
    Down,
    Paused,
    Left,
}

/// The parts of the stage that the page animates, each tagged with what it stands for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct StagePieces {
    /// Each node's pieces (the parts that the page animates), indexed by node ID. The node's `NodeGlyph` holds the same
    /// marks as one flat list.
    pub nodes: Vec<Rc<[Piece]>>,
    pub arrows: Rc<[Piece]>,
    /// The hub, with a slot for each required answer. Its text is in the stage's `middle` field.
    pub hub: Rc<[Piece]>,
    pub power_buttons: Rc<[PowerButton]>,
}

impl StagePieces {
    pub fn has_cross_at(&self, place: Point) -> bool {
        self.arrows.iter().any(|it| {
            matches!(it.subject, Subject::Arrow { is_lost: true, .. })
                && it.area.nearest(place) == place
        })
    }
}

/// The place of the button that kills or restarts a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PowerButton {
    pub node: u16,
    pub area: Area,
}

/// How far a request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuorumResult {
    Waiting,
    /// The coordinator has its answers, and the client doesn't know yet.
    Met,
    Saved,
    /// The write succeeded at level ANY, with only a hint stored.
    OnlyHinted,
    Deleted,
    /// The read returned this many versions.
    Found(usize),
    Stale,
    ConditionFailed,
    TimedOut,
    /// The quorum was met, but the client gave up.
    NoReply,
    Refused,
    NotLeader,
    NoConnection,
}

impl QuorumResult {
    pub const fn has_failed(self) -> bool {
        matches!(self, Self::TimedOut | Self::Refused | Self::NotLeader | Self::NoConnection)
    }
}

/// What a replica has done with a request that its coordinator abandoned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unheard {
    Stored,
    Unchanged,
}

//! The cards of nodes and clients on the stage.

use super::{Area, Gauge, Mark, MemberStatus, NodeColor, NodeState, RequestKind, RequestOutcome};
use std::rc::Rc;

/// How much of a node or its card has room on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardForm {
    /// Its name, two versions, a line of status and its place.
    Card,
    /// Its name, a version and a short status.
    Small,
    /// Its name and how many versions it holds.
    Count,
    /// A dot, with its name where that has room.
    Dot,
}

/// How much of a client has room on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientForm {
    /// A card with room for its cart and buttons.
    Controls,
    /// Its name, the result of its last request, and a line about it.
    Card,
    /// The same in two lines.
    Short,
    /// Both in one line.
    Row,
    /// Its name.
    Name,
    /// A dot.
    Dot,
}

/// What a node's card says of it: the first of these that applies. The node's panel has the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeStatus {
    /// It is down.
    Down,
    /// It is paused, with so many messages unread.
    Paused(usize),
    /// It joins, leaves, or has left.
    Changes(MemberStatus),
    /// It refused the request in the inspector: it asks for so many, and so many can be reached.
    Refused {
        /// Answers needed.
        needed: u8,
        /// Nodes that it believes up and may ask; none where that was not the reason.
        up: Option<u8>,
    },
    /// It handles this client's request.
    Handles(Rc<str>, Gauge),
    /// It doesn't follow the new leader until an operator tells it to.
    AwaitsFollow,
    /// It keeps copies for these nodes.
    KeepsFor(Vec<Rc<str>>),
    /// It lacks these items, which are on their way or not.
    Lacks {
        /// What it lacks, where that can be named.
        items: Vec<Rc<str>>,
        /// Whether a message brings them.
        is_coming: bool,
    },
    /// It knows an older ring than others do.
    OldRing,
    /// These nodes believe it down.
    Suspected(Vec<Rc<str>>),
    /// Its wall clock is off by so many microseconds.
    ClockOff(i64),
    /// It answered this client.
    Answered(Rc<str>),
}

/// A node on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeGlyph {
    /// The node's number.
    pub id: u16,
    /// Its name.
    pub name: Rc<str>,
    /// Its color.
    pub color: NodeColor,
    /// Its card.
    pub area: Area,
    /// What is on the card.
    pub marks: Vec<Mark>,
    /// The number of its group while the network is partitioned.
    pub group: Option<u16>,
    /// Whether it runs.
    pub state: NodeState,
    /// How it stands among the members.
    pub member_status: MemberStatus,
    /// How far its wall clock is off, in microseconds.
    pub offset_us: i64,
    /// Its number in the selected key's preference list, from 1.
    pub replica: Option<u8>,
    /// What it holds of the selected key: one value a sibling (at most two, then `more`).
    pub holds: Vec<HeldValue>,
    /// How many siblings are not named in `holds`.
    pub more: u32,
    /// Whether it is one of the coordinators at work, and how far the answers have come.
    pub gauge: Option<Gauge>,
    /// What its card says of it.
    pub status: Option<NodeStatus>,
    /// The nodes that believe it is down, whether or not its card says so.
    pub suspected_by: Vec<Rc<str>>,
    /// Messages that it hasn't read while it is paused.
    pub unread: usize,
    /// Whether another node knows a newer ring.
    pub ring_is_old: bool,
    /// The primaries it keeps hinted copies for.
    pub hints_for: Vec<Rc<str>>,
    /// Its part where one node leads.
    pub role: LeaderRole,
    /// True while it is the node in the inspector.
    pub selected: bool,
}

/// A value that a node holds, as its card shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldValue {
    /// The whole value.
    pub text: Rc<str>,
    /// Its parts, those that its siblings lack first.
    pub items: Vec<Rc<str>>,
    /// Its letter while several versions stand beside each other.
    pub letter: Option<VersionLetter>,
    /// True for a tombstone.
    pub tombstone: bool,
}

/// One of the versions that stand beside each other: the same in nodes, clients and the graph of versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionLetter(pub u8);

impl VersionLetter {
    /// Returns the letter: a for the first.
    #[must_use]
    pub fn letter(self) -> char {
        char::from(b'a' + self.0 % 26)
    }
}

/// A node's part where one node leads; all false where none does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeaderRole {
    /// Whether it believes that it leads the selected key.
    pub leads: bool,
    /// Whether it can be promoted.
    pub may_lead: bool,
    /// Whether it can be made to follow another that leads.
    pub may_follow: bool,
    /// How many writes it would give up for that.
    pub discards: u32,
}

/// A client on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientGlyph {
    /// The client's number.
    pub id: u16,
    /// Its name.
    pub name: Rc<str>,
    /// Its card.
    pub area: Area,
    /// What is on the card.
    pub marks: Vec<Mark>,
    /// The number of its group while the network is partitioned.
    pub group: Option<u16>,
    /// How its last request went, which colors the card.
    pub tone: CardTone,
    /// What it is doing.
    pub activity: Activity,
    /// How far its wall clock is off, in microseconds.
    pub offset_us: i64,
}

/// How a client's last request went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardTone {
    /// It hasn't made one.
    Idle,
    /// It's waiting for the answer.
    Active,
    /// It succeeded.
    Good,
    /// It timed out, or read an old cart or several.
    Warning,
    /// It was refused, or its write was lost.
    Bad,
}

impl CardTone {
    /// Returns its class in the style sheets.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Idle => "is-idle",
            Self::Active => "is-active",
            Self::Good => "is-good",
            Self::Warning => "is-warning",
            Self::Bad => "is-bad",
        }
    }
}

/// What a client is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// Nothing is on its way.
    Idle,
    /// Its last read missed an acknowledged write.
    Stale,
    /// It waits for an answer to this kind of request.
    Waiting(RequestKind),
    /// Its last request of this kind ended so.
    Ended(RequestKind, RequestOutcome),
}

/// What the page asks of the stage's layout, besides its size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StageNeeds {
    /// Whether the clients' cards should hold their carts and buttons, if they fit.
    pub controls: bool,
    /// The smallest text allowed, in tenths of a CSS pixel. With 0, text follows the stage's size.
    pub least_letters: i32,
}

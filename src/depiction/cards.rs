//! Node and client cards on the stage.

use super::{Area, Gauge, Mark, MemberStatus, NodeColor, NodeState, RequestKind, RequestOutcome};
use std::rc::Rc;

/// A client card's level of detail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientForm {
    /// Name, last result and a line of detail.
    Card,
    /// Name, last result and detail, on two lines.
    Short,
    /// Name and result on one line.
    Row,
    Name,
    Dot,
}

/// A node's status. Only the first that applies is shown; the node panel has the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeStatus {
    Down,
    /// Paused, with the number of unread messages.
    Paused(usize),
    /// Joining, leaving or gone.
    Changes(MemberStatus),
    /// Refused the inspected request.
    Refused {
        needed: u8,
        /// How many eligible nodes are up, as far as the refusing node knows. `None` unless it refused because too few are
        /// up.
        up: Option<u8>,
    },
    /// Coordinating this client's request.
    Handles(Rc<str>, Gauge),
    /// Waiting for an operator to rebuild it from the new leader.
    AwaitsFollow,
    /// Holding hints for these nodes.
    KeepsFor(Vec<Rc<str>>),
    /// Its copy is out of date.
    Lacks {
        /// The items that the node's out-of-date copy lacks. May be empty.
        items: Vec<Rc<str>>,
        /// Whether an update for the out-of-date copy is in flight to the node.
        is_coming: bool,
    },
    /// Its view of the ring is out of date.
    OldRing,
    /// Suspected by these nodes.
    Suspected(Vec<Rc<str>>),
    /// Clock skew in microseconds.
    ClockOff(i64),
    /// Replied to this client.
    Answered(Rc<str>),
    /// It answered a client, and has stored another write of the key since.
    UpdatedSince,
    /// Holding log entries that these followers haven't applied.
    LogsFor(Vec<Rc<str>>),
}

/// How many keys a node stores as a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyCount {
    pub keys: usize,
    /// Whether to call the keys "carts". True if the run has filled the store with carts, or has shoppers' traffic.
    pub are_carts: bool,
}

/// A node on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeGlyph {
    pub id: u16,
    pub name: Rc<str>,
    pub color: NodeColor,
    pub area: Area,
    pub marks: Vec<Mark>,
    /// Its group during a partition.
    pub group: Option<u16>,
    pub state: NodeState,
    pub member_status: MemberStatus,
    /// Clock skew in microseconds.
    pub offset_us: i64,
    /// One-based position in the selected key's preference list.
    pub replica: Option<u8>,
    /// Its versions of the selected key, or the cells of its only row.
    pub holds: Vec<HeldValue>,
    /// How many keys it stores. `None` in a run with few keys.
    pub key_count: Option<KeyCount>,
    /// Quorum progress, if it's coordinating.
    pub gauge: Option<Gauge>,
    pub status: Option<NodeStatus>,
    /// The nodes that suspect it, even if `status` shows something else.
    pub suspected_by: Vec<Rc<str>>,
    /// Messages queued while it's paused.
    pub unread: usize,
    pub ring_is_old: bool,
    /// The replicas for which this node holds hints or stand-in copies, of any key. A leader's log doesn't count.
    pub hints_for: Vec<Rc<str>>,
    pub role: LeaderRole,
    pub selected: bool,
}

/// A stored value, formatted for a card.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HeldValue {
    pub text: Rc<str>,
    /// A cart's items in their written order, or a row's cells with the distinguishing ones first.
    pub items: Vec<Rc<str>>,
    /// How it differs from its siblings, as in "+eggs". Empty unless they have items in common.
    pub(crate) difference: Vec<Rc<str>>,
    /// The values of this key that can appear in the same picture, each with its number of items. When this value is
    /// shortened, it must still look different from them.
    pub(crate) peers: Rc<[(Rc<str>, usize)]>,
    /// The index of the version's color (despite the name, no letter is shown). Set only while there are several live
    /// siblings.
    pub letter: Option<VersionLetter>,
    /// The version's color, which never changes. `None` for a cell, or a row that mixes several writes.
    pub color: Option<VersionLetter>,
    /// Who wrote it. Set only while there are several live siblings.
    pub writer: Option<Rc<str>>,
    /// Its clock or timestamp. Set in the versions view, and for siblings.
    pub clock: Option<Rc<str>>,
    /// The entries of `clock`, such as "B:2", that differ in a sibling of the same copy.
    pub(crate) disputed: Vec<Rc<str>>,
    /// The context that the version's writer had seen. Set only if the version's clock skipped a number, and shown only
    /// together with `clock`.
    pub(crate) saw: Option<Rc<str>>,
    pub tombstone: bool,
    /// Whether it's a tombstone that reads ignore by now.
    pub(crate) is_expired: bool,
    pub(crate) is_row: bool,
    /// The value's key. Set only if the value's label is allowed to show it.
    pub(crate) key: Option<Rc<str>>,
}

impl HeldValue {
    /// Returns a value that is just this text, and belongs to no version.
    pub(crate) fn plain(text: Rc<str>) -> Self {
        Self { items: vec![Rc::clone(&text)], text, ..Self::default() }
    }

    /// Returns the items to show when the whole value doesn't fit. Those are the items that set it apart from its siblings,
    /// or all its items if none do.
    pub(crate) fn telling_items(&self) -> &[Rc<str>] {
        if self.difference.is_empty() { &self.items } else { &self.difference }
    }
}

/// The index of a version's color. Despite the type's name, the page shows no letter: it names a version by its writer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionLetter(pub u8);

/// A node's leadership state. All false in a masterless cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeaderRole {
    /// Whether it believes it's the selected key's leader.
    pub leads: bool,
    /// Whether the node can be promoted to leader.
    pub may_lead: bool,
    /// Whether the node can be rebuilt as a follower of another leader.
    pub may_follow: bool,
    /// The number of writes that a rebuild would discard.
    pub discards: u32,
}

/// A client on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientGlyph {
    pub id: u16,
    pub name: Rc<str>,
    pub area: Area,
    pub marks: Vec<Mark>,
    /// Its group during a partition.
    pub group: Option<u16>,
    pub tone: CardTone,
    pub activity: Activity,
    /// Clock skew in microseconds.
    pub offset_us: i64,
}

/// The status of a client's last request, used for styling.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardTone {
    /// No request yet.
    Idle,
    /// Waiting for a reply.
    Active,
    Good,
    /// A time-out, a stale read or a conflict.
    Warning,
    /// A refusal or a lost write.
    Bad,
}

impl CardTone {
    /// Returns the CSS class.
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

/// The state of a client's latest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Idle,
    /// The read missed an acknowledged write.
    Stale,
    Waiting(RequestKind),
    Ended(RequestKind, RequestOutcome),
}

/// Layout requirements other than the stage's size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StageNeeds {
    /// Whether nodes have buttons for a mouse, as they do in the workbench's desktop layout.
    pub controls: bool,
    /// Minimum font size in tenths of a CSS pixel, or 0 to scale with the stage.
    pub least_letters: i32,
}

//! Messages on their way, as the stage draws them.

use super::{Point, RequestKind, RequestOutcome, VersionLetter, push_point};
use std::rc::Rc;

pub use crate::dynamo::message::MessageRole as FlightRole;

/// A line between two ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightPath {
    /// The message's number, stable while it flies.
    pub id: u64,
    /// From here.
    pub from: Point,
    /// To here.
    pub to: Point,
    /// Where it touches the two cards. A line that goes around other cards starts and ends in front of its own.
    pub ends: [Point; 2],
    /// The role that colors it.
    pub role: FlightRole,
}

impl FlightPath {
    /// Returns the line from card to card as an SVG path.
    #[must_use]
    pub fn wire(&self) -> String {
        let mut path = String::new();
        for (command, point) in
            [('M', self.ends[0]), ('L', self.from), ('L', self.to), ('L', self.ends[1])]
        {
            path.push(command);
            push_point(&mut path, point);
        }
        path
    }
}

/// Which message it is: decides the short label on its pill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FlightLabel {
    /// A client's request.
    Client(RequestKind),
    /// The coordinator's answer to its client.
    ClientReply(RequestKind, RequestOutcome),
    /// A request handed to a node of the preference list.
    Forward(RequestKind),
    /// A write to a replica.
    ReplicaPut,
    /// A write to a stand-in, which keeps it for this primary.
    HintedPut(Rc<str>),
    /// A replica has stored.
    Stored,
    /// A read of a replica.
    ReplicaGet,
    /// A replica's copy: how many siblings, 0 for nothing.
    Copy(u32),
    /// A hinted copy on its way home.
    Handoff,
    /// A read repair.
    Repair,
    /// Any other protocol message, by its name.
    Other(Rc<str>),
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightGlyph {
    /// The message's number, stable while it flies.
    pub id: u64,
    /// The name of the node or client that sent it.
    pub from: Rc<str>,
    /// The name of the node or client it is for.
    pub to: Rc<str>,
    /// What its pill says.
    pub label: FlightLabel,
    /// The versions that it carries, while several are live.
    pub versions: Vec<VersionLetter>,
    /// What it is for.
    pub role: FlightRole,
    /// How it stands.
    pub status: FlightStatus,
    /// True while it is the message in the inspector.
    pub selected: bool,
    /// How it is drawn.
    pub shape: FlightShape,
    /// The width of its pill, in tenths of a CSS pixel.
    pub width: i32,
}

/// How a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightShape {
    /// With a pill that says what it is.
    Pill,
    /// As a disc, where its pill would cover a card or another label.
    Disc,
    /// As a dot, where there are so many that no pill could be read.
    Dot,
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightStatus {
    /// On its way.
    Flying,
    /// On its way, and will not arrive as things stand.
    Doomed,
    /// Has come to a paused node, which has not read it.
    Waiting,
    /// Was lost here a moment ago: drawn as a cross.
    Lost,
    /// Is held back by the user.
    Held,
}

impl FlightStatus {
    /// Whether it is in flight: it will arrive, or can be made to.
    #[must_use]
    pub const fn is_in_flight(self) -> bool {
        matches!(self, Self::Flying | Self::Held)
    }
}

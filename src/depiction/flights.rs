//! In-flight messages on the stage.

use super::{Point, RequestKind, RequestOutcome, VersionLetter, curved_line, polyline};
use std::rc::Rc;

pub(crate) use crate::dynamo::message::MessageRole as FlightRole;

/// The line a message travels along.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightPath {
    /// The message ID.
    pub id: u64,
    pub from: Point,
    pub to: Point,
    /// The two ends, which are the same points as `from` and `to`.
    pub ends: [Point; 2],
    pub role: FlightRole,
    /// The points of the whole route, from sender to recipient.
    pub(crate) curve: Rc<[Point]>,
}

impl FlightPath {
    /// Returns the line from sender to recipient as an SVG path.
    pub fn wire(&self) -> String {
        curved_line(&self.curve)
    }

    /// Returns the part of the route that a message at `place` has already traveled, as an SVG path.
    pub(crate) fn trail(&self, place: Point) -> String {
        let away =
            |at: &usize| (self.curve[*at].x - place.x).abs() + (self.curve[*at].y - place.y).abs();
        match (0..self.curve.len()).min_by_key(away) {
            Some(nearest) => curved_line(&[&self.curve[..nearest], &[place]].concat()),
            None => polyline(&[self.from, place]),
        }
    }
}

impl FlightGlyph {
    /// Returns true for a hinted handoff that is lost, or will be, because its target is still unreachable.
    pub(crate) fn is_vain_retry(&self) -> bool {
        self.label == FlightLabel::Handoff
            && matches!(self.status, FlightStatus::Doomed | FlightStatus::Lost)
    }
}

/// The text on a message's pill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FlightLabel {
    /// A client's request.
    Client(RequestKind),
    ClientReply(RequestKind, RequestOutcome),
    /// A request forwarded to a node in the preference list.
    Forward(RequestKind),
    /// A write to a replica.
    ReplicaPut,
    /// A write to a stand-in for the named replica.
    HintedPut(Rc<str>),
    /// A replica's acknowledgment.
    Stored,
    ReplicaGet,
    /// A replica's read response, with its number of siblings (0 if not found).
    Copy(u32),
    /// A hint being delivered to its replica.
    Handoff,
    Repair,
    /// Any other protocol message, by name.
    Other(Rc<str>),
}

/// A message on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightGlyph {
    pub id: u64,
    /// The sender's name.
    pub from: Rc<str>,
    /// The recipient's name.
    pub to: Rc<str>,
    pub label: FlightLabel,
    /// The text drawn on the message. It lists the message's values if they fit, and is otherwise the message's label.
    pub text: Rc<str>,
    /// The values that the message carries, in full.
    pub cargo: Option<Rc<str>>,
    /// The color of the version that the message carries, if it carries exactly one.
    pub color: Option<VersionLetter>,
    /// The colors of the live siblings that the message carries.
    pub versions: Vec<VersionLetter>,
    pub role: FlightRole,
    pub status: FlightStatus,
    pub selected: bool,
    pub shape: FlightShape,
    /// The width of the message's pill, in tenths of a CSS pixel.
    pub width: i32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightShape {
    /// A rounded label with the message's text.
    Pill,
    /// A small disc. It's used when the full label would cover a card or another label.
    Disc,
    /// A dot. It's used when there are too many messages to draw each as a labeled pill.
    Dot,
}

/// A message's delivery status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightStatus {
    Flying,
    /// Moving, but will be lost unless conditions change.
    Doomed,
    /// Queued at a paused node.
    Waiting,
    /// Recently lost, and drawn as a cross.
    Lost,
    /// Held by the user.
    Held,
}

impl FlightStatus {
    /// Returns true if the message can still be delivered.
    pub const fn is_in_flight(self) -> bool {
        matches!(self, Self::Flying | Self::Held)
    }
}

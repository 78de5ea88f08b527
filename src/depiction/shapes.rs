//! What a view draws besides cards and messages. The page and the exports render it without knowing the view.

use super::{
    Area, Mark, NodeColor, PlaceAction, PlaceButton, Point, ShownTrees, TreePlace, VersionLetter,
};
use crate::dynamo::policy::{Knob, KnobValue};
use std::rc::Rc;

/// The part of the stage that is specific to the current view: its shapes, buttons and clickable areas.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drawing {
    /// The shapes painted first. Messages and their routes pass over them.
    pub below: Vec<Shape>,
    /// The shapes painted over the messages' routes. Message labels avoid the boxes and texts among them.
    pub above: Vec<Shape>,
    pub buttons: Vec<StageButton>,
    /// The actions on racks and data centers, if the stage has no room for their buttons.
    pub place_buttons: Vec<PlaceButton>,
    pub spots: Vec<Spot>,
    /// The keys that the shapes show as dots.
    pub dots: Vec<KeyDot>,
    /// The loads that the shapes show as bars.
    pub bars: Vec<LoadBar>,
    /// The Merkle trees that the shapes show.
    pub trees: Option<Rc<ShownTrees>>,
    /// What the picture shows, for screen readers.
    pub description: Rc<str>,
}

impl Drawing {
    /// Returns every mark, in paint order.
    pub fn marks(&self) -> impl Iterator<Item = &Mark> {
        self.below.iter().chain(&self.above).flat_map(|shape| &shape.marks)
    }
}

/// One key in the Keys view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyDot {
    pub key: Rc<str>,
    pub place: Point,
    /// Whether the membership change being shown gives the key a new replica. Only the replicas that the Keys view counts
    /// are considered.
    pub is_moved: bool,
    /// Whether a read or a write would fail, even with stand-ins.
    pub lacks_quorum: bool,
}

/// One node in the Keys view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadBar {
    pub node: u16,
    pub keys: usize,
}

/// A group of drawing elements (`Mark`s) that share a color.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shape {
    pub hue: Hue,
    pub marks: Vec<Mark>,
}

/// The meaning of a shape's color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hue {
    Neutral,
    Node(NodeColor),
    Version(VersionLetter),
    /// The color of the selected key, and of writes.
    Accent,
    /// Reads, and success.
    Good,
    Warning,
    /// Lost data, and refusals.
    Bad,
}

/// An area of the picture that can be clicked as a shortcut. The same target can also be reached through a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    pub area: Area,
    pub target: SpotTarget,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpotTarget {
    Node(u16),
    /// The list of the key's replicas.
    Key,
    /// The dot that marks the key's position. It leads to the same list.
    KeyDot,
    /// The key whose dot is nearest to the pointer.
    Dots,
    /// The keys that one hash in a Merkle tree covers.
    Hash(TreePlace),
}

/// A part of the picture that can be pressed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageButton {
    pub area: Area,
    /// The accessible name.
    pub label: Rc<str>,
    /// The shapes that draw the button. They appear on the page, but not in exports. Empty if the picture under the button
    /// already shows it.
    pub face: Vec<Shape>,
    /// Whether a toggle button is pressed. `None` if the button doesn't toggle.
    pub is_pressed: Option<bool>,
    pub is_enabled: bool,
    pub action: StageAction,
}

/// What a [`StageButton`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageAction {
    /// Picks a version as one of the two that are compared.
    CompareVersion(u32),
    SetKnob(Knob, KnobValue),
    AddNode,
    /// Shows the whole run as a figure.
    ShowFigure,
    AtPlace(PlaceAction),
    CrashAt(super::conditions::CrashAt),
    /// Runs the cluster behind one point in the plot of shoppers' visits a second against nodes. Holds the point's index.
    RunPoint(usize),
    History(super::HistoryAction),
    MoveKey(super::Dial),
}

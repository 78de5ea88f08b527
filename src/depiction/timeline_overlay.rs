//! Highlights, labels and the selected span, drawn on top of the timeline's lanes.

use super::{Area, FlightRole, Point, Stroke};
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TimelineOverlay {
    /// The messages that stay bright while the rest are dimmed. `None` if nothing is dimmed.
    pub lit: Option<Rc<[Stroke]>>,
    pub lineage: Option<Lineage>,
    pub steps: Vec<StepMark>,
    pub labels: Vec<StrokeLabel>,
    /// The message counts for the whole branch. Only the main view has them.
    pub counts: Option<TrafficCounts>,
}

/// The visible messages that led to one message, and those that it led to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lineage {
    pub causes: Vec<Stroke>,
    pub effects: Vec<Stroke>,
}

/// A numbered step of an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepMark {
    pub number: u8,
    pub is_background: bool,
    /// Where the step happened. The step's numbered disc may be drawn aside, to avoid other discs.
    pub anchor: Point,
    pub disc: Area,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StrokeLabel {
    pub message: u64,
    pub role: FlightRole,
    pub text: Rc<str>,
    pub area: Area,
}

impl StrokeLabel {
    /// The font size in pixels.
    pub const LETTERS: u8 = 13;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrafficCounts {
    pub requests: usize,
    pub messages: usize,
    pub lost: usize,
}

//! The ring in a problem's statement: where the nodes and the keys are, and nothing that follows from that.

use super::{Shape, Size};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PlacedRing {
    /// The picture's text alternative: each node and each key, with its positions.
    pub rows: Vec<[String; 2]>,
    /// The picture. `None` if its labels wouldn't fit, and the table takes its place.
    pub sketch: Option<Sketch>,
}

/// A picture that stands by itself, without a stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sketch {
    pub size: Size,
    pub shapes: Vec<Shape>,
}

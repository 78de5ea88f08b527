//! Where the cards are on the stage. A view starts from a blank layout, and tries its levels of detail until one
//! fits. Floats are rounded before they reach the scene.

pub(super) mod clients;
mod contents;
mod fit;
mod lineup;
pub(super) mod nodes;
mod sides;

use super::typeset::Font;
use super::view::Selection;
use crate::checked::truncate;
use crate::scene::{Area, CardForm, ClientForm, Point, Size};
pub(crate) use clients::Strip;
pub(crate) use contents::{Contents, Need};
pub(crate) use lineup::Lineup;
pub(crate) use sides::{Sides, client_end, node_end};
use std::f64::consts::TAU;
use std::rc::Rc;

/// A point in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PointF {
    pub x: f64,
    pub y: f64,
}

/// The positions and sizes of everything on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// Taller than the page's room if the view's data needs that.
    pub size: Size,
    pub may_grow: bool,
    pub contents: Rc<Contents>,
    pub sides: Rc<Sides>,
    /// Whether the stage is on a projector.
    pub is_large: bool,
    /// Scale factor for cards and their text.
    pub scale: f64,
    /// Minimum font size, in CSS pixels.
    pub least_letters: f64,
    pub form: CardForm,
    /// Indexed by node ID.
    pub nodes: Vec<Area>,
    pub client_form: ClientForm,
    /// Indexed by client ID. If the branch has traffic, the shoppers' card comes last.
    pub clients: Vec<Area>,
    /// The space that the clients leave for the nodes.
    pub region: Area,
    /// Center of the ring. In every view, a message that would pass behind a card detours toward this point.
    pub center: PointF,
    /// Radius of the middle of the band.
    pub radius: f64,
    pub thickness: f64,
}

/// Margin around the stage, in unscaled CSS pixels.
pub(super) const MARGIN: f64 = 8.0;
/// The smallest readable font size, in CSS pixels.
pub(super) const LETTERS_LEAST: f64 = 11.0;
/// Minimum stage width and height, in tenths of a CSS pixel.
const STAGE_MIN: i32 = 1_600;
impl Layout {
    /// Returns a stage whose cards have no places yet.
    pub(crate) fn blank(selection: &Selection, contents: Contents, sides: Sides) -> Self {
        let Selection { stage, needs, is_large, .. } = *selection;
        Self {
            size: Size { width: stage.width.max(STAGE_MIN), height: stage.height.max(STAGE_MIN) },
            may_grow: false,
            is_large,
            scale: 1.0,
            least_letters: f64::from(needs.least_letters) / 10.0,
            form: CardForm::Count,
            nodes: vec![Area::default(); contents.needs.len()],
            client_form: if needs.controls { ClientForm::Controls } else { ClientForm::Card },
            clients: vec![
                Area::default();
                contents.is_idle.len() + usize::from(contents.has_shoppers)
            ],
            region: Area::default(),
            center: PointF::default(),
            radius: 0.0,
            thickness: 0.0,
            contents: contents.into(),
            sides: sides.into(),
        }
    }

    /// Returns false for a view that shows no servers.
    pub(crate) fn has_cards(&self) -> bool {
        !self.nodes.is_empty()
    }

    pub(crate) fn has_controls(&self) -> bool {
        self.client_form == ClientForm::Controls
    }

    /// Leaves the clients' buttons to the side panel.
    pub(crate) fn without_controls(&self) -> Self {
        Self { client_form: ClientForm::Card, ..self.clone() }
    }

    /// Returns the point `distance` from the ring's center, `turn` turns clockwise from the top.
    pub fn at(&self, turn: f64, distance: f64) -> PointF {
        self.center.at_turn(turn, distance)
    }

    /// Returns the direction from the ring's center to a point, in turns clockwise from the top.
    pub fn turn_of(&self, point: PointF) -> f64 {
        libm::atan2(point.x - self.center.x, self.center.y - point.y) / TAU
    }

    pub const fn stage(&self) -> Area {
        Area { left: 0, top: 0, width: self.size.width, height: self.size.height }
    }

    /// Returns a font scaled to the stage, no smaller than the layout's minimum.
    pub fn font(&self, size: f64, weight: u16) -> Font {
        Font { size: (size * self.scale).max(self.least_letters).max(LETTERS_LEAST), weight }
    }

    /// Scales a length in CSS pixels and converts it to tenths.
    pub fn units(&self, length: f64) -> i32 {
        tenths(length * self.scale)
    }
}

impl PointF {
    /// Rounds to tenths of a pixel.
    pub fn point(self) -> Point {
        Point { x: tenths(self.x), y: tenths(self.y) }
    }

    /// Returns the point `distance` away, `turn` turns clockwise from straight up.
    #[must_use]
    pub fn at_turn(self, turn: f64, distance: f64) -> Self {
        let (sine, cosine) = sine_cosine(turn);
        Self { x: self.x + distance * sine, y: self.y - distance * cosine }
    }

    /// Interpolates linearly toward `other`.
    #[must_use]
    pub fn towards(self, other: Self, part: f64) -> Self {
        Self { x: self.x + (other.x - self.x) * part, y: self.y + (other.y - self.y) * part }
    }

    pub fn distance(self, other: Self) -> f64 {
        let (x, y) = (self.x - other.x, self.y - other.y);
        (x * x + y * y).sqrt()
    }
}

impl From<Point> for PointF {
    fn from(point: Point) -> Self {
        Self { x: f64::from(point.x) / 10.0, y: f64::from(point.y) / 10.0 }
    }
}

/// Converts CSS pixels to tenths.
pub fn tenths(length: f64) -> i32 {
    truncate((length * 10.0).round())
}

/// Returns the sine and cosine of an angle in turns. Uses `libm` to get identical results natively and in
/// browsers.
pub(super) fn sine_cosine(turn: f64) -> (f64, f64) {
    libm::sincos(turn * TAU)
}

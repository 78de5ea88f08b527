//! Where the discs and the clients are on the stage. A view starts from a blank layout, and tries its levels of
//! detail until one fits. Floats are rounded before they reach the depiction.

pub(super) mod clients;
mod fit;
mod lineup;
mod rank;

pub(crate) use clients::ClientStyle;
pub(crate) use lineup::Lineup;
pub(crate) use rank::{Rank, STALL_WITH_BUTTON, Stall};

use super::typeset::Font;
use super::view::Selection;
use crate::checked::truncate;
use crate::depiction::{Area, ClientForm, Point, Size};
use crate::dynamo::ids::Endpoint;
use crate::sim::history::History;
use crate::text::short_names::ShortNames;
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
    /// The stage's size. It's taller than the space on the page if the view's data needs more height.
    pub size: Size,
    pub may_grow: bool,
    pub has_shoppers: bool,
    /// Whether any client's messages are drawn. If not, the shoppers' card is only a caption.
    pub has_senders: bool,
    /// Whether to use the desktop layout: nodes get power buttons where there is room, and a client shows only its name and
    /// result.
    pub is_desk: bool,
    /// Whether the picture is laid out for a projector.
    pub is_large: bool,
    /// Whether the stage is in the presenter view, and has no controls on it.
    pub(crate) presents: bool,
    /// Scale factor for cards and their text.
    pub scale: f64,
    /// Minimum font size, in CSS pixels.
    pub least_letters: f64,
    /// The area of each node's disc, by node ID.
    pub nodes: Vec<Area>,
    /// The area reserved around each node's disc for its carts and its note, by node ID. In views other than the ring, a
    /// node without such an area is drawn as only a disc.
    pub stalls: Vec<Option<Stall>>,
    /// The height reserved for messages to arc above a row of discs. With 0, they go straight from disc to disc.
    pub headroom: i32,
    /// Whether the nodes' discs are arranged in a circle around `center`, with arrows between them.
    pub is_circle: bool,
    pub client_form: ClientForm,
    /// The area of each client's card, indexed by client ID. If the run has simulated shoppers, their shared card comes
    /// last.
    pub clients: Vec<Area>,
    /// The space that the clients leave for the nodes.
    pub region: Area,
    /// Center of the ring.
    pub center: PointF,
    /// The radius of the ring, measured to the middle of its band.
    pub radius: f64,
    pub thickness: f64,
    /// The short forms of the nodes' names. They're chosen once for the whole run, so they don't change between steps.
    pub(crate) node_names: Rc<ShortNames>,
    pub(crate) client_names: Rc<ShortNames>,
}

/// Margin around the stage, in unscaled CSS pixels.
pub(super) const MARGIN: f64 = 8.0;
/// The smallest readable font size, in CSS pixels.
pub(super) const LETTERS_LEAST: f64 = 11.0;
/// Minimum stage width and height, in tenths of a CSS pixel.
const STAGE_MIN: i32 = 1_600;
/// The presenter view's minimum width, in tenths of a CSS pixel. A narrower one is laid out like a phone's stage.
const PRESENTED_MIN: i32 = 6_000;

impl Selection {
    pub(super) const fn presents(&self) -> bool {
        let has_room = self.needs.least_letters > 0 && self.stage.width >= PRESENTED_MIN;
        self.is_large && !self.needs.controls && has_room
    }
}

impl Layout {
    /// Returns an empty layout, in which no node or client has been positioned yet.
    pub(crate) fn blank(selection: &Selection, history: &History) -> Self {
        let Selection { stage, needs, is_large, .. } = *selection;
        let edge = history.edge_world();
        let nodes = history.world().hosts().len();
        let has_shoppers = edge.shop().is_some();
        Self {
            size: Size { width: stage.width.max(STAGE_MIN), height: stage.height.max(STAGE_MIN) },
            may_grow: false,
            has_shoppers,
            has_senders: !edge.clients().is_empty() || history.watched().is_some(),
            is_desk: needs.controls || selection.presents(),
            presents: selection.presents(),
            is_large,
            scale: 1.0,
            least_letters: f64::from(needs.least_letters) / 10.0,
            nodes: vec![Area::default(); nodes],
            stalls: vec![None; nodes],
            headroom: 0,
            is_circle: false,
            client_form: ClientForm::Card,
            clients: vec![Area::default(); edge.clients().len() + usize::from(has_shoppers)],
            region: Area::default(),
            center: PointF::default(),
            radius: 0.0,
            thickness: 0.0,
            node_names: Rc::new(ShortNames::of(edge.names().nodes.iter().cloned())),
            client_names: Rc::new(ShortNames::of(edge.names().clients.iter().cloned())),
        }
    }

    /// Shortens the long names of nodes in a text.
    pub(crate) fn with_short_names(&self, text: &str) -> String {
        self.node_names.within(text)
    }

    /// Picks a text that fits `room`, like [`Font::fitted`]. It shortens node names before it truncates, since
    /// truncating can make two names look alike.
    pub(crate) fn fitted<T: AsRef<str>>(&self, font: Font, texts: &[T], room: i32) -> String {
        let texts = || texts.iter().map(AsRef::as_ref);
        if let Some(text) = texts().find(|text| font.width(text) <= room) {
            return text.to_owned();
        }
        let last = texts().next_back().unwrap_or_default();
        match [&self.node_names, &self.client_names].into_iter().find(|it| it.has(last)) {
            Some(names) => font.name_among(last, names, room),
            None => {
                let short = texts().map(|it| self.client_names.within(&self.with_short_names(it)));
                font.fitted(&Vec::from_iter(short), room)
            }
        }
    }

    /// Returns the area of a node's disc or of a client's card. All shoppers share the last client area.
    pub(crate) fn area(&self, end: Endpoint) -> Area {
        let area = match end {
            Endpoint::Node(node) => self.nodes.get(usize::from(node.0)),
            Endpoint::Client(client) => {
                self.clients.get(usize::from(client.0)).or(self.clients.last())
            }
        };
        // A link's rule can name a node before it joins.
        area.copied().unwrap_or_else(|| Area::around(self.region.middle(), 0, 0))
    }

    /// Returns true if the user is assumed to have a mouse, so buttons can be as small as a label.
    pub(crate) const fn has_mouse(&self) -> bool {
        self.is_desk && !self.presents
    }

    /// Returns the point at `distance` from the ring's center. `turn` is its direction, as a fraction of a full turn
    /// clockwise from the top.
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

    /// Converts tenths of a pixel on the stage to unscaled CSS pixels. It's the inverse of [`Self::units`].
    pub fn unscaled(&self, tenths: i32) -> f64 {
        f64::from(tenths) / 10.0 / self.scale
    }

    /// Scales a length in CSS pixels, and converts it to tenths of a pixel.
    pub fn units(&self, length: f64) -> i32 {
        tenths(length * self.scale)
    }
}

impl PointF {
    /// Rounds to tenths of a pixel.
    pub fn point(self) -> Point {
        Point { x: tenths(self.x), y: tenths(self.y) }
    }

    /// Returns the point at `distance` from this one. `turn` is its direction, as a fraction of a full turn clockwise from
    /// straight up.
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

/// Converts CSS pixels to tenths of a pixel.
pub fn tenths(length: f64) -> i32 {
    truncate((length * 10.0).round())
}

/// Returns the sine and cosine of an angle in turns. Uses `libm` to get identical results natively and in
/// browsers.
pub(super) fn sine_cosine(turn: f64) -> (f64, f64) {
    libm::sincos(turn * TAU)
}

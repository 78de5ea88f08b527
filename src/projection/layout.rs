//! Stage layout: the hash ring in the middle, node cards around it, and clients in a strip beside them. Uses
//! the largest cards that fit, reserving space for the branch's values and a status so nothing moves later. Floats
//! are rounded before they reach the scene.

pub(super) mod clients;
mod contents;
pub(super) mod nodes;
mod sides;

use super::typeset::Font;
use crate::checked::truncate;
use crate::scene::{Area, CardForm, ClientForm, Point, Size, StageNeeds};
use clients::Strip;
pub(crate) use contents::Contents;
use nodes::{CardSize, Placed};
use std::f64::consts::TAU;
use std::rc::Rc;

/// A point in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PointF {
    pub x: f64,
    pub y: f64,
}

/// The positions and sizes of everything on the stage.
#[derive(Clone, Debug)]
pub struct Layout {
    /// Taller than the page's room if the view's data needs that.
    pub size: Size,
    pub contents: Rc<Contents>,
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
/// Stage sizes at which the scale is 1, in CSS pixels. Text grows on larger stages.
const ORDINARY: (f64, f64) = (740.0, 470.0);
const ORDINARY_WITH_CONTROLS: (f64, f64) = (860.0, 470.0);
const ORDINARY_IN_ROOM: (f64, f64) = (500.0, 340.0);
/// Maximum scale, except when presenting.
const SCALE_MAX: f64 = 1.6;
/// The smallest font size on a full card at scale 1, in tenths of a CSS pixel.
const SMALLEST_LETTERS: f64 = 120.0;

impl Layout {
    /// Lays out the stage. `is_large` selects large text for presenting.
    pub fn new(
        size: Size,
        nodes: usize,
        clients: usize,
        is_large: bool,
        needs: StageNeeds,
        contents: &Rc<Contents>,
    ) -> Self {
        let least_letters = f64::from(needs.least_letters) / 10.0;
        let fit = |needs| {
            let with =
                |contents: &Contents| Self::fit(size, (nodes, clients), is_large, needs, contents);
            let whole = with(contents);
            // A part of each value says more than a count does.
            if matches!(whole.form, CardForm::Card | CardForm::Small) {
                whole
            } else {
                with(&Contents::default())
            }
        };
        let mut layout = fit(needs);
        // The audience needs to see what the nodes store, so move the buttons to the side panel.
        if is_large && needs.controls && layout.form != CardForm::Card {
            layout = fit(StageNeeds { controls: false, ..needs });
        }
        Self { least_letters, contents: Rc::clone(contents), ..layout }
    }

    fn fit(
        size: Size,
        (nodes, clients): (usize, usize),
        is_large: bool,
        needs: StageNeeds,
        contents: &Contents,
    ) -> Self {
        let size = Size { width: size.width.max(STAGE_MIN), height: size.height.max(STAGE_MIN) };
        let (width, height) = match (is_large, needs.controls) {
            (true, _) => ORDINARY_IN_ROOM,
            (false, true) => ORDINARY_WITH_CONTROLS,
            (false, false) => ORDINARY,
        };
        let grown = (f64::from(size.width) / width).min(f64::from(size.height) / height) / 10.0;
        let largest = grown.clamp(1.0, if is_large { f64::MAX } else { SCALE_MAX });
        // When presenting, large text matters more than full cards.
        let scale = match needs.least_letters {
            0 if is_large => largest,
            0 => 1.0,
            least => f64::from(least) / SMALLEST_LETTERS,
        };
        let stage = Area { left: 0, top: 0, width: size.width, height: size.height }
            .grown(-units(MARGIN, largest * largest.min(1.3)));
        let controls = clients::with_controls(stage, clients, scale).filter(|_| needs.controls);
        let has_controls = controls.is_some();
        let fitting = |card: &CardSize, scale: f64| {
            let card = CardSize { scale: scale * if is_large { 1.0 } else { card.scale }, ..*card };
            let card = card.holding(contents);
            let [left, above] =
                [clients::left, clients::above].map(|at| at(stage, clients, card.scale));
            // On a wide stage, the cards shrink a little before the clients move above them.
            let strips = match size.width * 10 > size.height * 12 {
                _ if has_controls => {
                    [Vec::from_iter(clients::with_controls(stage, clients, card.scale)), Vec::new()]
                }
                true if card.is_airy() => [left, Vec::new()],
                true => [left, above],
                false => [above, left],
            };
            strips.into_iter().flatten().find_map(|strip| {
                let placed = nodes::around(strip.rest, nodes, card)?;
                Some(Self::of(size, (card.form, card.scale), strip, placed))
            })
        };
        let enlarged = (0..).map(|step| largest - 0.1 * f64::from(step));
        let found = enlarged
            .take_while(|enlarged| *enlarged > scale)
            .find_map(|enlarged| fitting(&nodes::ROOMY, enlarged))
            .or_else(|| nodes::ALL.iter().find_map(|card| fitting(card, scale)));
        found.unwrap_or_else(|| {
            let wide = if size.width > size.height {
                clients::left(stage, clients, scale)
            } else {
                Vec::new()
            };
            let strips = wide.into_iter().chain(clients::above(stage, clients, scale));
            let room = |strip: &Strip| strip.rest.width.min(strip.rest.height);
            let strip = controls.or_else(|| strips.max_by_key(room));
            let strip = strip.unwrap_or_else(|| Strip {
                form: ClientForm::Dot,
                clients: Vec::new(),
                rest: stage,
            });
            let placed = nodes::dots(strip.rest, nodes, scale);
            Self::of(size, (CardForm::Dot, scale), strip, placed)
        })
    }

    /// Turns the last client's card into the shoppers'. It needs no room for buttons, and beside the cluster
    /// it goes in the middle, since it talks to every node.
    pub(super) fn with_shoppers(mut self) -> Self {
        let is_column = self.clients.iter().all(|card| card.right() <= self.region.left);
        let middle = self.clients.len() / 2;
        if is_column && middle < self.clients.len() {
            self.clients[middle..].rotate_left(1);
        }
        let height = self.units(clients::CARD.1);
        if let Some(card) = self.clients.last_mut().filter(|card| card.height > height) {
            *card = Area::around(card.middle(), card.width, height);
        }
        self
    }

    /// Lays out a stage whose only client card is the shoppers', as one line above the nodes.
    pub(super) fn under_shoppers(
        size: Size,
        nodes: usize,
        needs: StageNeeds,
        contents: &Rc<Contents>,
    ) -> Self {
        let (margin, (width, height)) = (tenths(MARGIN), clients::ROW);
        let taken = tenths(height) + margin;
        let mut layout = Self::new(
            Size { height: size.height - taken, ..size },
            nodes,
            0,
            false,
            needs,
            contents,
        );
        layout.size.height += taken;
        layout.center.y += f64::from(taken) / 10.0;
        layout.nodes.iter_mut().chain([&mut layout.region]).for_each(|area| area.top += taken);
        let middle = Point { x: layout.size.width / 2, y: margin / 2 + tenths(height) / 2 };
        let card = Area::around(middle, tenths(width).min(layout.size.width), tenths(height));
        Self { client_form: ClientForm::Row, clients: vec![card], ..layout }
    }

    /// Returns the layout with small cards if full ones leave the ring's radius below `least` CSS pixels.
    pub(super) fn with_ring_of(&self, least: f64) -> Self {
        let is_cramped =
            self.form == CardForm::Card && self.radius < least && self.least_letters == 0.0;
        let small = nodes::ALL.iter().filter(|card| is_cramped && card.form == CardForm::Small);
        let placed = small.filter_map(|card| {
            Some((
                card,
                nodes::around(
                    self.region,
                    self.nodes.len(),
                    CardSize {
                        ring: 1.2 * self.radius / card.scale,
                        ..card.holding(&self.contents)
                    },
                )?,
            ))
        });
        let mut larger = placed.filter(|(card, _)| card.scale == self.scale);
        larger.next().map_or_else(|| self.clone(), |(card, placed)| self.with_nodes(*card, placed))
    }

    /// Returns the layout with narrower cards or other seats, if a card is wider than the ring. With traffic,
    /// cards show little, so they may become small ones.
    pub(super) fn with_large_ring(&self, has_traffic: bool) -> Self {
        // Radii, in widths of a card.
        let (least, wanted) =
            if has_traffic { (0.75, &[0.75, 0.55][..]) } else { (0.5, &[0.55][..]) };
        let width = self.nodes.first().map_or(0.0, |card| f64::from(card.width) / 10.0);
        let larger = wanted.iter().filter(|_| self.radius < least * width).find_map(|wanted| {
            let mut cards = self.smaller_cards().filter(|it| has_traffic || it.form == self.form);
            cards.find_map(|card| {
                let ring = (wanted * card.width).max(1.1 * self.radius / card.scale);
                let placed =
                    nodes::around(self.region, self.nodes.len(), CardSize { ring, ..card })?;
                Some(self.with_nodes(card, placed))
            })
        });
        larger.unwrap_or_else(|| self.clone())
    }

    /// Narrows the only client card, which has no buttons, and gives its room to the nodes.
    pub(super) fn with_narrow_client(&self) -> Self {
        let mut layout = self.clone();
        if let [card] = &mut layout.clients[..]
            && card.right() <= self.region.left
        {
            card.width = card.width.min(self.units(clients::NARROW.0));
            let left = card.right() + self.units(clients::APART);
            layout.region = Area { left, width: self.region.right() - left, ..self.region };
        }
        layout
    }

    /// Returns the cards that show a value and are no larger than this layout's, largest first.
    fn smaller_cards(&self) -> impl Iterator<Item = CardSize> {
        let width = self.nodes.first().map_or(0, |card| card.width);
        // Enlarged text keeps its size.
        let keeps_scale = self.scale > 1.0 || self.least_letters > 0.0;
        let cards = nodes::ALL.into_iter().map(move |card| {
            CardSize {
                scale: if keeps_scale { self.scale } else { self.scale.min(card.scale) },
                ..card
            }
            .holding(&self.contents)
        });
        cards.filter(move |card| {
            (card.form == CardForm::Small || card.form == self.form && self.form == CardForm::Card)
                && units(card.width, card.scale) <= width
        })
    }

    fn with_nodes(&self, card: CardSize, placed: Placed) -> Self {
        let strip =
            Strip { form: self.client_form, clients: self.clients.clone(), rest: self.region };
        let layout = Self::of(self.size, (card.form, card.scale), strip, placed);
        Self { least_letters: self.least_letters, contents: Rc::clone(&self.contents), ..layout }
    }

    fn of(size: Size, (form, scale): (CardForm, f64), strip: Strip, placed: Placed) -> Self {
        let Placed { cards, center, radius } = placed;
        Self {
            size,
            scale,
            least_letters: 0.0,
            contents: Rc::default(),
            form,
            nodes: cards,
            client_form: strip.form,
            clients: strip.clients,
            region: strip.rest,
            center,
            radius,
            thickness: (radius * 0.065).clamp(4.0, 9.0 * scale),
        }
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

    /// Returns the height at which a node's card of this width holds its values.
    pub(crate) fn card_height(&self, form: CardForm, width: i32) -> i32 {
        self.contents.card_height(form, width, self.scale)
    }

    /// Scales a length in CSS pixels and converts it to tenths.
    pub fn units(&self, length: f64) -> i32 {
        units(length, self.scale)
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

/// Scales a length in CSS pixels and converts it to tenths.
fn units(length: f64, scale: f64) -> i32 {
    tenths(length * scale)
}

/// Returns the sine and cosine of an angle in turns. Uses `libm` to get identical results natively and in
/// browsers.
pub(super) fn sine_cosine(turn: f64) -> (f64, f64) {
    libm::sincos(turn * TAU)
}

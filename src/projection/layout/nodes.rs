//! Places nodes around the hash ring, either as cards in ring order along a rectangle or as dots on circles.

use super::{Contents, PointF, tenths, units};
use crate::scene::{Area, CardForm, Point};
use std::f64::consts::TAU;

/// A candidate card size and the space it requires.
#[derive(Clone, Copy, Debug)]
pub struct CardSize {
    pub form: CardForm,
    pub scale: f64,
    /// In unscaled CSS pixels.
    pub width: f64,
    /// In tenths of a CSS pixel. `None` for the lowest card of its form.
    pub height: Option<i32>,
    /// Minimum ring radius, in unscaled CSS pixels.
    pub ring: f64,
    /// Minimum gap between cards, in the same unit.
    pub gap: f64,
}

impl CardSize {
    /// Makes the card tall enough for these contents.
    pub(crate) fn holding(self, contents: &Contents) -> Self {
        let width = units(self.width, self.scale);
        Self { height: Some(contents.card_height(self.form, width, self.scale)), ..self }
    }
    pub fn is_airy(self) -> bool {
        self.gap > GAP
    }
}

const fn card(form: CardForm, scale: f64, width: f64, ring: f64) -> CardSize {
    CardSize { form, scale, width, height: None, ring, gap: GAP }
}

/// Returns a full card with room for messages between neighbors.
const fn airy(width: f64, ring: f64) -> CardSize {
    CardSize { gap: 24.0, ..card(CardForm::Card, 1.0, width, ring) }
}

/// The card that is scaled up on large stages.
pub const ROOMY: CardSize = airy(164.0, 78.0);

/// Fallback sizes, largest first.
pub const ALL: [CardSize; 14] = [
    airy(178.0, 84.0),
    airy(156.0, 66.0),
    card(CardForm::Card, 1.0, 164.0, 72.0),
    card(CardForm::Card, 1.0, 150.0, 60.0),
    card(CardForm::Card, 1.0, 138.0, 50.0),
    card(CardForm::Card, 0.95, 176.0, 44.0),
    card(CardForm::Card, 0.95, 128.0, 44.0),
    card(CardForm::Card, 0.95, 118.0, 40.0),
    card(CardForm::Small, 1.0, 116.0, 48.0),
    card(CardForm::Small, 1.0, 104.0, 42.0),
    card(CardForm::Small, 0.95, 94.0, 38.0),
    card(CardForm::Small, 0.95, 86.0, 34.0),
    card(CardForm::Count, 1.0, 56.0, 44.0),
    card(CardForm::Count, 1.0, 48.0, 34.0),
];

/// Returns a card's least height in unscaled CSS pixels.
pub const fn height(form: CardForm) -> f64 {
    match form {
        CardForm::Card => 64.0,
        CardForm::Small => 38.0,
        CardForm::Count | CardForm::Dot => 26.0,
    }
}

const GAP: f64 = 7.0;
/// The rectangle's maximum width-to-height and height-to-width ratios, in percent.
const WIDEST: i32 = 200;
const HIGHEST: i32 = 150;

/// The positions of the node cards and the ring.
#[derive(Clone, Debug)]
pub struct Placed {
    pub cards: Vec<Area>,
    pub center: PointF,
    pub radius: f64,
}

/// The number of cards on each edge of the rectangle.
#[derive(Clone, Copy, Debug)]
struct Split {
    top: i32,
    right: i32,
    bottom: i32,
    left: i32,
}

/// Spaces cards as evenly as possible around the ring, starting at the top. Returns `None` if they don't fit.
pub fn around(region: Area, nodes: usize, size: CardSize) -> Option<Placed> {
    around_where(region, nodes, size, &|_| true)
}

/// Works like [`around`], but picks only among the arrangements that `suits` accepts.
pub(super) fn around_where(
    region: Area,
    nodes: usize,
    size: CardSize,
    suits: &dyn Fn(&Placed) -> bool,
) -> Option<Placed> {
    let region = bounded(region);
    let (width, height) = (
        units(size.width, size.scale),
        size.height.unwrap_or_else(|| units(height(size.form), size.scale)),
    );
    let gap = units(size.gap, size.scale);
    let nodes = i32::try_from(nodes).ok()?;
    let in_row = ((region.width + gap) / (width + gap)).min(nodes);
    let in_column = (region.height + gap) / (height + gap);
    if nodes > 2 * (in_row + in_column) {
        return None;
    }
    let splits = (0..=in_row).flat_map(|top| {
        [top - 1, top, top + 1].into_iter().filter_map(move |bottom| {
            let rest = nodes - top - bottom;
            let fits = (0..=in_row).contains(&bottom) && (0..=2 * in_column).contains(&rest);
            fits.then_some(Split { top, right: rest - rest / 2, bottom, left: rest / 2 })
        })
    });
    let placed = splits.filter_map(|split| {
        let placed = place(region, split, (width, height, gap), size).filter(suits)?;
        Some((unevenness(&placed), placed))
    });
    placed.min_by(|(one, _), (other, _)| one.total_cmp(other)).map(|(_, placed)| placed)
}

/// Limits a region's aspect ratio, so cards don't end up too far apart.
fn bounded(region: Area) -> Area {
    let width = region.width.min(region.height * WIDEST / 100);
    let height = region.height.min(region.width * HIGHEST / 100);
    Area::around(region.middle(), width, height)
}

fn place(
    region: Area,
    split: Split,
    (width, height, gap): (i32, i32, i32),
    size: CardSize,
) -> Option<Placed> {
    let Split { top, right, bottom, left } = split;
    // Center each card in an equal share of the row.
    let at = |from: i32, whole: i32, count: i32, place: i32| {
        from + whole * (2 * place + 1) / (2 * count)
    };
    let row = |count: i32, y: i32| {
        let x = move |place: i32| at(region.left, region.width, count, place);
        (0..count).map(move |place| Area::around(Point { x: x(place), y }, width, height))
    };
    let (upper, lower) = (region.top + height / 2, region.bottom() - height / 2);
    let above: Vec<Area> = row(top, upper).collect();
    let below: Vec<Area> = row(bottom, lower).collect();
    // Columns extend into the corners unless a row is in the way.
    let reaches =
        |row: &[Area]| row.first().is_some_and(|first| first.left < region.left + width + gap);
    let highest = if reaches(&above) { region.top + height + gap } else { region.top };
    let lowest = if reaches(&below) { region.bottom() - height - gap } else { region.bottom() };
    let column = |count: i32, x: i32| {
        // Push a pair of cards apart to make room for the ring, as far as possible on a tall stage.
        let is_pair = count == 2 && reaches(&above) && reaches(&below);
        let most = (lowest - highest - height) / 2;
        let apart = if region.height > region.width { most } else { most.min(region.height / 4) };
        let y = move |place: i32| match is_pair {
            true => region.middle().y + (2 * place - 1) * apart,
            false => at(highest, lowest - highest, count, place),
        };
        (0..count).map(move |place| Area::around(Point { x, y: y(place) }, width, height))
    };
    let fits = |room: i32, count: i32, length: i32| count == 0 || room / count >= length + gap;
    let is_free = fits(region.width + gap, top.max(bottom), width)
        && fits(lowest - highest + gap, right.max(left), height);
    if !is_free {
        return None;
    }
    let taken = |count: i32, length: i32| if count > 0 { length } else { 0 };
    let inner = Area {
        left: region.left + taken(left, width),
        top: region.top + taken(top, height),
        width: region.width - taken(left, width) - taken(right, width),
        height: region.height - taken(top, height) - taken(bottom, height),
    };
    let at_right = column(right, region.right() - width / 2);
    let at_left = column(left, region.left + width / 2).rev();
    let cards: Vec<Area> =
        above.into_iter().chain(at_right).chain(below.into_iter().rev()).chain(at_left).collect();
    let radius = radius_among(&cards, inner.middle(), region, size.scale);
    let mut neighbors = cards.iter().zip(cards.iter().cycle().skip(1)).filter(|_| cards.len() > 1);
    let is_apart =
        inner.width.min(inner.height) >= gap && !neighbors.any(|(one, next)| one.meets(*next));
    let has_room = is_apart && radius >= size.ring * size.scale;
    has_room.then(|| Placed { cards, center: inner.middle().into(), radius })
}

/// Maximum ring radius, in unscaled CSS pixels.
const RADIUS_MAX: f64 = 125.0;

/// Returns the largest radius that keeps the ring and its walk arrow inside `region` and clear of the cards.
fn radius_among(cards: &[Area], center: Point, region: Area, scale: f64) -> f64 {
    let edges = [
        center.x - region.left,
        region.right() - center.x,
        center.y - region.top,
        region.bottom() - center.y,
    ];
    let edges = edges.into_iter().map(|distance| f64::from(distance) / 10.0);
    let cards = cards.iter().map(|card| PointF::from(card.nearest(center)).distance(center.into()));
    let free = edges.chain(cards).fold(f64::MAX, f64::min);
    (free * 0.88 - 17.0 * scale).min(RADIUS_MAX * scale)
}

/// Scores how far the cards deviate from equal angles. Rotation away from the top adds a small penalty, so
/// stages of similar size get the same arrangement.
fn unevenness(placed: &Placed) -> f64 {
    let count = placed.cards.len() as f64;
    let aside = placed.cards.iter().enumerate().map(|(place, card)| {
        let middle = PointF::from(card.middle());
        let (x, y) = (middle.x - placed.center.x, middle.y - placed.center.y);
        let turn = libm::atan2(x, -y) / TAU - place as f64 / count;
        turn - turn.round()
    });
    let aside: Vec<f64> = aside.collect();
    let mean = aside.iter().sum::<f64>() / count.max(1.0);
    mean * mean / 4.0
        + aside.iter().map(|one| (one - mean) * (one - mean)).sum::<f64>() / count.max(1.0)
}

/// Maximum and minimum dot size in unscaled CSS pixels, and the maximum number of circles.
const DOT: f64 = 25.0;
const DOT_LEAST: f64 = 9.0;
const CIRCLES_MAX: usize = 6;

/// Lays out nodes as dots around the ring. Large clusters alternate between concentric circles.
pub fn dots(region: Area, nodes: usize, scale: f64) -> Placed {
    let center = PointF::from(region.middle());
    let half = f64::from(region.width.min(region.height)).max(400.0) / 20.0;
    let count = nodes.max(1) as f64;
    let apart = |circles: usize| TAU * half * 0.9 / count * circles as f64;
    let circles =
        (1..CIRCLES_MAX).find(|circles| apart(*circles) >= DOT_LEAST).unwrap_or(CIRCLES_MAX);
    let size = (apart(circles) * 0.86).clamp(1.0, DOT * scale);
    let cards = (0..nodes).map(|node| {
        let distance = half - size * (0.5 + 1.15 * (node % circles) as f64);
        let place = center.at_turn(node as f64 / count, distance);
        Area::around(place.point(), tenths(size), tenths(size))
    });
    let inner = half - size * 1.15 * circles as f64;
    Placed { cards: cards.collect(), center, radius: (inner * 0.86 - 16.0 * scale).max(12.0) }
}

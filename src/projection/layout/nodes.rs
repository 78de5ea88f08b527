//! Places nodes around the hash ring, either as cards in ring order along a rectangle or as dots on circles.

use super::{PointF, tenths};
use crate::scene::{Area, CardForm, Point};
use std::f64::consts::TAU;

/// Returns a card's least height in unscaled CSS pixels.
pub const fn height(form: CardForm) -> f64 {
    match form {
        CardForm::Card => 64.0,
        CardForm::Small => 38.0,
        CardForm::Count | CardForm::Dot => 26.0,
    }
}

/// The rectangle's maximum width-to-height and height-to-width ratios, in percent.
const WIDEST: i32 = 200;
const HIGHEST: i32 = 150;
/// A region up to this wide is used whole, in tenths of a CSS pixel.
const PHONE: i32 = 4_200;

/// The positions of the node cards and the ring.
#[derive(Clone, Debug)]
pub struct Placed {
    pub cards: Vec<Area>,
    pub center: PointF,
    /// Of the largest circle that is clear of the cards, in CSS pixels.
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

/// Spaces cards as evenly as `suits` allows around the ring, starting at the top. Returns `None` if they don't fit.
pub(crate) fn around(
    region: Area,
    nodes: usize,
    (width, height, gap): (i32, i32, i32),
    suits: &dyn Fn(&Placed) -> bool,
) -> Option<Placed> {
    let region = bounded(Some(region).filter(|it| it.width > width && it.height > height)?);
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
        let placed = place(region, split, (width, height, gap)).filter(suits)?;
        Some((unevenness(&placed), placed))
    });
    placed.min_by(|(one, _), (other, _)| one.total_cmp(other)).map(|(_, placed)| placed)
}

/// Limits a region's aspect ratio, so cards don't end up too far apart.
fn bounded(region: Area) -> Area {
    let width = region.width.min(PHONE.max(region.height * WIDEST / 100));
    let height = region.height.min(region.width * HIGHEST / 100);
    Area::around(region.middle(), width, height)
}

fn place(region: Area, split: Split, (width, height, gap): (i32, i32, i32)) -> Option<Placed> {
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
    let radius = radius_among(&cards, inner.middle(), region);
    let mut neighbors = cards.iter().zip(cards.iter().cycle().skip(1)).filter(|_| cards.len() > 1);
    let is_apart =
        inner.width.min(inner.height) >= gap && !neighbors.any(|(one, next)| one.meets(*next));
    is_apart.then(|| Placed { cards, center: inner.middle().into(), radius })
}

fn radius_among(cards: &[Area], center: Point, region: Area) -> f64 {
    let edges = [
        center.x - region.left,
        region.right() - center.x,
        center.y - region.top,
        region.bottom() - center.y,
    ];
    let edges = edges.into_iter().map(|distance| f64::from(distance) / 10.0);
    let cards = cards.iter().map(|card| PointF::from(card.nearest(center)).distance(center.into()));
    edges.chain(cards).fold(f64::MAX, f64::min)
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

/// Discs smaller than this many CSS pixels get another circle.
const DISC_LEAST: f64 = 6.0;
const CIRCLES_MAX: usize = 5;

/// Places discs of up to `most` CSS pixels clockwise from the top. Large clusters alternate between circles.
pub(crate) fn discs(room: Area, count: usize, most: f64) -> Placed {
    let center = PointF::from(room.middle());
    let half = f64::from(room.width.min(room.height).max(1)) / 20.0;
    // The innermost circle limits the size: its discs take 80% of its length.
    let size = |circles: usize| {
        let share = 0.8 * TAU / count.div_ceil(circles).max(3) as f64;
        share * half / (1.0 + share * (1.15 * circles as f64 - 0.65))
    };
    let circles =
        (1..CIRCLES_MAX).find(|circles| size(*circles) >= DISC_LEAST).unwrap_or(CIRCLES_MAX);
    let (size, slots) = (size(circles).min(most), count.next_multiple_of(circles));
    // A disc at the very left or right would have no room for a caption.
    let first = if count.is_multiple_of(4) { 0.5 } else { 0.0 };
    let cards = (0..count).map(|node| {
        let distance = half - size * (0.5 + 1.15 * (node % circles) as f64);
        let place = center.at_turn((first + node as f64) / slots as f64, distance);
        Area::around(place.point(), tenths(size), tenths(size))
    });
    Placed { cards: cards.collect(), center, radius: half - size * 1.15 * circles as f64 }
}

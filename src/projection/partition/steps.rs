//! Finds a cut from top to bottom between cards that stand in rows. It steps aside only where it must.

use super::areas::Card;
use crate::scene::{Area, Point};

/// How far a step stays from the nearer row, in tenths of a CSS pixel.
const CLEAR: i32 = 40;

/// Some rows of cards, and the span between the sides in which the cut may pass them.
#[derive(Clone, Copy)]
struct Band {
    top: i32,
    bottom: i32,
    from: i32,
    to: i32,
    has_nodes: bool,
}

impl Band {
    fn with(self, next: Self) -> Self {
        let (from, to) = (self.from.max(next.from), self.to.min(next.to));
        let has_nodes = self.has_nodes || next.has_nodes;
        Self { top: self.top, bottom: self.bottom.max(next.bottom), from, to, has_nodes }
    }
}

fn join(bands: &mut Vec<Band>, belong: fn(Band, Band) -> bool) {
    bands.dedup_by(|next, last| belong(*last, *next).then(|| *last = last.with(*next)).is_some());
}

/// Returns the borders of this many sides from left to right, including the two edges.
pub(super) fn between_columns(sides: u16, cards: &[Card], whole: Area) -> Option<Vec<Vec<Point>>> {
    (0..=sides).map(|side| cut_before(side, cards, whole, false)).collect()
}

/// Does the same from top to bottom, with x and y swapped. The cut steps behind the ring, never around a client.
pub(super) fn between_rows(sides: u16, cards: &[Card], whole: Area) -> Option<Vec<Vec<Point>>> {
    let nodes =
        cards.iter().filter(|it| it.is_node()).map(|it| Card { area: swapped(it.area), ..*it });
    let (nodes, mut cuts) = (Vec::from_iter(nodes), Vec::new());
    for side in 0..=sides {
        let cut = cut_before(side, &nodes, swapped(whole), true).filter(|it| !it.is_empty())?;
        let is_clear = |card: &Card| match card.side {
            Some(own) if !card.is_node() => cut.iter().all(|it| {
                if own < side { card.area.bottom() <= it.x } else { it.x <= card.area.top }
            }),
            _ => true,
        };
        cuts.push(cards.iter().all(is_clear).then_some(cut)?);
    }
    Some(cuts)
}

pub(super) const fn swapped(area: Area) -> Area {
    Area { left: area.top, top: area.left, width: area.height, height: area.width }
}

/// Returns the corners of the cut to the left of `side`, or `None` if some row isn't ordered by side.
fn cut_before(side: u16, cards: &[Card], whole: Area, steps_halfway: bool) -> Option<Vec<Point>> {
    let mut bands: Vec<Band> = Vec::new();
    for card in cards {
        let Card { area, side: Some(own), .. } = *card else { continue };
        let (from, to) =
            if own < side { (area.right(), whole.right()) } else { (whole.left, area.left) };
        let band =
            Band { top: area.top, bottom: area.bottom(), from, to, has_nodes: card.is_node() };
        bands.insert(bands.partition_point(|it| it.top <= area.top), band);
    }
    join(&mut bands, |last, next| next.top < last.bottom);
    join(&mut bands, |last, next| last.with(next).from + CLEAR <= last.with(next).to);
    let (mut corners, mut y) = (Vec::new(), whole.top);
    for (at, band) in bands.iter().enumerate() {
        let x = match (band.from, band.to) {
            (from, to) if from > to => return None,
            (from, _) if from == whole.left => from,
            (_, to) if to == whole.right() => to,
            (from, to) => from.midpoint(to),
        };
        corners.push(Point { x, y });
        // The space between two rows holds the nodes' bars and notes, so it goes with them.
        y = bands.get(at + 1).map_or(whole.bottom(), |next| match next.top - band.bottom {
            gap if steps_halfway || gap < 12 * CLEAR => band.bottom + gap / 2,
            _ if band.has_nodes => next.top - CLEAR,
            _ => band.bottom + CLEAR,
        });
        corners.push(Point { x, y });
    }
    Some(corners)
}

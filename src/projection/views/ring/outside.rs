//! Places a block just outside the ring, next to a node's disc. If the stage's edge or a neighbor is in the way, it
//! slides along the ring.

use super::geometry::Geometry;
use crate::depiction::{Area, Point, Size};
use crate::projection::layout::{PointF, tenths};
use crate::projection::pieces::cart_stack::{Block, Flank, Spot};
use crate::projection::pieces::{GAP, GAP_SMALL};

/// The length of each step by which a cart stack slides along the ring in search of a free spot, in unscaled CSS pixels.
const STEP: f64 = 5.0;

/// How far a cart stack may end up from its node's disc.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Reach {
    /// The cart stack is close to its own node's disc, and no closer to another node's.
    Near,
    /// The cart stack is farther from the node's disc, and a line joins the two.
    Far,
    /// The stack of carts may go wherever there is room. It's used if the stack would otherwise have to omit a clock, or
    /// cut items from a short cart.
    Anywhere,
    /// The stack of carts is as close to the node's disc as with `Near`, but it may cover the ring's line.
    OverRing,
}

pub(super) struct Outside<'a> {
    pub geometry: &'a Geometry,
    /// The disc of the node whose cart stack is being placed.
    pub around: Area,
    pub taken: [&'a [Area]; 2],
    pub reach: Reach,
}

/// Returns the distance between an area and a disc's edge, in CSS pixels.
fn clearance(area: Area, disc: Area) -> f64 {
    PointF::from(disc.middle()).distance(area.nearest(disc.middle()).into())
        - f64::from(disc.width) / 20.0
}

impl Outside<'_> {
    /// Returns the best free spot for the stack of carts beside a node. `blocks` holds the shapes that the stack can take.
    pub fn find(&self, blocks: &[Block]) -> Option<Spot> {
        let layout = &self.geometry.layout;
        let middle = PointF::from(self.around.middle());
        let right = (middle.x - layout.center.x) / layout.radius;
        let down = (middle.y - layout.center.y) / layout.radius;
        // How well each flank faces away from the ring. Text reads better beside a disc.
        let flanks = [
            (Flank::Right, right + 0.3),
            (Flank::Left, 0.3 - right),
            (Flank::Below, down),
            (Flank::Above, -down),
        ];
        let mut best: Option<Spot> = None;
        let mut least = f64::MAX;
        for slide in
            (0..=22).flat_map(|step| [step, -step]).skip(1).map(|step| f64::from(step) * STEP)
        {
            for (flank, facing) in flanks.into_iter().filter(|(_, facing)| *facing > -0.3) {
                for block in blocks {
                    let suits = blocks.len() == 1
                        || block.is_row == matches!(flank, Flank::Above | Flank::Below);
                    let cost =
                        0.4 * slide.abs() + 20.0 * (1.3 - facing) + if suits { 0.0 } else { 14.0 };
                    if cost >= least {
                        continue;
                    }
                    let area = self.area(block, flank, layout.units(slide));
                    if let Some((more, needs_tether)) = self.judge(area)
                        && cost + more < least
                    {
                        least = cost + more;
                        best = Some(Spot { area, flank, is_row: block.is_row, needs_tether });
                    }
                }
            }
        }
        if best.is_none() && matches!(self.reach, Reach::Anywhere | Reach::OverRing) {
            self.nearest_free(blocks.first()?)
        } else {
            best
        }
    }

    /// Returns the free spot nearest to the disc, anywhere outside the ring.
    fn nearest_free(&self, block: &Block) -> Option<Spot> {
        let layout = &self.geometry.layout;
        let step = layout.units(STEP);
        let steps = |length: i32| (0..length / step).map(move |at| at * step);
        let Size { width, height } = block.size;
        let mut best = None;
        let mut least = f64::MAX;
        for left in steps(layout.region.width - width) {
            for top in steps(layout.region.height - height) {
                let area = Area { left, top, width, height };
                let distance = clearance(area, self.around);
                if self.is_outside(area)
                    && (GAP * layout.scale..least).contains(&distance)
                    && self.judge(area).is_some()
                {
                    let flank = if left < self.around.left { Flank::Left } else { Flank::Right };
                    least = distance;
                    best = Some(Spot { area, flank, is_row: block.is_row, needs_tether: true });
                }
            }
        }
        best
    }

    fn is_outside(&self, area: Area) -> bool {
        let layout = &self.geometry.layout;
        if self.reach == Reach::OverRing {
            layout.center.distance(area.middle().into()) > layout.radius - layout.thickness
        } else {
            self.geometry.distance_to(area) > layout.radius + layout.thickness
        }
    }

    /// Returns the area for `block`, a stack of carts beside a node's disc. The block is pushed out in the direction
    /// `flank` until it clears both the disc and the ring. `slide` shifts it at right angles to that direction.
    fn area(&self, block: &Block, flank: Flank, slide: i32) -> Area {
        let layout = &self.geometry.layout;
        let middle = self.around.middle();
        let mut area = Area::around(middle, block.size.width, block.size.height);
        let is_beside = matches!(flank, Flank::Left | Flank::Right);
        if is_beside {
            area.top = middle.y - block.level + slide
        } else {
            area.left += slide
        }
        let disc = (middle, self.around.width / 2 + layout.units(GAP));
        let ring = (
            layout.center.point(),
            tenths(layout.radius + layout.thickness / 2.0) + layout.units(GAP_SMALL),
        );
        for (center, radius) in [disc, ring] {
            let nearest = area.nearest(center);
            let aside = if is_beside { nearest.y - center.y } else { nearest.x - center.x };
            if aside.abs() < radius {
                let out =
                    tenths((f64::from(radius).powi(2) - f64::from(aside).powi(2)).sqrt() / 10.0);
                match flank {
                    Flank::Right => area.left = area.left.max(center.x + out),
                    Flank::Left => area.left = area.left.min(center.x - out - area.width),
                    Flank::Below => area.top = area.top.max(center.y + out),
                    Flank::Above => area.top = area.top.min(center.y - out - area.height),
                }
            }
        }
        area
    }

    /// Rates `area` as a place for the stack of carts beside a node. Returns the cost of that place, and whether the stack
    /// needs a line to the node's disc. Returns `None` if the area is taken or too far away.
    fn judge(&self, area: Area) -> Option<(f64, bool)> {
        let geometry = self.geometry;
        let layout = &geometry.layout;
        let own = clearance(area, self.around) / layout.scale;
        let reach = match self.reach {
            Reach::Near | Reach::OverRing => 22.0,
            Reach::Far => 75.0,
            Reach::Anywhere => f64::MAX,
        };
        let padded = area.grown(layout.units(GAP_SMALL));
        if own > reach
            || !layout.region.contains(padded)
            || self.taken.into_iter().flatten().any(|it| it.meets(padded))
        {
            return None;
        }
        let others = layout.nodes.iter().filter(|disc| **disc != self.around);
        let neighbor =
            others.map(|disc| clearance(area, *disc)).fold(f64::MAX, f64::min) / layout.scale;
        let stays_close = matches!(self.reach, Reach::Near | Reach::OverRing);
        if neighbor < GAP - 1.0 || stays_close && neighbor < own {
            return None;
        }
        let is_doubtful = neighbor < own + GAP;
        let mut cost = 1.5 * (own - GAP) + if is_doubtful { 30.0 } else { 0.0 };
        if !geometry.sectors.borders.is_empty() {
            let is_abroad =
                |point| geometry.side_under(point) != geometry.side_under(self.around.middle());
            if is_abroad(area.middle()) {
                return None;
            }
            let corners = [area.left, area.right()]
                .map(|x| [area.top, area.bottom()].map(|y| Point { x, y }));
            cost += 25.0 * corners.into_iter().flatten().filter(|it| is_abroad(*it)).count() as f64;
        }
        Some((cost, is_doubtful || own > 2.5 * GAP))
    }
}

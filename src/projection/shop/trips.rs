//! Draws the shop's recent requests as dots. A real request takes a few frames, so each dot sets off when its
//! request has ended and travels slowly enough to be seen: to the node it asked, then to its cart on the ring.

use crate::checked::narrow;
use crate::depiction::{Area, FlightRole, Hue, Point, Role, Shape, push_point, px};
use crate::dynamo::ids::Endpoint;
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::ring::turn;
use crate::projection::views::Geometry;
use crate::projection::ways::Ways;
use crate::sim::traffic::{FIRST_SHOPPER, Fate, Shop, Trip};
use crate::time::SimTime;
use std::rc::Rc;

/// The fraction of its animation that a shopper's request (a moving dot) spends getting to the node, if the stage has a
/// ring.
const FIRST_LEG: f64 = 0.62;
/// The stage size that decides how many of the shoppers' requests are drawn as dots, in tenths of a CSS pixel. A stage
/// draws all of them if its shorter side is more than half this size. A smaller stage draws only a sample.
const FULL_STAGE: i32 = 8_000;
/// A dot's radius, in unscaled CSS pixels.
const RADIUS: f64 = 3.0;

pub(in crate::projection) fn trips(
    shop: &Shop,
    layout: &Layout,
    geometry: Option<&Geometry>,
    now: SimTime,
) -> Rc<[Shape]> {
    // Without a card, the shoppers come from above.
    let above = Area::around(Point { y: 0, ..layout.center.point() }, 400, 400);
    let door = layout.clients.last().unwrap_or(&above);
    let radius = layout.units(RADIUS);
    let (dot, ring, cross) = (circle(radius), circle(radius * 3 / 2), cross(radius * 3 / 2));
    let mut paths: [String; 3] = Default::default();
    // A small stage shows a sample, or the dots would hide the ring.
    let one_in =
        narrow::<u64>((FULL_STAGE / layout.size.width.min(layout.size.height)).clamp(1, 3));
    for trip in shop.trips().filter(|trip| (trip.ended.as_us() / 7).is_multiple_of(one_in)) {
        let gone = now.since(trip.ended).as_us() as f64 / Trip::KEPT.as_us() as f64;
        let Some(card) = layout.nodes.get(usize::from(trip.node.0)).filter(|_| gone < 1.0) else {
            continue;
        };
        let (place, fate) = match geometry {
            // Without a second leg, a dot has to show its fate on the way.
            None => (spot(*door, trip).towards(spot(*card, trip), gone), trip.fate),
            Some(geometry) if gone < FIRST_LEG => {
                let way = geometry.way(
                    Endpoint::Client(FIRST_SHOPPER),
                    Endpoint::Node(trip.node),
                    FlightRole::Request,
                );
                let lane = Area::around(way.at(gone / FIRST_LEG).point(), 8 * radius, 8 * radius);
                (spot(lane, trip), Fate::Saved)
            }
            Some(geometry) => {
                let part = (gone - FIRST_LEG) / (1.0 - FIRST_LEG);
                (geometry.toward_position(trip.node, turn(trip.key.position), part), trip.fate)
            }
        };
        let (path, shape) = match fate {
            Fate::Saved => (&mut paths[0], &dot),
            Fate::Stale => (&mut paths[1], &ring),
            Fate::NotSaved | Fate::Lost => (&mut paths[2], &cross),
        };
        path.push('M');
        push_point(path, place.point());
        path.push_str(shape);
    }
    let looks = [(Hue::Accent, Role::Solid), (Hue::Warning, Role::Line), (Hue::Bad, Role::Line)];
    let shape =
        |((hue, role), path): ((Hue, Role), String)| Shape { hue, marks: vec![role.path(path)] };
    looks.into_iter().zip(paths).map(shape).collect()
}

/// Returns the point, hidden behind the card, where a request's dot ends its trip. Each trip has its own point, so that the
/// dots form a stream, not a line.
fn spot(card: Area, trip: &Trip) -> PointF {
    let spread = (card.height.min(card.width) / 2).max(1);
    let offset = |bits: u64| narrow::<i32>(bits % narrow::<u64>(spread)) - spread / 2;
    let (middle, us) = (card.middle(), trip.ended.as_us());
    Point { x: middle.x + offset(us / 1_000), y: middle.y + offset(us) }.into()
}

/// Returns the SVG path of a circle centered on the path's current point.
fn circle(radius: i32) -> String {
    let (r, across) = (px(radius), px(2 * radius));
    format!("m-{r} 0a{r} {r} 0 1 0 {across} 0a{r} {r} 0 1 0 -{across} 0")
}

fn cross(radius: i32) -> String {
    let arm = tenths(f64::from(radius) / 10.0 * 0.8);
    let (r, across) = (px(arm), px(2 * arm));
    format!("m-{r} -{r}l{across} {across}m0 -{across}l-{across} {across}")
}

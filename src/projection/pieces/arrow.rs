//! The faint arrow that a message leaves. A lost message's ends in a cross.

use super::disc::circle;
use crate::depiction::{
    Area, End, FlightRole, Mark, Piece, Point, Role, Subject, curved_line, polyline,
};
use crate::dynamo::ids::Endpoint;
use crate::projection::curve::Curve;
use crate::projection::facts::Hop;
use crate::projection::layout::{Layout, PointF};
use crate::projection::ways::Ways;
use crate::sim::flight::{Flight, Loss};
use std::rc::Rc;

const HEAD: f64 = 6.5;
/// The radius of the circle around the cross that marks a lost message.
pub(crate) const CROSS: f64 = 8.0;

pub(in crate::projection) fn cross(layout: &Layout, at: Point) -> [Mark; 2] {
    let arm = layout.units(0.4 * CROSS);
    let stroke = |rise: i32| {
        polyline(&[-1, 1].map(|way| Point { x: at.x + way * arm, y: at.y + way * rise }))
    };
    let area = Area::around(at, 0, 0).grown(layout.units(CROSS));
    [circle(Role::LossMark, area), Role::LossMark.path(stroke(arm) + &stroke(-arm))]
}

/// Draws a message's arrow. The piece's area covers only the arrow's tip.
fn draw(layout: &Layout, hop: &Hop, curve: &Curve) -> Piece {
    let role = match hop.role {
        FlightRole::Request | FlightRole::Gossip => Role::ArrowRequest,
        FlightRole::Reply if hop.is_error => Role::ArrowError,
        FlightRole::Reply => Role::ArrowReply,
        FlightRole::Hint => Role::ArrowHint,
        FlightRole::Repair => Role::ArrowRepair,
    };
    let tip = curve.at(1.0).point();
    let area = Area::around(tip, 0, 0).grown(layout.units(CROSS));
    let marks = if hop.is_abandoned {
        cross(layout, tip).into()
    } else if hop.loss.is_some() {
        [role.path(curved_line(&curve.0))].into_iter().chain(cross(layout, tip)).collect()
    } else {
        vec![role.path(curve.arrow(HEAD * layout.scale))]
    };
    let [from, to] = [hop.from, hop.to].map(|end| match end {
        Endpoint::Node(node) => End::Node(node.0),
        Endpoint::Client(client) => End::Client(client.0),
    });
    Piece::new(
        Subject::Arrow {
            message: hop.message,
            from,
            to,
            is_lost: hop.loss.is_some(),
            points: if hop.is_abandoned { Rc::from([tip; 2]) } else { Rc::clone(&curve.0) },
        },
        area,
        marks,
    )
}

/// Returns the curve for a delivered message. A message that passes a lost message's cross would look lost too. So it
/// switches between the request lane and the reply lane if that keeps it further from the crosses.
fn clear_way(ways: &dyn Ways, hop: &Hop, crosses: &[Piece]) -> Curve {
    let clearance = |way: &Curve| {
        let mut least = CROSS * ways.layout().scale;
        for cross in crosses {
            for point in way.0.iter() {
                least = least.min(PointF::from(*point).distance(cross.area.middle().into()));
            }
        }
        least
    };
    let own = ways.way(hop.from, hop.to, hop.role);
    if crosses.is_empty() {
        return own;
    }
    let lane = if hop.role == FlightRole::Reply { FlightRole::Request } else { FlightRole::Reply };
    let other = ways.way(hop.from, hop.to, lane);
    if clearance(&other) > clearance(&own) { other } else { own }
}

/// Draws an arrow for each hop. Messages that are lost at the same place share a cross, and other arrows avoid the crosses.
pub(in crate::projection) fn draw_all(ways: &dyn Ways, hops: &[Hop]) -> Vec<Piece> {
    let mut arrows = Vec::new();
    let mut crossed: Vec<Piece> = Vec::new();
    let those = |is_lost: bool| hops.iter().filter(move |hop| hop.loss.is_some() == is_lost);
    for hop in those(true).chain(those(false)) {
        let Hop { from, to, role, loss, gone, .. } = *hop;
        let way = match loss {
            None => clear_way(ways, hop, &crossed),
            Some(Loss::Partition) => ways.lost_way(from, to, role, Loss::Partition),
            Some(loss) => ways
                .lost_way(from, to, role, loss)
                .until(f64::from(gone) / f64::from(Flight::WHOLE_WAY)),
        };
        let mut piece = draw(ways.layout(), hop, &way);
        if loss.is_some()
            && !crossed.iter().any(|it| it.area.grown(-it.area.width / 4).meets(piece.area))
        {
            crossed.push(piece);
        } else if !hop.is_abandoned {
            piece.marks.truncate(1);
            arrows.push(piece);
        }
    }
    arrows.extend(crossed);
    arrows
}

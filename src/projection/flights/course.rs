//! The way that a message takes: a lane of the ring, or a line between two cards.

use super::Preparing;
use crate::dynamo::message::Envelope;
use crate::projection::curve::Curve;
use crate::projection::layout::PointF;
use crate::projection::messages::role;
use crate::projection::route::{Route, area};
use crate::scene::{Area, FlightPath, FlightRole};
use crate::sim::flight::Loss;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(super) enum Course {
    Straight { route: Route, cards: [Area; 2] },
    Curved(Curve),
}

impl Preparing<'_> {
    /// A message that a partition blocks gets no further than the cut, or halfway if there's no line to cross.
    pub(super) fn course(&self, envelope: &Envelope, loss: Option<Loss>) -> Course {
        let Envelope { from, to, .. } = *envelope;
        let cards = [from, to].map(|end| area(self.layout, end));
        match (self.ring, loss) {
            (Some(ring), None) => Course::Curved(ring.way(from, to, role(&envelope.message))),
            (Some(ring), Some(loss)) => {
                Course::Curved(ring.lost_way(from, to, role(&envelope.message), loss))
            }
            (None, Some(Loss::Partition)) => {
                let mut route = Route::direct(cards[0], cards[1]);
                let crossings = self.cut.iter().filter_map(|line| route.crossing(*line));
                route.to = route.at(crossings.reduce(f64::min).unwrap_or(0.5));
                Course::Straight { route, cards: [cards[0], Area::around(route.to.point(), 0, 0)] }
            }
            (None, _) => Course::Straight { route: Route::between(self.layout, from, to), cards },
        }
    }
}

pub(super) fn is_clear(label: Area, stage: Area, obstacles: &[Area]) -> bool {
    stage.contains(label) && !obstacles.iter().any(|other| other.meets(label))
}

impl Course {
    pub fn at(&self, part: f64) -> PointF {
        match self {
            Self::Straight { route, .. } => route.at(part),
            Self::Curved(curve) => curve.at(part),
        }
    }

    /// Returns the longest interval where a label of this size stays on the stage and avoids all obstacles.
    pub fn clear_part(
        &self,
        (width, height): (i32, i32),
        stage: Area,
        obstacles: &[Area],
    ) -> Option<(f64, f64)> {
        match self {
            Self::Straight { route, .. } => route.clear_part((width, height), stage, obstacles),
            Self::Curved(curve) => curve.longest_run(&|point| {
                is_clear(Area::around(point, width, height), stage, obstacles)
            }),
        }
    }

    pub fn path(&self, id: u64, role: FlightRole) -> FlightPath {
        let [from, to] = [0.0, 1.0].map(|part| self.at(part).point());
        let (ends, curve) = match self {
            Self::Straight { cards, .. } => {
                ([cards[0].nearest(from), cards[1].nearest(to)], Rc::default())
            }
            Self::Curved(curve) => ([from, to], Rc::clone(&curve.0)),
        };
        FlightPath { id, from, to, ends, role, curve }
    }
}

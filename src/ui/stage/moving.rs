//! The parts of the stage that move between two steps. Layers get them through a Yew context, so an animation frame
//! re-renders nothing else.

use crate::depiction::{FlightGlyph, FlightPath, Point, Shape, Stage};
use std::mem::take;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Default, PartialEq)]
pub(super) struct Moving {
    /// The position of each message in flight.
    pub places: Rc<[Point]>,
    pub flights: Rc<[FlightGlyph]>,
    pub flight_paths: Rc<[FlightPath]>,
    pub is_crowded: bool,
}

/// The shapes of a view that move between events, other than the messages.
#[derive(Default, PartialEq)]
pub(super) struct MovingShapes {
    pub trips: Rc<[Shape]>,
    pub countdown: Rc<[Shape]>,
}

/// Splits the stage into still and moving parts. Calls `draw` with the still parts, and passes the moving ones, such as
/// messages, down as Yew contexts.
pub(super) fn provide(stage: &Stage, draw: &dyn Fn(Stage) -> Html) -> Html {
    let mut still = stage.clone();
    let moving = Moving {
        places: take(&mut still.places),
        flights: take(&mut still.flights),
        flight_paths: Rc::clone(&still.flight_paths),
        is_crowded: still.is_crowded,
    };
    let shapes =
        MovingShapes { trips: take(&mut still.trips), countdown: take(&mut still.countdown) };
    html! {
        <ContextProvider<Rc<Moving>> context={Rc::new(moving)}>
            <ContextProvider<Rc<MovingShapes>> context={Rc::new(shapes)}>{ draw(still) }</ContextProvider<Rc<MovingShapes>>>
        </ContextProvider<Rc<Moving>>>
    }
}

#[hook]
pub(super) fn use_moving() -> Rc<Moving> {
    use_context().unwrap_or_default()
}

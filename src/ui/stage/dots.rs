//! Draws messages as dots on a crowded stage. All dots of one role share a path, because moving a thousand
//! elements per frame is too slow.

use super::moving::{Moving, use_moving};
use crate::app::ViewMsg;
use crate::depiction::{FlightGlyph, FlightRole, FlightShape, Point};
use crate::ui::attributes::{ROLES, dot, role_class};
use crate::ui::browser;
use crate::ui::link::use_link;
use web_sys::Element;
use yew::prelude::*;

/// Draws the moving dots that stand for messages. A click selects the nearest message.
#[component]
pub(crate) fn DotLayer() -> Html {
    let moving = &use_moving();
    let link = use_link();
    let all = (moving.flights.clone(), moving.places.clone());
    let onclick = use_callback((link, all), |event: MouseEvent, (link, (flights, places))| {
        let pressed = place_of(&event).and_then(|place| nearest(flights, places, place));
        if let Some(id) = pressed {
            link.send(ViewMsg::SelectMessage(Some(id)));
        }
    });
    let dots = |role: &FlightRole| {
        let class = classes!("dots", role_class(*role));
        html! { <path {class} d={path(moving, *role)} /> }
    };
    html! { <g {onclick}>{ for ROLES.iter().map(dots) }</g> }
}

fn path(moving: &Moving, role: FlightRole) -> String {
    let mut path = String::new();
    for (_, place) in
        dots(&moving.flights, &moving.places).filter(|(flight, _)| flight.role == role)
    {
        dot(&mut path, *place);
    }
    path
}

fn dots<'a>(
    flights: &'a [FlightGlyph],
    places: &'a [Point],
) -> impl Iterator<Item = (&'a FlightGlyph, &'a Point)> {
    flights.iter().zip(places).filter(|(flight, _)| flight.shape == FlightShape::Dot)
}

/// Returns the pointer's position on the stage.
fn place_of(event: &MouseEvent) -> Option<Point> {
    let pressed: Element = event.target_dyn_into()?;
    let stage = pressed.closest(".stage").ok()??;
    Some(browser::place_in(event, &stage))
}

fn nearest(flights: &[FlightGlyph], places: &[Point], place: Point) -> Option<u64> {
    let away = |at: &Point| (at.x - place.x).abs().max((at.y - place.y).abs());
    dots(flights, places).min_by_key(|(_, at)| away(at)).map(|(flight, _)| flight.id)
}

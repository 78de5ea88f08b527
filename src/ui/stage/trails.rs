//! Draws a trail behind each message to show its direction. Trails change every frame, so all trails of one
//! kind share a path.

use super::moving::{Moving, use_moving};
use crate::depiction::{FlightPath, FlightRole, FlightStatus};
use crate::ui::attributes::{ROLES, role_class};
use yew::prelude::*;

#[component]
pub(crate) fn TrailLayer() -> Html {
    let moving = &use_moving();
    let kinds = ROLES.into_iter().flat_map(|role| [(role, false), (role, true)]);
    let trails = kinds.enumerate().filter_map(|(key, (role, is_lost))| {
        let path = Some(ways(moving, role, is_lost)).filter(|path| !path.is_empty())?;
        let class = format!("trail {}{}", role_class(role), if is_lost { " is-lost" } else { "" });
        Some(html! { <path {key} {class} d={path} /> })
    });
    html! { <g class="trails">{ for trails }</g> }
}

/// Builds one SVG path for the trails behind the messages of this `role`. It covers the lost messages if `is_lost`, and
/// otherwise the rest.
fn ways(moving: &Moving, role: FlightRole, is_lost: bool) -> String {
    let mut path = String::new();
    for (number, (flight, place)) in moving.flights.iter().zip(&*moving.places).enumerate() {
        if flight.role == role
            && !flight.is_vain_retry()
            && (flight.status == FlightStatus::Lost) == is_lost
            && let Some(flight_path) = wire_of(&moving.flight_paths, flight.id, number)
            // Hundreds of curved trails would hide the picture.
            && !moving.is_crowded
        {
            path += &flight_path.trail(*place);
        }
    }
    path
}

/// Finds the path of message `id`, trying index `near` first. Messages and paths are both in send order, so that index
/// almost always matches.
fn wire_of(flight_paths: &[FlightPath], id: u64, near: usize) -> Option<&FlightPath> {
    let guess = flight_paths.get(near).filter(|flight_path| flight_path.id == id);
    guess.or_else(|| flight_paths.iter().find(|flight_path| flight_path.id == id))
}

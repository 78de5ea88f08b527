//! Draws messages and their paths. Both re-render only when a message appears or disappears.

use super::flight_positions::FlightPositions;
use super::moving::use_moving;
use crate::app::ViewMsg;
use crate::depiction::{
    FlightGlyph, FlightLabel, FlightPath, FlightShape, FlightStatus, Point, RequestOutcome, px,
};
use crate::ui::attributes::{fate_class, role_class, translate, version_class};
use crate::ui::browser;
use crate::ui::link::use_link;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct WireLayerProps {
    pub flight_paths: Rc<[FlightPath]>,
}

/// Draws the static lines that messages move along.
#[component]
pub(crate) fn WireLayer(props: &WireLayerProps) -> Html {
    html! { <g class="wires">{ for props.flight_paths.iter().map(flight_path) }</g> }
}

fn flight_path(flight_path: &FlightPath) -> Html {
    html! { <path key={flight_path.id} class={format!("wire {}", role_class(flight_path.role))} d={flight_path.wire()} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct FlightLayerProps {
    /// The font size, in tenths of a CSS pixel.
    pub letters: i32,
}

/// Renders the messages when their list changes. Between renders, `FlightPositions` moves the existing elements directly.
#[component]
pub(crate) fn FlightLayer(props: &FlightLayerProps) -> Html {
    let layer = use_node_ref();
    let positions = use_mut_ref(FlightPositions::default);
    let shown = layer.clone();
    let moving = use_moving();
    let flights = moving.flights.clone();
    let places = moving.places.clone();
    let drawn_at = use_memo(flights.clone(), |_| places.clone());
    use_effect_with((flights.clone(), places), move |(flights, places)| {
        if let Some(layer) = shown.cast::<Element>() {
            positions.borrow_mut().write(&layer, flights, places);
        }
    });
    html! { <Flights {layer} letters={props.letters} {flights} places={(*drawn_at).clone()} /> }
}

#[derive(Properties, PartialEq)]
struct FlightsProps {
    layer: NodeRef,
    letters: i32,
    flights: Rc<[FlightGlyph]>,
    /// The messages' positions in the picture when `flights` last changed.
    places: Rc<[Point]>,
}

/// Draws the messages. One click listener on their parent element serves them all.
#[component]
fn Flights(props: &FlightsProps) -> Html {
    let link = use_link();
    let onclick = use_callback(link, |event: MouseEvent, link| {
        let id = browser::nearest_attribute(&event, "data-message");
        if let Some(id) = id.and_then(|id| id.parse().ok()) {
            link.send(ViewMsg::SelectMessage(Some(id)));
        }
    });
    let flights = props.flights.iter().zip(&*props.places).filter(is_apart).map(flight);
    html! { <g ref={&props.layer} class="flights" font-size={px(props.letters)} {onclick}>{ for flights }</g> }
}

/// Returns true if the message is drawn as its own element. Messages drawn as dots share one SVG path instead.
pub(super) fn is_apart((flight, _): &(&FlightGlyph, &Point)) -> bool {
    flight.shape != FlightShape::Dot
}

/// Draws a message as a pill, as a disc if space is tight, or as a cross if it was lost.
fn flight((flight, place): (&FlightGlyph, &Point)) -> Html {
    let cross = if flight.status == FlightStatus::Lost { "M-4 -4L4 4M4 -4L-4 4" } else { "" };
    let mut class = format!("flight {} {}", role_class(flight.role), fate_class(flight.status));
    if matches!(flight.label, FlightLabel::ClientReply(_, it) if it != RequestOutcome::Ok) {
        class.push_str(" is-failure");
    }
    if let Some(color) = flight.color {
        class.push_str(" has-cart ");
        class.push_str(version_class(color));
    }
    if flight.is_vain_retry() {
        class.push_str(" is-retry");
    }
    if flight.selected {
        class.push_str(" is-selected");
    }
    if flight.shape == FlightShape::Disc {
        class.push_str(" is-folded");
    }
    html! {
        <g key={flight.id} {class} data-message={flight.id.to_string()} transform={translate(*place)}>
            <rect class="pill" x={px(-flight.width / 2)} y="-0.95em" width={px(flight.width)} height="1.9em" rx="0.45em" />
            <text class="pill-text" dy="0.35em">{ flight.text.clone() }</text>
            <path class="lost-cross" d={cross} />
        </g>
    }
}

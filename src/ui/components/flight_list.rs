//! Lists and counts the messages in flight, making them accessible by keyboard and screen reader.

use super::data::variant;
use super::hold_all::HoldAllSwitch;
use crate::app::ViewMsg;
use crate::depiction::{FlightGlyph, FlightStatus};
use crate::text::page::{self, labels};
use crate::ui::attributes::{aria_bool, role_class};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of rows. The remaining messages appear only on the stage.
const LISTED_MAX: usize = 12;

#[derive(Properties, PartialEq)]
pub(crate) struct FlightListProps {
    pub flights: Rc<[FlightGlyph]>,
    /// The number of messages that will arrive or are held.
    pub in_flight: usize,
    /// Whether the network holds every message for the user to deliver (**You are the network**). `None` if a script
    /// delivers the messages.
    pub holds_all: Option<bool>,
}

#[component]
pub(crate) fn FlightList(props: &FlightListProps) -> Html {
    let link = use_link();
    // Lost messages are still drawn on the stage, but are no longer in flight.
    let listed = || props.flights.iter().filter(|flight| flight.status != FlightStatus::Lost);
    let rows = listed().take(LISTED_MAX).map(|flight| row(flight, &link));
    html! {
        <section class="card flights-card" aria-labelledby="flights-title" data-testid="flights"
            data-in-flight={props.in_flight.to_string()}>
            <div class="card-head">
                <h2 id="flights-title" class="card-title">{ labels::IN_FLIGHT }</h2>
                <span class="spring"></span>
                <span class="tag tag-idle">{ props.in_flight }</span>
            </div>
            <p class="empty" hidden={listed().next().is_some()}>{ labels::IN_FLIGHT_EMPTY }</p>
            <ul class="flight-rows">{ for rows }</ul>
            <div>{ for props.holds_all.map(|holds_all| html! { <HoldAllSwitch {holds_all} name="hold-all" /> }) }</div>
        </section>
    }
}

fn row(flight: &FlightGlyph, link: &AppLink) -> Html {
    let onclick = link.sends(ViewMsg::SelectMessage(Some(flight.id)));
    let class = classes!("flight-label", role_class(flight.role));
    html! {
        <li key={flight.id}>
            <button class="flight-row" aria-pressed={aria_bool(flight.selected)} {onclick}
                aria-description={flight.cargo.clone()} data-kind={variant(&flight.label)} data-status={variant(flight.status)}>
                <span {class}>{ page::flight(&flight.label) }</span>
                <span class="mono" translate="no">{ page::way(&flight.from, &flight.to) }</span>
                <span class="flight-fate">{ page::status(flight.status) }</span>
            </button>
        </li>
    }
}

//! Controls for hold-all: the switch, the bar above the stage and the list of held messages.

use super::data::variant;
use super::icons::{Icon, icon};
use crate::app::{ClusterMsg, MessageMsg, Msg, ViewMsg};
use crate::depiction::{FlightGlyph, FlightStatus};
use crate::text::page;
use crate::ui::attributes::{aria_bool, role_class};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The ID of the button that delivers the next message. It receives focus when the focused row disappears.
pub(crate) const DELIVER_NEXT: &str = "deliver-next";
const LISTED_MAX: usize = 24;

#[derive(Properties, PartialEq)]
pub(crate) struct HoldAllSwitchProps {
    pub holds_all: bool,
    /// The test ID.
    pub name: &'static str,
}

/// Renders the switch for hold-all mode, in which messages wait until the user delivers them.
#[component]
pub(crate) fn HoldAllSwitch(props: &HoldAllSwitchProps) -> Html {
    let link = use_link();
    let holds_all = props.holds_all;
    html! {
        <button class="switch" role="switch" aria-checked={aria_bool(holds_all)} data-testid={props.name}
            onclick={link.sends(ClusterMsg::hold_all(!holds_all))}>
            <span class="switch-words">
                <b>{ page::YOUR_NETWORK }</b>
                <span class="muted">{ page::YOUR_NETWORK_MEANING }</span>
            </span>
            <span class="switch-track" aria-hidden="true"></span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct HeldProps {
    pub flights: Rc<[FlightGlyph]>,
    pub holds_all: bool,
}

fn waiting(flights: &[FlightGlyph]) -> impl Iterator<Item = &FlightGlyph> {
    flights.iter().filter(|flight| flight.status == FlightStatus::Held)
}

fn in_words(flight: &FlightGlyph) -> String {
    page::message_on_way(&page::carts::with_cargo(flight), &page::way(&flight.from, &flight.to))
}

/// Renders two buttons for the mode that holds all messages. One delivers the next message, and the other ends the mode.
#[component]
pub(crate) fn HoldAllBar(props: &HeldProps) -> Html {
    let link = use_link();
    let next = waiting(&props.flights).next().map(in_words);
    let count = waiting(&props.flights).count();
    let title = page::deliver_next(next.as_deref(), count);
    html! {
        <div class="hand-bar" role="group" aria-label={page::YOUR_NETWORK} hidden={!props.holds_all}>
            <button id={DELIVER_NEXT} class="button is-primary" aria-label={title.clone()} {title}
                data-testid="deliver-next" onclick={link.sends(ClusterMsg::DeliverNext)}>
                { icon(Icon::Check) }<span class="hand-word">{ page::DELIVER_NEXT }</span>
                { " " }<span class="hand-count">{ count }</span>
            </button>
            <button class="button" aria-label={page::GIVE_BACK} title={page::GIVE_BACK_TIP}
                data-testid="give-back" onclick={link.sends(ClusterMsg::hold_all(false))}>
                { page::GIVE_BACK_SHORT }
            </button>
        </div>
    }
}

/// Lists the held messages with buttons to deliver or drop each one.
#[component]
pub(crate) fn WaitingList(props: &HeldProps) -> Html {
    let link = use_link();
    let count = waiting(&props.flights).count();
    let rows = waiting(&props.flights).take(LISTED_MAX).map(|flight| row(flight, &link));
    let more = count.saturating_sub(LISTED_MAX);
    html! {
        <section class="card waiting-card" aria-labelledby="waiting-title" data-testid="waiting"
            hidden={count == 0 && !props.holds_all}>
            <div class="card-head">
                <h2 id="waiting-title" class="card-title">{ page::WAITING }</h2>
                <span class="spring"></span>
                <span class="tag tag-active">{ count }</span>
            </div>
            <p class="empty" hidden={count > 0}>{ page::WAITING_EMPTY }</p>
            <ul class="flight-rows">{ for rows }</ul>
            <p class="muted" hidden={more == 0}>{ page::more_messages(more) }</p>
        </section>
    }
}

fn row(flight: &FlightGlyph, link: &AppLink) -> Html {
    let (id, words) = (flight.id, in_words(flight));
    let class = classes!("flight-label", role_class(flight.role));
    let act = |name: &str, title: String, picture, msg| {
        html! {
            <button class="icon-button" aria-label={title.clone()} {title}
                data-testid={format!("{name}-{id}")} onclick={link.sends(Msg::Message(id, msg))}>
                { icon(picture) }
            </button>
        }
    };
    html! {
        <li key={id} class="waiting-row" data-kind={variant(&flight.label)}>
            <button class="flight-row" aria-pressed={aria_bool(flight.selected)}
                onclick={link.sends(ViewMsg::SelectMessage(Some(id)))}>
                <span {class}>{ page::flight(&flight.label) }</span>
                <span class="mono" translate="no">{ page::way(&flight.from, &flight.to) }</span>
            </button>
            { act("deliver", page::deliver_one(&words), Icon::Check, MessageMsg::Deliver) }
            { act("drop", page::drop_one(&words), Icon::Cross, MessageMsg::Drop) }
        </li>
    }
}

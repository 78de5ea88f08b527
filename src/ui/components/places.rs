//! The choice of racks and data centers, and their buttons where the stage has no room for them.

use super::data::variant;
use crate::app::{ClusterMsg, FileMsg};
use crate::depiction::{PlaceButton, Places};
use crate::text::page::places::card as words;
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

pub(super) fn choose_places(chosen: Option<Places>, link: &AppLink) -> Html {
    let button = |(places, text): (Places, &'static str)| {
        let class =
            classes!("button", "is-small", (chosen == Some(places)).then_some("is-primary"));
        html! {
            <button {class} aria-pressed={aria_bool(chosen == Some(places))}
                data-testid={format!("places-{}", variant(places))}
                onclick={link.sends(FileMsg::ChoosePlaces(places))}>{ text }</button>
        }
    };
    html! {
        <>
            <p class="system-new system-places-note">{ words::NOTE }</p>
            <div class="row system-places" role="group" aria-label={words::TITLE}>
                { for words::CHOICES.map(button) }
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PlacesCardProps {
    pub buttons: Vec<PlaceButton>,
}

#[component]
pub(crate) fn PlacesCard(props: &PlacesCardProps) -> Html {
    let link = use_link();
    let button = |button: &PlaceButton| {
        html! {
            <button class="button is-small" aria-label={button.label.clone()}
                onclick={link.sends(ClusterMsg::AtPlace(button.action))}>{ button.text.clone() }</button>
        }
    };
    let rows = props.buttons.chunk_by(|one, next| one.center == next.center);
    html! {
        <section class="card places-card" aria-label={words::TITLE} data-testid="places-card">
            { for rows.map(|row| html! { <div class="row">{ for row.iter().map(button) }</div> }) }
        </section>
    }
}

//! Buttons that let time pass.

use super::more_menu::MORE_MENU;
use crate::app::{Msg, TimeMsg, WaitMsg};
use crate::text::page::{self, labels};
use crate::time::SimDuration;
use crate::ui::link::use_link;
use crate::ui::menu;
use yew::prelude::*;

const MENU: &str = "wait-menu";

#[component]
pub(crate) fn WaitMenu() -> Html {
    html! {
        <>
            <button class="button opener wait-opener" ~style={menu::anchor(MENU)} popovertarget={MENU} title={labels::WAIT_ABOUT}
                data-testid="wait">{ labels::WAIT }</button>
            <div id={MENU} popover="auto" ~style={menu::anchored(MENU)} class="menu menu-wait" data-testid={MENU} onkeydown={|event| menu::on_key(&event)}>
                <WaitButtons menu_id={MENU} item_class="menu-item" />
            </div>
        </>
    }
}

/// Renders the buttons that let simulated time pass, as a row in the header's menu. A phone has no room for them beside
/// Play.
pub(super) fn wait_row() -> Html {
    html! {
        <fieldset class="menu-group wait-row">
            <legend>{ labels::WAIT }</legend>
            <div><WaitButtons menu_id={MORE_MENU} item_class="button is-small" /></div>
        </fieldset>
    }
}

#[derive(Properties, PartialEq)]
struct WaitButtonsProps {
    /// The ID of the menu to close when a button is pressed.
    menu_id: &'static str,
    item_class: &'static str,
}

#[component]
fn WaitButtons(props: &WaitButtonsProps) -> Html {
    let link = use_link();
    let button = |(length, name): &(SimDuration, &'static str)| {
        html! {
            <button key={*name} class={props.item_class} popovertarget={props.menu_id} popovertargetaction="hide"
                data-testid={format!("{}-{}s", props.menu_id, length.as_us() / 1_000_000)}
                onclick={link.sends(Msg::Wait(WaitMsg(*length)))}>{ *name }</button>
        }
    };
    html! { <>{ for page::WAITS.iter().map(button) }</> }
}

/// Renders a lesson's card for fast-forwarding. Letting time pass doesn't count toward a puzzle's move limit.
#[component]
pub(crate) fn WaitCard() -> Html {
    let link = use_link();
    let wait = |(length, name): &(SimDuration, &'static str)| {
        html! {
            <button key={*name} class="button is-small" onclick={link.sends(TimeMsg::LetPass(*length))}
                data-testid={format!("wait-{}s", length.as_us() / 1_000_000)}>
                { *name }
            </button>
        }
    };
    html! {
        <section class="card wait-card" aria-labelledby="wait-title" data-testid="wait-card">
            <div class="card-head">
                <h2 id="wait-title" class="card-title">{ labels::WAIT_TITLE }</h2>
            </div>
            <p class="wait-about">{ labels::WAIT_ABOUT }</p>
            <div class="row" role="group" aria-label={labels::WAIT_TITLE}>{ for page::WAITS.iter().map(wait) }</div>
        </section>
    }
}

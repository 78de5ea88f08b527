//! The menu that replays the run on another system.

use crate::app::ReplayMsg;
use crate::text::page::{self, other_system as words};
use crate::ui::link::use_link;
use crate::ui::menu;
use yew::prelude::*;

/// The menu button's ID in the system card, and in the shop's card.
pub(crate) const REPLAY_BUTTONS: [&str; 2] = ["replay-on", "replay-shop-on"];

#[derive(Properties, PartialEq)]
pub(crate) struct ReplayOnProps {
    /// The presets that the run can be replayed on, from `Model::other_systems`.
    pub presets: Vec<&'static str>,
    #[prop_or_default]
    pub in_shop: bool,
}

/// Renders the button and its menu. With nothing to replay, the button is disabled rather than hidden, so that no
/// control moves at the first command.
#[component]
pub(crate) fn ReplayOn(props: &ReplayOnProps) -> Html {
    let (link, id) = (use_link(), REPLAY_BUTTONS[usize::from(props.in_shop)]);
    let list = AttrValue::from(format!("{id}-menu"));
    let item = |preset: &&'static str| {
        html! {
            <button key={*preset} class="menu-item" popovertarget={&list} popovertargetaction="hide"
                data-testid={format!("{id}-{preset}")} onclick={link.sends(ReplayMsg::On(preset))}>
                { page::preset(preset).0 }
            </button>
        }
    };
    html! {
        <>
            <button {id} class="button is-small opener replay-on" disabled={props.presets.is_empty()}
                ~style={menu::anchor(&list)} popovertarget={&list} data-testid={id}>{ words::REPLAY_ON }</button>
            <div id={&list} popover="auto" ~style={menu::anchored(&list)} class="menu menu-replay" role="group" aria-label={words::MENU_TITLE}
                onkeydown={|event| menu::on_key(&event)}>
                <p class="menu-title">{ words::MENU_TITLE }</p>
                <div>{ for props.presets.iter().map(item) }</div>
                <p class="menu-note">{ words::MENU_NOTE }</p>
            </div>
        </>
    }
}

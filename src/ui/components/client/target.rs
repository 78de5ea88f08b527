//! A client's key field and coordinator selector.

use super::handle;
use crate::app::{ClientMsg, Msg};
use crate::depiction::NodeName;
use crate::text::page::{labels, workbench};
use crate::ui::browser;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn key_field(client: u16, key: &Rc<str>, link: &AppLink) -> Html {
    let oninput = link.reads(move |event: InputEvent| {
        Some(Msg::Client(client, ClientMsg::TypeKey(browser::value_of(&event))))
    });
    html! {
        <input class="field field-key" aria-label={labels::KEY} autocomplete="off"
            autocapitalize="off" spellcheck="false" data-testid={handle("key", client)}
            value={key.clone()} {oninput} />
    }
}

/// Renders a button that shows the client's coordinator. Pressing it selects the next node.
pub(super) fn next_coordinator(
    client: u16,
    chosen: Option<u16>,
    coordinators: &[NodeName],
    link: &AppLink,
) -> Html {
    let at = coordinators.iter().position(|node| Some(node.id) == chosen);
    let via = workbench::via(at.map(|at| &*coordinators[at].name));
    let next = coordinators.get(at.map_or(0, |at| at + 1)).or(coordinators.first());
    let label = next.map(|next| workbench::switch_coordinator(&via, &next.name));
    let choice = ClientMsg::ChooseCoordinator(next.map(|next| next.id));
    html! {
        <button class="via-next" aria-label={label.clone()} title={label} data-testid={handle("via", client)}
            onclick={link.sends(Msg::Client(client, choice))}>{ via }</button>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct CoordinatorChoiceProps {
    pub client: u16,
    /// The chosen coordinator. `None` lets the client pick a node.
    pub chosen: Option<u16>,
    pub coordinators: Rc<[NodeName]>,
    pub asks_directly: bool,
}

/// Renders the coordinator selector. If the chosen node has left the cluster, nothing appears selected until the user
/// rewinds to before it left.
#[component]
pub(super) fn CoordinatorChoice(props: &CoordinatorChoiceProps) -> Html {
    let link = use_link();
    let client = props.client;
    let on_choose = use_callback((link, client), |value: String, (link, client)| {
        link.send(Msg::Client(*client, ClientMsg::ChooseCoordinator(value.parse().ok())));
    });
    if props.asks_directly {
        return html! { <span class="via" data-testid={handle("directly", client)}>{ workbench::DIRECTLY }</span> };
    }
    let stays = |chosen: &u16| props.coordinators.iter().any(|node| node.id == *chosen);
    let chosen = props.chosen.filter(stays).map(|chosen| chosen.to_string()).unwrap_or_default();
    let any = SelectOption { value: "".into(), text: labels::COORDINATOR_AUTO.into() };
    let nodes = props.coordinators.iter().map(|node| SelectOption {
        value: node.id.to_string().into(),
        text: node.name.clone().into(),
    });
    let options: Vec<SelectOption> = [any].into_iter().chain(nodes).collect();
    html! {
        <label class="via">
            <span class="via-word">{ labels::VIA }</span>
            <Choice label={labels::COORDINATOR} name={handle("coordinator", client)} {chosen} {options}
                {on_choose} />
        </label>
    }
}

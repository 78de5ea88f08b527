//! The cart that a client is about to write.

use super::handle;
use crate::app::{ClientMsg, Msg};
use crate::text::page::{self, controls, labels};
use crate::ui::browser;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the cart as chips, with a field for adding an item.
pub(super) fn cart(client: u16, items: &[Rc<str>], has_field: bool, link: &AppLink) -> Html {
    html! {
        <div class="cart" role="group" aria-label={labels::CART}>
            { for items.iter().map(|item| chip(client, item, link)) }
            { for has_field.then(|| item_field(client, None, link)) }
        </div>
    }
}

/// Renders the field for a new item. It submits on Enter and on blur, so clicking Put includes the typed
/// item.
pub(super) fn item_field(client: u16, proposal: Option<&str>, link: &AppLink) -> Html {
    let add = move |text: String| Msg::Client(client, ClientMsg::AddItem(text));
    let onsubmit = link.reads(move |event: SubmitEvent| {
        event.prevent_default();
        browser::taken_from_form(&event).map(add)
    });
    let onchange = link.reads(move |event: Event| {
        let field: HtmlInputElement = event.target_dyn_into()?;
        let text = browser::value_of(&event);
        field.set_value("");
        Some(add(text))
    });
    html! {
        <form class={classes!("chip", "chip-add", proposal.map(|_| "has-proposal"))} {onsubmit}>
            <input class="chip-field" aria-label={labels::ADD_ITEM}
                placeholder={proposal.map_or_else(|| labels::ADD_ITEM_PLACEHOLDER.to_owned(), controls::proposal)} autocomplete="off" enterkeyhint="done"
                data-testid={handle("add-item", client)} {onchange} />
        </form>
    }
}

pub(super) fn chip(client: u16, item: &Rc<str>, link: &AppLink) -> Html {
    let onclick = link.sends(Msg::Client(client, ClientMsg::RemoveItem(item.to_string())));
    html! {
        <span key={item.clone()} class="chip">
            <span class="chip-text" translate="no">{ item.clone() }</span>
            <button class="chip-remove" aria-label={page::remove_item(item)} {onclick}>
                { icon(Icon::Close) }
            </button>
        </span>
    }
}

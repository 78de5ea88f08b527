//! The controls for a key that holds a number or a text, and the choice between those and carts.

use super::handle;
use crate::app::{ClientMsg, Draft, MergeChoice, MoveWord, Msg, UpdateMsg};
use crate::depiction::{ClientPanel, Sibling};
use crate::text::page::{self, labels};
use crate::text::values::controls as words;
use crate::ui::components::clock::sibling_text;
use crate::ui::link::AppLink;
use crate::ui::{browser, menu};
use yew::prelude::*;

/// Renders the input field for the next put's value. While the field is empty, its placeholder shows the next number.
/// Pressing Enter sends the put.
pub(super) fn field(client: u16, name: &str, draft: &Draft, link: &AppLink) -> Html {
    let oninput = link.reads(move |event: InputEvent| {
        Some(Msg::Client(client, UpdateMsg::TypeItem(browser::value_of(&event)).into()))
    });
    let onsubmit = link.reads(move |event: SubmitEvent| {
        event.prevent_default();
        Some(Msg::Client(client, ClientMsg::Put))
    });
    html! {
        <form class="value-form" {onsubmit}>
            <b class="chip-text" translate="no">{ words::assigns(&draft.key) }</b>
            <input class="chip-field" aria-label={words::FIELD} placeholder={draft.next_text()}
                autocomplete="off" autocapitalize="off" enterkeyhint="send" data-testid={handle(name, client)}
                value={draft.item.clone()} {oninput} />
        </form>
    }
}

/// Renders a button whose menu resolves siblings, by keeping one or putting a new value.
pub(super) fn pick(panel: &ClientPanel, draft: &Draft, link: &AppLink) -> Html {
    let client = panel.id;
    let id = handle("pick-menu", client);
    let keep = |sibling: &Sibling| {
        html! {
            <button class="menu-item" data-testid={handle("keep", client)}
                onclick={link.sends(Msg::Client(client, ClientMsg::Merge(MergeChoice::Keep(sibling.id))))}>
                <b>{ words::keep(&sibling_text(sibling)) }</b>{ " " }{ page::written_by(&sibling.author) }
            </button>
        }
    };
    html! {
        <>
            <button class="button is-primary is-wide" ~style={menu::anchor(&id)} popovertarget={id.clone()} title={words::PICK_TIP}
                disabled={!panel.can_merge} data-testid={handle("pick", client)}>{ words::PICK }</button>
            if panel.can_merge {
                <div id={id.clone()} popover="auto" ~style={menu::anchored(&id)} class="menu menu-pick" role="group" aria-label={words::PICK_TIP}>
                    { for panel.siblings.iter().map(keep) }
                    <div class="row" hidden={!link.offers(MoveWord::Put)}>
                        { field(client, "pick-value", draft, link) }
                        <button class="button" onclick={link.sends(Msg::Client(client, ClientMsg::Put))}>{ labels::PUT }</button>
                    </div>
                </div>
            }
        </>
    }
}

//! A client's controls for a set or a counter. They take the places of its cart and its Put button.

use super::ask::AskButton;
use super::handle;
use crate::app::{ClientMsg, DataType, Draft, MoveWord, Msg, UpdateMsg, usual_item};
use crate::depiction::ClientPanel;
use crate::text::page::{self, labels, merging as words};
use crate::ui::browser;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

fn message(client: u16, msg: UpdateMsg) -> Msg {
    Msg::Client(client, msg.into())
}

/// Renders the choice of the key's type, if the system has more than one.
pub(super) fn type_choice(panel: &ClientPanel, draft: &Draft, link: &AppLink) -> Option<Html> {
    let (client, offered) = (panel.id, panel.form.offered.clone());
    if offered.len() < 2 || !link.offers(MoveWord::Put) || !link.offers(MoveWord::Increment) {
        return None;
    }
    let option = |it: &DataType| SelectOption {
        value: <&str>::from(it).into(),
        text: words::type_name(*it, draft.plain_values()).into(),
    };
    let options: Vec<SelectOption> = offered.iter().map(option).collect();
    let chosen: &'static str = draft.data_type(&panel.form).into();
    let link = link.clone();
    let on_choose = Callback::from(move |value: String| {
        if let Some(wanted) = offered.iter().find(|it| <&str>::from(*it) == value) {
            link.send(message(client, UpdateMsg::ChooseType(*wanted)));
        }
    });
    Some(html! {
        <div class="key-type">
            <Choice label={words::KEY_TYPE} name={handle("key-type", client)} {chosen} {options} {on_choose} />
        </div>
    })
}

/// Renders an item of the client's last reply, with the button that removes it from the set.
pub(super) fn chip(client: u16, item: &Rc<str>, link: &AppLink) -> Html {
    let onclick = link.sends(message(client, UpdateMsg::Remove(Rc::clone(item))));
    html! {
        <span key={item.clone()} class="chip">
            <span class="chip-text" translate="no">{ item.clone() }</span>
            <button class="chip-remove" hidden={!link.offers(MoveWord::Remove)} aria-label={page::remove_item(item)} {onclick}>
                { icon(Icon::Close) }
            </button>
        </span>
    }
}

/// Renders the items or the total that the client last saw.
pub(super) fn last_reply(panel: &ClientPanel, link: &AppLink) -> Html {
    html! {
        <div class="cart" role="group" aria-label={words::LAST_REPLY}>
            { for panel.form.items.iter().map(|item| chip(panel.id, item, link)).chain(last_seen(panel)) }
        </div>
    }
}

/// Renders what the client last saw: a counter's total, "no items", or that it hasn't read yet. Returns `None` if the
/// client saw a set with items.
pub(super) fn last_seen(panel: &ClientPanel) -> Option<Html> {
    let text = match panel.form.total {
        Some(total) => words::last_total(total),
        None if !panel.form.items.is_empty() => return None,
        None if panel.has_read => words::NO_ITEMS.to_owned(),
        None => words::NOT_READ.to_owned(),
    };
    Some(
        html! { <span key="last-seen" class="muted last-seen" data-testid={handle("last-seen", panel.id)}>{ text }</span> },
    )
}

/// Renders the request buttons. For a set, the field for a new item comes first.
pub(super) fn requests(client: u16, draft: &Draft, data_type: DataType, link: &AppLink) -> Html {
    let field = (data_type == DataType::Set).then(|| item_field(client, draft, link));
    html! { <>{ for field }{ buttons(client, data_type) }</> }
}

/// Renders the buttons that send updates, and Get.
pub(super) fn buttons(client: u16, data_type: DataType) -> Html {
    let button = |msg, name, title: &'static str, class, word: MoveWord| {
        html! { <AskButton {client} {msg} {name} {title} tip={labels::ASK_TIP} {class} word={Some(word)} /> }
    };
    let (first, second) = match data_type {
        DataType::Counter => (
            button(
                ClientMsg::Put,
                "increment",
                words::PLUS_ONE,
                "button is-primary",
                MoveWord::Increment,
            ),
            button(
                UpdateMsg::Decrement.into(),
                "decrement",
                words::MINUS_ONE,
                "button",
                MoveWord::Increment,
            ),
        ),
        _ => (
            Html::default(),
            button(ClientMsg::Put, "add", words::ADD, "button is-primary", MoveWord::Add),
        ),
    };
    html! { <>{ first }{ second }{ button(ClientMsg::Get, "get", labels::GET, "button", MoveWord::Get) }</> }
}

/// Renders the field for the item to add. Enter sends the add.
pub(super) fn item_field(client: u16, draft: &Draft, link: &AppLink) -> Html {
    let oninput = link.reads(move |event: InputEvent| {
        Some(message(client, UpdateMsg::TypeItem(browser::value_of(&event))))
    });
    let onsubmit = link.reads(move |event: SubmitEvent| {
        event.prevent_default();
        Some(Msg::Client(client, ClientMsg::Put))
    });
    html! {
        <form class="chip chip-add" hidden={!link.offers(MoveWord::Add)} {onsubmit}>
            <input class="chip-field" aria-label={words::ITEM_TO_ADD} placeholder={usual_item(client)}
                autocomplete="off" enterkeyhint="send" data-testid={handle("item", client)}
                value={draft.item.clone()} {oninput} />
        </form>
    }
}

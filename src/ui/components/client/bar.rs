//! A client in the bar: its name, its next value, its requests and its coordinator.

use super::target::CoordinatorChoice;
use super::{cart, condition, handle, merging, number, put_and_get, siblings};
use crate::app::{DataType, Draft, Panel};
use crate::depiction::{ClientPanel, NodeName, ValueKind};
use crate::text::page::{self, controls as words, workbench};
use crate::ui::attributes::aria_bool;
use crate::ui::components::BarForm;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The padding of an item's chip, in average characters.
const CHIP: usize = 5;
/// The width of the Merge button, in average characters.
const MERGE: usize = 9;

#[derive(Properties, PartialEq)]
pub(crate) struct BarClientProps {
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
    pub coordinators: Rc<[NodeName]>,
    /// The item that Put would add to the cart.
    pub proposal: Option<Rc<str>>,
    pub form: BarForm,
    /// The room for the cart's chips, in average characters.
    pub room: usize,
    /// Whether the nodes still have siblings. This can be false although this client read siblings, because another client
    /// may have merged them since.
    pub has_conflict: bool,
    pub is_open: bool,
    pub on_panel: Callback<Panel>,
    /// Content shown after the client's name.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn BarClient(props: &BarClientProps) -> Html {
    let link = use_link();
    let BarClientProps { panel, draft, form, .. } = props;
    let (client, data_type) = (panel.id, draft.data_type(&panel.form));
    let id = handle("open-client", client);
    let next = if props.is_open { Panel::Home } else { Panel::Client(client) };
    let requests = match data_type {
        DataType::Plain => {
            put_and_get(client, draft, condition::is_on(panel, draft, &link), form.has_value())
        }
        other => merging::buttons(client, other),
    };
    let follow_up = match panel.can_merge {
        true => Some(siblings::resolve(panel, draft, workbench::MERGE, &link)),
        false => condition::try_again(panel, &link),
    };
    let via = form.has_via().then(|| {
        html! { <CoordinatorChoice {client} chosen={draft.coordinator} coordinators={props.coordinators.clone()}
            asks_directly={panel.asks_directly} /> }
    });
    html! {
        <div class={classes!("bar-client", (panel.can_merge && props.has_conflict).then_some("has-conflict"))}
            role="group" aria-label={panel.name.clone()} aria-description={page::activity(panel.activity).to_string()}
            data-values={draft.values.name()} data-activity={super::activity_name(panel.activity)} data-testid={handle("controls", client)}>
            <div class="bar-who">
                <button id={id.clone()} class="button opener bar-name" aria-expanded={aria_bool(props.is_open)}
                    title={workbench::client_panel(&panel.name)} data-testid={id} onclick={props.on_panel.reform(move |_| next)}>
                    <span translate="no">{ panel.name.clone() }</span>
                </button>
                <>{ props.children.clone() }</>
                <>{ for form.has_value().then(|| value(props, data_type, &link)) }</>
                <div class="bar-follow-up">{ for follow_up }</div>
            </div>
            <div class="bar-ask" data-client={panel.name.clone()}><>{ requests }</><>{ for via }</></div>
        </div>
    }
}

/// Renders the value in a client's bar: what its next request writes, or what it last saw of a set or a counter.
fn value(props: &BarClientProps, data_type: DataType, link: &AppLink) -> Html {
    let BarClientProps { panel, draft, .. } = props;
    let client = panel.id;
    let is_plain = data_type == DataType::Plain;
    if is_plain && draft.values == ValueKind::Numbers {
        return html! { <div class="bar-value">{ number::field(client, "value", draft, link) }</div> };
    }
    let items = if is_plain { &draft.items } else { &panel.form.items };
    let chip = if is_plain { cart::chip } else { merging::chip };
    let room = props.room.saturating_sub(if panel.can_merge { MERGE } else { 0 });
    let fits = items.iter().map(|item| item.chars().count() + CHIP).sum::<usize>() <= room;
    // Plain text needs half the room of chips. The client's panel has the chips.
    let list = (!fits).then(|| {
        html! {
            <button class="chip" title={words::WHOLE_CART} data-testid={handle("whole-cart", client)}
                onclick={props.on_panel.reform(move |_| Panel::Client(client))}>
                <span class="chip-text" translate="no">{ items.join(", ") }</span>
            </button>
        }
    });
    let field = match data_type {
        DataType::Plain => Some(cart::item_field(client, props.proposal.as_deref(), link)),
        DataType::Set => Some(merging::item_field(client, draft, link)),
        DataType::Counter => None,
    };
    let chips = items.iter().filter(|_| fits).map(|item| chip(client, item, link));
    html! {
        <div class="bar-value" role="group" aria-label={draft.values.about_value(page::labels::CART)}>
            <>{ for list }</>
            <>{ for chips.chain(merging::last_seen(panel).filter(|_| !is_plain)) }</>
            <>{ for field }</>
        </div>
    }
}

//! A client's cart and buttons, at fixed positions over its card on the stage.

use super::{cart, condition, handle, merging, number, put_and_get, siblings, target};
use crate::app::{ClientMsg, DataType, Draft, Msg};
use crate::scene::{Area, ClientPanel, NodeName, Size, ValueKind};
use crate::text::page::{self, labels, workbench};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::hooks::use_glide;
use crate::ui::link::use_link;
use crate::ui::shown::Shown;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the cart row and the padding per chip, in average characters.
const ROW: usize = 25;
const CHIP: usize = 5;

#[derive(Properties, PartialEq)]
pub(crate) struct ClientControlsProps {
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
    pub coordinators: Rc<[NodeName]>,
    /// Inline CSS for the card's position and font size.
    pub style: String,
    /// The controls glide with their card.
    pub card: Area,
    pub stage: Size,
    /// Whether the nodes still have siblings. Another client may have merged them.
    pub has_conflict: bool,
    /// Closes the selected node's panel.
    pub on_menu: Option<Callback<Option<u16>>>,
    pub on_show: Callback<Shown>,
}

#[component]
pub(crate) fn ClientControls(props: &ClientControlsProps) -> Html {
    let link = use_link();
    let (panel, data_type) = (&props.panel, props.draft.data_type(&props.panel.form));
    let is_plain = data_type == DataType::Plain;
    let values = props.draft.values;
    let is_number = is_plain && values == ValueKind::Numbers;
    let items = if is_plain { &props.draft.items } else { &panel.form.items };
    let chip = if is_plain { cart::chip } else { merging::chip };
    let client = panel.id;
    let left_out = items.len() - fitting(items);
    let show = props.on_show.reform(move |_| Shown::Client(client));
    let more = workbench::client_panel(&panel.name);
    let can_merge = panel.can_merge;
    let glide = use_glide(Area { height: 0, ..props.card }, props.stage);
    html! {
        <div class={classes!("client-controls", glide.class, (can_merge && props.has_conflict).then_some("has-conflict"))} ~style={format!("{};{}", props.style, glide.style)} role="group" aria-label={panel.name.clone()}
            aria-description={page::activity(panel.activity).to_string()} data-testid={handle("controls", client)}>
            <div class="controls-cart" role="group" aria-label={values.about_value(labels::CART)}>
                if is_number {
                    { number::field(client, "value", &props.draft, &link) }
                } else {
                    <button class="chip" hidden={left_out == 0} aria-label={(left_out > 0).then(|| workbench::more_items(left_out))} onclick={&show}>{ page::carts::REST }</button>
                    { for items[left_out..].iter().map(|item| chip(client, item, &link)).chain(merging::last_seen(panel).filter(|_| !is_plain)) }
                }
            </div>
            // Close the node's panel to make room for the request's card.
            <div class="controls-ask" onclick={props.on_menu.as_ref().map(|on_menu| on_menu.reform(|_| None))}>
                if is_plain {
                    { for (!is_number).then(|| cart::item_field(client, &link)) }
                    { put_and_get(client, &props.draft, condition::is_on(panel, &props.draft, &link)) }
                } else {
                    { merging::requests(client, &props.draft, data_type, &link) }
                }
            </div>
            <div class="controls-merge">{ for can_merge.then(|| siblings::resolve(panel, &props.draft, workbench::MERGE, &link)).or_else(|| condition::try_again(panel, &link)) }</div>
            <div class="controls-end">
                <button class="icon-button controls-delete" hidden={!is_plain} aria-label={labels::DELETE} title={values.about_value(labels::DELETE_TIP)}
                    data-testid={handle("delete", client)} onclick={link.sends(Msg::Client(client, ClientMsg::Delete))}>{ icon(Icon::Delete) }</button>
            </div>
            <div class="controls-more">
                { target::stepper(client, props.draft.coordinator, &props.coordinators, &link) }
                <button id={handle("open-client", client)} class="icon-button" aria-label={more.clone()} title={more}
                    data-testid={handle("open-client", client)} onclick={show}>{ icon(Icon::More) }</button>
            </div>
        </div>
    }
}

/// Returns how many of the newest items fit in the row.
fn fitting(items: &[Rc<str>]) -> usize {
    let width = |count: usize| {
        let chips: usize =
            items.iter().rev().take(count).map(|item| item.chars().count() + CHIP).sum();
        chips + if count < items.len() { CHIP } else { 0 }
    };
    (2..=items.len().min(ROW / CHIP))
        .rfind(|count| width(*count) <= ROW)
        .unwrap_or(items.len().min(1))
}

//! A phone's folded sheet: one client's cart or siblings, and its requests.

use super::{cart, condition, handle, merging, number, put_and_get, siblings};
use crate::app::{DataType, Draft};
use crate::scene::{ClientPanel, Sibling, ValueKind, VersionsPanel};
use crate::text::page::{self, labels, workbench};
use crate::ui::attributes::version_class;
use crate::ui::components::clock::{clock, sibling_text, time_stamp, version_clock};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ClientSheetProps {
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
    /// Gives siblings the colors that they have on the stage.
    pub versions: Rc<VersionsPanel>,
}

#[component]
pub(crate) fn ClientSheet(props: &ClientSheetProps) -> Html {
    let link = use_link();
    let ClientSheetProps { panel, draft, versions } = props;
    let client = panel.id;
    let data_type = draft.data_type(&panel.form);
    html! {
        <>
            <h2 id={handle("client", client)} class="visually-hidden" tabindex="-1" translate="no">{ panel.name.clone() }</h2>
            <div class="sheet-holds">
                if data_type != DataType::Plain {
                    { merging::last_reply(panel, &link) }
                } else if panel.can_merge {
                    { read_siblings(panel, draft, versions) }
                } else {
                    { own_value(panel, draft, &link) }
                }
            </div>
            <div class="sheet-ask" role="group" aria-label={panel.name.clone()}
                aria-description={page::activity(panel.activity).to_string()}>
                <div class="sheet-first">
                    if panel.can_merge {
                        { siblings::resolve(panel, draft, workbench::MERGE, &link) }
                    } else {
                        { for condition::try_again(panel, &link) }
                    }
                </div>
                if data_type == DataType::Plain {
                    { put_and_get(client, draft, condition::is_on(panel, draft, &link)) }
                } else {
                    { merging::requests(client, draft, data_type, &link) }
                }
            </div>
        </>
    }
}

fn own_value(panel: &ClientPanel, draft: &Draft, link: &AppLink) -> Html {
    let is_cart = draft.values == ValueKind::Carts;
    html! {
        <>
            if is_cart {
                <div class="sheet-cart">{ cart::cart(panel.id, &draft.items, false, link) }</div>
            } else {
                { number::field(panel.id, "value", draft, link) }
            }
            <span class="sheet-context" role="group" aria-label={labels::CONTEXT} hidden={panel.context.is_empty()}>
                { clock(&panel.context) }
            </span>
            { for is_cart.then(|| cart::item_field(panel.id, link)) }
        </>
    }
}

fn read_siblings(panel: &ClientPanel, draft: &Draft, versions: &VersionsPanel) -> Html {
    let chip = |sibling: &Sibling| {
        let version = versions.versions.iter().find(|version| version.op == Some(sibling.id));
        let color = version.and_then(|version| version.letter).map(version_class);
        let shares_clock = sibling.clock.entries.is_empty() && sibling.clock.event.is_none();
        html! {
            <li class={classes!("sheet-sibling", color)}>
                <b translate="no">{ sibling_text(sibling) }</b>
                { if shares_clock { clock(&panel.context) } else { version_clock(&sibling.clock) } }
                { time_stamp(sibling) }
            </li>
        }
    };
    html! {
        <ul class="sheet-siblings" tabindex="0" aria-label={siblings::title(panel, draft)}
            data-testid={handle("siblings", panel.id)}>
            { for panel.siblings.iter().map(chip) }
        </ul>
    }
}

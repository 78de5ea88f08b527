//! Shows the siblings in a client's last reply, with buttons to merge them or keep one.

use super::handle;
use crate::app::{ClientMsg, MergeChoice, MoveWord, Msg};
use crate::scene::{ClientPanel, Replaces, Sibling};
use crate::text::page::{self, labels};
use crate::ui::components::clock::{sibling_text, time_stamp, version_clock};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn siblings(panel: &ClientPanel, has_merge: bool, link: &AppLink) -> Html {
    let client = panel.id;
    let can_merge = panel.can_merge && link.offers(MoveWord::Merge);
    let count = panel.siblings.len();
    let title =
        if panel.can_merge { page::siblings_held(count) } else { page::siblings_to_read(count) };
    let carts = panel.siblings.iter().enumerate();
    let carts = carts.map(|(place, sibling)| sibling_cart(client, place, sibling, can_merge, link));
    // A read can return two leaders' diverged copies, but those aren't siblings.
    let has_leader = panel.replaces == Replaces::Anything;
    html! {
        <div key="siblings" class="siblings" data-testid={handle("siblings", client)}>
            <p class="siblings-title" hidden={has_leader}>{ title }</p>
            <div class="siblings-row">{ for carts }</div>
            { for (has_merge && can_merge).then(|| merge(client, labels::MERGE_UNION, link)) }
        </div>
    }
}

pub(super) fn merge(client: u16, title: &'static str, link: &AppLink) -> Html {
    html! {
        <button class="button is-primary is-wide" data-testid={handle("merge", client)}
            onclick={link.sends(Msg::Client(client, ClientMsg::Merge(MergeChoice::Union)))}>
            { icon(Icon::Merge) }{ title }
        </button>
    }
}

fn sibling_cart(
    client: u16,
    place: usize,
    sibling: &Sibling,
    can_keep: bool,
    link: &AppLink,
) -> Html {
    let text = sibling_text(sibling);
    let keep = page::keep_sibling(&sibling.author, &text);
    let onclick = link.sends(Msg::Client(client, ClientMsg::Merge(MergeChoice::Keep(sibling.id))));
    html! {
        <div key={place} class="sibling-cart">
            <span class="sibling-author">{ page::written_by(&sibling.author) }</span>
            <span class="sibling-items" translate="no">{ text }</span>
            { version_clock(&sibling.clock) }
            { time_stamp(sibling) }
            <button class="button is-small" hidden={!can_keep} aria-label={keep} {onclick}>{ labels::KEEP }</button>
        </div>
    }
}

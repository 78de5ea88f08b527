//! Shows the siblings in a client's last reply, with buttons to merge them or keep one.

use super::{handle, number};
use crate::app::{ClientMsg, Draft, MergeChoice, MoveWord, Msg};
use crate::depiction::{ClientPanel, Replaces, Sibling, ValueKind};
use crate::text::page::{self, labels};
use crate::text::values::controls as words;
use crate::ui::components::clock::{VersionChip, sibling_text};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn siblings(
    panel: &ClientPanel,
    draft: &Draft,
    has_merge: bool,
    link: &AppLink,
) -> Html {
    let client = panel.id;
    let can_merge = panel.can_merge && link.offers(MoveWord::Merge);
    let carts = panel.siblings.iter().enumerate();
    let carts = carts.map(|(place, sibling)| sibling_cart(client, place, sibling, can_merge, link));
    // A read can return two leaders' diverged copies, but those aren't siblings.
    let has_leader = panel.replaces == Replaces::Anything;
    html! {
        <div key="siblings" class="siblings" data-testid={handle("siblings", client)}>
            <p class="siblings-title" hidden={has_leader}>{ title(panel, draft) }</p>
            <div class="siblings-row">{ for carts }</div>
            { for (has_merge && can_merge).then(|| resolve(panel, draft, labels::MERGE_UNION, link)) }
        </div>
    }
}

fn title(panel: &ClientPanel, draft: &Draft) -> String {
    let count = panel.siblings.len();
    match draft.values {
        ValueKind::Numbers => words::siblings(count, panel.can_merge),
        ValueKind::Carts if panel.can_merge => page::siblings_held(count),
        ValueKind::Carts => page::siblings_to_read(count),
    }
}

/// Renders the button that merges sibling carts. Other values have no union, so they get a menu for picking one.
pub(super) fn resolve(
    panel: &ClientPanel,
    draft: &Draft,
    title: &'static str,
    link: &AppLink,
) -> Html {
    if draft.values == ValueKind::Numbers {
        return number::pick(panel, draft, link);
    }
    let client = panel.id;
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
            <VersionChip sibling={sibling.clone()} />
            <button class="button is-small" hidden={!can_keep} aria-label={keep} {onclick}>{ labels::KEEP }</button>
        </div>
    }
}

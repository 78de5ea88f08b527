//! The form for per-link rules, and the list of active rules.

use super::choice::{Choice, SelectOption};
use crate::app::{ClusterMsg, LinkDraft};
use crate::checked::ExpectOrDefault;
use crate::depiction::{LinkChange, LinkRow, NamedEnd, NetworkPanel};
use crate::text::page::{self, labels};
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkRulesProps {
    pub panel: Rc<NetworkPanel>,
    pub draft: LinkDraft,
    pub on_draft: Callback<LinkDraft>,
}

#[component]
pub(crate) fn LinkRules(props: &LinkRulesProps) -> Html {
    let link = use_link();
    let LinkRulesProps { panel, draft, on_draft } = props;
    let msg = draft.msg(&panel.ends);
    let said = if msg.is_none() { labels::NO_LINK } else { "" };
    let onsubmit = {
        let (link, msg) = (link.clone(), msg.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(msg) = &msg {
                link.send(msg.clone());
            }
        }
    };
    html! {
        <form class="network-row" {onsubmit}>
            <div class="network-head">
                <h3 id="links-title" class="network-title" tabindex="-1">{ labels::ONE_LINK }</h3>
            </div>
            <div class="link-ends">
                { end((labels::LINK_FROM, "link-from"), draft.from, LinkDraft::from, props) }
                { end((labels::LINK_TO, "link-to"), draft.to, LinkDraft::to, props) }
            </div>
            <div class="link-ends">
                { change(draft, on_draft) }
                { for amount(draft, on_draft) }
                <button class="button is-small" type="submit" disabled={msg.is_none()}
                    aria-describedby="link-said" data-testid="link-apply">{ labels::LINK_APPLY }</button>
            </div>
            <p id="link-said" class="partition-said" hidden={msg.is_some()}>{ said }</p>
            <ul class="links">{ for panel.links.iter().map(|row| standing(row, &link)) }</ul>
        </form>
    }
}

/// Renders the menu that chooses a link rule's sender or receiver.
fn end(
    (label, name): (&'static str, &'static str),
    chosen: usize,
    with: fn(&LinkDraft, usize) -> LinkDraft,
    props: &LinkRulesProps,
) -> Html {
    let option = |(place, end): (usize, &NamedEnd)| SelectOption {
        value: place.to_string().into(),
        text: end.name.clone().into(),
    };
    let (draft, on_draft) = (props.draft.clone(), props.on_draft.clone());
    let on_choose = move |place: String| {
        if let Ok(place) = place.parse() {
            on_draft.emit(with(&draft, place));
        }
    };
    html! {
        <label class="link-end">
            <span>{ label }</span>
            <Choice {label} {name} chosen={chosen.to_string()} {on_choose}
                options={props.panel.ends.iter().enumerate().map(option).collect::<Vec<_>>()} />
        </label>
    }
}

/// Renders the menu that chooses what a link rule does to messages.
fn change(draft: &LinkDraft, on_draft: &Callback<LinkDraft>) -> Html {
    let option = |(place, change): (usize, LinkChange)| SelectOption {
        value: place.to_string().into(),
        text: page::link_change(change).into(),
    };
    let options = LinkChange::ALL.into_iter().enumerate().map(option);
    let chosen = LinkChange::ALL.iter().position(|one| *one == draft.change).expect_or_default();
    let (draft, on_draft) = (draft.clone(), on_draft.clone());
    let on_choose = move |place: String| {
        let change = place.parse().ok().and_then(|place: usize| LinkChange::ALL.get(place));
        if let Some(change) = change {
            on_draft.emit(draft.change(*change));
        }
    };
    html! {
        <Choice label={labels::LINK_CHANGE} name="link-change" chosen={chosen.to_string()}
            options={options.collect::<Vec<_>>()} {on_choose} />
    }
}

/// Renders the duration or percentage field, if the effect needs one.
fn amount(draft: &LinkDraft, on_draft: &Callback<LinkDraft>) -> Option<Html> {
    draft.change.example()?;
    let value = draft.text.clone();
    let draft = draft.clone();
    let onchange = on_draft.reform(move |event: Event| draft.text(browser::value_of(&event)));
    Some(html! {
        <input key="amount" class="field link-amount" aria-label={labels::LINK_AMOUNT}
            autocomplete="off" spellcheck="false" data-testid="link-amount" {value} {onchange} />
    })
}

fn standing(row: &LinkRow, link: &AppLink) -> Html {
    let name = page::link_name(row);
    let msg = ClusterMsg::clear_link(row.from.end, row.to.end);
    html! {
        <li key={name.clone()} class="standing-group" data-testid="link-rule">
            <span class="standing-words"><b translate="no">{ name }</b>{ " " }<span>{ row.effects.join("; ") }</span></span>
            <button type="button" class="button is-small" aria-label={page::clear_link(row)}
                onclick={link.sends(msg)}>{ labels::CLEAR }</button>
        </li>
    }
}

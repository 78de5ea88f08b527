//! The card for typing a ring from a book or an exam.

use super::icons::{Icon, icon};
use crate::app::{ClientMsg, ClusterMsg, FileMsg, Msg, OwnRingCard, Panel, ViewMsg};
use crate::text::page::own_ring::{TITLE, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

const TITLE_ID: &str = "own-ring-title";
const RESULT_ID: &str = "own-ring-result";

/// Renders the button that opens the card for typing a ring from a book or an exam.
pub(super) fn own_ring_button(link: &AppLink) -> Html {
    let link = link.clone();
    let onclick = move |_| {
        link.send(ViewMsg::SelectNode(None));
        link.send(ViewMsg::OpenPanel(Panel::OwnRing));
        browser::after_render(|| browser::reveal_and_focus(TITLE_ID));
    };
    html! { <button class="button is-small" data-testid="open-own-ring" {onclick}>{ labels::OPEN }</button> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct OwnRingProps {
    pub card: OwnRingCard,
}

#[component]
pub(crate) fn OwnRing(OwnRingProps { card }: &OwnRingProps) -> Html {
    let link = use_link();
    let oninput =
        link.reads(|event: InputEvent| Some(FileMsg::TypeRing(browser::value_of(&event)).into()));
    let onsubmit = link.reads(|event: SubmitEvent| {
        event.prevent_default();
        browser::after_render(|| browser::reveal_end(RESULT_ID));
        Some(FileMsg::UseRing.into())
    });
    html! {
        <section class="card own-ring" aria-labelledby={TITLE_ID} data-testid="own-ring">
            <div class="card-head">
                <h2 id={TITLE_ID} class="card-title" tabindex="-1">{ TITLE }</h2>
            </div>
            <form {onsubmit}>
                <label for="own-ring-text">{ labels::PROMPT }</label>
                <textarea id="own-ring-text" class="field" rows="6" value={card.text.clone()} {oninput}
                    spellcheck="false" autocapitalize="off" autocorrect="off" translate="no"
                    aria-invalid={aria_bool(card.problem.is_some())} aria-describedby="own-ring-problem own-ring-help"
                    data-testid="own-ring-text" />
                <button class="button is-primary" type="submit" data-testid="use-ring">{ labels::USE }</button>
            </form>
            <div id={RESULT_ID}>
                <p id="own-ring-problem" class="own-ring-problem" role="alert" data-testid="own-ring-problem">{ card.problem.clone() }</p>
                <p role="status">{ card.summary.clone().filter(|_| card.problem.is_none()) }</p>
                <div class="row" hidden={card.problem.is_some()}>
                    { for card.keys.iter().map(|(name, line)| key(name, line, card, &link)) }
                    { for card.join.as_deref().map(|label| join(label, &link)) }
                </div>
            </div>
            <p id="own-ring-help" class="muted">{ labels::HELP }</p>
        </section>
    }
}

fn key(name: &Rc<str>, line: &str, card: &OwnRingCard, link: &AppLink) -> Html {
    let onclick = link.sends(Msg::Client(0, ClientMsg::TypeKey(name.to_string())));
    html! {
        <button class="button is-small" aria-pressed={aria_bool(*name == card.selected_key)} translate="no"
            data-testid="own-ring-key" {onclick}>{ line.to_owned() }</button>
    }
}

fn join(label: &str, link: &AppLink) -> Html {
    // The button disappears with the last node that can join.
    let onclick = link.reads(|_: MouseEvent| {
        browser::after_event(|| browser::focus_if_lost(TITLE_ID));
        Some(ClusterMsg::AddNode.into())
    });
    html! {
        <button class="button is-small" data-testid="own-ring-join" {onclick}>{ icon(Icon::Plus) }{ label.to_owned() }</button>
    }
}

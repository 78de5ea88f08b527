//! The card for typing a history from a book or an exam.

use crate::app::own_history::{HistoryForm, Reading};
use crate::app::{HistoryMsg, Panel, ViewMsg};
use crate::text::page::history::labels;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use gloo_timers::callback::Timeout;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const TITLE_ID: &str = "own-history-title";
const BUTTON_ID: &str = "open-own-history";
/// The delay before the typed history is written to the URL. Browsers limit how often a page may rewrite its address.
const ADDRESS_DELAY_MS: u32 = 400;

/// Renders the "Type your own history" button, which opens the card for typing a history.
pub(crate) fn own_history_button(link: &AppLink) -> Html {
    let onclick = link.reads(|_| {
        browser::after_render(|| browser::reveal_and_focus(TITLE_ID));
        Some(HistoryMsg::Open.into())
    });
    html! { <button id={BUTTON_ID} class="button is-small" data-testid={BUTTON_ID} {onclick}>{ labels::OPEN }</button> }
}

fn reading(Reading { summary, lanes, notes }: Reading) -> Html {
    html! {
        <div data-testid="history-reading">
            <p>{ summary }</p>
            <ul translate="no">{ for lanes.into_iter().map(|lane| html! { <li>{ lane }</li> }) }</ul>
            { for notes.into_iter().map(|note| html! { <p><b>{ note }</b></p> }) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct OwnHistoryProps {
    pub form: HistoryForm,
}

#[component]
pub(crate) fn OwnHistory(OwnHistoryProps { form }: &OwnHistoryProps) -> Html {
    let link = use_link();
    // The address holds the text, so that a reload keeps it.
    use_effect_with(form.text.clone(), {
        let form = form.clone();
        move |_| {
            let timer =
                Timeout::new(ADDRESS_DELAY_MS, move || drop(browser::set_fragment(&form.link())));
            move || drop(timer)
        }
    });
    let oninput = link.reads(|event: InputEvent| {
        Some(HistoryMsg::Type(event.target_dyn_into::<HtmlTextAreaElement>()?.value()).into())
    });
    let close = link.reads(|_| {
        browser::forget_fragment();
        browser::after_event(|| browser::focus_if_lost(BUTTON_ID));
        Some(ViewMsg::OpenPanel(Panel::Home).into())
    });
    let open_read = |(title, allowed): (String, [String; 4])| {
        html! { <div><b>{ title }</b><ul>{ for allowed.map(|text| html! { <li>{ text }</li> }) }</ul></div> }
    };
    html! {
        <section class="card own-ring own-clocks" aria-labelledby={TITLE_ID} data-testid="own-history">
            <div class="card-head">
                <h2 id={TITLE_ID} class="card-title" tabindex="-1">{ labels::TITLE }</h2>
            </div>
            <textarea id="own-history-text" class="field" rows="4" value={form.text.clone()} {oninput}
                spellcheck="false" autocapitalize="off" autocorrect="off" translate="no" wrap="off"
                aria-invalid={aria_bool(form.problem.is_some())} aria-describedby="own-history-problem"
                data-testid="own-history-text" />
            <p id="own-history-problem" class="own-ring-problem" role="status" data-testid="own-history-problem">{ form.problem.clone() }</p>
            { form.reading().map(reading).unwrap_or_default() }
            <div translate="no" data-testid="open-reads">{ for form.open_reads().into_iter().map(open_read) }</div>
            <label for="own-history-text">{ labels::PROMPT }</label>
            <p>{ labels::TIP }</p>
            <div class="row">
                <button class="button is-small" data-testid="share-history" onclick={link.sends(HistoryMsg::Share)}>{ labels::SHARE }</button>
                <button class="button is-small" data-testid="close-own-history" onclick={close}>{ labels::CLOSE }</button>
            </div>
        </section>
    }
}

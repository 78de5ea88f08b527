//! The Keys view's card: storing carts, and the controls that preview other placements.

use super::icons::{Icon, icon};
use super::own_ring::own_ring_button;
use crate::app::{ClusterMsg, KeysPanel, ViewMsg};
use crate::depiction::{Copies, KeysChoice};
use crate::text::page::{self, keys::card as words};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

/// The cart counts that the Keys view's fill button offers. Each press fills the cluster up to the next count.
const FILLS: [u16; 3] = [300, 1_000, 4_000];

#[derive(Properties, PartialEq)]
pub(crate) struct KeysCardProps {
    pub panel: KeysPanel,
}

// The buttons use `aria-disabled`, because a disabled button would drop the focus.
#[component]
pub(crate) fn KeysCard(KeysCardProps { panel }: &KeysCardProps) -> Html {
    let (link, choice) = (use_link(), panel.choice);
    let segment = |label: &'static str, name: &'static str, to: KeysChoice| {
        html! {
            <button class="segment" aria-pressed={aria_bool(to == choice)} data-testid={name}
                onclick={link.sends(ViewMsg::ChooseKeys(to))}>{ label }</button>
        }
    };
    let fill = FILLS.into_iter().find(|count| *count > panel.filled);
    let can_use = choice.is_preview() && !choice.is_modulo;
    let note = match (choice.tokens, choice.nodes) {
        _ if choice.is_modulo => words::NOTE_MODULO,
        (Some(_), _) => words::NOTE_TOKENS,
        (None, Some(_)) => words::NOTE_NODES,
        (None, None) => words::NOTE,
    };
    html! {
        <section class="card keys-card" aria-label={link.values.about_keys(words::TITLE)} data-testid="keys-card">
            <div class="keys-row">
                <button class={classes!("button", (panel.filled == 0).then_some("is-primary"))} data-testid="store-carts"
                    aria-disabled={fill.is_none().then_some("true")} onclick={fill.map(|count| link.sends(ClusterMsg::Fill(count)))}>
                    { words::store(link.values, fill.unwrap_or(FILLS[2])) }
                </button>
                { nodes(panel, &link) }
            </div>
            { tokens(panel, &link) }
            <div class="keys-row">
                <div class="segments" role="group" aria-label={words::PLACEMENT}>
                    { segment(words::RING, "keys-ring", KeysChoice { is_modulo: false, ..choice }) }
                    { segment(words::MODULO, "keys-modulo", KeysChoice { is_modulo: true, ..choice }) }
                </div>
                <div class="segments" role="group" aria-label={words::COUNT}>
                    { segment(words::FIRST, "keys-first", KeysChoice { copies: Copies::First, ..choice }) }
                    { segment(words::ALL, "keys-all", KeysChoice { copies: Copies::All, ..choice }) }
                </div>
            </div>
            <div class="keys-row">
                <button class={classes!("button", can_use.then_some("is-primary"))} data-testid="use-preview"
                    aria-disabled={(!can_use).then_some("true")} onclick={can_use.then(|| link.sends(ClusterMsg::UsePreview))}>
                    { words::USE }
                </button>
                <button class="button" data-testid="end-preview" aria-disabled={(!choice.is_preview()).then_some("true")}
                    onclick={link.sends(ViewMsg::ChooseKeys(choice.without_preview()))}>{ words::RESET }</button>
            </div>
            <p class="keys-note">{ link.values.about_keys(note) }</p>
            { own_ring_button(&link) }
        </section>
    }
}

fn nodes(panel: &KeysPanel, link: &AppLink) -> Html {
    let button = |is_up: bool, name: &'static str, picture: Icon| {
        let nodes = if is_up { panel.nodes + 1 } else { panel.nodes.saturating_sub(1) };
        html! {
            <button class="stepper-button" aria-label={page::stepper(words::NODES, is_up)} data-testid={name}
                aria-disabled={(!panel.nodes_range.contains(&nodes)).then_some("true")}
                onclick={link.sends(ViewMsg::ChooseKeys(KeysChoice { nodes: Some(nodes), ..panel.choice }))}>
                { icon(picture) }
            </button>
        }
    };
    html! {
        <div class="keys-nodes" role="group" aria-label={words::NODES}>
            <span>{ words::NODES }</span>
            { button(false, "fewer-nodes", Icon::Minus) }
            <b translate="no" data-testid="keys-nodes">{ panel.nodes }</b>
            { button(true, "more-nodes", Icon::Plus) }
        </div>
    }
}

fn tokens(panel: &KeysPanel, link: &AppLink) -> Html {
    let (choice, slider) = (panel.choice, &panel.slider);
    let stops = slider.stops.clone();
    let oninput = link.reads(move |event: InputEvent| {
        let tokens = *stops.get(browser::value_of(&event).parse::<usize>().ok()?)?;
        Some(ViewMsg::ChooseKeys(KeysChoice { tokens, is_modulo: false, ..choice }).into())
    });
    html! {
        <label class="keys-tokens" title={words::TOKENS_TIP}>
            <span>{ words::TOKENS }{ " " }<span class="stepper-meaning">{ words::VIRTUAL_NODES }</span></span>
            <b translate="no" aria-hidden="true">{ slider.label.clone() }</b>
            <input class="seek" type="range" max={(slider.stops.len() - 1).to_string()} value={slider.at.to_string()}
                aria-valuetext={slider.label.clone()} data-testid="keys-tokens" {oninput} />
        </label>
    }
}

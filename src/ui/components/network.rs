//! Network settings: presets, latency, loss and duplication.

use super::choice::{Choice, SelectOption};
use super::data::variant;
use super::hold_all::HoldAllSwitch;
use super::link_rules::LinkRules;
use crate::app::{ClusterMsg, LinkDraft, MoveWord};
use crate::depiction::{NetworkPanel, RouteRow};
use crate::text::page::{self, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct NetworkCardProps {
    pub panel: Rc<NetworkPanel>,
    pub draft: LinkDraft,
    pub on_draft: Callback<LinkDraft>,
    /// Rendered between the presets and the detailed settings.
    pub children: Html,
}

#[component]
pub(crate) fn NetworkCard(props: &NetworkCardProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    let has_settings =
        [MoveWord::Network, MoveWord::Link, MoveWord::Hold].iter().any(|word| link.offers(*word));
    html! {
        <>
            <section class="card network-card" hidden={!link.offers(MoveWord::Network)} aria-labelledby="network-title" data-testid="network">
                <div class="card-head">
                    <h2 id="network-title" class="card-title" tabindex="-1">{ labels::NETWORK_TITLE }</h2>
                </div>
                { if panel.weathers.is_empty() { manual_note() } else { presets(panel, &link) } }
            </section>
            { props.children.clone() }
            { for (has_settings && !panel.weathers.is_empty()).then(|| settings(props)) }
        </>
    }
}

fn manual_note() -> Html {
    html! { <p class="network-about">{ labels::MANUAL_NETWORK }</p> }
}

fn presets(panel: &NetworkPanel, link: &AppLink) -> Html {
    let about =
        panel.weather.map_or(labels::CUSTOM_NETWORK, |preset| page::network_preset(preset).1);
    html! {
        <>
            <div class="segments network-presets" role="group" aria-label={labels::NETWORK_PRESETS}>
                { for preset_buttons(panel, link) }
            </div>
            <p class="network-about" data-testid="weather-about">{ about }</p>
        </>
    }
}

fn settings(props: &NetworkCardProps) -> Html {
    let panel = &props.panel;
    html! {
        <section class="card" aria-labelledby="delays-title" data-testid="delays">
            <h2 id="delays-title" class="card-title">{ page::workbench::LINKS }</h2>
            <LinkRules panel={panel.clone()} draft={props.draft.clone()} on_draft={&props.on_draft} />
            <HoldAllSwitch holds_all={panel.is_yours} name="hold-all-here" />
            <Delays {panel} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ConditionsProps {
    pub panel: Rc<NetworkPanel>,
}

#[component]
pub(crate) fn NetworkPresets(props: &ConditionsProps) -> Html {
    presets(&props.panel, &use_link())
}

/// Renders the controls for latency, message loss and duplication. They're absent if a script delivers each message.
#[component]
pub(crate) fn Delays(ConditionsProps { panel }: &ConditionsProps) -> Html {
    let link = use_link();
    html! {
        <>
            <>{ for panel.routes.iter().map(|row| html! { <Delay key={page::route(row.route)} row={row.clone()} /> }) }</>
            { for (!panel.chances.is_empty()).then(|| chances(panel, &link)) }
        </>
    }
}

fn preset_buttons(panel: &NetworkPanel, link: &AppLink) -> Vec<Html> {
    let button = |preset| {
        let name = page::network_preset(preset).0;
        html! {
            <button key={name} class="segment" aria-pressed={aria_bool(panel.weather == Some(preset))}
                data-testid={format!("weather-{}", variant(preset))}
                onclick={link.sends(ClusterMsg::ChooseWeather(preset))}>
                { name }
            </button>
        }
    };
    panel.weathers.iter().copied().map(button).collect()
}

#[derive(Properties, PartialEq)]
struct DelayProps {
    row: RouteRow,
}

/// Renders the latency settings for one route.
#[component]
fn Delay(props: &DelayProps) -> Html {
    let link = use_link();
    let RouteRow { route, law: kind, laws: kinds, bounds } = &props.row;
    let (route, kind) = (*route, *kind);
    let options = kinds.iter().enumerate().map(|(place, kind)| SelectOption {
        value: place.to_string().into(),
        text: page::latency_kind(*kind).into(),
    });
    let chosen = kinds.iter().position(|one| *one == kind).unwrap_or_default();
    let on_choose = {
        let (link, kinds) = (link.clone(), kinds.clone());
        move |place: String| {
            if let Some(kind) = place.parse().ok().and_then(|place: usize| kinds.get(place)) {
                link.send(ClusterMsg::ChooseLaw(route, *kind));
            }
        }
    };
    let (name, id) = (page::route(route), variant(route));
    let field = |(place, bound): (usize, &_)| {
        let onchange = link.reads(move |event: Event| {
            let text = browser::value_of(&event);
            Some(ClusterMsg::TypeLatency { route, place, text }.into())
        });
        html! {
            <label key={place} class="network-field">
                <span>{ page::bound(kind, place) }</span>
                <input class="field" aria-label={page::bound_of(route, kind, place)}
                    autocomplete="off" spellcheck="false" enterkeyhint="done"
                    data-testid={format!("delay-{id}-{place}")} value={page::delay_field(*bound)} {onchange} />
            </label>
        }
    };
    html! {
        <div class="network-row">
            <div class="network-head">
                <b>{ name }</b>
                <span class="spring"></span>
                <Choice label={page::latency_menu(route)} name={format!("law-{id}")} chosen={chosen.to_string()}
                    options={options.collect::<Vec<_>>()} {on_choose} />
            </div>
            <div class="network-fields">{ for bounds.iter().enumerate().map(field) }</div>
        </div>
    }
}

fn chances(panel: &NetworkPanel, link: &AppLink) -> Html {
    let field = |(chance, share): &(_, _)| {
        let (chance, name) = (*chance, page::chance(*chance));
        let onchange = link.reads(move |event: Event| {
            Some(ClusterMsg::TypeShare(chance, browser::value_of(&event)).into())
        });
        html! {
            <label key={name} class="network-field">
                <span>{ name }</span>
                <input class="field" autocomplete="off" spellcheck="false" enterkeyhint="done"
                    data-testid={format!("chance-{}", variant(chance))} value={page::share_field(*share)} {onchange} />
            </label>
        }
    };
    html! {
        <div class="network-row">
            <div class="network-head"><b>{ labels::CHANCES }</b></div>
            <div class="network-fields">{ for panel.chances.iter().map(field) }</div>
        </div>
    }
}

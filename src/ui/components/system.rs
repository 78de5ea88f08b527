//! The cards for the preset, the cluster and the policy.

use super::choice::{Choice, SelectOption};
use super::cluster_form::ClusterForm;
use super::own_clocks::own_clocks_button;
use super::own_ring::own_ring_button;
use super::places::choose_places;
use super::quorum::add_node;
use crate::app::{ClusterMsg, FileMsg, Rule};
use crate::scene::{Knob, KnobRow, SystemPanel};
use crate::text::page::{self, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::browser::address_of;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct SystemCardProps {
    pub panel: Rc<SystemPanel>,
    /// Goes next to the system card's title.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn SystemCard(props: &SystemCardProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    html! {
        <section class="card system-card" aria-labelledby="system-title" data-testid="system">
            <div class="card-head">
                <h2 id="system-title" class="card-title" tabindex="-1">{ labels::SYSTEM }</h2>
                { props.children.clone() }
            </div>
            <p class="system-new">{ page::other_system::NEW_RUN }</p>
            <div class="row" role="group" aria-label={labels::PRESETS}>
                { for panel.presets.iter().map(|name| preset(name, panel, &link)) }
            </div>
            { choose_places(panel.places, &link) }
            <div class="row system-nodes">
                { add_node(&link) }
                <a class="text-button systems-link" href={address_of("systems.html")} target="_blank" rel="noopener"
                    data-testid="systems-link">{ labels::SYSTEMS_LINK }</a>
            </div>
        </section>
    }
}

#[component]
pub(crate) fn ClusterCard(props: &SystemCardProps) -> Html {
    let (link, panel) = (use_link(), &props.panel);
    html! {
        <section class="card" aria-labelledby="cluster-title" data-testid="cluster">
            <div class="card-head">
                <h2 id="cluster-title" class="card-title">{ page::workbench::CLUSTER }</h2>
            </div>
            <div class="row">{ own_ring_button(&link) }{ own_clocks_button(&link) }</div>
            <ClusterForm nodes={panel.nodes.join(", ")} clients={panel.clients.join(", ")}
                tokens={panel.virtual_nodes} seed={panel.seed} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct RulesCardProps {
    pub panel: Rc<SystemPanel>,
    /// Whether the quorum bar is on screen, with its sloppy switch.
    pub has_bar: bool,
}

/// The rules that a first course changes. The workbench folds the others away.
const COMMON_RULES: [Knob; 7] = [
    Knob::Versioning,
    Knob::Topology,
    Knob::ReadRepair,
    Knob::HintedHandoff,
    Knob::AntiEntropy,
    Knob::Gossip,
    Knob::RequestTimeout,
];

/// Renders every policy knob except N, R and W.
#[component]
pub(crate) fn RulesCard(props: &RulesCardProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    let rows = panel.knobs.iter().filter(|row| !(props.has_bar && row.knob == Knob::QuorumMode));
    let (common, rare): (Vec<&KnobRow>, Vec<&KnobRow>) =
        rows.partition(|row| !props.has_bar || COMMON_RULES.contains(&row.knob));
    // Decided once, so that resetting a rule doesn't fold it away under the pointer.
    let starts_open = use_state(|| rare.iter().any(|row| row.is_changed));
    let line = |row: &&KnobRow| {
        let off = panel.switched_off.iter().find(|it| it.0 == row.knob);
        let switch_on = off.map(|&(knob, value)| ClusterMsg::SetKnob(knob, value));
        html! { <KnobLine key={row.knob.name()} row={(*row).clone()} preset={panel.preset} {switch_on} /> }
    };
    html! {
        <section class="card rules-card" aria-labelledby="rules-title" data-testid="rules"
            data-changes={panel.changes.to_string()}>
            <div class="card-head">
                <h2 id="rules-title" class="card-title">{ labels::RULES }</h2>
                <span class="spring"></span>
                { for (panel.changes > 0).then(|| reset(&link)) }
            </div>
            <p class="system-about" data-testid="preset-about">{ (panel.changes > 0).then_some(labels::UNCHANGED) }{ page::preset(panel.preset).1 }</p>
            <ul class="knobs">{ for common.iter().map(line) }</ul>
            <details class="rare-rules" open={*starts_open} hidden={rare.is_empty()}>
                <summary data-testid="rare-rules">{ page::controls::RARE_RULES }</summary>
                <ul class="knobs">{ for rare.iter().map(line) }</ul>
            </details>
        </section>
    }
}

/// Renders the rules that a puzzle names. The sloppy quorum has its own switch.
#[component]
pub(crate) fn PuzzleRules(props: &SystemCardProps) -> Html {
    let (link, panel) = (use_link(), &props.panel);
    let rows = panel
        .knobs
        .iter()
        .filter(|row| row.knob != Knob::QuorumMode && link.offer.names(Rule::Knob(row.knob)));
    html! { <ul class="puzzle-rules">{ for rows.map(|row| html! { <KnobLine row={row.clone()} preset={panel.preset} /> }) }</ul> }
}

fn reset(link: &AppLink) -> Html {
    html! {
        <button key="reset" class="button is-small" title={labels::RESET_KNOBS_TIP}
            data-testid="reset-knobs" onclick={link.sends(ClusterMsg::ResetKnobs)}>
            { labels::RESET_KNOBS }
        </button>
    }
}

fn preset(name: &'static str, panel: &SystemPanel, link: &AppLink) -> Html {
    let is_chosen = panel.preset == name;
    let class = classes!("button", "is-small", is_chosen.then_some("is-primary"));
    html! {
        <button key={name} {class} aria-pressed={aria_bool(is_chosen)} title={page::preset(name).1}
            data-testid={format!("preset-{name}")} onclick={link.sends(FileMsg::ChoosePreset(name))}>
            { page::preset(name).0 }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct KnobLineProps {
    row: KnobRow,
    preset: &'static str,
    /// Set if we left the rule off, although the real system runs it.
    #[prop_or_default]
    switch_on: Option<ClusterMsg>,
}

#[component]
fn KnobLine(props: &KnobLineProps) -> Html {
    let row = &props.row;
    let (title, about) = page::knob(row.knob);
    let options = row.choices.iter().enumerate().map(|(place, value)| SelectOption {
        value: place.to_string().into(),
        text: page::knob_value(row.knob, *value).into_owned().into(),
    });
    let chosen = row.choices.iter().position(|choice| *choice == row.value).unwrap_or_default();
    let link = use_link();
    let (knob, choices) = (row.knob, row.choices.clone());
    let switched_off = props.switch_on.clone().map(|switch| {
        html! {
            <p class="knob-about">
                { page::switched_off::note(props.preset) }{ " " }
                <button class="text-button" data-testid={format!("switch-on-{}", knob.name())}
                    onclick={link.sends(switch)}>{ page::switched_off::SWITCH_ON }</button>
            </p>
        }
    });
    let on_choose = move |place: String| {
        if let Some(value) = place.parse().ok().and_then(|place: usize| choices.get(place)) {
            link.send(ClusterMsg::SetKnob(knob, *value));
        }
    };
    html! {
        <li class={classes!("knob", row.is_changed.then_some("is-changed"))} data-testid={format!("knob-{}", row.knob.name())}>
            <div class="knob-head">
                <b class="knob-title">{ title }</b>
                <span class="spring"></span>
                <Choice label={title} name={format!("choose-{}", row.knob.name())} chosen={chosen.to_string()}
                    options={options.collect::<Vec<_>>()} {on_choose} />
            </div>
            <p class="knob-about">
                { about }
                { for row.begins_anew.then(|| html! { <span key="anew" data-testid="begins-anew">{ " (" }{ labels::BEGINS_ANEW }{ ")" }</span> }) }
                { for row.is_changed.then(|| html! { <span key="usual" class="knob-usual">{ " " }{ page::usual(row.knob, row.usual, props.preset) }</span> }) }
            </p>
            { for switched_off }
        </li>
    }
}

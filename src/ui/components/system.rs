//! Lists of controls for the policy's rules.

use super::choice::choice_of;
use crate::app::{ClusterMsg, Rule};
use crate::depiction::{Knob, KnobRow, SystemPanel};
use crate::text::page::{self, labels};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct RulesProps {
    pub panel: Rc<SystemPanel>,
}

/// Renders a lesson's card of protocol settings. It has every setting except N, R and W.
#[component]
pub(crate) fn RulesCard(RulesProps { panel }: &RulesProps) -> Html {
    let link = use_link();
    html! {
        <section class="card rules-card" aria-labelledby="rules-title" data-testid="rules"
            data-changes={panel.changes.to_string()}>
            <div class="card-head">
                <h2 id="rules-title" class="card-title">{ labels::RULES }</h2>
                <span class="spring"></span>
                { for (panel.changes > 0).then(|| reset_button(&link)) }
            </div>
            <p class="system-about" data-testid="preset-about">{ (panel.changes > 0).then_some(labels::UNCHANGED) }{ page::preset(panel.preset).1 }</p>
            <KnobList {panel} knobs={Knob::ALL.to_vec()} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct KnobListProps {
    pub panel: Rc<SystemPanel>,
    pub knobs: Vec<Knob>,
}

#[component]
pub(crate) fn KnobList(KnobListProps { panel, knobs }: &KnobListProps) -> Html {
    let line = |row: &KnobRow| {
        let off = panel.switched_off.iter().find(|it| it.0 == row.knob);
        let switch_on = off.map(|&(knob, value)| ClusterMsg::SetKnob(knob, value));
        html! { <KnobLine key={row.knob.name()} row={row.clone()} preset={panel.preset} {switch_on} /> }
    };
    html! { <ul class="knobs">{ for panel.knobs.iter().filter(|row| knobs.contains(&row.knob)).map(line) }</ul> }
}

/// Renders the controls for the rules that a puzzle lists by name. It leaves out the quorum mode, which has a separate
/// switch.
#[component]
pub(crate) fn PuzzleRules(props: &RulesProps) -> Html {
    let (link, panel) = (use_link(), &props.panel);
    let rows = panel
        .knobs
        .iter()
        .filter(|row| row.knob != Knob::QuorumMode && link.offer.names(Rule::Knob(row.knob)));
    html! { <ul class="puzzle-rules">{ for rows.map(|row| html! { <KnobLine row={row.clone()} preset={panel.preset} /> }) }</ul> }
}

pub(super) fn reset_button(link: &AppLink) -> Html {
    html! {
        <button key="reset" class="button is-small" title={labels::RESET_KNOBS_TIP}
            data-testid="reset-knobs" onclick={link.sends(ClusterMsg::ResetKnobs)}>
            { labels::RESET_KNOBS }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct KnobLineProps {
    row: KnobRow,
    preset: &'static str,
    /// The message that switches the setting on. It's `Some` only if the real system has the setting on, but the simulator
    /// leaves it off.
    #[prop_or_default]
    switch_on: Option<ClusterMsg>,
}

#[component]
fn KnobLine(props: &KnobLineProps) -> Html {
    let row = &props.row;
    let (title, about) = page::knob(row.knob);
    let options = row.choices.iter().map(|it| (page::knob_value(row.knob, *it).into_owned(), *it));
    let (link, knob) = (use_link(), row.knob);
    let switched_off = props.switch_on.clone().map(|switch| {
        html! {
            <p class="knob-about">
                { page::switched_off::note(props.preset) }{ " " }
                <button class="text-button" data-testid={format!("switch-on-{}", knob.name())}
                    onclick={link.sends(switch)}>{ page::switched_off::SWITCH_ON }</button>
            </p>
        }
    });
    let on_choose = link.reads(move |value| Some(ClusterMsg::SetKnob(knob, value).into()));
    html! {
        <li class={classes!("knob", row.is_changed.then_some("is-changed"))} data-testid={format!("knob-{}", row.knob.name())}>
            <div class="knob-head">
                <b class="knob-title">{ title }</b>
                <span class="spring"></span>
                { choice_of(title, &format!("choose-{}", knob.name()), options.collect(), &row.value, on_choose) }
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

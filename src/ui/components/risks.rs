//! "What can go wrong?": six questions, each with its answer and a button that plays the example.

use super::compare::use_compare;
use crate::app::risks::{RiskPanel, RiskRow, ShowRisk};
use crate::depiction::{Risk, RiskAnswer};
use crate::text::page::compare;
use crate::text::page::risks::{self as words, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use strum::VariantArray;
use yew::prelude::*;

pub(crate) const RISKS_TITLE: &str = "risks-title";

#[derive(Properties, PartialEq)]
pub(crate) struct RisksProps {
    pub panel: Rc<RiskPanel>,
    /// The risk whose example run is being shown.
    pub shown: Option<Risk>,
    /// The button that returns to the user's own run. It goes into the row of the `shown` risk.
    pub way_back: Option<Html>,
}

#[component]
pub(crate) fn Risks(RisksProps { panel, shown, way_back }: &RisksProps) -> Html {
    let (link, on_compare) = (use_link(), use_compare());
    let listed = if panel.is_searching { Risk::VARIANTS.len() } else { panel.rows.len() };
    let rows = Risk::VARIANTS[..listed].iter().enumerate();
    html! {
        <section class="risks" aria-labelledby={RISKS_TITLE} aria-busy={aria_bool(panel.is_searching)} data-testid="risks">
            <div class="panel-head"><h2 id={RISKS_TITLE} tabindex="-1">{ words::TITLE }</h2></div>
            <ul>{ for rows.map(|(at, risk)| row(*risk, panel.rows.get(at), *shown == Some(*risk), way_back.as_ref(), &link)) }</ul>
            <div class="risk-notes" data-testid="risk-notes">{ for panel.notes.iter().map(|note| html! { <p class="steps-note">{ note.clone() }</p> }) }</div>
            <div class="setup-foot">
                <p class="steps-note">{ words::ASSUMPTIONS }</p>
                <button class="plain-button" title={compare::labels::TIP} data-testid="compare-settings" onclick={on_compare}>{ labels::HOW_OFTEN }</button>
            </div>
        </section>
    }
}

fn row(
    risk: Risk,
    row: Option<&RiskRow>,
    is_shown: bool,
    way_back: Option<&Html>,
    link: &AppLink,
) -> Html {
    let (id, answer) = (<&str>::from(risk), row.map(|it| it.answer));
    let tip = match answer {
        Some(RiskAnswer::Yes(..)) => Some(labels::EXAMPLE_TIP),
        Some(RiskAnswer::No(_)) => Some(labels::ATTEMPT_TIP),
        Some(RiskAnswer::Unknown) | None => None,
    };
    let question = format!("question-{id}");
    html! {
        <li class="risk" aria-current={is_shown.then_some("true")} data-testid={format!("risk-{id}")} data-answer={answer.map(<&str>::from)}>
            <h3 id={question.clone()}>{ words::question(risk) }</h3>
            <b class="risk-answer">{ row.map_or(labels::PENDING, |it| &it.verdict).to_owned() }</b>
            <p class="risk-reason">{ row.map(|it| it.reason.clone()) }</p>
            <button class="plain-button" title={tip} disabled={tip.is_none()} aria-describedby={question} data-testid={format!("show-{id}")}
                onclick={link.sends(ShowRisk(risk))}>{ if is_shown { labels::SHOW_AGAIN } else { labels::SHOW } }</button>
            { for way_back.filter(|_| is_shown).cloned() }
        </li>
    }
}

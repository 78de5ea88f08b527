//! The controls for N, R and W: a card in lessons, and a bar in the workbench.

mod bar;

pub(crate) use bar::{OPEN_RISKS, QuorumBar};

use super::choice::choice_of;
use super::icons::{Icon, icon};
use super::switch::Switch;
use crate::app::{ClusterMsg, MoveWord, Rule};
use crate::depiction::{CountRow, LeaderRisk, QuorumCount, QuorumPanel, QuorumVerdict};
use crate::text::page::{self, controls, labels};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

impl QuorumPanel {
    /// Returns false with leaders or data centers, which never use stand-ins.
    pub(super) fn can_be_sloppy(&self) -> bool {
        self.n_by_center.is_empty()
            && matches!(
                self.verdict,
                QuorumVerdict::Overlap { .. }
                    | QuorumVerdict::SloppyOverlap { .. }
                    | QuorumVerdict::Gap
            )
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct QuorumCardProps {
    pub panel: Rc<QuorumPanel>,
    /// A note on how the real system differs from the simulation at the chosen W.
    pub caveat: Option<&'static str>,
    /// The controls for the rules that a puzzle lets the learner change.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn QuorumCard(props: &QuorumCardProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    html! {
        <section class="card quorum-card" aria-labelledby="quorum-title" data-testid="quorum">
            <div class="card-head"><h2 id="quorum-title" class="card-title">{ labels::QUORUM }</h2></div>
            { if panel.n_by_center.is_empty() { steppers(panel, &link) } else { levels(panel, &link) } }
            if panel.can_be_sloppy() && link.offer.has_sloppy_switch {
                { sloppy_switch(labels::SLOPPY, panel.sloppy, None, &link) }
            }
            { verdict(panel.verdict, props.caveat) }
            if link.offers(MoveWord::Join) {
                { add_node(&link) }
            }
            { props.children.clone() }
        </section>
    }
}

fn add_node(link: &AppLink) -> Html {
    html! {
        <button class="button is-small" data-testid="add-node" onclick={link.sends(ClusterMsg::AddNode)}>
            { icon(Icon::Plus) }{ labels::ADD_NODE }
        </button>
    }
}

fn steppers(panel: &QuorumPanel, link: &AppLink) -> Html {
    html! {
        <div class="steppers" hidden={!link.offers(MoveWord::Set)}>
            if link.offer.has_rule(Rule::N) { { copies_stepper(panel, link) } }
            if link.offer.has_rule(Rule::R) { { answer_stepper(QuorumCount::R, panel, link) } }
            if link.offer.has_rule(Rule::W) { { answer_stepper(QuorumCount::W, panel, link) } }
        </div>
    }
}

fn copies_stepper(panel: &QuorumPanel, link: &AppLink) -> Html {
    if panel.is_n_fixed || !panel.n_by_center.is_empty() {
        let meaning = if panel.is_n_fixed { labels::N_IS_ALL } else { labels::N_MEANING };
        return fixed("N", meaning, controls::copies(panel));
    }
    // R and W can't exceed the number of replicas.
    let to = |n: u8| ClusterMsg::SetQuorum { n, r: panel.r.min(n), w: panel.w.min(n) };
    stepper("N", labels::N_MEANING, (panel.n, panel.n_most), link, to)
}

/// Renders the stepper of W or R.
fn answer_stepper(count: QuorumCount, panel: &QuorumPanel, link: &AppLink) -> Html {
    let QuorumPanel { n, r, w, answers_most: most, .. } = *panel;
    let (writes, reads) = panel.words();
    if count == QuorumCount::W {
        let meaning = writes.unwrap_or(labels::W_MEANING);
        stepper("W", meaning, (w, most), link, |w| ClusterMsg::SetQuorum { n, r, w })
    } else {
        let meaning = reads.unwrap_or(labels::R_MEANING);
        stepper("R", meaning, (r, most), link, |r| ClusterMsg::SetQuorum { n, r, w })
    }
}

pub(super) fn is_w_or_r(row: &CountRow) -> bool {
    matches!(row.count, QuorumCount::W | QuorumCount::R)
}

/// Renders a read-only number in place of a stepper.
fn fixed(letter: &'static str, meaning: &'static str, value: String) -> Html {
    html! {
        <div class="stepper" role="group" aria-label={letter} data-testid={format!("fixed-{letter}")}>
            <span class="stepper-name">
                <b>{ letter }</b>{ " " }<span class="stepper-meaning">{ meaning }</span>
            </span>
            <div class="stepper-row"><output class="stepper-value" translate="no">{ value }</output></div>
        </div>
    }
}

fn stepper(
    letter: &'static str,
    meaning: &'static str,
    (value, most): (u8, u8),
    link: &AppLink,
    to: impl Fn(u8) -> ClusterMsg,
) -> Html {
    let button = |disabled: bool, is_up: bool, picture: Icon| {
        let next = if is_up { value.saturating_add(1) } else { value.saturating_sub(1) };
        html! {
            <button class="stepper-button" {disabled} aria-label={page::stepper(letter, is_up)}
                onclick={link.sends(to(next))}>
                { icon(picture) }
            </button>
        }
    };
    html! {
        <div class="stepper" role="group" aria-label={letter} data-testid={format!("stepper-{letter}")}>
            <span class="stepper-name">
                <b>{ letter }</b>{ " " }<span class="stepper-meaning">{ meaning }</span>
            </span>
            <div class="stepper-row">
                { button(value <= 1, false, Icon::Minus) }
                <output class="stepper-value" translate="no">{ value }</output>
                { button(value >= most, true, Icon::Plus) }
            </div>
        </div>
    }
}

/// Renders the collapsible section for named levels and primary counts (PR and PW). It's expanded if any are in use,
/// and otherwise hidden with a single leader.
pub(super) fn counts(panel: &QuorumPanel, has_levels: bool, link: &AppLink) -> Html {
    let rows = panel.counts.iter().filter(|row| !(has_levels && is_w_or_r(row)));
    let is_open = rows.clone().any(CountRow::is_special);
    html! {
        <details class="counts" open={is_open} hidden={panel.is_n_fixed && !is_open} data-testid="counts">
            <summary>{ if has_levels { controls::RARE_COUNTS } else { labels::COUNTS } }</summary>
            <ul>{ for rows.map(|row| count(row, false, link)) }</ul>
        </details>
    }
}

/// Renders R and W as menus, because with data centers it matters where the answers come from.
fn levels(panel: &QuorumPanel, link: &AppLink) -> Html {
    let rows = panel.counts.iter().filter(|row| match row.count {
        QuorumCount::W => link.offer.has_rule(Rule::W),
        QuorumCount::R => link.offer.has_rule(Rule::R),
        _ => false,
    });
    html! {
        <div class="levels" data-testid="levels">
            <p>{ page::places::card::copies(&panel.n_by_center) }</p>
            <ul>{ for rows.map(|row| count(row, true, link)) }</ul>
        </div>
    }
}

fn count(row: &CountRow, has_capitals: bool, link: &AppLink) -> Html {
    let (letters, meaning) = page::quorum_count_name(row.count);
    html! {
        <li key={letters} class={classes!("count", row.is_special().then_some("is-changed"))}>
            <span><b>{ letters }</b>{ " " }<span class="muted">{ meaning }</span></span>
            { level_choice(row, has_capitals, link) }
        </li>
    }
}

fn level_choice(row: &CountRow, has_capitals: bool, link: &AppLink) -> Html {
    let (letters, _) = page::quorum_count_name(row.count);
    let text = |level| match page::count_choice(level) {
        text if has_capitals => text.to_ascii_uppercase(),
        text => text.into_owned(),
    };
    let (options, count) = (row.choices.iter().map(|it| (text(*it), *it)).collect(), row.count);
    choice_of(
        letters,
        &format!("count-{letters}"),
        options,
        &row.level,
        link.reads(move |it| Some(ClusterMsg::SetCount(count, it).into())),
    )
}

/// Renders a menu for W or R whose options are Cassandra's level names, such as QUORUM.
pub(super) fn named_levels(row: &CountRow, n: u8, name: &str, link: &AppLink) -> Html {
    let (places, chosen) = page::setup::listed_levels(row, n);
    let options = places
        .into_iter()
        .map(|at| (page::count_choice(row.choices[at]).to_ascii_uppercase(), row.choices[at]));
    let count = row.count;
    let on_choose = link.reads(move |it| Some(ClusterMsg::SetCount(count, it).into()));
    choice_of(
        page::quorum_count_name(count).0,
        name,
        options.collect(),
        &row.choices[chosen],
        on_choose,
    )
}

fn sloppy_switch(
    title: &'static str,
    is_on: bool,
    idle: Option<&'static str>,
    link: &AppLink,
) -> Html {
    html! {
        <Switch name="sloppy" {title} meaning={labels::SLOPPY_MEANING} {is_on} {idle}
            on_press={link.sends(ClusterMsg::SetSloppy(!is_on))} />
    }
}

/// Renders the quorum's guarantee and its limits.
fn verdict(verdict: QuorumVerdict, caveat: Option<&'static str>) -> Html {
    let (formula, promise, limit) = page::verdict(verdict);
    let class = match verdict {
        QuorumVerdict::Overlap { .. }
        | QuorumVerdict::ByDataCenter { everywhere: true, .. }
        | QuorumVerdict::LeaderOverlap { risk: LeaderRisk::Outage, .. }
        | QuorumVerdict::LeaderReads { risk: LeaderRisk::Outage } => "verdict is-good",
        _ => "verdict",
    };
    html! {
        <div {class} data-testid="verdict">
            <b>{ formula }</b>
            <span>{ promise }</span>
            <span class="verdict-limit">{ limit }</span>
            { for caveat.map(|text| html! { <span class="verdict-limit">{ text }</span> }) }
        </div>
    }
}

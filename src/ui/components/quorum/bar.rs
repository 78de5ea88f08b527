//! The control bar's quorum section: N, W, R, the sloppy switch, R + W compared with N, and "What can go wrong?".

use super::{answer_stepper, copies_stepper, fixed, is_w_or_r, named_levels, sloppy_switch};
use crate::app::{ClusterMsg, Panel};
use crate::depiction::{Classic, CountRow, QuorumCount, QuorumPanel, QuorumVerdict};
use crate::text::page::{self, controls as words, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::components::BarForm;
use crate::ui::components::data::variant;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::{AppLink, use_link};
use crate::ui::menu;
use std::rc::Rc;
use strum::VariantArray;
use yew::prelude::*;

pub(crate) const OPEN_RISKS: &str = "open-risks";
/// The length of the longest consistency level name that fits in a field of the quorum bar on a phone. `LOCAL_QUORUM`, for
/// example, doesn't fit.
const LEVEL_LETTERS_MAX: usize = 6;
const MENU: &str = "quorum-menu";

#[derive(Properties, PartialEq)]
pub(crate) struct QuorumBarProps {
    pub panel: Rc<QuorumPanel>,
    /// Whether W and R are chosen by name, as in Cassandra.
    pub has_levels: bool,
    /// Whether the run uses last write wins, although its preset uses vector clocks.
    pub has_other_rule: bool,
    /// Why the switch for sloppy quorums has no effect, or `None` if it has one.
    pub idle_sloppy: Option<&'static str>,
    pub preset: &'static str,
    pub form: BarForm,
    pub on_panel: Callback<Panel>,
}

#[component]
pub(crate) fn QuorumBar(props: &QuorumBarProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    let is_in_row = props.form == BarForm::Desk;
    let has_menu = !is_in_row || panel.n_by_center.is_empty();
    let answers = panel.counts.iter().filter(|row| is_w_or_r(row)).map(|row| {
        let [_, shows_r, shows_w] = link.offer.counts;
        if row.count == QuorumCount::R && !shows_r {
            fixed("R", labels::R_MEANING, labels::ASKED_FOR.to_owned())
        } else if row.count == QuorumCount::W && !shows_w {
            fixed("W", labels::W_MEANING, labels::ASKED_FOR.to_owned())
        } else if props.has_levels {
            level(row, panel.n, &link)
        } else {
            answer_stepper(row.count, panel, &link)
        }
    });
    html! {
        <div class="quorum-bar" role="group" aria-label={words::QUORUM} data-testid="quorum-bar">
            <div class="quorum-row">
                { copies_stepper(panel, &link) }
                { for answers }
                if has_menu {
                    { menu_button(props, &link) }
                } else {
                    { arithmetic(panel, &link) }
                }
                if is_in_row {
                    if panel.can_be_sloppy() {
                        { sloppy_switch(words::SLOPPY, panel.sloppy, props.idle_sloppy, &link) }
                    }
                    { risks(props, &link) }
                }
            </div>
            if has_menu {
                { menu(props, &link) }
            }
        </div>
    }
}

/// Renders the classic settings, and the controls that the bar has no room for.
fn menu(props: &QuorumBarProps, link: &AppLink) -> Html {
    let panel = &props.panel;
    // A button that names the rules confirms the choice, so its menu needn't cover the stage.
    let after_switch =
        (props.form == BarForm::Presenter).then(|| Callback::from(|_| menu::close(MENU)));
    html! {
        <div id={MENU} popover="auto" ~style={menu::anchored(MENU)} class="menu menu-quorum" data-testid={MENU} onkeydown={|event| menu::on_key(&event)}>
            <div>
                if panel.n_by_center.is_empty() {
                    <h2 class="menu-title">{ words::CLASSICS }</h2>
                    { classics(panel, link) }
                    <p class="menu-note" hidden={!panel.can_be_sloppy()}>{ words::CLASSICS_ARE_STRICT }</p>
                }
                if props.form != BarForm::Desk {
                    if panel.can_be_sloppy() {
                        <div onclick={after_switch}>{ sloppy_switch(labels::SLOPPY, panel.sloppy, props.idle_sloppy, link) }</div>
                    }
                    { risks(props, link) }
                }
            </div>
        </div>
    }
}

impl QuorumBarProps {
    /// Returns true if the comparison of R + W with N is the label of the menu's button. A phone has no room for it beside
    /// named levels.
    fn has_label(&self) -> bool {
        self.form == BarForm::Desk || self.form == BarForm::Phone && !self.has_levels
    }
}

/// Compares R + W with N, unless the class is asked about that.
fn comparison(panel: &QuorumPanel, link: &AppLink) -> Option<&'static str> {
    words::arithmetic(panel).filter(|_| !link.offer.hides_overlap)
}

/// Renders the comparison of R + W with N, and says so if stand-ins void its promise.
fn arithmetic(panel: &QuorumPanel, link: &AppLink) -> Html {
    let is_sloppy = matches!(panel.verdict, QuorumVerdict::SloppyOverlap { .. });
    html! {
        <span class="arithmetic" data-testid="arithmetic" data-verdict={variant(panel.verdict)}>
            if let Some(comparison) = comparison(panel, link) {
                <span translate="no">{ comparison }{ if is_sloppy { "," } else { "" } }</span>
                if is_sloppy { { " " }<span>{ words::BUT_SLOPPY }</span> }
            }
        </span>
    }
}

/// Renders the button that opens the menu of further settings. In the presenter view, its label names the current protocol
/// settings, because the bar has room and nothing else shows them.
fn menu_button(props: &QuorumBarProps, link: &AppLink) -> Html {
    let panel = &props.panel;
    let rules = match props.form {
        BarForm::Presenter => {
            let is_sloppy = (panel.can_be_sloppy() && !props.has_levels)
                .then_some(panel.sloppy && props.idle_sloppy.is_none());
            Some(page::presenter::rules(props.preset, is_sloppy, props.has_other_rule))
        }
        BarForm::Desk | BarForm::Phone => None,
    };
    let has_words = rules.is_some() || props.has_label() && comparison(panel, link).is_some();
    let class = match rules {
        Some(_) => "opener named-rules",
        None if props.has_label() => "opener quorum-label",
        None => "quorum-more",
    };
    html! {
        <button class={classes!("button", class)} ~style={menu::anchor(MENU)} popovertarget={MENU}
            aria-label={(!has_words).then_some(words::MORE_SETTINGS)} title={words::MORE_SETTINGS} data-testid="quorum-more">
            { rules.unwrap_or_default() }
            if props.has_label() { { arithmetic(panel, link) } }
            if !has_words { { icon(Icon::More) } }
        </button>
    }
}

fn risks(props: &QuorumBarProps, link: &AppLink) -> Html {
    let is_in_menu = props.form != BarForm::Desk;
    html! {
        <p class="quorum-risks">
            if !props.has_label() { { arithmetic(&props.panel, link) } }
            <button id={OPEN_RISKS} class="plain-button" popovertarget={is_in_menu.then_some(MENU)} popovertargetaction={is_in_menu.then_some("hide")}
                data-testid={OPEN_RISKS} onclick={props.on_panel.reform(|_| Panel::Risks)}>{ page::risks::TITLE }</button>
        </p>
    }
}

fn level(row: &CountRow, n: u8, link: &AppLink) -> Html {
    let letter = page::quorum_count_name(row.count).0;
    let name = page::count_choice(row.level).to_ascii_uppercase();
    let long_name = (name.len() > LEVEL_LETTERS_MAX).then(|| {
        html! { <span class="level-name" aria-hidden="true">{ name }</span> }
    });
    html! {
        <label class={classes!("level", long_name.is_some().then_some("is-long"))}>
            <b>{ letter }</b>{ named_levels(row, n, &format!("count-{letter}"), link) }{ for long_name }
        </label>
    }
}

fn classics(panel: &QuorumPanel, link: &AppLink) -> Html {
    let item = |(at, &classic): (usize, &Classic)| {
        let (name, (w, r)) = (words::classic(classic), classic.counts(panel.answers_most));
        html! {
            <button class="menu-item" aria-pressed={aria_bool(classic.is_chosen(panel))} popovertarget={MENU} popovertargetaction="hide"
                data-testid={format!("classic-{at}")} onclick={link.sends(ClusterMsg::Classic(classic))}><b>{ words::setting(w, r) }</b>{ " " }{ name }</button>
        }
    };
    Classic::VARIANTS.iter().enumerate().map(item).collect()
}

//! The bar under the workbench's stage: N, W, R, the sloppy switch and what they guarantee.

use super::{answer_stepper, copies_stepper, is_w_or_r, level_choice, sloppy_switch};
use crate::app::ClusterMsg;
use crate::scene::{CountRow, QuorumCount, QuorumPanel};
use crate::text::page::{self, controls as words, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::components::data::variant;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::{AppLink, use_link};
use crate::ui::menu;
use std::rc::Rc;
use yew::prelude::*;

const GUARANTEE: &str = "guarantee";
const MENU: &str = "quorum-menu";

#[derive(Properties, PartialEq)]
pub(crate) struct QuorumBarProps {
    pub panel: Rc<QuorumPanel>,
    /// Whether W and R are chosen by name, as in Cassandra.
    pub has_levels: bool,
    /// On a phone, the switch and the guarantee are in the bar's menu.
    pub is_phone: bool,
}

#[component]
pub(crate) fn QuorumBar(props: &QuorumBarProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    let has_classics = panel.n_by_center.is_empty();
    let answers = panel.counts.iter().filter(|row| is_w_or_r(row)).map(|row| {
        if props.has_levels { level(row, &link) } else { answer_stepper(row.count, panel, &link) }
    });
    html! {
        <div class="quorum-bar" role="group" aria-label={words::BAR} aria-describedby={GUARANTEE} data-testid="quorum-bar">
            <div class="quorum-row">
                { copies_stepper(panel, &link) }
                { for answers }
                <button class="button quorum-more" hidden={!has_classics && !props.is_phone} popovertarget={MENU}
                    aria-label={words::MORE_SETTINGS} title={words::MORE_SETTINGS} data-testid="quorum-more">{ icon(Icon::More) }</button>
                if !props.is_phone {
                    { switch_and_guarantee(words::SLOPPY, panel, &link) }
                }
            </div>
            <div id={MENU} popover="auto" class="menu menu-quorum" data-testid={MENU} onkeydown={|event| menu::on_key(&event)}>
                if has_classics {
                    <h2 class="menu-title">{ words::CLASSICS }</h2>
                    { classics(panel, &link) }
                }
                if props.is_phone {
                    { switch_and_guarantee(labels::SLOPPY, panel, &link) }
                }
            </div>
        </div>
    }
}

fn switch_and_guarantee(title: &'static str, panel: &QuorumPanel, link: &AppLink) -> Html {
    html! {
        <>
            if panel.can_be_sloppy() {
                { sloppy_switch(title, panel.sloppy, link) }
            }
            <p id={GUARANTEE} class="guarantee" data-testid="guarantee" data-verdict={variant(panel.verdict)}>
                { words::guarantee(panel) }
            </p>
        </>
    }
}

fn level(row: &CountRow, link: &AppLink) -> Html {
    html! {
        <label class="level"><b>{ page::quorum_count_name(row.count).0 }</b>{ level_choice(row, true, link) }</label>
    }
}

fn classics(panel: &QuorumPanel, link: &AppLink) -> Html {
    let n = panel.n;
    // `SetQuorum` keeps a named level of the same number, but ANY isn't W = 1.
    let any = panel.counts.iter().find(|row| row.count == QuorumCount::W && panel.stored == 0);
    let one = any.and_then(|row| row.choices.first().copied());
    let item = |(place, (name, w, r)): (usize, (&'static str, u8, u8))| {
        let link = link.clone();
        let onclick = move |_| {
            if let (Some(one), 1) = (one, w) {
                link.send(ClusterMsg::SetCount(QuorumCount::W, one));
            }
            link.send(ClusterMsg::SetQuorum { n, r, w });
        };
        let is_chosen = (panel.w, panel.r) == (w, r) && any.is_none();
        html! {
            <button class="menu-item" aria-pressed={aria_bool(is_chosen)} popovertarget={MENU} popovertargetaction="hide"
                data-testid={format!("classic-{place}")} {onclick}><b>{ words::setting(w, r) }</b>{ " " }{ name }</button>
        }
    };
    words::classics(panel.answers_most).into_iter().enumerate().map(item).collect()
}

//! The switch between the stage's views: a row of the main ones with a menu of the others, or one menu of all.

use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::depiction::StageView;
use crate::text::page::views::{self, Picture};
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use crate::ui::menu;
use crate::ui::screen::ViewsPlace;
use yew::prelude::*;

const MENU: &str = "view-menu";
const MAIN: [StageView; 4] =
    [StageView::Ring, StageView::Sequence, StageView::Quorum, StageView::Versions];

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct ViewSwitchProps {
    pub shown: StageView,
    pub picture: Picture,
    /// Whether the run has traffic or a capacity. The Load view has nothing to show without either.
    pub has_load: bool,
    pub place: ViewsPlace,
}

impl ViewSwitchProps {
    /// Returns true if the switch lists this view. A single-leader cluster stores every key on every node, so it has no
    /// Keys or Repair view.
    fn offers(&self, view: StageView) -> bool {
        view == self.shown
            || match view {
                StageView::Keys | StageView::Repair => self.picture != Picture::Leader,
                StageView::Load => self.has_load,
                _ => true,
            }
    }
}

#[component]
pub(crate) fn ViewSwitch(props: &ViewSwitchProps) -> Html {
    let link = use_link();
    let in_row: &[StageView] = if props.place == ViewsPlace::Row { &MAIN } else { &[] };
    let id = |view: StageView| format!("view-{}", view.name());
    let button = |&view: &StageView| {
        let (name, question) = views::name(view, props.picture);
        html! {
            <button class="panel-tab" aria-pressed={aria_bool(view == props.shown)} title={question}
                data-testid={id(view)} onclick={link.sends(ViewMsg::ShowView(view))}>{ name }</button>
        }
    };
    let item = |&view: &StageView| {
        let (name, question) = views::name(view, props.picture);
        html! {
            <button class="menu-item" aria-pressed={aria_bool(view == props.shown)} popovertarget={MENU} popovertargetaction="hide"
                data-testid={id(view)} onclick={link.sends(ViewMsg::ShowView(view))}><b>{ name }</b>{ " " }{ question }</button>
        }
    };
    let others = StageView::ALL.iter().filter(|it| props.offers(**it) && !in_row.contains(it));
    html! {
        <div class="view-switch" role="group" aria-label={views::SWITCH}>
            <>{ for in_row.iter().map(button) }</>
            { opener(props, !in_row.contains(&props.shown)) }
            <div id={MENU} popover="auto" ~style={menu::anchored(MENU)} class="menu menu-views" onkeydown={|event| menu::on_key(&event)}>
                <>{ for others.map(item) }</>
            </div>
        </div>
    }
}

/// Renders the button that opens the menu of views. `has_shown` is true if the current view is one of the menu's items.
fn opener(props: &ViewSwitchProps, has_shown: bool) -> Html {
    let name = if has_shown { views::name(props.shown, props.picture).0 } else { views::OTHERS };
    match props.place {
        ViewsPlace::Header => html! {
            <button class="button bar-button" ~style={menu::anchor(MENU)} popovertarget={MENU} title={views::SWITCH} aria-label={views::SWITCH}
                data-testid={MENU}>{ icon(Icon::View) }<span class="bar-word">{ views::SWITCH }</span></button>
        },
        ViewsPlace::Menu => html! {
            <button class="button opener named-view" ~style={menu::anchor(MENU)} popovertarget={MENU} title={views::SWITCH} data-testid={MENU}>{ name }</button>
        },
        ViewsPlace::Row => html! {
            <button class="panel-tab opener" aria-current={aria_bool(has_shown)} ~style={menu::anchor(MENU)} popovertarget={MENU} title={views::OTHERS_TIP}
                data-testid={MENU}>{ name }</button>
        },
    }
}

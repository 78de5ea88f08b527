//! The switch between the stage's views: a row of the main ones with a menu of the others, or one menu of all.

use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::scene::StageView;
use crate::text::page::views::{self, Picture};
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use crate::ui::menu;
use yew::prelude::*;

const MENU: &str = "view-menu";
const OTHERS: &str = "other-views";
const MAIN: [StageView; 4] =
    [StageView::Ring, StageView::Sequence, StageView::Quorum, StageView::Versions];

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct ViewSwitchProps {
    pub shown: StageView,
    pub picture: Picture,
    /// Whether the run has traffic or a capacity. The Load view has nothing to show without either.
    pub has_load: bool,
}

impl ViewSwitchProps {
    /// A single leader stores every key on every node, so it has no spread to show and no trees to compare.
    fn offered(&self) -> impl Iterator<Item = &'static StageView> {
        StageView::ALL.iter().filter(|view| {
            **view == self.shown
                || match view {
                    StageView::Keys | StageView::Repair => self.picture != Picture::Leader,
                    StageView::Load => self.has_load,
                    _ => true,
                }
        })
    }

    fn shown_name(&self) -> &'static str {
        views::name(self.shown, self.picture).0
    }

    /// Renders a view as an item of `menu`. Its test ID starts with `prefix`.
    fn item(&self, view: StageView, menu: &'static str, prefix: &str, link: &AppLink) -> Html {
        let (name, question) = views::name(view, self.picture);
        html! {
            <button class="menu-item" aria-pressed={aria_bool(view == self.shown)} popovertarget={menu}
                popovertargetaction="hide" data-testid={format!("{prefix}-{}", view.name())}
                onclick={link.sends(ViewMsg::ShowView(view))}><b>{ name }</b>{ " " }{ question }</button>
        }
    }
}

#[component]
pub(crate) fn ViewSwitch(props: &ViewSwitchProps) -> Html {
    let link = use_link();
    let button = |&view: &StageView| {
        let (name, question) = views::name(view, props.picture);
        html! {
            <button class="panel-tab" aria-pressed={aria_bool(view == props.shown)} title={question}
                data-testid={format!("view-{}", view.name())} onclick={link.sends(ViewMsg::ShowView(view))}>{ name }</button>
        }
    };
    let is_other = !MAIN.contains(&props.shown);
    let others = props.offered().filter(|view| !MAIN.contains(view));
    html! {
        <div class="view-switch" role="group" aria-label={views::SWITCH}>
            { for MAIN.iter().map(button) }
            <button class="panel-tab opener" aria-current={aria_bool(is_other)} popovertarget={OTHERS} title={views::OTHERS_TIP}
                data-testid={OTHERS}>{ if is_other { props.shown_name() } else { views::OTHERS } }</button>
            <div id={OTHERS} popover="auto" class="menu menu-views" onkeydown={|event| menu::on_key(&event)}>
                { for others.map(|view| props.item(*view, OTHERS, "view", &link)) }
            </div>
        </div>
    }
}

/// The top bar's menu, for screens without room for the row.
#[component]
pub(crate) fn ViewMenu(props: &ViewSwitchProps) -> Html {
    let link = use_link();
    html! {
        <div class="view-menu">
            <button class="button bar-button" popovertarget={MENU} title={views::SWITCH} aria-label={views::SWITCH}
                data-testid={MENU}>{ icon(Icon::View) }<span class="bar-word">{ views::SWITCH }</span></button>
            { all_views(props, &link) }
        </div>
    }
}

/// The presenter's menu, whose button names the view.
#[component]
pub(crate) fn NamedViewMenu(props: &ViewSwitchProps) -> Html {
    let link = use_link();
    html! {
        <>
            <button class="button opener named-view" popovertarget={MENU} title={views::SWITCH} data-testid={MENU}>{ props.shown_name() }</button>
            { all_views(props, &link) }
        </>
    }
}

fn all_views(props: &ViewSwitchProps, link: &AppLink) -> Html {
    html! {
        <div id={MENU} popover="auto" class="menu menu-views" onkeydown={|event| menu::on_key(&event)}>
            { for props.offered().map(|view| props.item(*view, MENU, "menu-view", link)) }
        </div>
    }
}

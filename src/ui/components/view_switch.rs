//! The switch between the stage's views: a row of buttons, or a menu where a row doesn't fit.

use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::scene::StageView;
use crate::text::page::views::{self, Picture};
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use yew::prelude::*;

const MENU: &str = "view-menu";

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
    html! {
        <div class="view-switch" role="group" aria-label={views::SWITCH}>{ for props.offered().map(button) }</div>
    }
}

#[component]
pub(crate) fn ViewMenu(props: &ViewSwitchProps) -> Html {
    let link = use_link();
    let item = |&view: &StageView| {
        let (name, question) = views::name(view, props.picture);
        html! {
            <button class="menu-item" aria-pressed={aria_bool(view == props.shown)} popovertarget={MENU}
                popovertargetaction="hide" data-testid={format!("menu-view-{}", view.name())}
                onclick={link.sends(ViewMsg::ShowView(view))}><b>{ name }</b>{ " " }{ question }</button>
        }
    };
    html! {
        <div class="view-menu">
            <button class="button bar-button" popovertarget={MENU} title={views::SWITCH} aria-label={views::SWITCH}
                data-testid={MENU}>{ icon(Icon::View) }<span class="bar-word">{ views::SWITCH }</span></button>
            <div id={MENU} popover="auto" class="menu menu-views">{ for props.offered().map(item) }</div>
        </div>
    }
}

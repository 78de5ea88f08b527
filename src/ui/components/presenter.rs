//! The parts of the presenter view's menu. Each is a component, so that a frame renders none again.

use super::blank::Blank;
use super::client::ValueChoice;
use super::demos::DemoMenu;
use super::more_menu::{MORE_MENU, menu_item};
use crate::app::change::ChangeMsg;
use crate::app::{BranchMsg, ClusterMsg, ExportMsg, FileMsg, Msg, Panel, ReplayMsg};
use crate::text::page::{self, export, labels, link_code, notes, presenter as words, workbench};
use crate::ui::folds::Fold;
use crate::ui::link::use_link;
use crate::ui::menu;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ClusterItemsProps {
    pub can_add_client: bool,
    pub on_panel: Callback<Panel>,
}

#[component]
pub(crate) fn ClusterItems(props: &ClusterItemsProps) -> Html {
    let link = use_link();
    html! {
        <div>
            <h2 class="menu-title">{ workbench::CLUSTER }</h2>
            { menu_item("menu-add-node", labels::ADD_NODE, link.sends(ClusterMsg::AddNode)) }
            { item_if(props.can_add_client, "menu-add-client", words::ADD_CLIENT, link.sends(Msg::Change(ChangeMsg::AddClient))) }
            { menu_item("open-network", words::NETWORK, props.on_panel.reform(|_| Panel::Network)) }
            { menu_item("open-rules", words::RULES, props.on_panel.reform(|_| Panel::Rules)) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct RunItemsProps {
    pub can_redo: bool,
    pub demo: Option<usize>,
    pub on_fold: Callback<Fold>,
}

#[component]
pub(crate) fn RunItems(props: &RunItemsProps) -> Html {
    let link = use_link();
    html! {
        <div>
            <h2 class="menu-title">{ words::RUN }</h2>
            { menu_item("start-over", labels::START_OVER, link.sends(FileMsg::StartOver)) }
            { item_if(props.can_redo, "redo", words::REDO, link.sends(BranchMsg::Redo)) }
            <DemoMenu shown={props.demo} />
            { menu_item("open-details", words::DETAILS, props.on_fold.reform(|_| Fold::Details)) }
            { menu_item("export", export::OPEN, link.sends(FileMsg::Exports(ExportMsg::Open))) }
            <p class="menu-note">{ words::NEW_VALUES }</p>
            <div onclick={|_| menu::close(MORE_MENU)}><ValueChoice /></div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ReplayItemsProps {
    /// From `Model::other_systems`.
    pub presets: Vec<&'static str>,
}

#[component]
pub(crate) fn ReplayItems(props: &ReplayItemsProps) -> Html {
    let link = use_link();
    let item = |preset: &&'static str| {
        html! {
            <button class="menu-item" popovertarget={MORE_MENU} popovertargetaction="hide" data-testid={format!("menu-replay-{preset}")}
                onclick={link.sends(ReplayMsg::On(preset))}>{ page::preset(preset).0 }</button>
        }
    };
    html! {
        <div>
            <h2 class="menu-title">{ words::REPLAY }</h2>
            <p class="menu-note" hidden={!props.presets.is_empty()}>{ words::NOTHING_TO_REPLAY }</p>
            <div class="replay-items">{ for props.presets.iter().map(item) }</div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ScreenItemsProps {
    /// Set in a demo.
    pub on_notes: Option<Callback<MouseEvent>>,
    pub on_blank: Callback<Option<Blank>>,
    pub on_present: Callback<bool>,
}

#[component]
pub(crate) fn ScreenItems(props: &ScreenItemsProps) -> Html {
    let link = use_link();
    html! {
        <div>
            <h2 class="menu-title">{ words::SCREEN }</h2>
            { menu_item("present-code", link_code::SHOW, link.sends(FileMsg::ShowCode)) }
            { menu_item("present-blank", words::BLANK, props.on_blank.reform(|_| Some(Blank::Black))) }
            { menu_item("present-end", labels::PRESENT_END, props.on_present.reform(|_| false)) }
            { for props.on_notes.clone().map(|onclick| menu_item("present-notes", notes::TITLE, onclick)) }
        </div>
    }
}

/// Renders an item that keeps its place while it can't be used.
fn item_if(
    is_enabled: bool,
    name: &'static str,
    title: &'static str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button class="menu-item" disabled={!is_enabled} popovertarget={MORE_MENU} popovertargetaction="hide"
            data-testid={name} {onclick}>{ title }</button>
    }
}

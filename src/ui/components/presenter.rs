//! The parts of the presenter view's menu. Each is a component, so that a frame renders none again.

use super::blank::Blank;
use super::demos::DemoMenu;
use super::more_menu::{MORE_MENU, menu_item};
use crate::app::{BranchMsg, ExportMsg, FileMsg, Panel, ShopPanel};
use crate::text::page::{
    actions, export, labels, link_code, notes, presenter as words, risks, setup,
};
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct RunItemsProps {
    pub can_redo: bool,
    pub demo: Option<usize>,
    pub shop: ShopPanel,
    pub on_panel: Callback<Panel>,
}

#[component]
pub(crate) fn RunItems(props: &RunItemsProps) -> Html {
    let link = use_link();
    html! {
        <div>
            <h2 class="menu-title">{ words::RUN }</h2>
            { menu_item("menu-actions", actions::TITLE, props.on_panel.reform(|_| Panel::Network)) }
            { menu_item("menu-setup", setup::TITLE, props.on_panel.reform(|_| Panel::Rules)) }
            { menu_item("menu-risks", risks::TITLE, props.on_panel.reform(|_| Panel::Risks)) }
            { super::shop::traffic_item(props.shop, &link) }
            { menu_item("menu-start-over", labels::START_OVER, link.sends(FileMsg::StartOver)) }
            { item_if(props.can_redo, "redo", words::REDO, link.sends(BranchMsg::Redo)) }
            <DemoMenu shown={props.demo} />
            { menu_item("export", export::OPEN, link.sends(FileMsg::Exports(ExportMsg::Open))) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ScreenItemsProps {
    /// Opens or closes the speaker's notes. It's set only in a lecture scene.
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

/// Renders a menu item. Unless `is_enabled`, it's disabled rather than hidden, so that the menu doesn't shift.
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

//! The header's overflow menu: files, presenter view, help, theme and size.

use super::icons::{Icon, icon};
use crate::app::Theme;
use crate::text::page::{labels, lesson_list, workbench};
use crate::ui::browser;
use crate::ui::settings::{Settings, theme_title};
use web_sys::{File, HtmlElement};
use yew::prelude::*;

pub(crate) const MORE_BUTTON: &str = "more";
pub(crate) const MORE_MENU: &str = "more-menu";

#[derive(Properties, PartialEq)]
pub(super) struct MoreMenuProps {
    pub settings: Settings,
    pub on_change: Callback<Settings>,
    /// Turns the presenter view on or off. It's set only if the header has no room for its own Present button.
    pub on_present: Option<Callback<bool>>,
    pub on_file: Callback<File>,
    pub on_help: Callback<()>,
    /// Menu items for the current run.
    pub children: Html,
}

/// Renders the menu as a popover, which closes on Escape or an outside click.
#[component]
pub(super) fn MoreMenu(props: &MoreMenuProps) -> Html {
    let settings = props.settings;
    let onchange = props.on_change.reform(move |event: Event| Settings {
        is_projected: browser::is_checked(&event),
        ..settings
    });
    let field = use_node_ref();
    let on_open = use_callback(field.clone(), |_, field| {
        if let Some(field) = field.cast::<HtmlElement>() {
            field.click();
        }
    });
    let on_file = use_callback(props.on_file.clone(), |event: Event, on_file| {
        if let Some(file) = browser::chosen_file(&event) {
            on_file.emit(file);
        }
    });
    // The dialog restores focus when it closes, but the menu item will be hidden by then.
    let on_help = props.on_help.reform(|_| browser::focus(MORE_BUTTON));
    html! {
        <>
            { more_button() }
            <div id={MORE_MENU} popover="auto" class="menu" data-testid={MORE_MENU}>
                <div>{ for props.on_present.iter().map(|it| menu_item("present", labels::PRESENT, it.reform(|_| true))) }</div>
                <div>{ props.children.clone() }</div>
                { menu_item("open", labels::OPEN, on_open) }
                { super::guide::link("menu-item", "menu-guide", lesson_list::READ_GUIDE) }
                { menu_item("help", labels::HELP, on_help) }
                <fieldset class="menu-group">
                    <legend>{ labels::THEME }</legend>
                    <div>{ for Theme::ALL.into_iter().map(|theme| choice(theme, props)) }</div>
                </fieldset>
                <label class="menu-choice">
                    <input type="checkbox" checked={settings.is_projected} {onchange} />
                    <span>{ labels::PROJECTOR }</span>
                </label>
                <p class="menu-offline" data-testid="available-offline">{ labels::AVAILABLE_OFFLINE }</p>
            </div>
            <input ref={field} id="open-field" type="file" hidden=true accept=".json,application/json,text/plain"
                data-testid="open-field" onchange={on_file} />
        </>
    }
}

pub(crate) fn more_button() -> Html {
    html! {
        <button id={MORE_BUTTON} class="button bar-button" popovertarget={MORE_MENU} title={workbench::MORE}
            aria-label={workbench::MORE} data-testid={MORE_BUTTON}>{ icon(Icon::More) }</button>
    }
}

pub(super) fn menu_item(
    name: &'static str,
    title: impl Into<AttrValue>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button class="menu-item" popovertarget={MORE_MENU} popovertargetaction="hide" data-testid={name} {onclick}>{ title.into() }</button>
    }
}

fn choice(theme: Theme, props: &MoreMenuProps) -> Html {
    let settings = props.settings;
    let onchange = props.on_change.reform(move |_| Settings { theme, ..settings });
    html! {
        <label key={theme.name()} class="menu-choice">
            <input type="radio" name="theme" value={theme.name()} checked={settings.theme == theme}
                {onchange} />
            <span>{ theme_title(theme) }</span>
        </label>
    }
}

//! The bar at the top: the name, the tabs, and what concerns the run as a whole.

use super::display_menu::{DISPLAY_MENU, DisplayMenu};
use super::icons::{Icon, icon};
use crate::app::{FileMsg, LessonMsg, Tab};
use crate::scene::SystemPanel;
use crate::text::page::{self, labels, lesson, link_code};
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use crate::ui::settings::Settings;
use crate::ui::shown::Shown;
use std::rc::Rc;
use web_sys::{File, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TopBarProps {
    pub tab: Tab,
    /// Whether a run is on the stage.
    pub has_run: bool,
    /// Whether that run was opened with something done in it.
    pub can_replay: bool,
    /// The title of the run.
    pub title: AttrValue,
    pub system: Rc<SystemPanel>,
    pub settings: Settings,
    pub on_settings: Callback<Settings>,
    /// Takes a file that was chosen to be opened.
    pub on_file: Callback<File>,
    pub on_help: Callback<()>,
    /// What is pressed in the bar leads to its card.
    pub on_show: Callback<Shown>,
    /// The presenter view is wanted.
    pub on_present: Callback<bool>,
}

/// The bar at the top.
#[component]
pub(crate) fn TopBar(props: &TopBarProps) -> Html {
    let link = use_link();
    let is_workbench = props.tab == Tab::Sandbox;
    let is_lesson = props.has_run && !is_workbench;
    html! {
        <header class="top-bar">
            { brand() }
            { tabs(props.tab, &link) }
            { title(props) }
            { for is_workbench.then(|| system_badge(&props.system, &props.on_show)) }
            <span class="spring"></span>
            { for is_workbench.then(|| about_run(props.can_replay, &link)) }
            { for is_lesson.then(|| share(&link)) }
            <OpenFile on_file={props.on_file.clone()} />
            { display_button() }
            <DisplayMenu settings={props.settings} on_change={props.on_settings.clone()}
                on_present={&props.on_present} />
            { help_button(&props.on_help) }
        </header>
    }
}

/// What can be done with the run as a whole.
fn about_run(can_replay: bool, link: &AppLink) -> Html {
    let replay = || {
        html! {
            <BarButton title={labels::REPLAY} tip={labels::REPLAY_TIP} name="replay"
                picture={Icon::Play} on_press={link.sends(FileMsg::Replay)} />
        }
    };
    html! {
        <>
            { for can_replay.then(replay) }
            <BarButton title={labels::START_OVER} tip={labels::START_OVER_TIP} name="start-over"
                picture={Icon::Restart} on_press={link.sends(FileMsg::StartOver)} />
            { share(link) }
            <BarButton title={labels::SAVE} tip={labels::SAVE_TIP} name="save" picture={Icon::Save}
                on_press={link.sends(FileMsg::Save)} />
        </>
    }
}

fn share(link: &AppLink) -> Html {
    html! {
        <>
            <BarButton title={labels::SHARE} tip={labels::SHARE_TIP} name="share" picture={Icon::Share}
                opens={SHARE_MENU} on_press={link.sends(FileMsg::Share)} />
            { share_menu(link) }
        </>
    }
}

/// The run that a user has for themselves, and the lessons.
fn tabs(shown: Tab, link: &AppLink) -> Html {
    let tab = |tab: Tab, name: &'static str, picture, title: &'static str| {
        html! {
            <button class="tab" aria-label={title} aria-current={(tab == shown).then_some("page")}
                data-testid={name} onclick={link.sends(LessonMsg::ShowTab(tab))}>
                { icon(picture) }<span class="tab-word">{ title }</span>
            </button>
        }
    };
    html! {
        <nav class="tabs" aria-label={lesson::TABS}>
            { tab(Tab::Sandbox, "tab-sandbox", Icon::Ring, lesson::WORKBENCH) }
            { tab(Tab::Lessons, "tab-lessons", Icon::Lessons, lesson::LESSONS) }
        </nav>
    }
}

/// The title of the run, where that says more than the tab.
fn title(props: &TopBarProps) -> Html {
    let is_said = !props.has_run || props.title == lesson::SANDBOX;
    html! {
        <span class="run-title" hidden={is_said} data-testid="title" title={props.title.clone()}>
            { &props.title }
        </span>
    }
}

/// The kind of cluster that runs.
fn system_badge(panel: &SystemPanel, on_show: &Callback<Shown>) -> Html {
    let class = if panel.changes == 0 { "tag tag-idle" } else { "tag tag-wait" };
    html! {
        <button class={classes!("system-badge", class)} title={labels::SYSTEM_TIP} data-testid="system-badge"
            onclick={on_show.reform(|_| Shown::System)}>
            { page::system_badge(panel.preset, panel.quorum, panel.changes) }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct BarButtonProps {
    title: &'static str,
    tip: &'static str,
    /// A test's handle.
    name: &'static str,
    picture: Icon,
    /// The id of the menu that it opens.
    #[prop_or_default]
    opens: Option<&'static str>,
    on_press: Callback<MouseEvent>,
}

/// A button of the bar: icon and word. The word goes where there is no room for it.
#[component]
fn BarButton(props: &BarButtonProps) -> Html {
    html! {
        <button id={format!("bar-{}", props.name)} class="button bar-button" popovertarget={props.opens}
            title={props.tip}
            aria-label={props.title} data-testid={props.name} onclick={&props.on_press}>
            { icon(props.picture) }
            <span class="bar-word">{ props.title }</span>
        </button>
    }
}

pub(crate) fn brand() -> Html {
    html! { <h1 class="brand">{ logo() }<span class="brand-name">{ labels::PRODUCT }</span></h1> }
}

/// The mark: a ring with three nodes.
fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
            <circle class="logo-ring" cx="12" cy="12" r="9" />
            <circle class="logo-node hue-0" cx="12" cy="3" r="3" />
            <circle class="logo-node hue-2" cx="19.8" cy="16.5" r="3" />
            <circle class="logo-node hue-1" cx="4.2" cy="16.5" r="3" />
        </svg>
    }
}

/// The id of the button that shares, to which the focus goes back.
pub(crate) const SHARE_BUTTON: &str = "bar-share";
const SHARE_MENU: &str = "share-menu";

/// What else can be done with the link, once it is copied.
fn share_menu(link: &AppLink) -> Html {
    html! {
        <div id={SHARE_MENU} popover="auto" class="menu menu-share" data-testid="share-menu">
            <button class="menu-item" popovertarget={SHARE_MENU} popovertargetaction="hide"
                data-testid="show-code" onclick={link.sends(FileMsg::ShowCode)}>
                { link_code::SHOW }
            </button>
        </div>
    }
}
fn display_button() -> Html {
    html! {
        <button class="button bar-button" popovertarget={DISPLAY_MENU} title={labels::DISPLAY_TIP}
            aria-label={labels::DISPLAY} data-testid="display">
            { icon(Icon::Display) }
        </button>
    }
}

fn help_button(on_help: &Callback<()>) -> Html {
    html! {
        <button class="button bar-button" title={labels::HELP_TIP} aria-label={labels::HELP}
            data-testid="help" onclick={on_help.reform(|_| ())}>
            { icon(Icon::Help) }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct OpenFileProps {
    on_file: Callback<File>,
}

/// Opens a saved run: a visible button in front of the browser's own field.
#[component]
fn OpenFile(props: &OpenFileProps) -> Html {
    let field = use_node_ref();
    let on_press = use_callback(field.clone(), |_, field| {
        if let Some(field) = field.cast::<HtmlElement>() {
            field.click();
        }
    });
    let on_file = props.on_file.clone();
    let onchange = move |event: Event| {
        if let Some(file) = browser::chosen_file(&event) {
            on_file.emit(file);
        }
    };
    html! {
        <>
            <BarButton title={labels::OPEN} tip={labels::OPEN_TIP} name="open" picture={Icon::Open}
                {on_press} />
            <input ref={field} id="open-field" type="file" class="visually-hidden" tabindex="-1"
                aria-hidden="true" accept=".json,application/json,text/plain" data-testid="open-field"
                {onchange} />
        </>
    }
}

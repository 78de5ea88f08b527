//! The lecture demo menu and the current demo's card.

use super::icons::{Icon, icon};
use crate::app::examples::{LECTURE, READY_MADE};
use crate::app::{
    Bookmark, Contents, DemoPanel, DemoState, FileMsg, LessonMsg, Msg, Slot, Tab, TimeMsg,
};
use crate::text::page::lecture as words;
use crate::ui::link::{AppLink, use_link};
use crate::ui::{browser, menu};
use yew::prelude::*;

const MENU: &str = "scenes-menu";

/// Sets the URL to a demo's link and returns the message that opens the demo.
pub(crate) fn open_demo(link: &str) -> Msg {
    browser::set_fragment(link);
    FileMsg::OpenText(link.to_owned()).into()
}

/// Opens the demo like [`open_demo`], but at the point where the lecturer left it.
pub(crate) fn resume_demo(bookmark: &Bookmark) -> Msg {
    browser::set_fragment(&bookmark.slot.link);
    FileMsg::OpenText(bookmark.link()).into()
}

/// Sets the URL to the demo before `slot`, and returns the message that opens that demo at its end.
pub(crate) fn previous_demo(slot: &Slot) -> Option<Msg> {
    browser::set_fragment(slot.previous.as_ref()?);
    Some(FileMsg::OpenText(slot.end_of_previous()?).into())
}

#[derive(Properties, PartialEq)]
pub(crate) struct DemoMenuProps {
    pub shown: Option<usize>,
}

#[component]
pub(crate) fn DemoMenu(props: &DemoMenuProps) -> Html {
    let link = use_link();
    let item = |number: usize| {
        let (example, topic) = (LECTURE[number].example, LECTURE[number].topic);
        html! {
            <button key={number} class="menu-item" aria-current={(props.shown == Some(number)).then_some("true")}
                popovertarget={MENU} popovertargetaction="hide" data-testid={format!("scene-{}", example.name)}
                onclick={link.reads(move |_| Some(open_demo(&format!("example={}", example.name))))}>
                <span>{ words::numbered(number, example.title) }</span>{ " " }<span class="demo-topic">{ topic }</span>
            </button>
        }
    };
    let (first, rest): (Vec<_>, Vec<_>) =
        (0..LECTURE.len()).partition(|it| READY_MADE.contains(&LECTURE[*it].example.name));
    html! {
        <>
            <button class="button opener" ~style={menu::anchor(MENU)} popovertarget={MENU} data-testid="scenes">{ words::SCENES }</button>
            <div id={MENU} popover="auto" ~style={menu::anchored(MENU)} class="menu menu-scenes" data-testid={MENU} onkeydown={|event| menu::on_key(&event)}>
                <h2 class="menu-title">{ words::MENU_TITLE }</h2>
                <div class="demo-list">{ for first.into_iter().map(item) }</div>
                <h2 class="menu-title">{ words::MORE_SCENES }</h2>
                <div class="demo-list">{ for rest.into_iter().map(item) }</div>
                <p class="menu-note">{ words::MENU_NOTE }</p>
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DemoCardProps {
    pub panel: DemoPanel,
}

/// Renders the card that controls a lecture demo. One button plays the demo's next part, and another opens the next demo.
/// Both keep fixed positions, and the one to press next is highlighted.
#[component]
pub(crate) fn DemoCard(props: &DemoCardProps) -> Html {
    let link = use_link();
    let DemoPanel { slot, title, state, asked, remarks, way_back, .. } = &props.panel;
    let opens = |address: Option<String>| link.reads(move |_| address.as_deref().map(open_demo));
    let (bookmark, cue) = (way_back.clone(), link.sends(TimeMsg::Cue));
    let back = link.reads(move |_| bookmark.as_ref().map(resume_demo));
    let (picture, label, onclick) = match state {
        DemoState::Playing => (Icon::End, words::SKIP, cue),
        DemoState::Waiting(label) => (Icon::Play, &**label, cue),
        DemoState::Changed => (Icon::Play, words::VARY, cue),
        DemoState::Left => (Icon::Back, words::BACK, back.clone()),
        DemoState::Over if way_back.is_some() => (Icon::Back, words::ORIGINAL, back.clone()),
        DemoState::Over => (Icon::Restart, words::AGAIN, opens(Some(slot.link.clone()))),
    };
    let is_over = *state == DemoState::Over;
    let end = (is_over && slot.is_in_lecture && slot.next.is_none()).then_some(words::END);
    let lines = remarks.iter().map(String::as_str).chain(end);
    html! {
        <section class="demo-card" aria-labelledby="demo-title" data-testid="scene"
            data-scene={slot.built_in().map(|it| it.example.name)} data-state={<&str>::from(state)}>
            <h2 id="demo-title" class="demo-title" dir="auto">
                if slot.contents.is_some() { { contents_button(title) } } else { { title } }
            </h2>
            { for slot.contents.as_ref().map(|it| contents_menu(it, &link)) }
            <button class={classes!("button", (!is_over && *state != DemoState::Playing).then_some("is-primary"))} data-testid="cue" {onclick}>
                { icon(picture) }{ label }
            </button>
            if way_back.is_some() && !is_over && *state != DemoState::Left {
                <button class="button" aria-label={words::ORIGINAL} data-testid="scene-back" onclick={back}>{ words::BACK_SHORT }</button>
            } else {
                <button class={classes!("button", is_over.then_some("is-primary"))} hidden={slot.next.is_none()} data-testid="next-scene"
                    onclick={opens(slot.next.clone())}>{ if slot.is_in_lecture { words::NEXT_PART } else { words::NEXT } }</button>
            }
            <div class="demo-remarks" aria-live="polite" data-testid="scene-remarks">
                { asked.clone().map(|asked| html! { <p dir="auto">{ asked }</p> }) }
                { for lines.map(|line| html! { <p>{ line }</p> }) }
            </div>
        </section>
    }
}

const CONTENTS: &str = "lecture-contents";

pub(crate) fn contents_button(title: &str) -> Html {
    html! {
        <button class="contents-button opener" popovertarget={CONTENTS} title={words::CONTENTS} data-testid="open-contents">{ title }</button>
    }
}

/// Renders the lecture's parts and their stops. Each is one press away.
pub(crate) fn contents_menu(contents: &Contents, link: &AppLink) -> Html {
    let item = |part: usize, stop: Option<usize>, text: String| {
        let (address, opened) = (contents.link(part, None), contents.link(part, stop));
        let onclick = link.reads(move |_| {
            browser::set_fragment(&address);
            Some(FileMsg::OpenText(opened.clone()).into())
        });
        html! {
            <button class={classes!("menu-item", stop.map(|_| "is-stop"))} dir="auto" popovertarget={CONTENTS} popovertargetaction="hide"
                aria-current={(part == contents.open && stop.is_none()).then_some("true")}
                data-testid={if stop.is_some() { "contents-stop" } else { "contents-part" }} {onclick}>{ text }</button>
        }
    };
    let items = contents.parts.iter().enumerate().flat_map(|(part, (title, stops))| {
        let stops =
            stops.iter().enumerate().map(move |(stop, text)| item(part, Some(stop), text.clone()));
        [item(part, None, words::numbered(part, title))].into_iter().chain(stops)
    });
    html! {
        <div id={CONTENTS} popover="auto" class="menu menu-contents" data-testid={CONTENTS} onkeydown={|event| menu::on_key(&event)}>
            <h2 class="menu-title">{ words::CONTENTS }</h2>
            { for items }
        </div>
    }
}

#[component]
pub(crate) fn BackToLesson() -> Html {
    let onclick = use_link().sends(LessonMsg::ShowTab(Tab::Lessons));
    html! {
        <div class="demo-card">
            <button class="button is-primary" data-testid="back-to-lesson" {onclick}>{ words::BACK_TO_LESSON }</button>
        </div>
    }
}

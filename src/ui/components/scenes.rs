//! The lecture scene menu and the current scene's card.

use super::icons::{Icon, icon};
use crate::app::examples::LECTURE;
use crate::app::{Bookmark, FileMsg, LessonMsg, Msg, Tab, TimeMsg};
use crate::scene::LectureCard;
use crate::text::page::lecture as words;
use crate::ui::link::use_link;
use crate::ui::{browser, menu};
use yew::prelude::*;

const MENU: &str = "scenes-menu";

/// Sets the URL to a scene's link and returns the message that opens the scene.
pub(crate) fn open_scene(number: usize) -> Msg {
    let link = format!("example={}", LECTURE[number].example.name);
    browser::set_fragment(&link);
    FileMsg::OpenText(link).into()
}

/// Works like [`open_scene`], but opens the scene where the lecturer left it.
pub(crate) fn resume_scene(bookmark: Bookmark) -> Msg {
    open_scene(bookmark.number);
    FileMsg::OpenText(bookmark.link()).into()
}

#[derive(Properties, PartialEq)]
pub(crate) struct SceneMenuProps {
    pub shown: Option<usize>,
}

#[component]
pub(crate) fn SceneMenu(props: &SceneMenuProps) -> Html {
    let link = use_link();
    let item = |number: usize| {
        let example = LECTURE[number].example;
        html! {
            <button key={number} class="menu-item" aria-current={(props.shown == Some(number)).then_some("true")}
                popovertarget={MENU} popovertargetaction="hide" data-testid={format!("scene-{}", example.name)}
                onclick={link.reads(move |_| Some(open_scene(number)))}>{ words::numbered(number, example.title) }</button>
        }
    };
    html! {
        <>
            <button class="button opener" popovertarget={MENU} data-testid="scenes">{ words::SCENES }</button>
            <div id={MENU} popover="auto" class="menu menu-scenes" data-testid={MENU} onkeydown={|event| menu::on_key(&event)}>
                <h2 class="menu-title">{ words::MENU_TITLE }</h2>
                <div class="scene-list">{ for (0..LECTURE.len()).map(item) }</div>
                <p class="menu-note">{ words::MENU_NOTE }</p>
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SceneCardProps {
    pub card: LectureCard,
    /// Set after a what-if.
    pub way_back: Option<Bookmark>,
}

/// Renders both buttons at fixed positions and highlights the one to press next.
#[component]
pub(crate) fn SceneCard(props: &SceneCardProps) -> Html {
    let link = use_link();
    let LectureCard { number, cue, is_playing, .. } = props.card;
    let opens = |number| link.reads(move |_| Some(open_scene(number)));
    let (state, picture, label, onclick) = match (cue, props.way_back) {
        (Some(_), _) if is_playing => ("playing", Icon::End, words::SKIP, link.sends(TimeMsg::Cue)),
        (Some(label), _) => ("waiting", Icon::Play, label, link.sends(TimeMsg::Cue)),
        (None, Some(back)) => {
            ("left", Icon::Back, words::BACK, link.reads(move |_| Some(resume_scene(back))))
        }
        (None, None) => ("over", Icon::Restart, words::AGAIN, opens(number)),
    };
    let is_over = cue.is_none() && props.way_back.is_none();
    html! {
        <section class="scene-card" aria-labelledby="scene-title" data-testid="scene" data-scene={LECTURE[number].example.name} data-state={state}>
            <h2 id="scene-title" class="scene-title">{ words::numbered(number, LECTURE[number].example.title) }</h2>
            <button class={classes!("button", (!is_over && !is_playing).then_some("is-primary"))} data-testid="cue" {onclick}>
                { icon(picture) }{ label }
            </button>
            <button class={classes!("button", is_over.then_some("is-primary"))} hidden={number + 1 == LECTURE.len()}
                data-testid="next-scene" onclick={opens((number + 1) % LECTURE.len())}>{ words::NEXT }</button>
        </section>
    }
}

#[component]
pub(crate) fn BackToLesson() -> Html {
    let onclick = use_link().sends(LessonMsg::ShowTab(Tab::Lessons));
    html! {
        <div class="scene-card">
            <button class="button is-primary" data-testid="back-to-lesson" {onclick}>{ words::BACK_TO_LESSON }</button>
        </div>
    }
}

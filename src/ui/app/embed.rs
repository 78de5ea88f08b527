//! The figure that `embed=1` shows: the headline, the stage, the system, one button and a link to the full
//! page. With room for it, the bar takes the button's place, except in a scene.

use super::App;
use crate::app::examples::LECTURE;
use crate::app::{ClientMsg, FileMsg, Msg, Playback, TimeMsg, ViewMsg};
use crate::depiction::{Depiction, LectureCard, Size, Spotlight};
use crate::text::page::{self, embed as words, labels, lecture, workbench};
use crate::ui::browser;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{Notices, VersionColors};
use crate::ui::hooks::use_size;
use crate::ui::link::use_link;
use crate::ui::stage::PlainStage;
use gloo_events::EventListener;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The event that `www/boot.js` sends when the frame leaves the host's viewport.
const OUT_OF_VIEW: &str = "quorumscope-out-of-view";
/// The number of font sizes that `www/embed.css` has for the headline.
const FONT_SIZES: u8 = 6;

/// What the button of an embedded figure does.
#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
enum Action {
    Cue(&'static str),
    Skip,
    #[strum(serialize = "reset-scene")]
    ResetDemo(usize),
    Put,
    Play,
    Pause,
    Replay,
}

impl App {
    pub(super) fn figure_page(&self, full_page: &str) -> Html {
        let (depiction, system) = (&*self.model.depiction(), self.model.system());
        let card = self.model.run().cues().lecture();
        let action = self.figure_action(depiction, card.as_ref());
        let has_bar = self.screen.fits_bar && card.is_none();
        let watch = card.and_then(|card| card.watch);
        let is_prompt = watch.is_some() || depiction.headline.is_none();
        let (text, tone) = match (watch, &depiction.headline) {
            (Some(watch), _) => (watch, "is-prompt"),
            (None, Some(headline)) => (Rc::clone(&headline.text), headline.tone.class()),
            (None, None) if action == Some(Action::Put) => {
                (self.model.values().about_value(words::INVITE).into(), "is-prompt")
            }
            (None, None) => (self.model.document().title().into(), "is-prompt"),
        };
        let stage = html! {
            <PlainStage stage={depiction.stage.clone()} light={Spotlight::default()} on_node={None::<Callback<u16>>} />
        };
        html! {
            <main key="figure" class="page figure" data-testid="figure" data-now={depiction.now.as_us().to_string()}>
                <Headline {text} {tone} {is_prompt} />
                { super::view::with_strip(stage, depiction, false, None) }
                <div class="figure-controls">{ for has_bar.then(|| self.figure_controls(depiction)) }</div>
                <div class="figure-bar">
                    <p class="figure-system" data-testid="figure-system">
                        { page::badge(system.preset, system.quorum, system.mode, 0) }
                    </p>
                    <div>{ for action.filter(|_| !has_bar).map(|action| self.figure_button(action)) }</div>
                    <a class="button figure-link" href={browser::whole_link(full_page)} target="_blank" rel="noopener"
                        aria-label={words::FULL_PAGE_TIP} title={words::FULL_PAGE_TIP} data-testid="full-page">
                        <span>{ words::FULL_PAGE }</span>{ icon(Icon::NewTab) }
                    </a>
                </div>
                <Notices notices={self.model.notices().to_vec()} button={self.model.notice_button()} />
                <PauseOutOfView />
            </main>
        }
    }

    fn figure_controls(&self, depiction: &Depiction) -> Html {
        html! {
            <ContextProvider<VersionColors> context={VersionColors(depiction.versions.clone())}>
                { self.bar(depiction, Html::default()) }
                { self.client_panel(depiction) }
            </ContextProvider<VersionColors>>
        }
    }

    /// Returns what the embedded figure's button does now. Returns `None` for an empty cluster without clients, where
    /// nothing can happen.
    fn figure_action(&self, depiction: &Depiction, card: Option<&LectureCard>) -> Option<Action> {
        let position = self.model.position();
        Some(match card {
            Some(card) if card.is_playing => Action::Skip,
            Some(card) => card.cue.map_or(Action::ResetDemo(card.number), Action::Cue),
            None if position.playback != Playback::Paused => Action::Pause,
            None if !position.quiet => Action::Play,
            None if !position.at_start => Action::Replay,
            None => depiction.clients.first().map(|_| Action::Put)?,
        })
    }

    fn figure_button(&self, action: Action) -> Html {
        let put = self.model.values().about_value(words::PUT);
        let (picture, label, messages): (_, _, Vec<Msg>) = match action {
            Action::Cue(label) => (Icon::Play, label, vec![TimeMsg::Cue.into()]),
            Action::Skip => (Icon::End, lecture::SKIP, vec![TimeMsg::Cue.into()]),
            Action::ResetDemo(number) => {
                let demo = format!("embed=1&example={}", LECTURE[number].example.name);
                let view = ViewMsg::ShowView(self.model.page_view());
                (Icon::Restart, lecture::AGAIN, vec![FileMsg::OpenText(demo).into(), view.into()])
            }
            Action::Put => (Icon::Play, &*put, vec![Msg::Client(0, ClientMsg::Put)]),
            Action::Play => (Icon::Play, labels::PLAY, vec![TimeMsg::Play.into()]),
            Action::Pause => (Icon::Pause, labels::PAUSE, vec![TimeMsg::Pause.into()]),
            Action::Replay => (
                Icon::Restart,
                labels::REPLAY,
                vec![TimeMsg::JumpToStart.into(), TimeMsg::Play.into()],
            ),
        };
        let link = self.callbacks.link.clone();
        let onclick = move |_| messages.iter().for_each(|msg| link.send(msg.clone()));
        let is_playing = matches!(action, Action::Skip | Action::Pause);
        html! {
            <button class={classes!("button", "figure-button", (!is_playing).then_some("is-primary"))}
                data-testid="figure-button" data-action={<&str>::from(action)} {onclick}>
                { icon(picture) }{ label }
            </button>
        }
    }
}

#[derive(Properties, PartialEq)]
struct HeadlineProps {
    text: Rc<str>,
    tone: &'static str,
    /// Whether the text is a prompt, which an author may have written in any alphabet.
    is_prompt: bool,
}

/// Renders the headline in the largest font that fits. Its box has a fixed height, so the stage never moves.
#[component]
fn Headline(props: &HeadlineProps) -> Html {
    let room = use_node_ref();
    use_effect_with((room.clone(), Rc::clone(&props.text)), |(room, _)| fit(room));
    let on_size = use_callback(room.clone(), |_: Size, room| fit(room));
    use_size(&room, on_size);
    let (reason, detail) = workbench::split(&props.text);
    html! {
        <div ref={room} class={classes!("figure-headline", props.tone)} data-testid="caption">
            <h1 dir={props.is_prompt.then_some("auto")}><b>{ reason }</b>{ detail }</h1>
        </div>
    }
}

fn fit(room: &NodeRef) {
    let Some(room) = room.cast::<Element>() else { return };
    for size in 0..FONT_SIZES {
        let is_set = room.set_attribute("data-size", &size.to_string()).is_ok();
        if !is_set || room.scroll_height() <= room.client_height() {
            return;
        }
    }
}

/// Pauses the run when the embedded figure scrolls out of view in its host page. Renders nothing.
#[component]
fn PauseOutOfView() -> Html {
    let link = use_link();
    use_effect_with(link, |link| {
        let link = link.clone();
        let listener = browser::window().map(|window| {
            EventListener::new(&window, OUT_OF_VIEW, move |_| link.send(TimeMsg::Pause))
        });
        move || drop(listener)
    });
    html! {}
}

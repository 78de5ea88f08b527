//! Speaker notes. They open in a second window, and reach the projected page only on request.

use super::{App, PageMsg};
use crate::app::{LessonMsg, SpeakerNotes};
use crate::depiction::{AnswerForm, LessonCard, LessonPart};
use crate::text::page::{lesson, notes as words};
use crate::ui::browser;
use crate::ui::components::LessonTool;
use crate::ui::components::icons::Icon;
use gloo_events::EventListener;
use web_sys::{Element, Window};
use yew::prelude::*;

/// Matches phones and tablets, where a second window would hide the lesson.
const HANDHELD: &str = "(pointer: coarse)";

#[derive(Clone, Copy)]
pub(crate) enum NotesMsg {
    Open,
    Close,
    ShowOnPage(bool),
}

#[derive(Default)]
pub(super) struct Notes {
    window: Option<SecondWindow>,
    on_page: OnPage,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum OnPage {
    #[default]
    Nothing,
    /// The browser refused the window, so the page offers to show the notes itself.
    Offer,
    Notes,
}

/// An empty window with the page's styles. Dropping it closes it.
struct SecondWindow {
    window: Window,
    body: Element,
    listeners: Vec<EventListener>,
}

impl SecondWindow {
    fn open() -> Option<Self> {
        let (opener, page) = (browser::window()?, browser::document()?);
        let window = opener.open_with_url_and_target_and_features("", "", "width=560,height=480");
        let window = window.ok()??;
        let document = window.document()?;
        document.set_title(words::TITLE);
        let (root, own) = (document.document_element()?, page.document_element()?);
        for name in ["lang", "data-theme"] {
            root.set_attribute(name, &own.get_attribute(name).unwrap_or_default()).ok()?;
        }
        let (head, body) = (root.first_element_child()?, root.last_element_child()?);
        let sheets = page.query_selector_all("link[rel=stylesheet], style").ok()?;
        for sheet in (0..sheets.length()).filter_map(|at| sheets.get(at)) {
            head.append_child(&sheet.clone_node_with_deep(true).ok()?).ok()?;
        }
        Some(Self { window, body, listeners: Vec::new() })
    }
}

impl Drop for SecondWindow {
    fn drop(&mut self) {
        self.listeners.clear();
        // On failure, the user can close it.
        let _ = self.window.close();
    }
}

impl App {
    pub(super) fn update_notes(&mut self, msg: NotesMsg, context: &Context<Self>) {
        let is_handheld = || browser::media(HANDHELD).is_some_and(|query| query.matches());
        match msg {
            NotesMsg::Open if !self.presents && is_handheld() => self.notes.on_page = OnPage::Notes,
            NotesMsg::Open => {
                let window = self.open_window(context);
                let on_page = if window.is_some() { OnPage::Nothing } else { OnPage::Offer };
                self.notes = Notes { window, on_page };
            }
            NotesMsg::Close => self.notes = Notes::default(),
            NotesMsg::ShowOnPage(true) => self.notes.on_page = OnPage::Notes,
            NotesMsg::ShowOnPage(false) => self.notes.on_page = OnPage::Nothing,
        }
        self.apply(LessonMsg::Speak(!matches!(msg, NotesMsg::Close)), context);
    }

    fn open_window(&self, context: &Context<Self>) -> Option<SecondWindow> {
        let mut second = SecondWindow::open()?;
        // A clicker's keys go to whichever window has the focus.
        let on_act = context.link().callback(|(act, key)| PageMsg::Act(act, key));
        second.listeners = self.keyboard.listen(&second.window, on_act);
        for window in [&second.window, &browser::window()?] {
            let send = self.callbacks.on_notes.clone();
            let close = move |_: &Event| send.emit(NotesMsg::Close);
            second.listeners.push(EventListener::new(window, "pagehide", close));
        }
        // Yew checks the types of event targets, and those checks can fail across windows.
        let send = self.callbacks.on_notes.clone();
        let toggle =
            move |event: &Event| send.emit(NotesMsg::ShowOnPage(browser::is_checked(event)));
        second.listeners.push(EventListener::new(&second.window, "change", toggle));
        Some(second)
    }

    /// Turns a lesson's vote counter on whenever the notes window is open.
    pub(super) fn follow_notes(&mut self) {
        let is_silent = || self.model.lesson().is_some_and(|lesson| !lesson.card.is_speaking);
        if self.notes.window.is_some() && is_silent() {
            crate::app::update(&mut self.model, LessonMsg::Speak(true));
        }
    }

    /// Returns whether the notes are open, and the callback that opens or closes them.
    pub(super) fn notes_switch(&self, is_speaking: bool) -> (bool, Callback<MouseEvent>) {
        let Notes { window, on_page } = &self.notes;
        let is_open = window.is_some() || (is_speaking && *on_page != OnPage::Nothing);
        let msg = if is_open { NotesMsg::Close } else { NotesMsg::Open };
        (is_open, self.callbacks.on_notes.reform(move |_| msg))
    }

    /// Renders the **Notes** button if the lesson's step has a note, or else the **Votes** button if the step has answers
    /// to count. Only a speaker sees either button.
    pub(super) fn speaker_tool(&self, card: &LessonCard) -> Html {
        let (is_open, onclick) = self.notes_switch(card.is_speaking);
        let is_speaker = self.presents || card.is_speaking || self.model.lesson_slot().is_some();
        if is_speaker && self.model.has_lesson_note() {
            return html! {
                <LessonTool name="lesson-speak" picture={Icon::Speak} label={lesson::SPEAK} tip={lesson::SPEAK_TIP}
                    is_pressed={is_open} {onclick} />
            };
        }
        if !is_speaker
            || !matches!(card.part, LessonPart::Asks(AnswerForm::Choice(_)))
            || self.notes.window.is_some()
            || self.model.task_status().is_some()
        {
            // It keeps the other tools in place.
            return html! { <span class="lesson-tool is-to-come"></span> };
        }
        html! {
            <LessonTool name="lesson-votes" picture={Icon::Speak} label={words::VOTES} tip={words::VOTES_TIP}
                is_pressed={card.is_speaking} onclick={self.callbacks.link.sends(LessonMsg::Speak(!card.is_speaking))} />
        }
    }

    /// Renders the step's speaker note inside the lesson's card. If the browser blocked the notes window, first renders a
    /// button that offers to show the note in the card.
    pub(super) fn note_on_page(&self, card: &LessonCard) -> Option<Html> {
        let note = card.note.clone()?;
        match self.notes.on_page {
            OnPage::Nothing => None,
            OnPage::Offer => Some(html! {
                <p class="lesson-note" role="status">
                    { words::BLOCKED }{ " " }
                    <button class="text-button" data-testid="notes-here"
                        onclick={self.callbacks.on_notes.reform(|_| NotesMsg::ShowOnPage(true))}>{ words::SHOW_HERE }</button>
                </p>
            }),
            OnPage::Notes => Some(html! {
                <p class="lesson-note" data-testid="lesson-note"><b>{ lesson::NOTE }</b>{ " " }<bdi>{ note }</bdi></p>
            }),
        }
    }

    pub(super) fn notes_window(&self) -> Option<Html> {
        let body = self.notes.window.as_ref()?.body.clone();
        let none = || SpeakerNotes { title: words::TITLE.into(), note: None, next: None };
        let SpeakerNotes { title, note, next } = SpeakerNotes::of(&self.model).unwrap_or_else(none);
        let content = html! {
            <main class="speaker-notes">
                <h1 data-testid="notes-title" dir="auto">{ title }</h1>
                <p class="speaker-note" dir="auto" data-testid="notes-text">{ note.unwrap_or_else(|| words::NONE.into()) }</p>
                <p data-testid="notes-next">{ next }</p>
                <label class="menu-choice">
                    <input type="checkbox" checked={self.notes.on_page == OnPage::Notes} data-testid="notes-on-page" />
                    { words::ON_PAGE }
                </label>
            </main>
        };
        Some(create_portal(content, body))
    }
}

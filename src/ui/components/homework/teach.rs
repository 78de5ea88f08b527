//! The Teach page, which leads to all of a teacher's tools and drafts.

use super::files::{FileButton, sends_files};
use super::{button, head, page_link};
use crate::app::homework::TeachingPage;
use crate::app::teach::desk::{Desk, DraftKind, StoredDraft};
use crate::app::teach::open_named;
use crate::app::{Listed, Msg, TeachMsg};
use crate::text::page::{self, homework, teach as words};
use crate::ui::browser;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn tools(desk: &Desk, link: &AppLink) -> Html {
    let ready_made = TeachingPage::Lecture.name();
    let card = |title: &str, about: &str, controls: Html| {
        html! { <section class="card"><h3>{ title }</h3><p>{ about }</p><div class="row">{ controls }</div></section> }
    };
    html! {
        <>
            { head(words::TEACH, words::ABOUT) }
            { card(words::NOTES, words::NOTES_ABOUT, html! {
                <>
                    <FileButton name="open-notes" label={words::OPEN_FILE} on_files={sends_files(open_file, link)} />
                    { button("open-example", words::OPEN_EXAMPLE, TeachMsg::OpenExample.into(), link) }
                    { button("save-example", words::SAVE_EXAMPLE, TeachMsg::SaveExample.into(), link) }
                </>
            }) }
            { card(words::LECTURE, words::LECTURE_ABOUT, html! {
                <>
                    { button("new-lecture", words::NEW_LECTURE, TeachMsg::NewLecture.into(), link) }
                    <a class="button" href={format!("#{ready_made}&present=1")} data-testid="play-ours">{ words::PLAY_READY_MADE }</a>
                    { button("edit-ours", words::EDIT_READY_MADE, TeachMsg::Edit(ready_made.into()).into(), link) }
                </>
            }) }
            { card(homework::HOMEWORK, homework::ENTRY, html! {
                <>
                    { page_link(TeachingPage::Homework, "", homework::SET) }
                    { page_link(TeachingPage::Marks, "", page::marks::MARK) }
                    { page_link(TeachingPage::Revision, "", page::paper::REVISION) }
                </>
            }) }
            { drafts(desk, link) }
        </>
    }
}

fn open_file(name: String, bytes: Vec<u8>) -> Msg {
    open_named(name, bytes, |bytes| TeachMsg::Edit(bytes).into())
}

pub(super) fn lessons(listed: &[Listed]) -> Vec<SelectOption> {
    listed
        .iter()
        .map(|it| SelectOption { value: it.name.clone().into(), text: it.title.clone().into() })
        .collect()
}

/// Renders a drop-down menu that calls `on_choose` with the chosen option, and then goes back to showing `label`.
pub(super) fn picker(
    name: &'static str,
    label: &'static str,
    mut options: Vec<SelectOption>,
    on_choose: Callback<String>,
) -> Html {
    options.insert(0, SelectOption { value: "".into(), text: label.into() });
    let on_choose =
        on_choose.filter_reform(|value: String| Some(value).filter(|it| !it.is_empty()));
    html! { <Choice {label} {name} {options} chosen="" on_choose={move |value| _ = on_choose.emit(value)} /> }
}

fn drafts(desk: &Desk, link: &AppLink) -> Html {
    let row = |draft: &StoredDraft| {
        let title = if draft.title.trim().is_empty() { words::UNTITLED } else { &draft.title };
        let kind = if draft.kind == DraftKind::Lecture { words::LECTURE } else { words::LESSON };
        let origin = draft.origin().map(|(name, is_edited)| words::draft_origin(name, is_edited));
        html! {
            <div class="homework-bar" role="group" aria-label={title.to_owned()} data-testid="draft">
                <span><b dir="auto">{ title }</b>{ " · " }{ origin.as_deref().unwrap_or(kind) }</span>
                if draft.kind == DraftKind::Lecture {
                    { page_link(TeachingPage::Draft, &draft.id.to_string(), words::EDIT) }
                } else {
                    { button("save-lesson", words::SAVE, TeachMsg::SaveLesson(draft.id).into(), link) }
                }
                { button("remove-draft", words::REMOVE, TeachMsg::Remove(draft.id).into(), link) }
            </div>
        }
    };
    let onsubmit = link.reads(|event: SubmitEvent| {
        event.prevent_default();
        let text = browser::taken_from_form(&event)?;
        Some(TeachMsg::Edit(browser::fragment_of(&text).unwrap_or(text).into()).into())
    });
    html! {
        <section class="card">
            <h3>{ words::DRAFTS }</h3>
            { for desk.drafts.iter().map(row) }
            <p class="muted">{ words::DRAFTS_ABOUT }</p>
            <form class="homework-link" {onsubmit}>
                <input class="field" aria-label={words::PASTE} placeholder={words::PASTE} autocomplete="off" data-testid="edit-link" />
                <button class="button">{ words::EDIT }</button>
            </form>
            <div class="row">
                <FileButton name="edit-file" label={words::OPEN_FILE} on_files={sends_files(open_file, link)} />
                { desk.removed.as_ref().map(|_| button("restore", words::RESTORE, TeachMsg::Restore.into(), link)) }
            </div>
        </section>
    }
}

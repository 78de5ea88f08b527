//! The form that sets an assignment.

use super::files::{FileButton, sends_files};
use super::{button, link_field, page_link, tool_head};
use crate::app::homework::{
    Assignment, HomeworkForm, HomeworkMsg, KeyRow, PRACTICE_QUESTIONS_MAX, TeachingPage,
};
use crate::app::{Listed, TeachMsg};
use crate::depiction::PracticeKind;
use crate::text::page::{self, homework as words, practice};
use crate::ui::browser;
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn form(form: &HomeworkForm<'_>, listed: &[Listed], link: &AppLink) -> Html {
    let assignment = form.assignment;
    let oninput = link
        .reads(|event: InputEvent| Some(HomeworkMsg::TypeTitle(browser::prose_of(&event)).into()));
    let tick = |key: &str, title: &str, about: &str| {
        let checked = assignment.lessons.iter().any(|lesson| lesson.key == key);
        html! {
            <label class="check" title={about.to_owned()}>
                <input type="checkbox" {checked} data-testid={format!("set-{key}")}
                    onchange={link.sends(HomeworkMsg::ToggleLesson(key.to_owned()))} />
                <bdi>{ title }</bdi>
            </label>
        }
    };
    let chapter = |lessons: &[Listed]| {
        html! {
            <div class="set-chapter">
                <b>{ lessons[0].chapter.clone() }</b>
                { for lessons.iter().map(|one| tick(&one.name, &one.title, &one.question)) }
            </div>
        }
    };
    let own = form.own.iter().filter_map(|it| Some(tick(&it.key, it.own.as_ref()?, "")));
    let on_files = sends_files(|_, bytes| HomeworkMsg::AddOwnLesson(bytes).into(), link);
    html! {
        <>
            { tool_head(words::SET, words::SET_ABOUT) }
            <div class="set-parts">
                <label class="form-field">{ words::TITLE }
                    <input class="field" maxlength="100" dir="auto" placeholder={words::TITLE_EXAMPLE} data-testid="set-title"
                        value={assignment.title.clone()} {oninput} />
                </label>
                <section class="card">
                    <h3>{ page::problem::OWN }</h3>
                    <p class="muted">{ page::problem::OWN_ABOUT }</p>
                    <div class="set-chapter">{ for own }</div>
                    <div class="row">
                        { button("set-shown", page::problem::ADD_SHOWN, TeachMsg::UseInHomework.into(), link) }
                        <FileButton name="set-own" label={words::ADD_OWN} {on_files} />
                    </div>
                </section>
                <section class="card" hidden={form.keys.is_empty()} data-testid="set-key">
                    <h3>{ page::problem::KEY }</h3>
                    { for form.keys.iter().map(|(title, rows)| key(title, rows)) }
                </section>
                <section class="card">
                    <h3>{ words::LESSONS }</h3>
                    <div class="set-chapters">{ for listed.chunk_by(|_, next| next.chapter.is_none()).map(chapter) }</div>
                    </section>
                <section class="card">
                    <h3>{ words::PRACTICE }</h3>
                    <p class="muted">{ words::PRACTICE_ABOUT }</p>
                    { for PracticeKind::ALL.map(|kind| count(kind, assignment.count(kind), link)) }
                </section>
                if !form.earlier.is_empty() {
                    <section class="card">
                        <h3>{ words::EARLIER }</h3>
                        <p class="muted">{ words::EARLIER_ABOUT }</p>
                        { for form.earlier.iter().map(|(number, it)| earlier(*number, it, link)) }
                    </section>
                }
            </div>
            { result(assignment, link) }
        </>
    }
}

fn key(title: &str, rows: &[KeyRow]) -> Html {
    html! { <div class="set-key"><b dir="auto">{ title }</b>{ key_list(rows) }</div> }
}

pub(crate) fn key_list(rows: &[KeyRow]) -> Html {
    let row = |row: &KeyRow| {
        html! {
            <li>
                <bdi>{ &row.question }</bdi>
                <p><span class="muted">{ page::problem::answered(&row.moment) }</span>{ " " }<b><bdi>{ &row.answer }</bdi></b></p>
            </li>
        }
    };
    html! { <ol>{ for rows.iter().map(row) }</ol> }
}

fn earlier(number: usize, assignment: &Assignment, link: &AppLink) -> Html {
    let title = words::title(&assignment.title);
    html! {
        <div class="homework-bar" role="group" aria-label={title.to_owned()} data-testid="earlier-homework">
            <span><b dir="auto">{ title }</b>{ " " }{ assignment.contents() }</span>
            <button class="button" onclick={link.sends_once(HomeworkMsg::Reopen(number))}>{ words::REOPEN }</button>
        </div>
    }
}

fn count(kind: PracticeKind, count: u8, link: &AppLink) -> Html {
    let oninput = link.reads(move |event: InputEvent| {
        let count = browser::value_of(&event).parse::<u32>().unwrap_or_default();
        Some(HomeworkMsg::SetPractice(kind, crate::checked::saturate(count)).into())
    });
    let value = if count == 0 { String::new() } else { count.to_string() };
    html! {
        <label class="set-count">
            <input class="field" type="number" min="0" max={PRACTICE_QUESTIONS_MAX.to_string()} placeholder="0" {value}
                data-testid={format!("set-count-{}", kind.name())} {oninput} />
            <span><b>{ practice::kind(kind) }</b>{ " · " }{ practice::about(kind) }</span>
        </label>
    }
}

/// Renders the assignment's link, and what to do with it.
fn result(assignment: &Assignment, link: &AppLink) -> Html {
    let code = assignment.code();
    let address = browser::whole_link(&TeachingPage::Assignment.link(&code)).unwrap_or_default();
    html! {
        <section class="card set-result">
            <h3>{ words::LINK }</h3>
            if assignment.is_empty() {
                <p class="muted">{ words::NOTHING_SET }</p>
            } else {
                <p>{ assignment.contents() }</p>
                { link_field(words::LINK, address, true, link) }
                <p class="muted">{ words::KEEP_LINK }</p>
                <div class="row">
                    { page_link(TeachingPage::Assignment, &code, words::TRY) }
                    { page_link(TeachingPage::Print, &code, page::paper::PRINT) }
                    { page_link(TeachingPage::Marks, &code, page::marks::MARK) }
                </div>
            }
            <p class="homework-warning">{ words::HONESTY }</p>
        </section>
    }
}

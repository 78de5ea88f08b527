//! The pages of homework and the teacher's tools, which take the lesson list's place.

mod checklist;
mod files;
mod gradebook;
mod lecture;
mod marks;
mod paper;
mod problem;
mod ring;
mod set;
mod teach;

use crate::app::homework::{HomeworkMsg, HomeworkView, TaskStatus, TeachingPage};
use crate::app::{BrowserFailure, FileMsg, LessonMsg, Msg, Tab};
use crate::text::page::{self, homework as words};
use crate::ui::browser;
use crate::ui::hooks::use_frame;
use crate::ui::link::{AppLink, use_link};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) use set::key_list;

/// The storage key for students' answers to assignments.
pub(crate) const HOMEWORK: &str = "quorumscope.homework";

pub(crate) fn homework(view: &HomeworkView<'_>, link: &AppLink) -> Html {
    let (name, content) = match view {
        HomeworkView::Coming => {
            ("coming", html! { <p class="empty" role="status">{ page::lesson::COMING }</p> })
        }
        HomeworkView::Failed(sentence) => ("failed", failed(sentence, link)),
        HomeworkView::NeedsReload(sentence) => ("failed", reload_offer(sentence)),
        HomeworkView::Set(form, listed) => ("set", set::form(form, listed, link)),
        HomeworkView::Checklist(list) => ("checklist", checklist::checklist(list, link)),
        HomeworkView::Teach(desk) => ("teach", teach::tools(desk, link)),
        HomeworkView::Problem(page) => ("problem", problem::page(page, link)),
        HomeworkView::Lecture { plan, listed, removed, is_updated } => {
            ("lecture", lecture::form(plan, listed, *removed, *is_updated, link))
        }
        HomeworkView::Receipt(receipt) => ("receipt", checklist::receipt(receipt, link)),
        HomeworkView::Marks(marking, grading) => {
            match marking.opened.and_then(|at| marking.rows.get(at)) {
                Some(row) => ("work", marks::work(row, link)),
                None => ("marks", marks::marks(marking, *grading, link)),
            }
        }
        HomeworkView::Print(assignment, sheets) => {
            ("print", paper::sheets(assignment, sheets, link))
        }
        HomeworkView::Revision(points) => ("revision", paper::revision(points, link)),
    };
    // The key resets the scroll position.
    html! {
        <main key={name} class="lessons homework" data-page={name} data-testid="homework">
            <div class="homework-page">{ content }</div>
        </main>
    }
}

pub(crate) fn teach_link(label: &'static str) -> Html {
    html! { <a class="text-button" href={format!("#{}", TeachingPage::Teach.name())} data-testid="to-teach">{ label }</a> }
}

pub(crate) fn button(name: &'static str, label: &'static str, msg: Msg, link: &AppLink) -> Html {
    html! { <button class="button" data-testid={name} onclick={link.sends(msg)}>{ label }</button> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct TextFieldProps {
    pub label: &'static str,
    /// The test ID.
    pub name: &'static str,
    pub value: AttrValue,
    #[prop_or_default]
    pub placeholder: AttrValue,
    pub on_type: Callback<String>,
}

#[component]
pub(crate) fn TextField(props: &TextFieldProps) -> Html {
    html! {
        <label class="form-field">
            <span>{ props.label }</span>
            <textarea class="field" dir="auto" value={&props.value} placeholder={&props.placeholder} data-testid={props.name}
                oninput={props.on_type.reform(|event: InputEvent| browser::prose_of(&event))} />
        </label>
    }
}

/// Renders the status bar above a lesson or question that is part of an assignment.
pub(crate) fn task_bar(status: &TaskStatus, link: &AppLink) -> Html {
    html! {
        <div class="lesson-place task-bar">
            <button class="button is-small" data-testid="to-checklist"
                onclick={link.sends(LessonMsg::ShowTab(Tab::Lessons))}>{ words::CHECKLIST }</button>
            <p>
                <b dir="auto" data-testid="task-student">{ &status.student }</b>
                <span data-testid="task-hint">{ status.hint }</span>
            </p>
        </div>
    }
}

fn failed(sentence: &str, link: &AppLink) -> Html {
    html! {
        <div class="lessons-failed" role="alert">
            <p>{ sentence }</p>
            <button class="button is-primary" onclick={link.sends(HomeworkMsg::TryAgain)}>{ page::lesson::TRY_AGAIN }</button>
        </div>
    }
}

pub(crate) fn reload_offer(sentence: &str) -> Html {
    // If the browser refuses, its own button still reloads.
    let onclick = |_| drop(browser::window().map(|window| window.location().reload()));
    html! {
        <div class="lessons-failed" role="alert">
            <p>{ sentence }</p>
            <button class="button is-primary" data-testid="lesson-reload" {onclick}>{ page::lesson::RELOAD }</button>
        </div>
    }
}

fn head(title: &str, about: &str) -> Html {
    html! {
        <div class="homework-head">
            <h2 class="lessons-title" dir="auto">{ title }</h2>
            <p class="lessons-about">{ about }</p>
        </div>
    }
}

/// Renders a heading like [`head`] does, and adds a link to the Teach page.
fn tool_head(title: &str, about: &str) -> Html {
    html! { <div class="homework-head is-tool">{ head(title, about) }{ teach_link(page::teach::TO_TEACH) }</div> }
}

pub(super) fn page_link(page: TeachingPage, code: &str, label: &str) -> Html {
    html! {
        <a class="button" href={format!("#{}", page.link(code))} data-testid={format!("to-{}", page.name())}>{ label }</a>
    }
}

/// Renders `address` in a read-only field, with a button that copies it. The browser's address bar doesn't change.
fn link_field(label: &'static str, address: String, is_primary: bool, link: &AppLink) -> Html {
    named_link_field(label, "homework-link", address, is_primary, link)
}

/// Works like [`link_field`], with `name` as the test ID.
fn named_link_field(
    label: &'static str,
    name: &'static str,
    address: String,
    is_primary: bool,
    link: &AppLink,
) -> Html {
    let (link, copied) = (link.clone(), address.clone());
    let onclick = move |_| {
        let (link, promise) = (link.clone(), browser::copy(&copied));
        spawn_local(async move {
            let is_copied = match promise {
                Some(promise) => JsFuture::from(promise).await.is_ok(),
                None => false,
            };
            link.send(if is_copied {
                Msg::from(super::link_copied())
            } else {
                HomeworkMsg::NotCopied.into()
            });
        });
    };
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <>
            <div class="homework-link">
                <input class="field" readonly=true aria-label={label} value={address} data-testid={name} {onfocus} />
                <button class={classes!("button", is_primary.then_some("is-primary"))} {onclick}>{ words::COPY }</button>
            </div>
            if browser::is_local_file() {
                <p class="muted" data-testid="link-advice">{ crate::text::link::FROM_FILE }</p>
            }
        </>
    }
}

fn save(name: &str, contents: impl AsRef<[u8]>, link: &AppLink) {
    if !browser::save_file(name, contents) {
        link.send(FileMsg::BrowserFailed(BrowserFailure::File));
    }
}

#[derive(Properties, PartialEq)]
struct WorkingProps {
    text: AttrValue,
    done: usize,
    of: usize,
}

/// Renders a progress bar, and sends `HomeworkMsg::Work` in each animation frame so that the model continues its work.
#[component]
fn Working(props: &WorkingProps) -> Html {
    let link = use_link();
    let on_frame = use_memo(link, |link| link.sends(HomeworkMsg::Work));
    use_frame(true, Callback::clone(&on_frame));
    html! {
        <label class="homework-progress" data-testid="homework-progress">
            { props.text.clone() }
            <progress max={props.of.to_string()} value={props.done.to_string()} />
        </label>
    }
}

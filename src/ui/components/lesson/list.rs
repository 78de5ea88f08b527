//! The list of lessons, as numbered stops on a path.

use super::record::recording;
use crate::app::{LessonMsg, RecordMsg};
use crate::scene::{LessonList, LessonPath, LessonProgress, LessonRow};
use crate::text::page::lesson as words;
use crate::text::page::lesson_list as list_words;
use crate::text::page::recording as recording_words;
use crate::ui::attributes::aria_bool;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

/// Holds one symbol for each lesson. `tests/it/lesson_pictures.rs` draws it.
const PICTURES: &str = "lesson-pictures.svg";

#[derive(Properties, PartialEq)]
pub(crate) struct LessonsProps {
    pub list: LessonList,
}

#[component]
pub(crate) fn Lessons(props: &LessonsProps) -> Html {
    let link = use_link();
    let is_recording = matches!(props.list, LessonList::Recording(_));
    // The key keeps the list's scroll position from carrying over to the editor.
    html! {
        <main key={u8::from(is_recording)} class={classes!("lessons", is_recording.then_some("is-editor"))} data-testid="lessons">
            <div class="lessons-head">
                <h2 class="lessons-title">{ if is_recording { recording_words::HEADING } else { words::LESSONS } }</h2>
                <p class="lessons-about" hidden={is_recording}>{ words::ABOUT }</p>
            </div>
            { content(&props.list, &link) }
        </main>
    }
}

fn content(list: &LessonList, link: &AppLink) -> Html {
    match list {
        LessonList::Coming => html! { <p class="empty" role="status">{ words::COMING }</p> },
        LessonList::Failed(sentence) => html! {
            <div class="lessons-failed" role="alert" data-testid="lessons-failed">
                <p>{ sentence.clone() }</p>
                <button class="button is-primary" onclick={link.sends(LessonMsg::TryAgain)}>{ words::TRY_AGAIN }</button>
            </div>
        },
        LessonList::There { path, rows } => html! {
            <>
                <div class="path-bar">{ progress(rows) }{ paths(*path, link) }</div>
                <ol class="path">{ for rows.iter().zip(1..).map(stop).chain([own_lesson(link)]) }</ol>
            </>
        },
        LessonList::Recording(panel) => recording(panel, link),
    }
}

fn paths(shown: LessonPath, link: &AppLink) -> Html {
    let path = |path: LessonPath| {
        html! {
            <button key={words::path(path)} class="segment" aria-pressed={aria_bool(path == shown)}
                onclick={link.sends(LessonMsg::ChoosePath(path))}>
                { words::path(path) }
            </button>
        }
    };
    html! {
        <div class="segments" role="group" aria-label={words::PATHS}>
            { for LessonPath::ALL.into_iter().map(path) }
        </div>
    }
}

/// Renders the link to the next lesson and the number completed.
fn progress(rows: &[LessonRow]) -> Html {
    let done = rows.iter().filter(|row| row.progress == LessonProgress::Done).count();
    let next = rows.iter().zip(1..).find(|(row, _)| row.is_next);
    let href = next.map(|(row, _)| list_words::resume_address(&row.name, row.progress));
    html! {
        <p class="path-progress">
            <a class="button is-primary" data-testid="path-next" hidden={next.is_none()} {href}>
                { next.map(|(row, number)| list_words::go(row.progress, number)) }
            </a>
            <span data-testid="path-done">{ list_words::done(done, rows.len()) }</span>
        </p>
    }
}

/// Draws a lesson. Its link covers the whole card.
fn stop((row, number): (&LessonRow, usize)) -> Html {
    let is_done = row.progress == LessonProgress::Done;
    let class =
        classes!("path-stop", is_done.then_some("is-done"), row.is_next.then_some("is-next"));
    let tag = if is_done { "tag tag-good" } else { "tag tag-wait" };
    let progress = words::progress(row.progress);
    html! {
        <li key={&*row.name} {class} data-testid="lesson-row" aria-current={row.is_next.then_some("step")}>
            { line(if is_done { icon(Icon::Check) } else { number.into() }) }
            <div class="path-card">
                <svg class="path-picture" aria-hidden="true"><use href={format!("{PICTURES}#{}", row.name)} /></svg>
                <div class="path-words">
                    <p class="path-head">
                        <a class="path-link" href={words::address(&row.name)}>{ row.title.clone() }</a>
                        <span class="path-next" hidden={!row.is_next}>{ list_words::next(row.progress, number == 1) }</span>
                        <span class={tag} hidden={progress.is_none()}>{ progress }</span>
                    </p>
                    <p class="path-question">{ row.question.clone() }</p>
                    <p class="path-about">
                        <span>{ words::minutes(row.minutes) }</span>
                        <span hidden={row.needs.is_empty()}>{ words::after(&row.needs) }</span>
                    </p>
                </div>
            </div>
        </li>
    }
}

/// Draws the last stop, which opens the editor.
fn own_lesson(link: &AppLink) -> Html {
    html! {
        <li key="own lesson" class="path-stop">
            { line(icon(Icon::Plus)) }
            <div class="path-own">
                <p class="path-question">{ list_words::OWN }</p>
                <p class="muted">{ recording_words::BEGIN_MEANING }</p>
                <button class="button" data-testid="record" onclick={link.sends(LessonMsg::Record(RecordMsg::Begin))}>
                    { recording_words::BEGIN }
                </button>
            </div>
        </li>
    }
}

/// Draws a stop's marker and the line to the next stop.
fn line(mark: Html) -> Html {
    html! { <div class="path-line" aria-hidden="true"><span class="path-number">{ mark }</span></div> }
}

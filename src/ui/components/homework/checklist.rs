//! A student's checklist, and handing in.

use super::files::{FileButton, sends_files};
use super::{HOMEWORK, button, head, link_field, save};
use crate::app::FileMsg;
use crate::app::homework::{Checklist, ChecklistItem, HandInReceipt, HomeworkMsg, TeachingPage};
use crate::text::page::homework as words;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use gloo_events::EventListener;
use yew::prelude::*;

/// The longest link to recommend, in characters. Microsoft Forms takes 4,000, and some mail programs far fewer.
const SAFE_LINK_MAX: usize = 2000;

pub(super) fn checklist(list: &Checklist<'_>, link: &AppLink) -> Html {
    let next = list.items.iter().position(|item| item.done < item.of);
    let item = |(at, one)| item(one, next == Some(at), link);
    html! {
        <>
            { head(words::title(&list.assignment.title), &list.assignment.contents()) }
            <OtherTabs />
            if browser::is_framed() {
                { own_tab(list) }
            }
            if list.student.is_empty() {
                { name_form(list.last_student, link) }
            } else {
                <div class="homework-bar">
                    <b data-testid="student" dir="auto">{ list.student }</b>
                    <button class="button is-small" data-testid="change-student"
                        onclick={link.sends(HomeworkMsg::SetStudent(String::new()))}>{ words::CHANGE_STUDENT }</button>
                </div>
                <p>{ words::RULES }</p>
                <ol class="checklist">{ for list.items.iter().enumerate().map(item) }</ol>
                { hand_in(list, link) }
            }
        </>
    }
}

/// Asks the student to move from an iframe to a tab of its own. Safari discards a frame's storage, and Chrome hides it
/// from other tabs.
fn own_tab(list: &Checklist<'_>) -> Html {
    // Only the hand-in's link takes answers along.
    let fragment = if list.items.iter().any(|item| item.done > 0) {
        list.hand_in.clone()
    } else {
        TeachingPage::Assignment.link(&list.assignment.code())
    };
    html! {
        <section class="card">
            <p><b>{ words::FRAMED }</b></p>
            <div class="row">
                <a class="button is-primary" href={browser::whole_link(&fragment)} target="_blank" rel="noopener"
                    data-testid="own-tab">{ words::OWN_TAB }</a>
            </div>
        </section>
    }
}

/// Asks who is here. The last student's name is only offered, because others may share the browser.
fn name_form(last: Option<&str>, link: &AppLink) -> Html {
    let onsubmit = link.reads(|event: SubmitEvent| {
        event.prevent_default();
        Some(HomeworkMsg::SetStudent(browser::taken_from_form(&event)?).into())
    });
    let on_files = sends_files(|_, bytes| FileMsg::OpenFile(bytes).into(), link);
    let primary = if browser::is_framed() { None } else { Some("is-primary") };
    let start_class = if last.is_none() { primary } else { None };
    html! {
        <>
            if let Some(last) = last {
                <div class="row">
                    <button class={classes!("button", "last-student", primary)} data-testid="last-student"
                        onclick={link.sends(HomeworkMsg::SetStudent(last.to_owned()))}>{ words::continue_as(last) }</button>
                </div>
            }
            <form class="card" {onsubmit}>
                <h3><label for="student-name">{ if last.is_some() { words::OTHER_STUDENT } else { words::STUDENT } }</label></h3>
                <div class="homework-link">
                    <input id="student-name" dir="auto" class="field" required=true maxlength="100" autocomplete="off" data-testid="student-name" />
                    <button class={classes!("button", start_class)}>{ words::START }</button>
                </div>
                <p class="muted">{ words::STUDENT_ABOUT }</p>
            </form>
            <div class="row"><FileButton name="open-hand-in" label={words::OPEN_HAND_IN} {on_files} /></div>
        </>
    }
}

fn item(item: &ChecklistItem, is_next: bool, link: &AppLink) -> Html {
    let (tag, action) = match item.done {
        0 => ("tag-idle", words::START),
        done if done < item.of => ("tag-wait", words::CONTINUE),
        _ => ("tag-good", words::AGAIN),
    };
    let task = item.task;
    let onclick = link.reads(move |_| {
        // Only a problem has this heading. A lesson moves the focus itself.
        browser::after_render(|| browser::focus(super::problem::HEADING));
        Some(HomeworkMsg::OpenTask(task).into())
    });
    html! {
        <li class="card" data-testid="task">
            <p><b dir="auto">{ &item.title }</b><span class="muted" dir="auto">{ &item.about }</span></p>
            <span class={classes!("tag", tag)} data-done={item.done.to_string()}>{ words::progress(item.done, item.of) }</span>
            <button class={classes!("button", is_next.then_some("is-primary"))} aria-label={format!("{action}: {}", item.title)}
                {onclick}>{ action }</button>
        </li>
    }
}

fn hand_in(list: &Checklist<'_>, link: &AppLink) -> Html {
    let (title, student) = (&list.assignment.title, list.student);
    let address = browser::whole_link(&list.hand_in).unwrap_or_default();
    let (name, text) =
        (words::file_name(title, student, "txt"), words::hand_in_file(title, student, &address));
    let unfinished = list.items.iter().filter(|item| item.done < item.of).count();
    let is_long = address.len() > SAFE_LINK_MAX;
    let advice = if is_long { words::HAND_IN_FILE } else { words::HAND_IN_ABOUT };
    let sender = link.clone();
    html! {
        <section class="card">
            <h3>{ words::HAND_IN }</h3>
            <p data-testid="hand-in-advice" data-long={is_long.to_string()}>{ words::unfinished(unfinished) }{ " " }{ advice }</p>
            <div class="row">
                <button class={classes!("button", (unfinished == 0).then_some("is-primary"))} data-testid="hand-in"
                    onclick={move |_| save(&name, &text, &sender)}>{ words::SAVE }</button>
            </div>
            { link_field(words::HAND_IN_LINK, address, false, link) }
            <p class="muted">{ words::KEPT_HERE }</p>
        </section>
    }
}

/// Merges in the answers that other tabs store, so that this tab never hands in fewer. It also checks on focus, because
/// a frozen tab misses `storage` events.
#[component]
fn OtherTabs() -> Html {
    let link = use_link();
    use_effect_with(link, |link| {
        let listeners = browser::window().map(|window| {
            ["storage", "focus", "pageshow"].map(|name| {
                let recall =
                    link.reads(|()| Some(HomeworkMsg::Recall(browser::stored(HOMEWORK)?).into()));
                EventListener::new(&window, name, move |_| recall.emit(()))
            })
        });
        move || drop(listeners)
    });
    Html::default()
}

pub(super) fn receipt(receipt: &HandInReceipt<'_>, link: &AppLink) -> Html {
    let part = |(title, recorded): &(String, String)| html! { <li class="homework-bar"><span dir="auto">{ title }</span><span>{ recorded }</span></li> };
    html! {
        <>
            { head(receipt.title, &words::receipt(receipt.student)) }
            <ol class="card" data-testid="hand-in-receipt">{ for receipt.parts.iter().map(part) }</ol>
            <p>{ words::RECEIPT_ABOUT }</p>
            <div class="row">
                { button("receipt-continue", words::CONTINUE, HomeworkMsg::ContinueReceived.into(), link) }
                { button("receipt-mark", words::MARK_RECEIPT, HomeworkMsg::MarkReceived.into(), link) }
            </div>
        </>
    }
}

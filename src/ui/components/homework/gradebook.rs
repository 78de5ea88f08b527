//! The card that fills in a gradebook.

use super::files::{FileButton, dropped_files, sends_files};
use super::save;
use crate::app::homework::{Grading, HomeworkMsg, Marking};
use crate::text::page::gradebook as words;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn card(marking: &Marking, grading: Option<&Grading>, link: &AppLink) -> Html {
    let on_files = sends_files(|name, bytes| HomeworkMsg::SetGradebook(name, bytes).into(), link);
    html! {
        <section class="card" data-testid="gradebook" ondrop={on_files.reform(|event: DragEvent| dropped_files(&event))}>
            <h3>{ words::TITLE }</h3>
            <p>{ words::ABOUT }</p>
            <div class="row">
                <FileButton name="gradebook-file" label={words::CHOOSE} {on_files} />
                { grading.map(|it| columns(it, link)) }
            </div>
            { grading.and_then(|it| result(it, marking, link)) }
        </section>
    }
}

fn columns(grading: &Grading, link: &AppLink) -> Html {
    let value = |column: Option<usize>| {
        AttrValue::from(column.map(|it| it.to_string()).unwrap_or_default())
    };
    let all = [(None, words::NO_COLUMN)]
        .into_iter()
        .chain(grading.gradebook.columns().map(|(at, title)| (Some(at), title)));
    let options = Vec::from_iter(
        all.map(|(at, title)| SelectOption { value: value(at), text: title.to_owned().into() }),
    );
    let on_choose =
        link.reads(|value: String| Some(HomeworkMsg::ChooseColumn(value.parse().ok()).into()));
    html! {
        <>
            <span>{ &grading.file }</span>
            <Choice label={words::COLUMN} name="gradebook-column" {options} chosen={value(grading.column)} {on_choose} />
        </>
    }
}

fn result(grading: &Grading, marking: &Marking, link: &AppLink) -> Option<Html> {
    let filled = grading.gradebook.fill(grading.column?, marking);
    let (name, file, sender) = (words::file_name(&grading.file), filled.file, link.clone());
    let list = |name: &'static str, title: &str, lines: &[String]| {
        html! {
            <div hidden={lines.is_empty()} data-testid={name}>
                <b>{ title }</b>
                <ul>{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
            </div>
        }
    };
    Some(html! {
        <>
            <div class="homework-bar">
                <span role="status">{ filled.summary }</span>
                <button class="button is-primary" data-testid="gradebook-save" onclick={move |_| save(&name, &file, &sender)}>{ words::SAVE }</button>
            </div>
            { for filled.warnings.iter().map(|text| html! { <p class="homework-warning">{ text }</p> }) }
            { list("gradebook-unmatched", words::UNMATCHED, &filled.unmatched) }
            { list("gradebook-unmarked", words::UNMARKED, &filled.unmarked) }
        </>
    })
}

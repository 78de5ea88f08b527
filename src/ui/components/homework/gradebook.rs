//! The card that fills in a gradebook.

use super::files::{FileButton, dropped_files, sends_files};
use super::save;
use crate::app::homework::{Choices, Filled, Grading, HomeworkMsg, Marking, Refusal, Scale};
use crate::text::page::gradebook as words;
use crate::ui::attributes::aria_bool;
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
    let mut filled = grading.gradebook.fill(grading.column?, marking, grading.choices);
    if let Some(refusal) = filled.refusal {
        let sentence = match refusal {
            Refusal::NeedsAssignment => words::WAITS_FOR_ASSIGNMENT,
            Refusal::TakesLabels => words::TAKES_LABELS,
        };
        return Some(
            html! { <p class="homework-warning" role="status" data-testid="gradebook-refusal">{ sentence }</p> },
        );
    }
    let bar = filled.file.take().map(|file| {
        let (name, sender) = (words::file_name(&grading.file), link.clone());
        html! {
            <div class="homework-bar">
                <span role="status">{ filled.summary() }</span>
                <button class="button is-primary" data-testid="gradebook-save" onclick={move |_| save(&name, &file, &sender)}>{ words::SAVE }</button>
            </div>
        }
    });
    let choices = grading.choices;
    let (title, label) = if choices.replaces {
        (words::REPLACED, words::KEEP)
    } else {
        (words::KEPT, words::REPLACE)
    };
    let onclick =
        link.sends(HomeworkMsg::ChooseFilling(Choices { replaces: !choices.replaces, ..choices }));
    let replace = html! { <button class="button" data-testid="gradebook-replace" {onclick}>{ label }</button> };
    Some(html! {
        <>
            { scale(&filled, choices, link) }
            { bar }
            { for filled.warnings.iter().map(|text| html! { <p class="homework-warning">{ text }</p> }) }
            { list("gradebook-different", title, &filled.different, Some(replace)) }
            { list("gradebook-too-high", words::TOO_HIGH, &filled.too_high, None) }
            { list("gradebook-unmatched", words::UNMATCHED, &filled.unmatched, None) }
            { list("gradebook-unmarked", words::UNMARKED, &filled.unmarked, None) }
        </>
    })
}

fn scale(filled: &Filled, choices: Choices, link: &AppLink) -> Option<Html> {
    let maxima = filled.maxima.as_ref()?;
    let segment = |name: &'static str, label: &str, scale: Scale| {
        // Another scale gives other marks, which the teacher hasn't agreed to replace.
        let chosen = Choices { scale: Some(scale), replaces: false };
        html! {
            <button class="segment" aria-pressed={aria_bool(choices.scale == Some(scale))} data-testid={name}
                onclick={link.sends(HomeworkMsg::ChooseFilling(chosen))}>{ label }</button>
        }
    };
    Some(html! {
        <div class={classes!("homework-bar", "gradebook-scale", choices.scale.is_none().then_some("homework-warning"))}>
            <span>{ words::other_maximum(&maxima.column, maxima.marks) }</span>
            <div class="segments" role="group" aria-label={words::SCALE}>
                { segment("gradebook-scale", &words::scale_to(&maxima.column), Scale::ToMaximum) }
                { segment("gradebook-unscaled", words::AS_MARKED, Scale::AsMarked) }
            </div>
        </div>
    })
}

fn list(name: &'static str, title: &str, lines: &[String], button: Option<Html>) -> Html {
    html! {
        <div hidden={lines.is_empty()} data-testid={name}>
            <div class="row"><b>{ title }</b>{ button }</div>
            <ul>{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
        </div>
    }
}

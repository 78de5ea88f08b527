//! The sheets to print: a worksheet, its key, and the revision sheet.

use super::{Working, button, head};
use crate::app::homework::{Assignment, HomeworkMsg, Paper, PaperQuestion, Sheet, StatedSetup};
use crate::app::{LessonMsg, Listed, Tab};
use crate::text::page::lesson::unbroken;
use crate::text::page::{homework, lesson, paper as words};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(super) fn sheets(assignment: &Assignment, paper: &Paper, link: &AppLink) -> Html {
    let title = homework::title(&assignment.title);
    let (done, of) = (paper.parts.len(), Paper::parts_of(assignment));
    let [a, b] = words::VERSIONS;
    let choices = [(Sheet::A, a), (Sheet::B, b), (Sheet::Key, words::KEY)].map(|(sheet, label)| {
        html! {
            <button class="segment" aria-pressed={aria_bool(sheet == paper.shown)} data-testid="sheet"
                onclick={link.sends(HomeworkMsg::ShowSheet(sheet))}>{ label }</button>
        }
    });
    html! {
        <>
            { head(words::PRINT, words::ABOUT) }
            if done < of {
                <Working text={words::DRAWING} {done} {of} />
            } else {
                <div class="homework-bar path-bar">
                    <div class="segments" role="group" aria-label={words::SHEETS}>{ for choices }</div>
                    { print_button() }
                </div>
                { match paper.shown {
                    Sheet::A => sheet(title, paper, 0, false),
                    Sheet::B => sheet(title, paper, 1, false),
                    Sheet::Key => html! { <>{ sheet(title, paper, 0, true) }{ sheet(title, paper, 1, true) }</> },
                } }
            }
        </>
    }
}

fn print_button() -> Html {
    // If the browser refuses, its own menu still prints.
    let onclick = |_| drop(browser::window().map(|window| window.print()));
    html! { <button class="button is-primary" data-testid="print" {onclick}>{ words::PRINT }</button> }
}

fn sheet(title: &str, paper: &Paper, version: usize, is_key: bool) -> Html {
    let name = words::VERSIONS[version];
    let mut numbers = 1..;
    let parts = paper.parts.iter().filter(|part| !part.versions[version].is_empty()).map(|part| {
        let questions = part.versions[version].iter().zip(&mut numbers);
        let questions: Html = questions
            .map(|(it, number)| if is_key { answer(it, number) } else { question(it, number) })
            .collect();
        html! { <><h4 dir="auto">{ &part.title }</h4>{ questions }</> }
    });
    let parts: Html = parts.collect();
    let has_pictures =
        paper.parts.iter().flat_map(|it| &it.versions[version]).any(|it| !it.picture.is_empty());
    html! {
        <article class="paper" data-testid="paper">
            <header><h3 dir="auto">{ title }</h3><b>{ if is_key { words::key_of(name) } else { name.to_owned() } }</b></header>
            if !is_key {
                <p class="paper-blank">{ words::NAME }</p>
                <p>{ words::HOW } if has_pictures { { " " }{ words::PICTURES } }</p>
            }
            { parts }
        </article>
    }
}

fn question(question: &PaperQuestion, number: usize) -> Html {
    // The export escapes all text. Inline, unlike in an `img`, the picture gets the page's font.
    let picture = Html::from_html_unchecked(question.picture.clone().into());
    let number = html! { <b>{ number }{ ". " }</b> };
    let asks = html! { <b>{ unbroken(&question.asks) }</b> };
    let options = question
        .options
        .iter()
        .enumerate()
        .map(|(at, text)| html! { <p>{ words::option(at, text) }</p> });
    let StatedSetup { sentences, ring } = &question.setup;
    let setup = Some(sentences.join(" ")).filter(|it| !it.is_empty());
    let given = Vec::from_iter(setup.iter().chain(&question.given));
    let is_plain = question.picture.is_empty() && ring.is_none();
    html! {
        <section class={classes!("paper-question", is_plain.then_some("is-plain"))} data-testid="paper-question">
            <div>
                if !given.is_empty() {
                    <div class="paper-given">{ for given.iter().map(|line| html! { <p dir="auto">{ *line }</p> }) }</div>
                }
                if question.story.is_empty() {
                    <p dir="auto">{ number }{ asks }</p>
                } else {
                    <p dir="auto">{ number }{ unbroken(&question.story) }</p>
                    <p dir="auto">{ asks }</p>
                }
                { for options }
                <p class="paper-blank" hidden={question.blank.is_empty()}>{ question.blank }</p>
                if question.is_open { <div class="paper-room" data-testid="paper-room"></div> }
            </div>
            { picture }
            { for ring.as_deref().map(super::ring::on_paper) }
        </section>
    }
}

fn answer(question: &PaperQuestion, number: usize) -> Html {
    let place = question.options.iter().position(|option| *option == question.answer);
    let answer =
        place.map_or_else(|| question.answer.to_string(), |at| words::option(at, &question.answer));
    html! {
        <section class="paper-answer" data-testid="paper-answer">
            <p dir="auto">{ number }{ ". " }{ unbroken(&question.asks) }{ " " }<b>{ answer }</b></p>
            <p dir="auto">{ unbroken(&question.working) }</p>
        </section>
    }
}

pub(super) fn revision(points: &[(&Listed, &str)], link: &AppLink) -> Html {
    let point = |(lesson, point): &(&Listed, &str)| {
        html! { <li><i hidden={lesson.terms.is_empty()}>{ lesson.terms.join(", ") }{ ": " }</i>{ unbroken(point) }</li> }
    };
    let chapter = |points: &[(&Listed, &str)]| {
        let said = points.iter().filter(|(_, point)| !point.is_empty());
        html! {
            <section>
                <b>{ points[0].0.chapter.clone() }</b>
                <ul>{ for said.map(point) }</ul>
            </section>
        }
    };
    let term = |(term, meaning): (&str, &str)| html! { <p><b>{ term }</b>{ ": " }{ unbroken(meaning) }</p> };
    let merge_step = |[step, cart, clock]: [&str; 3]| {
        html! { <tr><td>{ step }</td><td>{ cart }</td><th scope="row">{ clock }</th></tr> }
    };
    let [systems, facts @ ..] = words::SYSTEMS;
    let fact = |[name, cells @ ..]: [&str; 6]| {
        let cell = |(cell, system): (&str, &&'static str)| html! { <td data-heading={*system}>{ cell }</td> };
        html! { <tr><th scope="row">{ name }</th>{ for cells.into_iter().zip(&systems[1..]).map(cell) }</tr> }
    };
    html! {
        <>
            <div class="homework-bar">
                <h2 class="lessons-title">{ words::REVISION }</h2>
                { button("to-lessons", lesson::LESSONS, LessonMsg::ShowTab(Tab::Lessons).into(), link) }
                { print_button() }
            </div>
            <article class="paper is-dense" data-testid="paper">
                <header><h3>{ words::REVISION_TITLE }</h3></header>
                <h4>{ words::RULES_TITLE }</h4>
                <div class="paper-columns">{ for words::RULES.map(term) }</div>
                <div class="paper-columns">
                    <section><h4>{ words::FORMULAS_TITLE }</h4>{ for words::FORMULAS.map(term) }</section>
                    <section>
                        <h4>{ words::MERGE_TITLE }</h4>
                        <table>
                            <thead><tr>{ for words::MERGE_HEADINGS.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                            <tbody>{ for words::MERGE.map(merge_step) }</tbody>
                        </table>
                    </section>
                </div>
                <h4>{ words::POINTS }</h4>
                <div class="paper-columns">{ for points.chunk_by(|_, next| next.0.chapter.is_none()).map(chapter) }</div>
                <h4>{ words::TERMS_TITLE }</h4>
                <div class="paper-columns">{ for words::sorted_terms().into_iter().map(term) }</div>
                <h4>{ words::SYSTEMS_TITLE }</h4>
                <div class="paper-table" role="region" tabindex="0" aria-label={words::SYSTEMS_TITLE}>
                    <table>
                        <thead><tr>{ for systems.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                        <tbody>{ for facts.map(fact) }</tbody>
                    </table>
                </div>
            </article>
        </>
    }
}

//! A teacher's line among the steps, such as a question and its answer.

use super::STEPS_TITLE;
use super::editor::typed;
use crate::app::story::{LineEdit, StoryMsg};
use crate::app::{Direction, LineRow, Panel, ViewMsg};
use crate::text::page::steps as words;
use crate::text::question;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::components::ACTIONS_TITLE;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct LineProps {
    pub line: Rc<LineRow>,
    pub is_open: bool,
}

#[component]
pub(super) fn Line(LineProps { line, is_open }: &LineProps) -> Html {
    let (link, index) = (use_link(), line.index);
    let on_edit = link.reads(move |edit: LineEdit| Some(StoryMsg::EditLine(index, edit).into()));
    let move_button = |direction: Direction,
                       name: &'static str,
                       label: &'static str,
                       picture: Icon| {
        // The browser drops the focus of an element that moves.
        let onclick = on_edit.reform(move |_| {
            browser::after_render(move || browser::focus(name));
            LineEdit::Move(direction)
        });
        html! { <button id={name} class="icon-button step-move" aria-label={label} title={label} data-testid={name} {onclick}>{ icon(picture) }</button> }
    };
    let remove = on_edit.reform(|_: MouseEvent| {
        browser::focus(STEPS_TITLE);
        LineEdit::Remove
    });
    let add_after = link.reads(|_: MouseEvent| {
        browser::after_render(|| browser::reveal_and_focus(ACTIONS_TITLE));
        Some(ViewMsg::OpenPanel(Panel::Network).into())
    });
    let rewrites = line.rewrites.iter().map(|it| {
        let words = it.words.clone();
        let onclick = on_edit.reform(move |_: MouseEvent| {
            browser::focus(STEPS_TITLE);
            LineEdit::Type(words.clone())
        });
        html! { <button class="button is-small" data-testid="line-rewrite" {onclick}>{ question::rewrite(it.moment.ending(), &it.result) }</button> }
    });
    html! {
        <li class={classes!("step", "is-line", is_open.then_some("is-open"))} data-label={line.label} data-testid="teacher-line">
            <button class="step-row" aria-expanded={aria_bool(*is_open)} onclick={link.sends(StoryMsg::ToggleLine(index))}>
                <span class="step-words"><b>{ line.label }{ ": " }</b><bdi>{ line.text.clone() }</bdi></span>{ " " }
                if let Some(result) = &line.result {
                    <span class="step-result"><b translate="no" data-testid="line-result">{ result.clone() }</b></span>
                }
                if let Some(fault) = &line.fault {
                    <span class="step-remark" data-testid="line-fault">{ fault.clone() }</span>
                }
            </button>
            if !line.rewrites.is_empty() {
                <div class="rewrites">{ for rewrites }</div>
            }
            if *is_open {
                <div class="step-details">
                    <div class="step-fields">{ typed(question::WORDS, "line-words", line.text.clone(), &on_edit.reform(LineEdit::Type)) }</div>
                    <div class="step-links">
                        <span class="step-order">
                            { move_button(Direction::Earlier, "line-up", words::MOVES[0], Icon::Earlier) }
                            { move_button(Direction::Later, "line-down", words::MOVES[1], Icon::Later) }
                            <button class="plain-button" data-testid="line-remove" onclick={remove}>{ words::REMOVE }</button>
                        </span>
                        <button class="plain-button step-add" onclick={add_after}>{ words::ADD_AFTER }</button>
                    </div>
                </div>
            }
        </li>
    }
}

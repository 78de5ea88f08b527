//! The controls for editing the open row in the list of steps.

use super::STEPS_TITLE;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{Direction, NodeChoice, OpenStep, StepField, Timing};
use crate::text::page::{self, setup, steps as words};
use crate::time::SimDuration;
use crate::ui::browser;
use crate::ui::components::ACTIONS_TITLE;
use crate::ui::components::choice::choice_of;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

/// The default delay for a step that starts during the previous one. It's shorter than any request, because a request takes
/// at least four trips of 5 ms on the usual network.
const FIRST_DELAY: SimDuration = SimDuration::from_ms(5);

#[derive(Properties, PartialEq)]
pub(super) struct EditorProps {
    pub step: Rc<OpenStep>,
    /// Extra links, rendered before the editor's own.
    pub children: Html,
}

#[component]
pub(super) fn Editor(EditorProps { step, children }: &EditorProps) -> Html {
    let (link, id) = (use_link(), step.id);
    let on_edit = link.reads(move |edit: RowEdit| Some(StoryMsg::Edit(id, edit).into()));
    let moves = [
        (Direction::Earlier, "step-up", Icon::Earlier),
        (Direction::Later, "step-down", Icon::Later),
    ];
    let move_button = |(at, (direction, name, picture)): (
        usize,
        (Direction, &'static str, Icon),
    )| {
        // The browser drops the focus of an element that moves, or that is disabled.
        let onclick = on_edit.reform(move |_| {
            browser::after_render(move || browser::focus(name));
            RowEdit::Move(direction)
        });
        html! {
            <button id={name} class="icon-button step-move" aria-disabled={(!step.can_move[at]).then_some("true")} aria-label={words::MOVES[at]}
                title={words::MOVES[at]} data-testid={name} onclick={step.can_move[at].then_some(onclick)}>{ icon(picture) }</button>
        }
    };
    let leaves = |edit: RowEdit| {
        on_edit.reform(move |_: MouseEvent| {
            browser::focus(STEPS_TITLE);
            edit.clone()
        })
    };
    let add_after = link.reads(move |_: MouseEvent| {
        browser::after_render(|| browser::reveal_and_focus(ACTIONS_TITLE));
        Some(StoryMsg::AddAfter(id).into())
    });
    html! {
        <>
            <div class="step-fields">
                <>{ for step.fields.iter().map(|it| field(it, &on_edit)) }</>
                <>{ for step.timing.map(|it| timing(it, &on_edit)) }</>
            </div>
            <div class="step-links">
                { children.clone() }
                <button class="plain-button" hidden={!step.is_setting} data-testid="step-to-setup" onclick={leaves(RowEdit::ToSetup)}>{ setup::FROM_THE_START }</button>
                <span class="step-order">
                    { for moves.into_iter().enumerate().map(move_button) }
                    <button class="plain-button" data-testid="step-remove" onclick={leaves(RowEdit::Remove)}>{ words::REMOVE }</button>
                </span>
                <button class="plain-button step-add" data-testid="step-add-after" onclick={add_after}>{ words::ADD_AFTER }</button>
            </div>
        </>
    }
}

pub(super) fn labelled(label: &'static str, control: Html) -> Html {
    html! { <label class="step-field"><span>{ label }</span>{ control }</label> }
}

pub(in crate::ui::components) fn typed(
    label: &'static str,
    name: &'static str,
    value: String,
    on_type: &Callback<String>,
) -> Html {
    let onchange = on_type.reform(|event: Event| browser::value_of(&event));
    labelled(
        label,
        html! {
            <input class="field" autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="done" data-testid={name} {value} {onchange} />
        },
    )
}

fn nodes(
    label: &'static str,
    name: &str,
    choice: &NodeChoice,
    on_edit: &Callback<RowEdit>,
) -> Html {
    let mut all = Vec::from_iter(choice.nodes.iter().cloned().map(Some));
    if !all.contains(&choice.chosen) {
        all.insert(0, choice.chosen.clone());
    }
    let options =
        all.into_iter().map(|it| (it.as_deref().unwrap_or(words::ANY_NODE).to_owned(), it));
    let on_edit = on_edit.clone();
    let on_choose = move |node: Option<Rc<str>>| {
        node.into_iter().for_each(|it| on_edit.emit(RowEdit::ChooseNode(it)))
    };
    labelled(label, choice_of(label, name, options.collect(), &choice.chosen, on_choose.into()))
}

fn field(field: &StepField, on_edit: &Callback<RowEdit>) -> Html {
    match field {
        StepField::Value(text) => {
            typed(words::VALUE, "step-value", text.clone(), &on_edit.reform(RowEdit::TypeValue))
        }
        StepField::Via(choice) => nodes(words::VIA, "step-via", choice, on_edit),
        StepField::Node(choice) => nodes(words::NODE, "step-node", choice, on_edit),
        StepField::Wait(length) => {
            let mut all = Vec::from_iter(page::WAITS.iter().map(|it| it.0));
            if !all.contains(length) {
                all.insert(all.partition_point(|it| it < length), *length);
            }
            let options = all.into_iter().map(|it| (setup::length(it), it)).collect();
            labelled(
                words::LENGTH,
                choice_of(
                    words::LENGTH,
                    "step-length",
                    options,
                    length,
                    on_edit.reform(RowEdit::ChooseLength),
                ),
            )
        }
        StepField::Delay(delay) => typed(
            words::DELAY,
            "step-link-delay",
            page::delay_field(*delay),
            &on_edit.reform(RowEdit::TypeLength),
        ),
        StepField::Rate(us_per_day) => typed(
            words::DRIFT,
            "step-drift",
            words::rate_field(*us_per_day),
            &on_edit.reform(RowEdit::TypeRate),
        ),
        StepField::Sides(all) => sides(all, on_edit),
        StepField::Offset(us) => typed(
            words::OFFSET,
            "step-offset",
            page::clock_field(*us),
            &on_edit.reform(RowEdit::TypeOffset),
        ),
    }
}

fn sides(all: &[Vec<Rc<str>>], on_edit: &Callback<RowEdit>) -> Html {
    let button = |name: &Rc<str>| {
        let (id, name) = (format!("step-side-{}", name.replace(' ', "_")), Rc::clone(name));
        let (moved, own) = (Rc::clone(&name), id.clone());
        // The button is made anew on its other side.
        let onclick = on_edit.reform(move |_| {
            let own = own.clone();
            browser::after_render(move || browser::focus(&own));
            RowEdit::MoveAcross(Rc::clone(&moved))
        });
        html! {
            <button key={&*name} {id} class="button is-small" translate="no" aria-label={words::move_across(&name)}
                data-testid="step-side-member" {onclick}>{ name.clone() }</button>
        }
    };
    let side = |(at, names): (usize, &Vec<Rc<str>>)| {
        html! { <div key={at} class="step-side" data-testid="step-side">{ for names.iter().map(button) }</div> }
    };
    html! {
        <div class="step-sides" role="group" aria-label={words::SIDES}>
            <>{ for all.iter().enumerate().map(side) }</>
            <p class="steps-note">{ words::SIDES_HOW }</p>
        </div>
    }
}

fn timing(chosen: Timing, on_edit: &Callback<RowEdit>) -> Html {
    let delay = if let Timing::During(delay) = chosen { Some(delay) } else { None };
    let options = [
        (words::WHEN_QUIET, Timing::WhenQuiet),
        (words::RIGHT_AFTER, Timing::RightAfter),
        (words::DURING, Timing::During(delay.unwrap_or(FIRST_DELAY))),
    ];
    let options = options.map(|(text, it)| (text.to_owned(), it)).into();
    html! {
        <>
            { labelled(words::STARTS, choice_of(words::STARTS, "step-starts", options, &chosen, on_edit.reform(RowEdit::Retime))) }
            { for delay.map(|it| typed(words::DELAY, "step-delay", page::delay_field(it), &on_edit.reform(RowEdit::TypeStart))) }
        </>
    }
}

//! Answer forms: multiple choice, a set of nodes, a vector clock or a number.

use super::super::icons::{Icon, icon};
use crate::app::LessonMsg;
use crate::app::homework::entry;
use crate::depiction::{AnswerForm, AnswerOption, CounterField, NodeChoice};
use crate::text::page::{self, lesson as words};
use crate::ui::attributes::{aria_bool, color_class};
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AnswerFieldsProps {
    pub form: AnswerForm,
    pub step: u32,
    /// Whether choosing an option also submits it as the answer, which plays the lesson's step.
    pub submits: bool,
}

#[component]
pub(crate) fn AnswerFields(props: &AnswerFieldsProps) -> Html {
    let link = use_link();
    // Key by step so that input state doesn't carry over to the next question.
    let key = props.step;
    match &props.form {
        AnswerForm::Choice(options) => html! {
            <fieldset {key} class="answers">
                <legend class="visually-hidden">{ words::ANSWERS }</legend>
                { for (0..).zip(options).map(|(place, one)| option(place, one, props.submits, &link)) }
            </fieldset>
        },
        AnswerForm::Nodes(nodes) => html! {
            <fieldset {key} class="answers">
                <legend class="answers-title">{ words::NODES }</legend>
                { for nodes.iter().map(|choice| node(choice, &link)) }
            </fieldset>
        },
        AnswerForm::Clock(fields) => html! {
            <fieldset {key} class="answers">
                <legend class="answers-title">{ words::CLOCK }</legend>
                { for fields.iter().enumerate().map(|(place, field)| counter(place, field, &link)) }
                { number_advice(fields.iter().map(|it| &*it.typed)) }
            </fieldset>
        },
        AnswerForm::Number(number) => number_field(number, &link),
    }
}

/// Renders one option of a multiple-choice question, with its audience votes.
fn option(place: u8, option: &AnswerOption, submits: bool, link: &AppLink) -> Html {
    let sender = link.clone();
    let onclick = move |event: MouseEvent| {
        // The rest of a double click was meant for the button that opened this question.
        if event.detail() > 1 {
            return;
        }
        sender.send(LessonMsg::Choose(place));
        if submits {
            sender.send(LessonMsg::Onward);
        }
    };
    html! {
        <div key={place} class="answer-option">
            <button class={classes!("answer", option.is_chosen.then_some("is-chosen"))}
                aria-current={option.is_chosen.then_some("true")} data-testid="answer" {onclick}>
                { option.text.clone() }
            </button>
            { for option.hands.map(|hands| count_of_hands(place, &option.text, hands, link)) }
        </div>
    }
}

fn count_of_hands(place: u8, text: &str, hands: u32, link: &AppLink) -> Html {
    let button = |is_more: bool, picture| {
        html! {
            <button type="button" class="stepper-button" disabled={!is_more && hands == 0}
                aria-label={words::hand(text, is_more)}
                onclick={link.sends(LessonMsg::CountHand { option: place, is_more })}>
                { icon(picture) }
            </button>
        }
    };
    html! {
        <span class="hands" data-testid="hands">
            { button(false, Icon::Minus) }
            <output aria-label={words::hands(hands)}>{ hands }</output>
            { button(true, Icon::Plus) }
        </span>
    }
}

fn node(choice: &NodeChoice, link: &AppLink) -> Html {
    let id = choice.node.id;
    html! {
        <button key={id} type="button" class={classes!("answer", "answer-node", color_class(choice.color), choice.is_chosen.then_some("is-chosen"))}
            aria-pressed={aria_bool(choice.is_chosen)} data-testid={format!("answer-node-{id}")}
            onclick={link.sends(LessonMsg::ToggleNode(id))}>
            <span class="pip" translate="no" aria-hidden="true">{ if choice.is_chosen { icon(Icon::Check) } else { html! {} } }</span>
            { choice.node.name.clone() }
        </button>
    }
}

/// Renders a stepper for one vector clock entry.
fn counter(
    place: usize,
    CounterField { actor, color, typed }: &CounterField,
    link: &AppLink,
) -> Html {
    let count = entry::count(typed);
    let counter = count.unwrap_or_default();
    let set = |to: u64| LessonMsg::SetCounter { actor: actor.clone(), typed: to.to_string() };
    let button = |to: u64, is_more: bool, picture| {
        html! {
            <button type="button" class="stepper-button" disabled={to == counter}
                aria-label={page::stepper(actor, is_more)} onclick={link.sends(set(to))}>
                { icon(picture) }
            </button>
        }
    };
    let name = actor.clone();
    let oninput = link.reads(move |event: InputEvent| {
        Some(LessonMsg::SetCounter { actor: name.clone(), typed: browser::value_of(&event) }.into())
    });
    html! {
        <div key={place} class={classes!("answer-counter", color.map(color_class))}>
            <label class="pip" translate="no" for={format!("counter-{place}")}>{ actor.clone() }</label>
            { button(counter.saturating_sub(1), false, Icon::Minus) }
            <input id={format!("counter-{place}")} class="field counter-field" inputmode="numeric" autocomplete="off"
                aria-label={words::counter(actor)} aria-invalid={aria_bool(count.is_none())} value={typed.clone()}
                data-testid={format!("counter-{place}")} {oninput} />
            { button(counter.saturating_add(1), true, Icon::Plus) }
        </div>
    }
}

fn number_field(number: &Rc<str>, link: &AppLink) -> Html {
    let oninput = link
        .reads(|event: InputEvent| Some(LessonMsg::TypeNumber(browser::value_of(&event)).into()));
    let onkeydown = link.reads(|event: KeyboardEvent| {
        (event.key() == "Enter" && !event.repeat()).then(|| LessonMsg::Onward.into())
    });
    html! {
        <label class="answers answer-number">
            { words::NUMBER }
            <input class="field" inputmode="numeric" autocomplete="off" value={number.clone()}
                data-testid="answer-number" {oninput} {onkeydown} />
            { number_advice([&**number]) }
        </label>
    }
}

/// Says why the text in these fields can't be an answer, if so. They're text fields, because a number field hides a
/// word from the page, and changes under the mouse wheel.
pub(crate) fn number_advice<'a>(fields: impl IntoIterator<Item = &'a str>) -> Html {
    let is_bad = fields.into_iter().any(|it| entry::count(it).is_none());
    html! {
        <span class="number-advice" role="status" data-testid="number-advice">if is_bad { { words::WHOLE_NUMBER } }</span>
    }
}

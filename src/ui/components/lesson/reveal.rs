//! Compares the learner's prediction with the actual result.

use crate::app::LessonMsg;
use crate::depiction::{HandsRow, Reveal};
use crate::text::page::{lesson as words, practice};
use crate::ui::attributes::aria_bool;
use crate::ui::components::WHY_BUTTON;
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn reveal(told: &Reveal, is_practice: bool, link: &AppLink) -> Html {
    let is_over = told.was.is_some();
    let [said_title, was, same] = match is_practice {
        true => practice::TOLD,
        false => [words::SAID, words::WAS, words::GUESSED],
    };
    let verdict = if told.is_same { same } else { was };
    html! {
        <>
            <div class={classes!("told", told.is_same.then_some("is-same"), is_over.then_some("is-over"))} data-testid="lesson-reveal">
                { for told.said.as_ref().filter(|_| !told.is_same).map(|said| row("said", said_title, said.clone())) }
                <p key="because" class="told-because" dir="auto" hidden={!is_over || told.because.is_none()} data-testid="lesson-because">{ told.because.clone() }</p>
                { row("was", verdict, told.was.clone().unwrap_or_else(|| Rc::from(words::WATCH))) }
            </div>
            <div class="hands-rows">{ for told.hands.iter().map(hands) }</div>
            <p class="lesson-after" dir="auto" hidden={!is_over}>
                <span hidden={told.after.is_none()} data-testid="lesson-after">{ told.after.as_deref().map(words::unbroken) }{ " " }</span>
                <button id={WHY_BUTTON} dir="ltr" class="text-button lesson-why" title={words::WHY_TIP} hidden={is_practice || !told.has_why}
                    aria-pressed={aria_bool(told.is_asking_why)} data-testid="lesson-why"
                    onclick={link.sends(LessonMsg::Why)}>
                    { words::WHY }
                </button>
            </p>
        </>
    }
}

fn row(name: &'static str, title: &'static str, text: Rc<str>) -> Html {
    html! {
        <dl key={name} class="told-row" data-testid={format!("lesson-{name}")}>
            <dt>{ title }</dt><dd>{ text }</dd>
        </dl>
    }
}

/// Renders a bar that shows how many of the audience voted for one option.
fn hands(row: &HandsRow) -> Html {
    let share = row.hands * 100 / row.of.max(1);
    html! {
        <div key={&*row.text} class={classes!("hands-row", row.was_so.then_some("was-so"))} ~style={format!("--share:{share}%")}>
            <span class="hands-text">{ row.text.clone() }</span>
            <span class="hands-count">{ words::hands(row.hands) }</span>
        </div>
    }
}

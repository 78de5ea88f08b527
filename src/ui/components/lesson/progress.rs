//! A lesson's progress bar. Its dashes are too small for a finger, so the whole bar opens one menu of steps.

use crate::app::{LessonMsg, StepsMsg};
use crate::depiction::{LessonCard, LessonPart};
use crate::text::page::lesson as words;
use crate::ui::browser;
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn progress(card: &LessonCard, link: &AppLink) -> Html {
    let dash = |step: u32| {
        let seen = (step as usize <= card.seen.len()).then_some("is-seen");
        html! { <i key={step} class={if step <= card.step { Some("is-reached") } else { seen }}></i> }
    };
    html! {
        <div class="lesson-place">
            <h2 class="visually-hidden">{ card.title.clone() }</h2>
            <span class="lesson-dashes">
                <>{ for (1..=card.steps).map(dash) }</>
                { menu(card, link) }
            </span>
            if card.may_skip {
                <span class="lesson-twist">
                    { words::TWIST }
                    <button class="text-button" data-testid="skip-twist" onclick={link.sends(LessonMsg::SkipTwist)}>{ words::SKIP_TWIST }</button>
                </span>
            }
            <span class="lesson-step" hidden={card.may_skip} data-testid="lesson-step">{ match card.part {
                LessonPart::Reviews(_) => words::RECEIPT_OPEN.to_owned(),
                LessonPart::Puzzles(_) => words::PUZZLE.to_owned(),
                _ => words::step(card.step, card.steps),
            } }</span>
        </div>
    }
}

fn menu(card: &LessonCard, link: &AppLink) -> Html {
    // An option that was once picked ignores `selected`, so each step gets new ones.
    let option = |(at, title): (u32, &Rc<str>)| {
        html! { <option key={format!("{}-{at}", card.step)} value={at.to_string()} selected={at + 1 == card.step}>{ title.clone() }</option> }
    };
    let onchange = link.reads(|event: Event| {
        let at = browser::value_of(&event).parse().ok()?;
        Some(LessonMsg::Steps(StepsMsg::Revisit(at)).into())
    });
    html! {
        <select hidden={card.seen.len() < 2} aria-label={words::GO_TO_STEP} data-testid="lesson-steps" {onchange}>
            { for (0..).zip(&card.seen).map(option) }
        </select>
    }
}

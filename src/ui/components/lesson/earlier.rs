//! Offers the answers that other tabs gave to this lesson, which may be someone else's.

use crate::app::{EarlierAttempt, LessonMsg, StepsMsg};
use crate::text::page::lesson as words;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct EarlierAttemptsProps {
    pub attempts: Vec<EarlierAttempt>,
}

#[component]
pub(super) fn EarlierAttempts(props: &EarlierAttemptsProps) -> Html {
    let link = use_link();
    let is_declined = use_state(|| false);
    let decline = is_declined.setter();
    let attempt = |it: &EarlierAttempt| {
        html! {
            <button class="button is-small" data-testid="earlier-attempt" onclick={link.sends(LessonMsg::Steps(StepsMsg::Claim(it.id)))}>
                { words::attempt(it.answers, it.has_solution, &it.when) }
            </button>
        }
    };
    html! {
        <div class="lesson-earlier" hidden={*is_declined}>
            <p>{ words::WHOSE_ANSWERS }</p>
            { for props.attempts.iter().map(attempt) }
            <button class="button is-small" data-testid="not-mine" onclick={move |_| decline.set(true)}>{ words::NOT_MINE }</button>
        </div>
    }
}

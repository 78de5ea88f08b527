//! The form under **Ask the class**.

use super::STEPS_TITLE;
use super::editor::labelled;
use crate::app::story::{AskForm, StoryMsg};
use crate::text::page::lecture::OWN_QUESTION;
use crate::text::question as words;
use crate::ui::browser;
use crate::ui::components::choice::choice_of;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AskClassProps {
    pub form: AskForm,
}

#[component]
pub(crate) fn AskClass(AskClassProps { form }: &AskClassProps) -> Html {
    let (link, typed) = (use_link(), use_state_eq(String::new));
    // An index into the offers. Past their end, the question has no answer.
    let chosen = use_state_eq(|| 0_usize);
    let offer = form.offers.get(*chosen);
    let answers = form.offers.iter().map(|it| words::offer(&it.answer, &it.result));
    let answers = answers.chain([words::NO_ANSWER.to_owned()]).zip(0..).collect();
    let suggestion = offer.map_or(OWN_QUESTION, |it| &it.ask).to_owned();
    let question = if typed.trim().is_empty() { suggestion.clone() } else { String::clone(&typed) };
    let ask = StoryMsg::Ask(question, offer.map(|it| it.answer.clone()));
    let onsubmit = link.reads(move |event: SubmitEvent| {
        event.prevent_default();
        browser::after_render(|| browser::focus(STEPS_TITLE));
        Some(ask.clone().into())
    });
    let (set_words, set_answer, reset_answer) = (typed.setter(), chosen.setter(), chosen.setter());
    let on_place = link.reads(move |after: usize| {
        reset_answer.set(0);
        Some(StoryMsg::PlaceQuestion(after).into())
    });
    html! {
        <form class="step-fields" {onsubmit}>
            { labelled(words::WHERE, choice_of(words::WHERE, "ask-place", form.places.clone(), &form.place, on_place)) }
            { labelled(words::ANSWER, choice_of(words::ANSWER, "ask-answer", answers, &*chosen, Callback::from(move |at| set_answer.set(at)))) }
            { labelled(words::WORDS, html! {
                <input class="field" dir="auto" autocomplete="off" placeholder={suggestion} value={String::clone(&typed)} data-testid="ask-words"
                    oninput={move |event: InputEvent| set_words.set(browser::prose_of(&event))} />
            }) }
            <button class="button is-primary" data-testid="ask-add">{ words::ADD }</button>
        </form>
    }
}

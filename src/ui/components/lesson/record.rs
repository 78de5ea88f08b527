//! The lesson editor, with text and question fields for each step.

use crate::app::{LessonMsg, RecordField, RecordMsg};
use crate::scene::{RecordedAnswer, RecordedQuestion, RecordedStep, RecordingPanel};
use crate::text::page::recording as words;
use crate::ui::browser;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

/// Option values for the dropdown that enables or disables a question.
const ASKS: &str = "asks";
const TELLS: &str = "tells";

pub(super) fn recording(panel: &RecordingPanel, link: &AppLink) -> Html {
    let button = |class: &'static str, name: &'static str, title: &'static str, msg: RecordMsg| {
        html! {
            <button {class} data-testid={name} onclick={link.sends(LessonMsg::Record(msg))}>{ title }</button>
        }
    };
    let fault = |(key, fault): (usize, &Rc<str>)| html! { <li {key}>{ fault.clone() }</li> };
    html! {
        <div class="recording" data-testid="recording">
            <p class="lessons-about">{ words::ABOUT }</p>
            { field(words::TITLE, RecordField::Title, &panel.title, link) }
            { field(words::ANSWERS, RecordField::Question, &panel.question, link) }
            <ol class="recorded-steps">{ for panel.steps.iter().enumerate().map(|one| step(one, link)) }</ol>
            <div class="recording-faults" role="alert" hidden={panel.faults.is_empty()}
                data-testid="recording-faults">
                <b>{ words::FAULTS }</b>
                <ul>{ for panel.faults.iter().enumerate().map(fault) }</ul>
            </div>
            <div class="row">
                { button("button is-primary", "recording-try", words::TRY, RecordMsg::Try) }
                { button("button", "recording-save", words::SAVE, RecordMsg::Save) }
                { button("button", "recording-close", words::CLOSE, RecordMsg::Close) }
            </div>
        </div>
    }
}

fn step((place, step): (usize, &RecordedStep), link: &AppLink) -> Html {
    let question = step.asks.map(|asks| question(place, step, asks, link));
    html! {
        <li key={place} class="card recorded-step">
            <h3 class="card-title">{ words::step(place + 1, &step.deed) }</h3>
            { field(words::SAY, RecordField::Say(place), &step.say, link) }
            { for question }
        </li>
    }
}

/// Renders a step's question toggle and question fields.
fn question(place: usize, step: &RecordedStep, asks: RecordedQuestion, link: &AppLink) -> Html {
    let (ask, wrong) = match asks {
        RecordedQuestion::Outcome => (words::ASK_OUTCOME, words::WRONG_OUTCOME),
        RecordedQuestion::Values => (words::ASK_VALUES, words::WRONG_VALUES),
    };
    let kinds = [(TELLS, words::ASK_NOTHING), (ASKS, ask)]
        .map(|(value, text)| SelectOption { value: value.into(), text: text.into() });
    let on_kind = link.reads(move |value: String| {
        Some(LessonMsg::Record(RecordMsg::SetAsking(place, value == ASKS)).into())
    });
    let entry =
        |RecordedAnswer { value, text }| SelectOption { value: value.into(), text: text.into() };
    let answers: Vec<SelectOption> = step.wrong_answers.iter().cloned().map(entry).collect();
    let on_answer = link.reads(move |value: String| {
        Some(LessonMsg::Record(RecordMsg::Type(RecordField::Wrong(place), value)).into())
    });
    html! {
        <>
            <label class="recording-field">
                <span>{ words::GUESS }</span>
                <Choice label={words::GUESS} name={format!("recording-asks-{place}")} options={kinds.to_vec()}
                    chosen={if step.is_asking { ASKS } else { TELLS }} on_choose={on_kind} />
            </label>
            <div class="recorded-question" hidden={!step.is_asking} data-testid={format!("recording-question-{place}")}>
                { field(words::ASK, RecordField::Ask(place), &step.ask, link) }
                <p class="recorded-right">{ words::right(&step.right) }</p>
                <label class="recording-field">
                    <span>{ wrong }</span>
                    <Choice label={wrong} name={format!("recording-wrong-{place}")} options={answers}
                        chosen={step.wrong.clone()} on_choose={on_answer} />
                </label>
                { field(words::BECAUSE, RecordField::Because(place), &step.because, link) }
            </div>
        </>
    }
}

fn field(title: &'static str, of: RecordField, value: &Rc<str>, link: &AppLink) -> Html {
    let oninput = link.reads(move |event: InputEvent| {
        Some(LessonMsg::Record(RecordMsg::Type(of, browser::value_of(&event))).into())
    });
    html! {
        <label class="recording-field">
            <span>{ title }</span>
            <input class="field" value={value.clone()} autocomplete="off" maxlength="240" {oninput} />
        </label>
    }
}

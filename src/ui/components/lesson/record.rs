//! The lesson editor, with text and question fields for each step.

use crate::app::{LessonMsg, Msg, RecordField, RecordMsg, StepEdit, TeachMsg};
use crate::scene::{RecordedQuestion, RecordedStep, RecordingPanel};
use crate::text::page::{recording as words, teach};
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::components::homework::{TextField, button};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

/// The value of the dropdown option that switches a step's question on. `TELLS` switches it off.
const ASKS: &str = "asks";
const TELLS: &str = "tells";

pub(super) fn recording(panel: &RecordingPanel, link: &AppLink) -> Html {
    let record = |msg| Msg::from(LessonMsg::Record(msg));
    let types = |field| link.reads(move |text| Some(record(RecordMsg::Type(field, text))));
    html! {
        <div class="recording" data-testid="recording">
            <p class="lessons-about">{ words::ABOUT }</p>
            <TextField label={words::TITLE} name="recording-title" value={panel.title.clone()} on_type={types(RecordField::Title)} />
            <TextField label={words::ANSWERS} name="recording-about" value={panel.question.clone()} on_type={types(RecordField::Question)} />
            <ol class="recorded-steps">{ for panel.steps.iter().enumerate().map(|(at, one)| step(at, one, link)) }</ol>
            <div class="row">{ button("recording-append", words::APPEND, TeachMsg::AppendSteps.into(), link) }</div>
            <div class="recording-faults" role="alert" hidden={panel.faults.is_empty()} data-testid="recording-faults">
                <b>{ words::FAULTS }</b>
                <ul>{ for panel.faults.iter().map(|fault| html! { <li>{ fault.clone() }</li> }) }</ul>
            </div>
            <div class="row">
                <button class="button is-primary" data-testid="recording-try" onclick={link.sends(record(RecordMsg::Try))}>{ words::TRY }</button>
                { button("recording-save", words::SAVE, record(RecordMsg::Save), link) }
                { button("recording-to-lecture", teach::ADD_SHOWN, TeachMsg::UseInLecture.into(), link) }
                { button("recording-to-homework", words::USE_IN_HOMEWORK, TeachMsg::UseInHomework.into(), link) }
                { button("recording-close", words::CLOSE, record(RecordMsg::Close), link) }
            </div>
        </div>
    }
}

fn edits(
    at: usize,
    edit: impl Fn(String) -> StepEdit + 'static,
    link: &AppLink,
) -> Callback<String> {
    link.reads(move |text| Some(TeachMsg::EditStep(at, edit(text)).into()))
}

fn step(at: usize, step: &RecordedStep, link: &AppLink) -> Html {
    let field = |label: &'static str,
                 name: &'static str,
                 value: &Rc<str>,
                 edit: fn(String) -> StepEdit| {
        html! { <TextField {label} {name} value={value.clone()} on_type={edits(at, edit, link)} /> }
    };
    html! {
        <li class="card recorded-step">
            <h3>{ words::step(at + 1, &step.deed) }</h3>
            { field(words::SAY, "recording-say", &step.say, StepEdit::Say) }
            { step.is_task.then(|| field(words::TASK, "recording-task", &step.ask, StepEdit::Ask)) }
            if !step.wrong_answers.is_empty() {
                { switch(at, step, link) }
                <div class="recorded-question" hidden={!step.is_asking} data-testid={format!("recording-question-{at}")}>
                    { field(words::ASK, "recording-ask", &step.ask, StepEdit::Ask) }
                    <p class="recorded-right">{ words::right(&step.right) }</p>
                    { for (0..step.options.len()).map(|place| option(at, place, step, link)) }
                    <div class="row" hidden={!step.can_add_option}>
                        { button("recording-add-option", words::ADD_OPTION, TeachMsg::EditStep(at, StepEdit::AddOption).into(), link) }
                    </div>
                </div>
            }
            { step.after.as_ref().map(|after| field(words::AFTER, "recording-after", after, StepEdit::After)) }
            { field(teach::NOTE, "recording-note", &step.note, StepEdit::Note) }
        </li>
    }
}

/// Renders the menu that switches a step's question on or off.
fn switch(at: usize, step: &RecordedStep, link: &AppLink) -> Html {
    let ask = match step.asks {
        Some(RecordedQuestion::Outcome) => words::ASK_OUTCOME,
        Some(RecordedQuestion::Values) => words::ASK_VALUES,
        None => words::ASK_OWN,
    };
    let kinds = [(TELLS, words::ASK_NOTHING), (ASKS, ask)]
        .map(|(value, text)| SelectOption { value: value.into(), text: text.into() });
    let on_choose = link.reads(move |value: String| {
        Some(LessonMsg::Record(RecordMsg::SetAsking(at, value == ASKS)).into())
    });
    html! {
        <label class="recording-field">
            <span>{ words::GUESS }</span>
            <Choice label={words::GUESS} name={format!("recording-asks-{at}")} options={kinds.to_vec()}
                chosen={if step.is_asking { ASKS } else { TELLS }} {on_choose} />
        </label>
    }
}

/// Renders one wrong answer of a question. Its menu leaves out the values that the other wrong answers use.
fn option(at: usize, place: usize, step: &RecordedStep, link: &AppLink) -> Html {
    let (chosen, because) = step.options[place].clone();
    let free = step
        .wrong_answers
        .iter()
        .filter(|it| it.value == chosen || step.options.iter().all(|other| other.0 != it.value));
    let options =
        Vec::from_iter(free.map(|it| SelectOption {
            value: it.value.clone().into(),
            text: it.text.clone().into(),
        }));
    let remove = TeachMsg::EditStep(at, StepEdit::RemoveOption(place)).into();
    html! {
        <div class="recorded-option">
            <label class="recording-field">
                <span>{ words::WRONG }</span>
                <Choice label={words::WRONG} name={format!("recording-wrong-{at}")} {options} {chosen}
                    on_choose={edits(at, move |value| StepEdit::Wrong(place, value), link)} />
            </label>
            <div>{ (step.options.len() > 1).then(|| button("recording-remove-option", teach::REMOVE, remove, link)) }</div>
            <TextField label={words::BECAUSE} name="recording-because" value={because}
                on_type={edits(at, move |text| StepEdit::Because(place, text), link)} />
        </div>
    }
}

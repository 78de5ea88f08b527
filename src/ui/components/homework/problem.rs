//! A teacher's story as a problem: its statement, one question at a time, and then the results.

use crate::app::homework::problem::{ProblemPage, ProblemStage};
use crate::app::homework::{Answer, Blank, Given, HomeworkMsg};
use crate::scene::ReviewRow;
use crate::sort::Gather;
use crate::text::page::{homework, lesson, problem as words};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::components::lesson::number_advice;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

/// The ID of the question or of the score. It gets the focus after each answer.
const HEADING: &str = "problem-heading";

pub(super) fn page(page: &ProblemPage<'_>, link: &AppLink) -> Html {
    let line = |given: &Given| match given {
        Given::Say(text) => html! { <p class="problem-say" dir="auto">{ text }</p> },
        Given::Step { number, text, is_asked } => html! {
            <p class={classes!("problem-step", is_asked.then_some("is-asked"))} translate="no"><span>{ number }</span>{ " " }<span>{ text }</span></p>
        },
    };
    html! {
        <>
            <div class="homework-bar">
                <h2 class="lessons-title" dir="auto">{ page.title }</h2>
                if let Some(student) = page.student {
                    <span dir="auto" data-testid="task-student">{ student }</span>
                    <button class="button is-small" data-testid="to-checklist" onclick={link.sends(HomeworkMsg::CloseProblem)}>{ homework::CHECKLIST }</button>
                }
            </div>
            <section class="problem-statement" aria-label={words::STATEMENT} data-testid="statement">
                <p class="muted" translate="no">{ words::setup(&page.setup) }</p>
                { for page.given.iter().map(line) }
            </section>
            { match &page.stage {
                ProblemStage::Asks { number, of, words, blank } => html! {
                    <key="question"><Question key={*number} {number} {of} words={words.to_string()} blank={Blank::clone(blank)} is_marked={page.student.is_some()} /></>
                },
                ProblemStage::Results(rows) => results(rows, link),
            } }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct QuestionProps {
    number: usize,
    of: usize,
    words: String,
    blank: Blank,
    is_marked: bool,
}

#[component]
fn Question(props: &QuestionProps) -> Html {
    let (link, said, number) = (use_link(), use_state_eq(|| None::<Answer>), props.number);
    let give = link.reads(move |said: Option<Answer>| {
        browser::after_render(|| browser::reveal_and_focus(HEADING));
        Some(HomeworkMsg::Answer(number, said).into())
    });
    let (answer, submit) = (Option::clone(&said), give.clone());
    // The rest of a double click was meant for the previous question.
    let skip = move |event: MouseEvent| {
        if event.detail() < 2 {
            give.emit(None);
        }
    };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if answer.is_some() {
            submit.emit(answer.clone());
        }
    };
    html! {
        <form class="problem-question" {onsubmit}>
            <p class="muted">{ words::progress(number, props.of) }if props.is_marked { { ". " }{ homework::ANSWER_COUNTS } }</p>
            <h3 id={HEADING} tabindex="-1" dir="auto" data-testid="problem-asks">{ &props.words }</h3>
            <fieldset class="answers" aria-labelledby={HEADING}>{ fields(&props.blank, &said) }</fieldset>
            <button class="button is-primary" disabled={said.is_none()} data-testid="problem-next">
                { if number < props.of { words::NEXT } else { words::FINISH } }
            </button>
            <button type="button" class="plain-button" data-testid="problem-skip" onclick={skip}>{ words::SKIP }</button>
        </form>
    }
}

fn fields(blank: &Blank, said: &UseStateHandle<Option<Answer>>) -> Html {
    // `new` is the answer after a press.
    let option = |text: &str, class: &'static str, is_chosen: bool, new: Option<Answer>| {
        let said = said.setter();
        html! {
            <button type="button" class={classes!("answer", class, is_chosen.then_some("is-chosen"))} aria-pressed={aria_bool(is_chosen)}
                dir="auto" data-testid="answer" onclick={move |_| said.set(new.clone())}>{ text.to_owned() }</button>
        }
    };
    match blank {
        Blank::Choice(all) => all
            .iter()
            .map(|it| {
                option(
                    &it.text,
                    "is-wide",
                    said.as_ref() == Some(&it.answer),
                    Some(it.answer.clone()),
                )
            })
            .collect(),
        Blank::Nodes(all) => {
            let is_chosen = |name: &String| matches!(&**said, Some(Answer::Nodes(chosen)) if chosen.contains(name));
            let node = |name: &String| {
                let toggled =
                    Vec::from_iter(all.iter().filter(|it| is_chosen(it) != (*it == name)).cloned());
                let new = if toggled.is_empty() {
                    None
                } else {
                    Some(Answer::Nodes(toggled.into_iter().gather()))
                };
                option(name, "answer-node", is_chosen(name), new)
            };
            let none = Some(Answer::Nodes(Default::default()));
            html! {
                <>
                    <p class="answers-title">{ words::NODES }</p>
                    { for all.iter().map(node) }
                    { option(words::NO_NODE, "answer-node", **said == none, none.clone()) }
                </>
            }
        }
        Blank::Clock(actors) => html! {
            <><p class="answers-title">{ words::CLOCK }</p>{ for actors.iter().map(|it| counter(it, said)) }</>
        },
        Blank::Number => {
            let said = said.setter();
            number_field(
                lesson::NUMBER,
                "answer-number",
                Callback::from(move |it: Option<u64>| said.set(it.map(Answer::Number))),
            )
        }
    }
}

fn counter(actor: &str, said: &UseStateHandle<Option<Answer>>) -> Html {
    let (name, said) = (actor.to_owned(), said.clone());
    let on_type = Callback::from(move |count: Option<u64>| {
        let mut clock = if let Some(Answer::Clock(clock)) = &*said {
            clock.clone()
        } else {
            Default::default()
        };
        match count {
            None | Some(0) => clock.remove(&name),
            Some(count) => clock.insert(name.clone(), count),
        };
        said.set(if clock.is_empty() { None } else { Some(Answer::Clock(clock)) });
    });
    number_field(actor, "answer-counter", on_type)
}

fn number_field(label: &str, name: &'static str, on_type: Callback<Option<u64>>) -> Html {
    html! { <NumberField label={label.to_owned()} {name} {on_type} /> }
}

#[derive(Properties, PartialEq)]
struct NumberFieldProps {
    label: String,
    name: &'static str,
    /// Gets `None` unless the field holds a whole number.
    on_type: Callback<Option<u64>>,
}

#[component]
fn NumberField(NumberFieldProps { label, name, on_type }: &NumberFieldProps) -> Html {
    let typed = use_state_eq(String::new);
    let set_typed = typed.setter();
    let oninput = on_type.reform(move |event: InputEvent| {
        let text = browser::value_of(&event);
        let number = text.trim().parse().ok();
        set_typed.set(text);
        number
    });
    html! {
        <label class="problem-number">
            <bdi>{ label }</bdi>
            <input class="field" type="number" min="0" inputmode="numeric" data-testid={*name} {oninput} />
            { number_advice(&typed) }
        </label>
    }
}

fn results(rows: &[ReviewRow], link: &AppLink) -> Html {
    let row = |row: &ReviewRow| {
        let is_right = row.is_right == Some(true);
        html! {
            <li class="card" data-testid="problem-result" data-right={is_right.to_string()}>
                <b dir="auto">{ row.asks.clone() }</b>
                <p>
                    { words::YOUR_ANSWER }<bdi>{ row.said.as_deref().unwrap_or(words::NOT_ANSWERED) }</bdi>{ " " }
                    <span class={classes!("tag", if is_right { "tag-good" } else { "tag-bad" })}>{ if is_right { words::RIGHT } else { words::WRONG } }</span>
                </p>
                if !is_right { <p>{ words::RIGHT_ANSWER }<bdi>{ row.was.clone() }</bdi></p> }
            </li>
        }
    };
    let right = rows.iter().filter(|it| it.is_right == Some(true)).count();
    html! {
        <section class="problem-question">
            <h3 id={HEADING} tabindex="-1" data-testid="problem-score">{ words::score(right, rows.len()) }</h3>
            <ol class="problem-results">{ for rows.iter().map(row) }</ol>
            <button class="button is-primary" data-testid="problem-watch" onclick={link.sends(HomeworkMsg::WatchRun)}>{ words::WATCH }</button>
        </section>
    }
}

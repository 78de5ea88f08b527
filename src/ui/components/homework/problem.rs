//! A teacher's story as a problem: its statement, one question at a time, and then the results.

use crate::app::homework::entry::{self, Entry};
use crate::app::homework::problem::{ProblemPage, ProblemStage};
use crate::app::homework::{Answer, Blank, Given, HomeworkMsg};
use crate::depiction::ReviewRow;
use crate::sort::Gather;
use crate::text::page::{homework, lesson, problem as words};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::components::lesson::number_advice;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

/// The ID of the question or of the score. It gets the focus at the start, and after each answer.
pub(super) const HEADING: &str = "problem-heading";
const NEXT: &str = "problem-next";

pub(super) fn page(page: &ProblemPage<'_>, link: &AppLink) -> Html {
    let line = |given: &Given| match given {
        Given::Say(text) => html! { <p class="problem-say" dir="auto">{ text }</p> },
        Given::OpenQuestion(text) => {
            html! { <p class="problem-say" data-testid="open-question"><b>{ words::OPEN_ON_SCREEN }</b><bdi>{ text }</bdi></p> }
        }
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
                <p class="problem-say" translate="no">{ page.setup.sentences.join(" ") }</p>
                { for page.setup.ring.as_deref().map(super::ring::on_screen) }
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
    let (link, entry, number) = (use_link(), use_state_eq(Entry::default), props.number);
    // What was entered when the student was warned about skipping. Any change withdraws the warning.
    let warned = use_state_eq(|| None::<Entry>);
    let is_warned = warned.as_ref() == Some(&*entry);
    let give = link.reads(move |said: Option<Answer>| {
        browser::after_render(|| browser::reveal_and_focus(HEADING));
        Some(HomeworkMsg::Answer(number, said).into())
    });
    let (answer, submit, entered) =
        (entry.answer(&props.blank), give.clone(), Entry::clone(&entry));
    let has_answer = answer.is_some();
    let skip = move |event: MouseEvent| match (event.detail() < 2, is_warned) {
        // The rest of a double click neither answers the warning nor skips the next question.
        (false, _) => {}
        (true, false) => warned.set(Some(entered.clone())),
        (true, true) => give.emit(None),
    };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if answer.is_some() {
            submit.emit(answer.clone());
        }
    };
    // A held Enter would press whatever gets the focus next.
    let onkeydown = |event: KeyboardEvent| {
        if event.repeat() && event.key() == "Enter" {
            event.prevent_default();
        }
    };
    html! {
        <form class="problem-question" {onsubmit} {onkeydown}>
            <p class="muted">{ words::progress(number, props.of) }if props.is_marked { { ". " }{ homework::ANSWER_COUNTS } }</p>
            <h3 id={HEADING} tabindex="-1" dir="auto" data-testid="problem-asks">{ &props.words }</h3>
            <fieldset class="answers" aria-labelledby={HEADING}>{ fields(&props.blank, &entry) }</fieldset>
            <button id={NEXT} class="button is-primary" disabled={!has_answer} data-testid="problem-next">
                { if number < props.of { words::NEXT } else { words::FINISH } }
            </button>
            <button type="button" class="plain-button" data-testid="problem-skip" onclick={skip}>{ words::SKIP }</button>
            <div role="status">
                if is_warned { <p class="homework-warning" data-testid="problem-skip-warning">{ words::SKIP_COSTS }</p> }
            </div>
        </form>
    }
}

fn fields(blank: &Blank, entry: &UseStateHandle<Entry>) -> Html {
    let said = &entry.chosen;
    // `new` is the answer after a press.
    let option = |text: &str, class: &'static str, is_chosen: bool, new: Option<Answer>| {
        let entry = entry.setter();
        let onclick = move |_| entry.set(Entry { chosen: new.clone(), ..Entry::default() });
        html! {
            <button type="button" class={classes!("answer", class, is_chosen.then_some("is-chosen"))} aria-pressed={aria_bool(is_chosen)}
                dir="auto" data-testid="answer" {onclick}>{ text.to_owned() }</button>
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
            let is_chosen = |name: &String| matches!(said, Some(Answer::Nodes(chosen)) if chosen.contains(name));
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
                    { option(words::NO_NODE, "answer-node", *said == none, none.clone()) }
                </>
            }
        }
        Blank::Clock(actors) => html! {
            <>
                <p class="answers-title">{ words::CLOCK }</p>
                { for (0..actors.len()).map(|at| counter(actors, at, entry)) }
                { number_advice(entry.counters.values().map(String::as_str)) }
            </>
        },
        Blank::Number => {
            let setter = entry.setter();
            let oninput = move |event: InputEvent| {
                setter.set(Entry { number: browser::value_of(&event), ..Entry::default() });
            };
            html! {
                <>
                    <label class="problem-number">
                        <bdi>{ lesson::NUMBER }</bdi>
                        <input class="field" inputmode="numeric" autocomplete="off" data-testid="answer-number"
                            aria-invalid={aria_bool(entry::count(&entry.number).is_none())} {oninput} />
                    </label>
                    { number_advice([&*entry.number]) }
                </>
            }
        }
    }
}

/// Renders the field of the actor at index `at`. Enter only moves on, because the other counters may not be typed yet.
fn counter(actors: &[String], at: usize, entry: &UseStateHandle<Entry>) -> Html {
    let id = |at: usize| {
        if at < actors.len() { format!("problem-counter-{at}") } else { NEXT.to_owned() }
    };
    let is_mistyped = entry.counters.get(&actors[at]).is_some_and(|it| entry::count(it).is_none());
    let (actor, entry, next) = (actors[at].clone(), entry.clone(), id(at + 1));
    let oninput = move |event: InputEvent| {
        let mut typed = Entry::clone(&entry);
        typed.counters.insert(actor.clone(), browser::value_of(&event));
        entry.set(typed);
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.repeat() {
            event.prevent_default();
            browser::focus(&next);
        }
    };
    html! {
        <label class="problem-number">
            <bdi>{ &actors[at] }</bdi>
            <input id={id(at)} class="field" inputmode="numeric" enterkeyhint="next" autocomplete="off"
                aria-invalid={aria_bool(is_mistyped)} data-testid="answer-counter" {oninput} {onkeydown} />
        </label>
    }
}

fn results(rows: &[(ReviewRow, Option<&str>)], link: &AppLink) -> Html {
    let row = |(row, reason): &(ReviewRow, Option<&str>)| {
        let is_right = row.is_right == Some(true);
        let (tag, verdict) = match row.is_right {
            Some(true) => ("tag-good", words::RIGHT),
            Some(false) => ("tag-bad", words::WRONG),
            None => ("tag-idle", words::SKIPPED),
        };
        html! {
            <li class="card" data-testid="problem-result" data-right={is_right.to_string()}>
                <b dir="auto">{ row.asks.clone() }</b>
                <p>
                    if let Some(said) = &row.said { { words::YOUR_ANSWER }<bdi>{ said.clone() }</bdi>{ " " } }
                    <span class={classes!("tag", tag)}>{ verdict }</span>
                </p>
                if !is_right { <p>{ words::RIGHT_ANSWER }<bdi>{ row.was.clone() }</bdi></p> }
                if let Some(reason) = reason { <p class="muted" data-testid="problem-reason">{ *reason }</p> }
            </li>
        }
    };
    let right = rows.iter().filter(|it| it.0.is_right == Some(true)).count();
    html! {
        <section class="problem-question">
            <h3 id={HEADING} tabindex="-1" data-testid="problem-score">{ words::score(right, rows.len()) }</h3>
            <ol class="problem-results">{ for rows.iter().map(row) }</ol>
            <button class="button is-primary" data-testid="problem-watch" onclick={link.sends(HomeworkMsg::WatchRun)}>{ words::WATCH }</button>
        </section>
    }
}

//! A lesson's card (progress, text and inputs) and the fixed navigation below it.

mod answer;
mod cut;
mod earlier;
mod ending;
mod list;
mod practice;
mod progress;
mod puzzle;

mod reveal;
mod review;

use super::data::variant;
use super::homework::task_bar;
use super::icons::{Icon, icon};
use crate::app::homework::TaskStatus;
use crate::app::{EarlierAttempt, LessonMsg};
use crate::depiction::{LessonCard as Card, LessonPart, Onward, TaskCard};
use crate::text::page::{homework, lesson as words, practice as practice_words};
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use answer::AnswerFields;
pub(crate) use answer::number_advice;
pub(crate) use cut::CutRow;
use earlier::EarlierAttempts;
use ending::ending;
pub(crate) use list::Lessons;
use progress::progress;
use puzzle::puzzle;
use reveal::reveal;
use review::review;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The ID of the main button, which keeps focus between steps.
pub(crate) const ONWARD: &str = "lesson-onward";

#[derive(Properties, PartialEq)]
pub(crate) struct LessonCardProps {
    pub card: Rc<Card>,
    /// Set if the lesson is part of an assignment.
    pub task: Option<TaskStatus>,
    /// The attempts from other tabs that the learner may claim.
    pub earlier: Vec<EarlierAttempt>,
    /// The question that a lecture poses for this lesson. It's shown above the narration.
    pub lead: Option<Rc<str>>,
    /// Buttons for moves that the stage doesn't show.
    #[prop_or_default]
    pub children: Html,
    #[prop_or_default]
    pub note: Option<Html>,
}

#[component]
pub(crate) fn LessonCard(props: &LessonCardProps) -> Html {
    let link = use_link();
    let card = &props.card;
    let element = use_node_ref();
    let is_solved = matches!(&card.part, LessonPart::Puzzles(puzzle) if puzzle.is_solved);
    use_effect_with(
        (element.clone(), card.step, part_name(&card.part), is_solved, card.practice),
        |(element, ..)| {
            // Scroll new text to the top. On phones the parent is the scroll container.
            let scrolled =
                std::iter::successors(element.cast::<Element>(), |one| one.parent_element());
            scrolled.take(2).for_each(|one| one.set_scroll_top(0));
        },
    );
    html! {
        <section ref={element} class="lesson-card" tabindex="0" aria-label={words::CARD} data-testid="lesson"
            data-part={part_name(&card.part)} data-step={card.step.to_string()} data-steps={card.steps.to_string()}>
            { props.task.as_ref().map(|status| task_bar(status, &link)) }
            { match (card.practice, &props.task) {
                (None, _) => progress(card, &link),
                (Some(it), None) => practice::head(it, &card.title, &link),
                (Some(_), Some(_)) => html! { <h2 class="lesson-step" dir="auto">{ card.title.clone() }</h2> },
            } }
            if !props.earlier.is_empty() {
                <EarlierAttempts attempts={props.earlier.clone()} />
            }
            { props.lead.clone().map(|lead| html! { <p class="lesson-asks" dir="auto" data-testid="lesson-lead">{ lead }</p> }) }
            <p class={classes!("lesson-say", card.asks.is_none().then_some("is-alone"))} hidden={card.say.is_none()}
                data-testid="lesson-say" dir="auto">{ card.say.as_deref().map(words::unbroken) }</p>
            <p class="lesson-asks" dir="auto" hidden={card.asks.is_none()} data-testid="lesson-asks">{ card.asks.as_deref().map(words::unbroken) }</p>
            <p class="lesson-outdated" hidden={card.outdated.is_none()} data-testid="lesson-outdated">{ card.outdated.clone() }</p>
            if let Some(held) = &card.held {
                <p class="lesson-held" dir="auto" data-testid="lesson-held">{ words::unbroken(held) }</p>
            }
            if let (Some(invitation), Onward::Play) = (&card.invitation, card.onward) {
                <p class="lesson-invitation" data-testid="lesson-invitation">{ invitation.sentence.clone() }</p>
            }
            if !card.recap.is_empty() {
                <ul class="lesson-recap" dir="auto" data-testid="lesson-recap">{ for card.recap.iter().map(|line| html! { <li>{ words::unbroken(line) }</li> }) }</ul>
            }
            <div class="lesson-moves">{ props.children.clone() }</div>
            <div class="lesson-part">{ part(card, props.task.is_some(), &link) }</div>
            if let (Some((name, title)), None) = (&card.see, &props.task) {
                <a class="text-button lesson-see" href={words::address(name)} data-testid="see-lesson">{ words::see(title) }</a>
            }
            { for props.note.clone() }
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LessonToolProps {
    pub name: &'static str,
    pub picture: Icon,
    pub label: &'static str,
    pub tip: &'static str,
    #[prop_or_default]
    pub is_pressed: Option<bool>,
    #[prop_or_default]
    pub disabled: bool,
    pub onclick: Callback<MouseEvent>,
}

#[component]
pub(crate) fn LessonTool(props: &LessonToolProps) -> Html {
    html! {
        <button class={classes!("lesson-tool", props.name)} disabled={props.disabled} title={props.tip} aria-pressed={props.is_pressed.map(aria_bool)}
            data-testid={props.name} onclick={&props.onclick}>
            { icon(props.picture) }{ props.label }
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LessonNavProps {
    pub card: Rc<Card>,
    pub task: Option<TaskStatus>,
    pub is_playing: bool,
    /// Replaces the main button's label.
    pub onward: Option<&'static str>,
    /// The speaker's Notes or Votes button, if any.
    pub children: Html,
}

#[component]
pub(crate) fn LessonNav(props: &LessonNavProps) -> Html {
    let link = use_link();
    let card = &props.card;
    let tool = |name: &'static str,
                picture: Icon,
                label: &'static str,
                tip: &'static str,
                msg: LessonMsg| {
        html! { <LessonTool {name} {picture} {label} {tip} onclick={link.sends(msg)} /> }
    };
    let has_next = matches!(&card.part, LessonPart::Ends(end) if end.next.is_some());
    let (onward, nudge, back_tip) = match card.practice {
        Some(_) => (
            practice_words::onward(card.onward, card.is_ready),
            practice_words::NUDGE,
            practice_words::BACK_TIP,
        ),
        None => (words::onward(card.onward), words::nudge(card.onward), words::BACK_TIP),
    };
    let back = || tool("lesson-back", Icon::Back, words::BACK, back_tip, LessonMsg::Back);
    let has_more = use_state(|| false);
    let on_more = Callback::from({
        let has_more = has_more.clone();
        move |_| has_more.set(!*has_more)
    });
    let onward = match &card.part {
        LessonPart::Puzzles(state) if card.onward == Onward::Play => {
            words::start_test(state.is_solved)
        }
        _ if has_next => words::NEXT_LESSON,
        _ => onward,
    };
    let is_last = props.task.as_ref().is_some_and(|task| task.is_last);
    let onward = if is_last { homework::TO_CHECKLIST } else { props.onward.unwrap_or(onward) };
    let onward = card.invitation.as_ref().map_or(onward, |it| &it.button);
    // In a puzzle, the next move matters more than playing on.
    let is_primary = card.is_ready
        && !matches!(&card.part, LessonPart::Puzzles(state) if card.onward != Onward::Next && !state.is_solved);
    let nudge = props.task.as_ref().and_then(|task| task.warning).unwrap_or(nudge);
    // Here a press too many costs a mark or a worked answer. A plain lesson lets the learner hurry, and go back.
    let is_marked = props.task.is_some() || card.practice.is_some();
    let onclick =
        if is_marked { link.sends_once(LessonMsg::Onward) } else { link.sends(LessonMsg::Onward) };
    html! {
        <nav class={classes!("lesson-nav", has_more.then_some("has-more"))} aria-label={words::CARD}>
            <p class="lesson-nudge" hidden={!card.is_nudged} data-testid="lesson-nudge">{ nudge }</p>
            <button id={ONWARD} class={classes!("button", "lesson-onward", is_primary.then_some("is-primary"))}
                data-testid="lesson-onward" data-does={variant(card.onward)} {onclick}
                onkeydown={ignore_held_enter}>
                { onward }
            </button>
            <div class="lesson-tools">
                if let LessonPart::Puzzles(state) = &card.part {
                    { puzzle::tools(state, props.is_playing, &link) }
                } else {
                    { back() }
                    { tool("lesson-again", Icon::Restart, words::AGAIN, words::AGAIN_TIP, LessonMsg::Again) }
                }
                <LessonTool name="lesson-more" picture={Icon::More} label={words::MORE} tip={words::MORE_TIP}
                    is_pressed={*has_more} onclick={on_more} />
                if matches!(card.part, LessonPart::Puzzles(_)) {
                    { back() }
                }
                { props.children.clone() }
                { tool("lesson-free", Icon::Fork, words::GO_FREELY, words::GO_FREELY_TIP, LessonMsg::GoFreely) }
            </div>
        </nav>
    }
}

/// Keeps an Enter key that is held down from pressing a button again and again.
fn ignore_held_enter(event: KeyboardEvent) {
    if event.repeat() && event.key() == "Enter" {
        event.prevent_default();
    }
}

/// Returns the name of a lesson step's kind, such as "asks", for CSS and tests.
pub(crate) fn part_name(part: &LessonPart) -> &'static str {
    match part {
        LessonPart::Tells { .. } => "tells",
        LessonPart::Asks(_) => "asks",
        LessonPart::Reveals(_) => "reveals",
        LessonPart::Acts(_) => "acts",
        LessonPart::Puzzles(_) => "puzzles",
        LessonPart::Ends(_) => "ends",
        LessonPart::Reviews(_) => "reviews",
    }
}

/// Renders the interactive part of a step.
fn part(card: &Card, is_homework: bool, link: &AppLink) -> Html {
    match &card.part {
        LessonPart::Tells { after, is_over } => html! {
            <p class={classes!("lesson-after", (!is_over).then_some("is-to-come"))} hidden={after.is_none()} dir="auto"
                data-testid="lesson-after">
                { after.clone() }
            </p>
        },
        LessonPart::Asks(form) => {
            html! { <AnswerFields form={form.clone()} step={card.step} submits={card.invitation.is_none()} /> }
        }
        LessonPart::Reveals(told) => reveal(told, card.practice.is_some(), link),
        LessonPart::Acts(card) => task(card, link),
        LessonPart::Puzzles(state) => puzzle(state, card.onward, link),
        // Its checklist takes the place of the next lesson and the receipt.
        LessonPart::Ends(_) if is_homework => Html::default(),
        LessonPart::Ends(end) => ending(end, link),
        LessonPart::Reviews(told) => review(told),
    }
}

/// Renders a task's hint and feedback.
fn task(card: &TaskCard, link: &AppLink) -> Html {
    html! {
        <>
            <p class="lesson-missed" hidden={!card.is_missed} data-testid="lesson-missed">{ words::MISSED }{ " " }
                <button class="button is-small" data-testid="task-again" onclick={link.sends(LessonMsg::Again)}>{ words::TRY_AGAIN }</button>
            </p>
            <p class="lesson-hint" dir="auto" hidden={card.hint.is_none()} data-testid="lesson-hint">{ card.hint.clone() }</p>
            <button class="button is-small" hidden={!card.has_hint} data-testid="lesson-ask-hint"
                onclick={link.sends(LessonMsg::Hint)}>{ words::HINT }</button>
            <p class="lesson-after" hidden={!card.is_done} data-testid="lesson-after">
                <b>{ if card.is_shown { words::TASK_SHOWN } else { words::DONE } }</b>{ " " }<bdi>{ card.after.clone() }</bdi>
            </p>
        </>
    }
}

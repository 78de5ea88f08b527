//! Practice: its entry in the lesson list, and the head of a question's card.

use crate::app::{LessonMsg, PracticeMsg};
use crate::depiction::{PracticeCard, PracticeKind};
use crate::text::page::practice as words;
use crate::ui::attributes::aria_bool;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn entry() -> Html {
    let link = |kind: PracticeKind| {
        html! {
            <a key={kind.name()} class="button" href={format!("#practice={}", kind.name())} title={words::about(kind)}
                data-testid={format!("practice-{}", kind.name())}>{ words::kind(kind) }</a>
        }
    };
    html! {
        <section class="practice-entry" aria-label={words::PRACTICE}>
            <p><b>{ words::PRACTICE }</b>{ " · " }{ words::ABOUT }</p>
            <div class="practice-links">{ for PracticeKind::ALL.map(link) }</div>
        </section>
    }
}

/// Renders the switch between the kinds of practice question, and the learner's score.
pub(super) fn head(card: PracticeCard, title: &Rc<str>, link: &AppLink) -> Html {
    let switch = |kind: PracticeKind| {
        html! {
            <button key={kind.name()} class="segment" aria-pressed={aria_bool(kind == card.kind)} title={words::about(kind)}
                data-testid={format!("practice-{}", kind.name())}
                onclick={link.sends(LessonMsg::Practice(PracticeMsg::Switch(kind)))}>{ words::kind(kind) }</button>
        }
    };
    let options = PracticeKind::ALL
        .map(|kind| SelectOption { value: kind.name().into(), text: words::kind(kind).into() });
    let sender = link.clone();
    let on_choose = move |name: String| {
        if let Some(kind) = PracticeKind::meant(&name) {
            sender.send(LessonMsg::Practice(PracticeMsg::Switch(kind)));
        }
    };
    html! {
        <div class="lesson-place">
            <h2 class="visually-hidden">{ title.clone() }</h2>
            <div class="segments practice-kinds" role="group" aria-label={words::KINDS}>{ for PracticeKind::ALL.map(switch) }</div>
            // A phone has no room for two rows of buttons.
            <div class="practice-kind">
                <Choice label={words::KINDS} name="practice-kind" chosen={card.kind.name()} options={Vec::from(options)} {on_choose} />
            </div>
            <span class="lesson-step" data-testid="practice-tally">{ words::tally(card.right, card.answered) }</span>
        </div>
    }
}

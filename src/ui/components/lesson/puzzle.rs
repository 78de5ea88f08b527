//! Shows a puzzle's move count, unmet goals and hints.

use super::LessonTool;
use crate::app::{BranchMsg, LessonMsg, TimeMsg};
use crate::depiction::{Onward, PuzzleCard};
use crate::text::page::{labels, lesson as words};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn tools(card: &PuzzleCard, is_playing: bool, link: &AppLink) -> Html {
    let (picture, label) =
        if is_playing { (Icon::Pause, labels::PAUSE) } else { (Icon::Play, labels::PLAY) };
    html! {
        <>
            <LessonTool name="puzzle-undo" picture={Icon::Undo} label={words::UNDO} tip={words::UNDO}
                disabled={card.moves == 0} onclick={link.sends(BranchMsg::Undo)} />
            <LessonTool name="lesson-pause" {picture} {label} tip={label} onclick={link.sends(TimeMsg::TogglePlay)} />
            <LessonTool name="puzzle-step" picture={Icon::Forward} label={words::STEP} tip={labels::STEP_FORWARD}
                onclick={link.sends(TimeMsg::StepForward)} />
            <LessonTool name="puzzle-hint" picture={Icon::Hint} label={words::HINT} tip={words::HINT}
                disabled={!card.has_more_hints && card.hints.is_empty()} onclick={link.sends(LessonMsg::Hint)} />
        </>
    }
}

pub(super) fn puzzle(card: &PuzzleCard, onward: Onward, link: &AppLink) -> Html {
    let is_stopped = onward == Onward::PlayOn;
    // On a phone, the praise needs the title's room.
    let names_test = card.test.is_some() && !(card.is_solved && onward == Onward::Next);
    let status = match onward {
        Onward::PlayOn => words::MOVE_OR_PLAY,
        Onward::Play if card.moves < card.moves_most => words::MOVE_OR_TEST,
        Onward::Play => words::READY_FOR_TEST,
        _ => words::CHECKING,
    };
    let line = |(key, text): (usize, &Rc<str>)| html! { <li {key} class={(card.fresh_hint == Some(key)).then_some("is-fresh")}>{ text.clone() }</li> };
    html! {
        <>
            <div class="puzzle-count">
                <b class="puzzle-moves" data-testid="puzzle-moves">{ words::moves(card.moves, card.moves_most) }</b>
                <span class="puzzle-test" hidden={!is_stopped} data-testid="puzzle-stopped">{ words::TIME_STOPPED }</span>
                <button class="text-button lesson-why" hidden={card.moves == 0} data-testid="puzzle-again"
                    onclick={link.sends(LessonMsg::Again)}>{ words::BOARD_AGAIN }</button>
            </div>
            <div class={classes!("puzzle-state", card.fresh_hint.map(|_| "is-under-hint"))}>
                <p class="puzzle-allowed" hidden={card.is_solved || card.test.is_some()} data-testid="puzzle-allowed">{ card.in_menu.as_ref().unwrap_or(&card.allowed).clone() }</p>
                <p class="puzzle-test" hidden={!names_test} data-testid="puzzle-test">{ card.test.as_deref().map(words::unbroken) }</p>
                <p class="puzzle-solved" hidden={!card.is_solved} data-testid="puzzle-solved">{ words::solved(card.after.as_deref()) }</p>
                <p class="puzzle-still" hidden={!card.is_shown} data-testid="puzzle-shown">{ words::SOLUTION_SHOWN }</p>
                <p class="puzzle-still" hidden={!card.is_checking || card.test.is_some()} data-testid="puzzle-checking">{ status }</p>
                <div class="puzzle-still" hidden={card.still.is_empty()} data-testid="puzzle-still">
                    <b class="puzzle-met" hidden={card.met == 0 || card.goals == 0} data-testid="puzzle-met">
                        { icon(Icon::Check) }{ words::met(card.met, card.goals) }{ " " }
                    </b>
                    <b>{ words::STILL }</b>
                    { " " }<bdi>{ card.still.first().cloned() }</bdi>{ " " }
                    <button class="text-button lesson-why" hidden={card.test.is_none()} data-testid="puzzle-back"
                        onclick={link.sends(LessonMsg::Back)}>{ words::TO_MOVES }</button>
                </div>
            </div>
            <ol class="puzzle-hints" dir="auto" hidden={card.hints.is_empty()} data-testid="puzzle-hints">
                { for card.hints.iter().enumerate().map(line) }
            </ol>
        </>
    }
}

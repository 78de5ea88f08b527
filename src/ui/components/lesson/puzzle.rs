//! Shows a puzzle's move count, unmet goals and hints.

use crate::app::{BranchMsg, LessonMsg};
use crate::scene::PuzzleCard;
use crate::text::page::lesson as words;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn puzzle(card: &PuzzleCard, link: &AppLink) -> Html {
    let line = |(key, text): (usize, &Rc<str>)| html! { <li {key}>{ text.clone() }</li> };
    let is_fresh = card.moves == 0;
    let is_dead_end = card.moves >= card.moves_most && !card.still.is_empty();
    html! {
        <>
            <div class="row">
                <b class="puzzle-moves" data-testid="puzzle-moves">{ words::moves(card.moves, card.moves_most) }</b>
                <button class="button is-small" disabled={is_fresh} data-testid="puzzle-undo"
                    onclick={link.sends(BranchMsg::Undo)}>{ words::UNDO }</button>
                <button class={classes!("button", "is-small", is_dead_end.then_some("is-primary"))} disabled={is_fresh} data-testid="puzzle-again"
                    onclick={link.sends(LessonMsg::Again)}>{ words::BOARD_AGAIN }</button>
                <button class="button is-small" hidden={!card.has_more_hints} data-testid="puzzle-hint"
                    onclick={link.sends(LessonMsg::Hint)}>{ words::HINT }</button>
            </div>
            <div class="puzzle-state">
                <p class="puzzle-allowed" hidden={card.is_solved || card.test.is_some()} data-testid="puzzle-allowed">{ card.allowed.clone() }</p>
                <p class="puzzle-test" hidden={card.test.is_none()} data-testid="puzzle-test">{ card.test.as_deref().map(words::unbroken) }</p>
                <p class="puzzle-solved" hidden={!card.is_solved} data-testid="puzzle-solved">{ words::solved(card.after.as_deref()) }</p>
                <p class="puzzle-still" hidden={!card.is_shown} data-testid="puzzle-shown">{ words::SOLUTION_SHOWN }</p>
                <p class="puzzle-still" hidden={!card.is_checking || card.test.is_some()} data-testid="puzzle-checking">{ words::CHECKING }</p>
                <div class="puzzle-still" hidden={card.still.is_empty()} data-testid="puzzle-still">
                    <b class="puzzle-met" hidden={card.met == 0 || card.goals == 0} data-testid="puzzle-met">
                        { icon(Icon::Check) }{ words::met(card.met, card.goals) }{ " " }
                    </b>
                    <b>{ words::STILL }</b>
                    { " " }{ card.still.first().cloned() }{ " " }
                    <button class="text-button lesson-why" hidden={card.test.is_none()} data-testid="puzzle-back"
                        onclick={link.sends(LessonMsg::Back)}>{ words::TO_MOVES }</button>
                </div>
            </div>
            <ol class="puzzle-hints" hidden={card.hints.is_empty()} data-testid="puzzle-hints">
                { for card.hints.iter().enumerate().map(line) }
            </ol>
        </>
    }
}

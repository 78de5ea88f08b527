//! Shows a receipt's score and answers.

use crate::depiction::{LessonReview, ReviewRow};
use crate::text::page::lesson as words;
use yew::prelude::*;

pub(super) fn review(told: &LessonReview) -> Html {
    let row = |row: &ReviewRow| {
        let class = match row.is_right {
            Some(true) => "review-row is-right",
            _ => "review-row",
        };
        html! {
            <li key={row.step} {class} value={row.step.to_string()} data-testid="review-row">
                <span class="review-asks" dir="auto">{ row.asks.clone() }</span>{ " " }
                <b>{ words::reviewed(row) }</b>
            </li>
        }
    };
    html! {
        <>
            <p class="review-total" data-testid="review-total">{ words::summary(&told.total) }</p>
            <ol class="review-rows" tabindex="0" aria-label={words::ANSWERS_GIVEN}>{ for told.rows.iter().map(row) }</ol>
        </>
    }
}

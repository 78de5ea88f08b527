//! Buttons that fast-forward time.

use crate::app::TimeMsg;
use crate::text::page::{self, labels};
use crate::time::SimDuration;
use crate::ui::link::use_link;
use yew::prelude::*;

#[component]
pub(crate) fn WaitCard() -> Html {
    let link = use_link();
    let wait = |(length, name): &(SimDuration, &'static str)| {
        html! {
            <button key={*name} class="button is-small" onclick={link.sends(TimeMsg::LetPass(*length))}
                data-testid={format!("wait-{}s", length.as_us() / 1_000_000)}>
                { *name }
            </button>
        }
    };
    html! {
        <section class="card wait-card" aria-labelledby="wait-title" data-testid="wait">
            <div class="card-head">
                <h2 id="wait-title" class="card-title">{ labels::WAIT_TITLE }</h2>
            </div>
            <p class="wait-about">{ labels::WAIT_ABOUT }</p>
            <div class="row" role="group" aria-label={labels::WAIT_TITLE}>{ for page::WAITS.iter().map(wait) }</div>
        </section>
    }
}

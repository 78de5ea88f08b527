//! The first minute page for first-time visitors. It shows the stage, two lines of text and a single action.

use super::App;
use crate::app::{FirstMinuteMsg, LessonMsg, Tab};
use crate::depiction::{Beat, FirstMinuteDepiction};
use crate::text::page::{first_minute as words, lesson};
use crate::ui::browser;
use crate::ui::components::{ONWARD, brand};
use crate::ui::stage::PlainStage;
use yew::prelude::*;

/// Returns true if no version of the page has stored anything in this browser.
pub(super) fn is_first_visit() -> bool {
    !browser::has_stored("quorumscope.")
}

/// Records the visit. If storage is blocked, every visit counts as the first.
pub(super) fn note_visit() {
    // Seeing an embed isn't a visit.
    if !browser::is_framed() {
        browser::store("quorumscope.visited", "yes");
    }
}

impl App {
    pub(super) fn first_minute_page(&self, depiction: FirstMinuteDepiction) -> Html {
        let FirstMinuteDepiction { beat, headline, detail, onward, light } = depiction;
        let link = &self.callbacks.link;
        let on_node = (beat == Beat::Invite)
            .then(|| link.reads(|node| Some(FirstMinuteMsg::Kill(node).into())));
        // These buttons work before the second Wasm module loads, except those that end the story.
        let is_over = beat == Beat::Merged;
        let to_workbench = |label: &'static str| {
            html! {
                <button class="text-button" data-testid="skip" onclick={link.sends(FirstMinuteMsg::Skip)}>{ label }</button>
            }
        };
        html! {
            <div key="first-minute" class="page first-minute" data-testid="first-minute" data-beat={<&str>::from(beat)}>
                <header class="first-bar">
                    { brand() }
                    <span class="spring"></span>
                    if !is_over {
                        <button class="text-button" data-testid="tab-lessons"
                            onclick={link.sends(LessonMsg::ShowTab(Tab::Lessons))}>{ lesson::LESSONS }</button>
                        { to_workbench(words::SKIP) }
                    }
                </header>
                <main class="first-story" data-early={(!is_over).then_some("")}>
                    <div class="first-words">
                        <h2 class="first-headline">{ headline }</h2>
                        <p class="first-detail" data-testid="first-detail">{ detail }</p>
                    </div>
                    <PlainStage stage={self.model.stage()} {light} {on_node} />
                    <div class="first-actions">
                        <button id={ONWARD} class={classes!("button", "first-onward", if beat.waits() { "is-primary" } else { "is-quiet" })}
                            hidden={onward.is_none()} data-testid="first-onward"
                            onclick={link.sends(FirstMinuteMsg::Onward)}>{ onward }</button>
                        if is_over {
                            { to_workbench(words::WORKBENCH) }
                        }
                    </div>
                </main>
            </div>
        }
    }
}

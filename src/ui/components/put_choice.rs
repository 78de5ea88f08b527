//! Asks how to put a cart while its client holds siblings. The browser traps focus in the dialog and closes it
//! on Escape.

use super::data::variant;
use crate::app::{ClientMsg, Msg, PutAnswer, PutChoice, PutOption};
use crate::text::page::labels;
use crate::ui::browser;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

const DIALOG: &str = "put-choice";

#[derive(Properties, PartialEq)]
pub(crate) struct PutDialogProps {
    pub choice: Rc<PutChoice>,
}

/// Renders the dialog and opens it on mount.
#[component]
pub(crate) fn PutDialog(props: &PutDialogProps) -> Html {
    let (link, choice) = (use_link(), &props.choice);
    use_effect_with((), |()| browser::show_dialog(DIALOG, true));
    let client = choice.client;
    let answer = move |answer| Msg::Client(client, ClientMsg::AnswerPut(answer));
    let press = |chosen: PutAnswer| {
        link.reads(move |_: MouseEvent| {
            // Closing restores the focus, which removing the dialog wouldn't.
            browser::show_dialog(DIALOG, false);
            Some(answer(chosen))
        })
    };
    let option = |option: &PutOption| {
        let drops = classes!((!option.dropped.is_empty()).then_some("put-drops"));
        html! {
            <button class="button put-option" autofocus={option.answer == PutAnswer::Merge}
                data-testid={format!("choose-put-{}", variant(option.answer))} onclick={press(option.answer)}>
                <b>{ option.label }</b>
                <span>{ option.saves.clone() }{ " " }<span class={drops}>{ option.drops.clone() }</span></span>
            </button>
        }
    };
    html! {
        <dialog id={DIALOG} class="share-dialog put-choice" aria-labelledby="put-choice-title"
            aria-describedby="put-choice-reason" data-testid={DIALOG} onclose={link.sends(answer(PutAnswer::Cancel))}>
            <h2 id="put-choice-title">{ choice.title.clone() }</h2>
            <p id="put-choice-reason">{ choice.reason.clone() }</p>
            { for choice.options.iter().map(option) }
            <button class="button" data-testid="choose-put-cancel" onclick={press(PutAnswer::Cancel)}>{ labels::CANCEL }</button>
        </dialog>
    }
}

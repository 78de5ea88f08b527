//! Blanks the screen so that the audience looks at the lecturer. Any key or click restores it and has no
//! other effect.

use crate::text::page::labels;
use crate::ui::browser;
use yew::prelude::*;

const DIALOG: &str = "blank";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Blank {
    Black,
    White,
}

#[derive(Properties, PartialEq)]
pub(crate) struct BlankScreenProps {
    pub blank: Blank,
    pub on_blank: Callback<Option<Blank>>,
}

/// Renders the blank screen as one large button, so that screen readers announce how to leave it.
#[component]
pub(crate) fn BlankScreen(props: &BlankScreenProps) -> Html {
    use_effect_with((), |()| browser::show_dialog(DIALOG, true));
    let class = match props.blank {
        Blank::Black => "blank is-black",
        Blank::White => "blank is-white",
    };
    html! {
        <dialog id={DIALOG} {class} aria-label={labels::BLANK} data-testid="blank" {onkeydown}
            onclose={props.on_blank.reform(|_| None)}>
            <button class="blank-end" aria-label={labels::BLANK_END} onclick={|_| end()}></button>
        </dialog>
    }
}

/// Restores the screen on any key except modifiers and F5.
fn onkeydown(event: KeyboardEvent) {
    if !matches!(event.key().as_str(), "Shift" | "Control" | "Alt" | "AltGraph" | "Meta" | "F5") {
        event.prevent_default();
        end();
    }
}

/// Closes the dialog, which restores focus and fires `onclose`.
fn end() {
    browser::show_dialog(DIALOG, false);
}

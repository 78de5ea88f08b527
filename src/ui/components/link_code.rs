//! Shows a link as a full-screen QR code for an audience to scan. The browser traps focus in the dialog and
//! closes it on Escape.

use super::icons::{Icon, icon};
use crate::app::FileMsg;
use crate::export::{QrPicture, qr};
use crate::text::page::{labels, link_code};
use crate::ui::browser;
use crate::ui::link::use_link;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

const DIALOG: &str = "link-code";

#[derive(Properties, PartialEq)]
pub(crate) struct LinkCodeProps {
    pub title: AttrValue,
    pub link: AttrValue,
    /// Whether to also offer saving the run as a file.
    #[prop_or_default]
    pub has_file: bool,
    pub on_close: Callback<()>,
}

/// Renders the dialog that shows a link as a QR code, and opens it on mount.
#[component]
pub(crate) fn LinkCode(props: &LinkCodeProps) -> Html {
    // Wait for the menu to close, so that focus later returns to the menu's button.
    use_effect_with((), |()| {
        let opening = Timeout::new(0, || browser::show_dialog(DIALOG, true));
        move || drop(opening)
    });
    let picture = use_memo(props.link.clone(), |link| qr(link));
    let note = super::share::local_note(link_code::ONLY_HERE);
    html! {
        <dialog id={DIALOG} class="link-code" aria-labelledby="link-code-title" data-testid="link-code"
            onclose={props.on_close.reform(|_| ())} onkeydown={on_key}>
            { for picture.iter().map(drawing) }
            <div class="link-code-words">
                <h2 id="link-code-title" class="link-code-title" dir="auto">{ &props.title }</h2>
                <p>{ if picture.is_some() { link_code::SCAN } else { link_code::TOO_LONG } }</p>
                <p hidden={note.is_none()}>{ note }</p>
                <a class="link-code-link" href={props.link.clone()} target="_blank" rel="noopener"
                    data-testid="link-code-link" translate="no">{ &props.link }</a>
                <Actions link={props.link.clone()} has_file={props.has_file} />
            </div>
        </dialog>
    }
}

/// Draws the QR code dark on white, regardless of the theme.
fn drawing(picture: &QrPicture) -> Html {
    let side = picture.side.to_string();
    html! {
        <svg class="link-code-picture" viewBox={format!("0 0 {side} {side}")} role="img"
            aria-label={link_code::PICTURE} data-testid="link-code-picture">
            <path d={picture.dark.clone()} />
        </svg>
    }
}

/// Closes the QR code's dialog on Q, or on Page Up or Page Down, which a presenter's clicker sends.
fn on_key(event: KeyboardEvent) {
    if matches!(event.key().as_str(), "q" | "Q" | "PageUp" | "PageDown") {
        event.prevent_default();
        close();
    }
}

/// Closes the QR code's dialog. The browser then restores focus and fires `onclose`.
fn close() {
    browser::show_dialog(DIALOG, false);
}

#[derive(Properties, PartialEq)]
struct ActionsProps {
    link: AttrValue,
    has_file: bool,
}

#[component]
fn Actions(props: &ActionsProps) -> Html {
    let link = use_link();
    let copied = use_state(|| "");
    let on_copy =
        use_callback((props.link.clone(), copied.setter()), |_: MouseEvent, (link, copied)| {
            copy(link, copied.clone())
        });
    let on_save = link.sends(FileMsg::SaveForStudents);
    html! {
        <>
            <div class="row">
                <button class="button" data-testid="copy-code-link" onclick={on_copy}>
                    { icon(Icon::Share) }{ link_code::COPY }
                </button>
                <button class="button" hidden={!props.has_file} title={labels::SAVE_TIP} onclick={on_save}
                    data-testid="save-code">
                    { icon(Icon::Save) }{ labels::SAVE }
                </button>
                <button class="button" autofocus=true data-testid="close-code" onclick={|_| close()}>
                    { icon(Icon::Close) }{ labels::CLOSE }
                </button>
            </div>
            <p class="muted" role="status">{ *copied }</p>
        </>
    }
}

/// Copies a link and shows whether that worked.
fn copy(link: &str, copied: UseStateSetter<&'static str>) {
    let Some(promise) = browser::copy(link) else {
        return copied.set(link_code::NOT_COPIED);
    };
    spawn_local(async move {
        let is_copied = JsFuture::from(promise).await.is_ok();
        copied.set(if is_copied { link_code::COPIED } else { link_code::NOT_COPIED });
    });
}

//! The dialogs under Share: an export with its preview, and the HTML for embedding.

use super::choice::{Choice, SelectOption};
use super::icons::{Icon, icon};
use crate::app::{ExportChoice, ExportedFile, FileMsg};
use crate::export::{Content, FORMATS, Look, embed_code};
use crate::text::page::{export, labels, link_code};
use crate::time::SimTime;
use crate::ui::link::{AppLink, use_link};
use crate::ui::{browser, canvas};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

const DIALOG: &str = "share-dialog";
const PREVIEW_LINES_MAX: usize = 200;

#[derive(Clone, PartialEq)]
pub(crate) enum Shared {
    Export(Rc<ExportedFile>),
    /// The link to embed.
    Embed(String),
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShareDialogProps {
    pub shared: Shared,
    pub on_close: Callback<()>,
}

/// Shows whether a download or a copy worked.
type Status = UseStateSetter<Option<&'static str>>;

/// Renders the dialog and opens it on mount.
#[component]
pub(crate) fn ShareDialog(props: &ShareDialogProps) -> Html {
    let (link, canvas, status) = (use_link(), use_node_ref(), use_state(|| None));
    use_effect_with(
        (props.shared.clone(), canvas.clone(), status.setter()),
        |(shared, canvas, status)| {
            if let (Shared::Export(file), Some(canvas)) = (shared, canvas.cast())
                && let Content::Svg(picture) | Content::Png(picture) = &file.content
            {
                status.set(canvas::paint(&canvas, picture).err().map(|_| export::NOT_SAVED));
            }
            // Wait for the menu to close, so that focus later returns to the menu's button.
            let opening = Timeout::new(0, || browser::show_dialog(DIALOG, true));
            move || drop(opening)
        },
    );
    let (title, body, action, note) = match &props.shared {
        Shared::Export(file) => (
            export::title(file.at),
            html! { <>{ choices(file, &link) }{ preview(&file.content, &canvas) }</> },
            export::DOWNLOAD,
            (file.at == SimTime::ZERO).then_some(export::AT_START),
        ),
        Shared::Embed(link) => (
            export::EMBED_TITLE.to_owned(),
            text_preview(embed_code(link), "is-code"),
            export::COPY,
            browser::is_localhost().then_some(export::ONLY_HERE),
        ),
    };
    let (shared, report) = (props.shared.clone(), status.setter());
    let onclick = move |_| match &shared {
        Shared::Export(file) => report.set((!download(file, &canvas)).then_some(export::NOT_SAVED)),
        Shared::Embed(link) => copy(&embed_code(link), report.clone()),
    };
    html! {
        <dialog id={DIALOG} class={DIALOG} aria-label={title.clone()} data-testid={DIALOG}
            onclose={props.on_close.reform(|_| ())}>
            <h2>{ title }</h2>
            { body }
            <div class="row">
                <p class="muted" role="status">{ status.or(note).unwrap_or_default() }</p>
                <button class="button is-primary" data-testid="share-action" {onclick}>{ action }</button>
                <button class="button" data-testid="share-close" onclick={|_| browser::show_dialog(DIALOG, false)}>
                    { icon(Icon::Close) }{ labels::CLOSE }
                </button>
            </div>
        </dialog>
    }
}

fn choices(file: &ExportedFile, link: &AppLink) -> Html {
    let choice = file.choice;
    let option = |index: usize, text: &'static str| SelectOption {
        value: index.to_string().into(),
        text: text.into(),
    };
    let formats: Vec<_> =
        FORMATS.iter().enumerate().map(|(index, format)| option(index, format.label)).collect();
    let looks = Look::ALL.map(|look| option(look as usize, look_label(look))).to_vec();
    let on_format = link.reads(move |index: String| {
        Some(FileMsg::ChooseExport(ExportChoice { format: index.parse().ok()?, ..choice }).into())
    });
    let on_look = link.reads(move |index: String| {
        let look = *Look::ALL.get(index.parse::<usize>().ok()?)?;
        Some(FileMsg::ChooseExport(ExportChoice { look, ..choice }).into())
    });
    html! {
        <div class="row">
            <Choice label={export::FORMAT} name="export-format" chosen={choice.format.to_string()}
                options={formats} on_choose={on_format} />
            <span hidden={matches!(file.content, Content::Text(_))}>
                <Choice label={export::LOOK} name="export-look" chosen={(choice.look as usize).to_string()}
                    options={looks} on_choose={on_look} />
            </span>
        </div>
    }
}

fn look_label(look: Look) -> &'static str {
    match look {
        Look::White => export::WHITE,
        Look::Black => export::BLACK,
        Look::Print => export::PRINT,
    }
}

fn preview(content: &Content, canvas: &NodeRef) -> Html {
    match content {
        Content::Svg(picture) | Content::Png(picture) => html! {
            <canvas ref={canvas} class="share-preview" role="img" aria-label={picture.title.clone()} />
        },
        Content::Text(text) => {
            let mut lines = text.split_inclusive('\n');
            let start: String = lines.by_ref().take(PREVIEW_LINES_MAX).collect();
            text_preview(start + lines.next().map_or("", |_| "…"), "")
        }
    }
}

fn text_preview(text: String, class: &'static str) -> Html {
    html! {
        <pre class={classes!("share-preview", class)} role="region" tabindex="0" aria-label={export::PREVIEW}
            translate="no">{ text }</pre>
    }
}

/// Starts the download. Returns true on success.
fn download(file: &ExportedFile, canvas: &NodeRef) -> bool {
    match &file.content {
        Content::Text(text) => browser::save_file(&file.name, text),
        Content::Svg(picture) => browser::save_file(&file.name, picture.svg()),
        Content::Png(_) => {
            let address =
                canvas.cast::<HtmlCanvasElement>().and_then(|canvas| canvas.to_data_url().ok());
            address.and_then(|address| browser::download(&file.name, &address)).is_some()
        }
    }
}

fn copy(text: &str, status: Status) {
    let Some(promise) = browser::copy(text) else { return status.set(Some(export::NOT_COPIED)) };
    spawn_local(async move {
        let is_copied = JsFuture::from(promise).await.is_ok();
        status.set(Some(if is_copied { link_code::COPIED } else { export::NOT_COPIED }));
    });
}

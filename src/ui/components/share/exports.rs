//! The export dialog's choices, preview and buttons.

use super::recorder::Recorder;
use super::{Status, footer, report_copy, text_preview};
use crate::app::{
    ExportChoice, ExportKind, ExportMsg, ExportPreview, ExportSettings, ExportedFile, FileMsg, Msg,
    NeededWidth,
};
use crate::depiction::px;
use crate::export::{
    Content, FORMATS, FigureFile, FigureWidth, Look, Rasterizer, Refusal, SeriesKind,
};
use crate::text::page::{export, labels};
use crate::time::SimTime;
use crate::ui::components::choice::{Choice, SelectOption};
use crate::ui::link::{AppLink, use_link};
use crate::ui::{browser, canvas};
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

const PREVIEW_LINES_MAX: usize = 200;
/// A column, a book's page, A4 upright and on its side, a phone, and a web page.
const WIDTHS: [FigureWidth; 6] = [
    FigureWidth::Millimeters(85),
    FigureWidth::Millimeters(120),
    FigureWidth::Millimeters(160),
    FigureWidth::Millimeters(240),
    FigureWidth::PHONE,
    FigureWidth::Pixels(720),
];

#[derive(Properties, PartialEq)]
pub(super) struct ExportFormProps {
    pub preview: Rc<ExportPreview>,
}

#[component]
pub(super) fn ExportForm(props: &ExportFormProps) -> Html {
    let (link, canvas) = (use_link(), use_node_ref());
    let (status, is_recording) = (use_state(|| None::<AttrValue>), use_state(|| false));
    let (painted, report, record) = (canvas.clone(), status.setter(), is_recording.setter());
    use_effect_with(Rc::clone(&props.preview), move |preview| {
        record.set(false);
        report.set(match (&preview.file.content, painted.cast()) {
            (Content::Svg(picture) | Content::Png(picture), Some(canvas)) => {
                canvas::paint(&canvas, picture).err().map(|_| export::NOT_SAVED.into())
            }
            _ => None,
        });
    });
    let (file, report, record) =
        (Rc::clone(&props.preview.file), status.setter(), is_recording.setter());
    let body = preview(&file.content, &canvas);
    let news = status.as_deref().or(props.preview.omission.as_deref());
    let footer = match (&props.preview.series, props.preview.too_narrow) {
        (_, Some(NeededWidth(needed))) => {
            footer(&export::too_narrow(needed.as_ref()), Html::default(), export::DOWNLOAD, None)
        }
        (None, _) => {
            let note = news.or((file.at == SimTime::ZERO).then_some(export::AT_START));
            let copy = copy_button(Rc::clone(&file), canvas.clone(), report.clone());
            let save = Callback::from(move |_| {
                if matches!(file.content, Content::Png(_)) && canvas::is_scrambled() {
                    return report.set(Some(export::SCRAMBLED.into()));
                }
                report.set((!download(&file, &canvas)).then_some(export::NOT_SAVED.into()))
            });
            footer(note.unwrap_or_default(), copy, export::DOWNLOAD, Some(save))
        }
        (Some(Err(refusal)), _) => {
            footer(&advice(*refusal), Html::default(), export::DOWNLOAD, None)
        }
        (Some(Ok(series)), _) if *is_recording => {
            let recorder = html! {
                <Recorder series={Rc::clone(series)} name={file.name.clone()} status={report.clone()}
                    is_recording={record.clone()} />
            };
            let cancel = Callback::from(move |event: MouseEvent| {
                // The second click of a double-click on Download lands here.
                if event.detail() < 2 {
                    report.set(Some(export::CANCELED.into()));
                    record.set(false);
                }
            });
            footer(export::DRAWING, recorder, labels::CANCEL, Some(cancel))
        }
        (Some(Ok(series)), _) => {
            let start = Callback::from(move |_| {
                if canvas::is_scrambled() {
                    return report.set(Some(export::SCRAMBLED.into()));
                }
                record.set(true);
            });
            let note = news.map_or_else(|| series.summary(), str::to_owned);
            footer(&note, Html::default(), export::DOWNLOAD, Some(start))
        }
    };
    html! { <>{ choices(&props.preview, &link) }{ body }{ footer }</> }
}

fn choose(settings: ExportSettings) -> Msg {
    FileMsg::Exports(ExportMsg::Choose(settings)).into()
}

/// Lists what can be exported: each label, with the settings that choosing it gives.
fn offers(settings: ExportSettings) -> Vec<(&'static str, ExportSettings)> {
    let of_kind = |kind| ExportSettings { kind, ..settings };
    let singles = FORMATS.iter().enumerate().map(|(format, it)| {
        let choice = ExportChoice { format, ..settings.choice };
        (it.label, ExportSettings { choice, ..of_kind(ExportKind::Single) })
    });
    let series = SeriesKind::ALL.map(|it| (series_label(it), of_kind(ExportKind::Series(it))));
    let figures = FigureFile::ALL.map(|it| (figure_label(it), of_kind(ExportKind::Figure(it))));
    singles.chain(series).chain(figures).collect()
}

fn width_choice(preview: &ExportPreview, link: &AppLink) -> Html {
    let settings = preview.settings;
    let mut widths = WIDTHS.to_vec();
    for width in
        [Some(settings.width), preview.too_narrow.and_then(|it| it.0)].into_iter().flatten()
    {
        if !widths.contains(&width) {
            widths.push(width);
        }
    }
    let option = |it: &FigureWidth| SelectOption {
        value: it.to_string().into(),
        text: export::width(it).into(),
    };
    let on_choose = link.reads(move |text: String| {
        Some(choose(ExportSettings { width: text.parse().ok()?, ..settings }))
    });
    html! {
        <span hidden={!matches!(settings.kind, ExportKind::Figure(_))}>
            <Choice label={export::WIDTH} name="export-width" chosen={settings.width.to_string()}
                options={Vec::from_iter(widths.iter().map(option))} {on_choose} />
        </span>
    }
}

fn choices(preview: &ExportPreview, link: &AppLink) -> Html {
    let settings @ ExportSettings { choice, omits_caption, .. } = preview.settings;
    let option = |index: usize, text: &'static str| SelectOption {
        value: index.to_string().into(),
        text: text.into(),
    };
    let offers = offers(settings);
    let formats = Vec::from_iter(offers.iter().enumerate().map(|(index, it)| option(index, it.0)));
    let chosen = offers.iter().position(|it| it.1 == settings).unwrap_or_default();
    let looks = Look::ALL.map(|look| option(look as usize, look_label(look))).to_vec();
    let on_format =
        link.reads(move |index: String| Some(choose(offers.get(index.parse::<usize>().ok()?)?.1)));
    let on_look = link.reads(move |index: String| {
        let look = *Look::ALL.get(index.parse::<usize>().ok()?)?;
        Some(choose(ExportSettings { choice: ExportChoice { look, ..choice }, ..settings }))
    });
    let onchange = link.sends(choose(ExportSettings { omits_caption: !omits_caption, ..settings }));
    html! {
        <div class="row">
            <Choice label={export::FORMAT} name="export-format" chosen={chosen.to_string()}
                options={formats} on_choose={on_format} />
            <span hidden={matches!(preview.file.content, Content::Text(_))}>
                <Choice label={export::LOOK} name="export-look" chosen={(choice.look as usize).to_string()}
                    options={looks} on_choose={on_look} />
            </span>
            { width_choice(preview, link) }
            <label class="check" hidden={!preview.offers_caption}>
                <input type="checkbox" data-testid="export-caption" checked={!omits_caption} {onchange} />
                { export::CAPTION }
            </label>
        </div>
    }
}

fn series_label(kind: SeriesKind) -> &'static str {
    match kind {
        SeriesKind::Steps => export::STEPS,
        SeriesKind::Rounds => export::ROUNDS,
        SeriesKind::RequestGif => export::REQUEST_GIF,
        SeriesKind::RunGif => export::RUN_GIF,
    }
}

const fn figure_label(file: FigureFile) -> &'static str {
    match file {
        FigureFile::Svg => export::FIGURE_SVG,
        FigureFile::Png => export::FIGURE_PNG,
    }
}

fn advice(refusal: Refusal) -> String {
    match refusal {
        Refusal::NoSteps => export::NO_STEPS.to_owned(),
        Refusal::NoRequest => export::NO_REQUEST.to_owned(),
        Refusal::TooManySteps { most } => export::too_many_steps(most),
        Refusal::TooManyRounds { most } => export::too_many_rounds(most),
        Refusal::LongRequest => export::LONG_REQUEST.to_owned(),
        Refusal::LongRun => export::LONG_RUN.to_owned(),
    }
}

fn copy_button(file: Rc<ExportedFile>, canvas: NodeRef, status: Status) -> Html {
    let hidden = !matches!(file.content, Content::Png(_));
    let onclick = move |_| {
        let Content::Png(picture) = &file.content else { return };
        if canvas::is_scrambled() {
            return status.set(Some(export::SCRAMBLED.into()));
        }
        let png = canvas.cast::<HtmlCanvasElement>().and_then(|it| it.png(picture).ok());
        report_copy(
            png.and_then(|it| browser::copy_png(&it)),
            export::PICTURE_NOT_COPIED,
            status.clone(),
        );
    };
    html! { <button class="button" data-testid="copy-picture" {hidden} {onclick}>{ export::COPY_PICTURE }</button> }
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
        // A figure can be many rows high, so it scrolls at its own size.
        Content::Svg(picture) | Content::Png(picture) if picture.page_width.is_some() => html! {
            <div class="share-preview is-figure" role="group" tabindex="0" aria-label={export::PREVIEW}>
                <canvas ref={canvas} role="img" aria-label={picture.title.clone()}
                    ~style={format!("width: {}px", px(picture.size.width))} />
            </div>
        },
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

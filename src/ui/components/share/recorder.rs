//! Builds a zip or a GIF in slices so that the page stays responsive, and shows the progress.

use super::Status;
use crate::export::{Encoded, Recording, Series};
use crate::text::page::export;
use crate::ui::{browser, canvas};
use gloo_timers::callback::Interval;
use js_sys::Date;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

/// How long the recorder draws frames before it yields to the browser, so that the page can handle a press on Cancel.
const SLICE_MS: f64 = 50.0;

#[derive(Clone, Properties, PartialEq)]
pub(super) struct RecorderProps {
    pub series: Rc<Series>,
    pub name: String,
    pub status: Status,
    pub is_recording: UseStateSetter<bool>,
}

/// Records the moments in `props.series` into a file, shows the progress, and saves the file. It starts on mount, and
/// cancels on unmount.
#[component]
pub(super) fn Recorder(props: &RecorderProps) -> Html {
    let percent = use_state(|| 0);
    let (props, progress) = (props.clone(), percent.setter());
    use_effect_with((), move |()| {
        let (mut recording, canvas) = (Recording::new(Rc::clone(&props.series)), canvas::create());
        let work = Interval::new(0, move || {
            let slice = record_slice(&mut recording, canvas.as_ref());
            if slice.is_ok() && !recording.is_done() {
                return progress.set(recording.percent());
            }
            props.status.set(Some(match slice.and_then(|()| recording.file()) {
                Ok(file) => {
                    let is_saved = browser::save_file(&props.name, file);
                    if is_saved { export::SAVED } else { export::NOT_SAVED }.into()
                }
                Err(cause) => export::not_drawn(&cause.to_string()).into(),
            }));
            props.is_recording.set(false);
        });
        move || drop(work)
    });
    html! { <progress max="100" value={percent.to_string()} aria-label={export::DRAWING}></progress> }
}

fn record_slice(recording: &mut Recording, canvas: Option<&HtmlCanvasElement>) -> Encoded<()> {
    let canvas = canvas.ok_or(export::NO_CANVAS)?;
    let until = Date::now() + SLICE_MS;
    while !recording.is_done() && Date::now() < until {
        recording.advance(canvas)?;
    }
    Ok(())
}

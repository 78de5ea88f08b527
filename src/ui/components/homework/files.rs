//! Takes files and folders that are chosen or dropped. It calls the browser by name, because web-sys would need
//! several more features for a few calls.

use crate::app::Msg;
use crate::app::homework::{HomeworkMsg, PACKED_BYTES_MAX, Submission};
use crate::text::page::marks as words;
use crate::ui::browser::{call, get};
use crate::ui::link::{AppLink, use_link};
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct FileButtonProps {
    pub name: &'static str,
    pub label: &'static str,
    #[prop_or_default]
    pub is_for_folder: bool,
    pub on_files: Callback<Vec<File>>,
}

#[component]
pub(super) fn FileButton(props: &FileButtonProps) -> Html {
    let field = use_node_ref();
    let onchange = props.on_files.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let files = list(&get(&field, "files")).map(JsCast::unchecked_into).collect();
        // Choosing the same file again must fire another event.
        field.set_value("");
        files
    });
    let opener = field.clone();
    let onclick = move |_| opener.cast::<HtmlInputElement>().iter().for_each(|field| field.click());
    html! {
        <>
            <button class="button" {onclick}>{ props.label }</button>
            <input ref={field} type="file" hidden=true multiple=true webkitdirectory={props.is_for_folder}
                data-testid={props.name} {onchange} />
        </>
    }
}

/// Renders buttons for choosing students' submissions. Also accepts files dropped anywhere on the page.
#[component]
pub(super) fn DropZone() -> Html {
    let link = use_link();
    let is_reading = use_state(|| false);
    let on_sources =
        use_callback((link, is_reading.setter()), |sources: Vec<JsValue>, (link, is_reading)| {
            let (link, is_reading) = (link.clone(), is_reading.clone());
            is_reading.set(true);
            spawn_local(async move {
                link.send(HomeworkMsg::AddFiles(read(sources).await));
                is_reading.set(false);
            });
        });
    use_effect_with(on_sources.clone(), |on_sources| {
        let on_sources = on_sources.clone();
        let listeners = crate::ui::browser::window().map(|window| {
            ["dragover", "drop"].map(|name| {
                let (on_sources, options) =
                    (on_sources.clone(), EventListenerOptions::enable_prevent_default());
                EventListener::new_with_options(&window, name, options, move |event| {
                    let is_taken = event.default_prevented();
                    event.prevent_default();
                    if name == "drop" && !is_taken {
                        on_sources.emit(dropped(event));
                    }
                })
            })
        });
        move || drop(listeners)
    });
    let on_files =
        on_sources.reform(|files: Vec<File>| files.into_iter().map(JsValue::from).collect());
    html! {
        <div class="drop-zone" data-testid="drop-zone">
            <p role="status">{ if *is_reading { words::READING } else { words::DROP } }</p>
            <div class="row">
                <FileButton name="marks-files" label={words::CHOOSE_FILES} on_files={&on_files} />
                <FileButton name="marks-folder" label={words::CHOOSE_FOLDER} is_for_folder=true {on_files} />
            </div>
        </div>
    }
}

/// Returns a callback that reads files, and sends a message with each one's name and bytes.
pub(super) fn sends_files(msg: fn(String, Vec<u8>) -> Msg, link: &AppLink) -> Callback<Vec<File>> {
    let link = link.clone();
    Callback::from(move |files: Vec<File>| {
        let link = link.clone();
        spawn_local(async move {
            for file in files {
                link.send(msg(file.name(), bytes_of(file).await.unwrap_or_default()));
            }
        });
    })
}

/// Returns a drop event's files, and marks the event as handled so that [`DropZone`] ignores it.
pub(super) fn dropped_files(event: &Event) -> Vec<File> {
    event.prevent_default();
    list(&get(&get(event, "dataTransfer"), "files")).map(JsCast::unchecked_into).collect()
}

/// Returns the dropped files and folders. The browser forgets them after the event.
fn dropped(event: &Event) -> Vec<JsValue> {
    let items = list(&get(&get(event, "dataTransfer"), "items"));
    let source = |item: JsValue| {
        let entry = call(&item, "webkitGetAsEntry", &Array::new());
        if entry.is_object() { entry } else { call(&item, "getAsFile", &Array::new()) }
    };
    items.map(source).filter(JsValue::is_object).collect()
}

/// Reads `File`s and `FileSystemEntry`s, with everything in their folders.
async fn read(mut sources: Vec<JsValue>) -> Vec<Submission> {
    let mut found = Vec::new();
    while let Some(source) = sources.pop() {
        let paths =
            ["fullPath", "webkitRelativePath", "name"].map(|name| get(&source, name).as_string());
        let path = paths.into_iter().flatten().find(|path| !path.is_empty()).unwrap_or_default();
        let path = path.trim_start_matches('/');
        if get(&source, "isDirectory").is_truthy() {
            // A reader returns a folder's entries in batches.
            let reader = call(&source, "createReader", &Array::new());
            loop {
                match reply(&reader, "readEntries").await {
                    Some(batch) if get(&batch, "length").is_truthy() => {
                        sources.extend(list(&batch))
                    }
                    Some(_) => break,
                    None => {
                        found.push(Submission::failed(path));
                        break;
                    }
                }
            }
            continue;
        }
        let file =
            if source.has_type::<File>() { Some(source) } else { reply(&source, "file").await };
        let file = file.map(JsCast::unchecked_into::<File>);
        let size = file.clone().map_or(0, |file| gloo_file::File::from(file).size());
        let bytes = match file {
            Some(file) => bytes_of(file).await,
            None => None,
        };
        match bytes {
            Some(bytes) => found.extend(Submission::read(path, &bytes)),
            None => found.push(
                Submission::if_too_large(path, size).unwrap_or_else(|| Submission::failed(path)),
            ),
        }
    }
    found
}

/// Returns a file's bytes, or `None` if it can't be read or exceeds `PACKED_BYTES_MAX`, the size limit for homework files.
async fn bytes_of(file: File) -> Option<Vec<u8>> {
    let file = Some(gloo_file::File::from(file)).filter(|file| file.size() <= PACKED_BYTES_MAX)?;
    gloo_file::futures::read_as_bytes(&file).await.ok()
}

/// Calls the JavaScript method `name`, which takes a success and an error callback. Returns its result, or `None` on an
/// error.
async fn reply(object: &JsValue, name: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        drop(call(object, name, &Array::of2(&resolve, &reject)))
    });
    JsFuture::from(promise).await.ok()
}

fn list(items: &JsValue) -> impl Iterator<Item = JsValue> + use<> {
    if items.is_object() { Array::from(items).to_vec() } else { Vec::new() }.into_iter()
}

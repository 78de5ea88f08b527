//! Full screen. Browsers keep Escape for leaving it, unless the page locks the key. Then a press closes a panel,
//! and only holding the key leaves full screen.

use super::{call, document, get, window};
use js_sys::{Array, Object, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;

/// Enters or exits full screen, unless the browser refuses. Entering requires a user gesture.
pub(crate) fn set_fullscreen(is_whole: bool) {
    let Some(document) = document() else { return };
    match document.document_element() {
        Some(page) if is_whole => enter(page),
        _ if document.fullscreen_element().is_some() => {
            settle(call(&document, "exitFullscreen", &Array::new()), drop);
        }
        _ => {}
    }
}

fn enter(page: Element) {
    // Firefox takes the lock as an option. Setting a property of a new object can't fail.
    let options = Object::new();
    let _ = Reflect::set(&options, &"keyboardLock".into(), &"browser".into());
    settle(call(&page, "requestFullscreen", &Array::of1(&options)), move |error| {
        // A browser may know the option, and still have no lock on this device.
        if get(&error, "name") == "NotSupportedError" {
            settle(call(&page, "requestFullscreen", &Array::new()), drop);
        }
    });
    // Chromium has a method instead, whose lock holds only in full screen.
    if let Some(window) = window() {
        let keys = Array::of1(&"Escape".into());
        settle(call(&get(&window.navigator(), "keyboard"), "lock", &Array::of1(&keys)), drop);
    }
}

/// Calls `on_refusal` if `reply` is a promise that gets rejected. web-sys discards these methods' promises, so a
/// refusal would otherwise be an uncaught error.
fn settle(reply: JsValue, on_refusal: impl FnOnce(JsValue) + 'static) {
    if let Ok(promise) = reply.dyn_into::<Promise>() {
        let settled = JsFuture::from(promise);
        spawn_local(async move {
            if let Err(error) = settled.await {
                on_refusal(error);
            }
        });
    }
}

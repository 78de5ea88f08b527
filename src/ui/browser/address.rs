//! The address bar and the browser's history.

use super::{is_framed, window};
use wasm_bindgen::JsValue;
use web_sys::History;

/// Marks a browser history entry that was reached from the workbench (the page's free-play tab).
const FROM_WORKBENCH: &str = "from-sandbox";

pub(crate) fn fragment() -> Option<String> {
    fragment_of(&window()?.location().href().ok()?)
}

/// Returns a URL's decoded fragment without the `#`, or `None` if it is empty. Malformed encodings are passed
/// through so that the parser can report them.
pub(crate) fn fragment_of(address: &str) -> Option<String> {
    let (_, text) = address.split_once('#')?;
    let plain = js_sys::decode_uri_component(text).map_or_else(|_| text.into(), String::from);
    (!plain.is_empty()).then_some(plain)
}

/// Returns the page's URL with this fragment, percent-encoded so that chat and mail clients don't cut it
/// short.
pub(crate) fn whole_link(fragment: &str) -> Option<String> {
    let mut link = plain_address()?;
    link.push('#');
    link.push_str(&String::from(js_sys::encode_uri(fragment.trim_start_matches('#'))));
    Some(link)
}

/// Sets the fragment without adding a history entry, and returns the full URL.
pub(crate) fn set_fragment(fragment: &str) -> Option<String> {
    let link = whole_link(fragment)?;
    show_address(&link);
    Some(link)
}

pub(crate) fn forget_fragment() {
    if fragment().is_some()
        && let Some(address) = plain_address()
    {
        show_address(&address);
    }
}

/// Returns the page's URL without its fragment.
fn plain_address() -> Option<String> {
    let mut address = window()?.location().href().ok()?;
    address.truncate(address.find('#').unwrap_or(address.len()));
    Some(address)
}

/// Replaces the URL without adding a history entry.
fn show_address(address: &str) {
    if let Some(history) = history() {
        // On failure the URL just stays the same.
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

/// Returns the browser's history, or `None` in a frame. A frame shares its host's history, and keeps the address that
/// its author gave it.
fn history() -> Option<History> {
    window().filter(|_| !is_framed())?.history().ok()
}

/// Pushes a browser history entry with this URL fragment, so that Back returns to the workbench.
pub(crate) fn enter_place(fragment: &str) {
    if let (Some(history), Some(link)) = (history(), whole_link(fragment)) {
        let _ = history.push_state_with_url(&JsValue::from(FROM_WORKBENCH), "", Some(&link));
    }
}

/// Goes back if `enter_place` pushed the current entry, and otherwise clears the fragment. Returns true if a
/// `hashchange` event will follow.
pub(crate) fn leave_place() -> bool {
    let entered = |history: &History| {
        history.state().is_ok_and(|state| state.as_string().as_deref() == Some(FROM_WORKBENCH))
    };
    let goes_back = history().filter(entered).is_some_and(|history| history.back().is_ok());
    if !goes_back {
        forget_fragment();
    }
    goes_back
}

/// Sets the URL fragment for a page that is `depth` levels below a checklist or the Teach page. Going to a deeper level
/// pushes a browser history entry, so that Back returns to the level above.
pub(crate) fn enter_depth(depth: u8, fragment: &str) {
    let (Some(history), Some(link)) = (history(), whole_link(fragment)) else { return };
    let reached = history.state().ok().and_then(|state| state.as_f64()).unwrap_or(0.0);
    if reached < f64::from(depth) && self::fragment().as_deref() != Some(fragment) {
        let _ = history.push_state_with_url(&depth.into(), "", Some(&link));
    } else {
        show_address(&link);
    }
}

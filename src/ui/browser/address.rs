//! The address bar and the browser's history.

use super::{is_framed, window};
use crate::app::decode_fragment;
use wasm_bindgen::JsValue;
use web_sys::History;

/// Marks a browser history entry that was reached from the workbench.
const FROM_WORKBENCH: &str = "from-sandbox";

pub(crate) fn fragment() -> Option<String> {
    fragment_of(&window()?.location().href().ok()?)
}

/// Returns a URL's decoded fragment without the `#`, or `None` if it is empty.
pub(crate) fn fragment_of(address: &str) -> Option<String> {
    let (_, text) = address.split_once('#')?;
    let plain = decode_fragment(text);
    (!plain.is_empty()).then_some(plain)
}

/// Returns true if the page wasn't served, so that its address is a path on the user's device.
pub(crate) fn is_local_file() -> bool {
    !plain_address().is_some_and(|address| address.starts_with("http"))
}

/// Returns the link to give to others: the page's URL with this fragment. From a local file it's only the fragment,
/// because the file's path usually shows the user's name.
pub(crate) fn whole_link(fragment: &str) -> Option<String> {
    if is_local_file() { Some(encoded(fragment)) } else { address_with(fragment) }
}

/// Returns the fragment with its `#`, percent-encoded so that chat and mail clients don't cut it short.
fn encoded(fragment: &str) -> String {
    format!("#{}", String::from(js_sys::encode_uri(fragment.trim_start_matches('#'))))
}

fn address_with(fragment: &str) -> Option<String> {
    Some(plain_address()? + &encoded(fragment))
}

/// Sets the fragment without adding a history entry, and returns the link to give to others.
pub(crate) fn set_fragment(fragment: &str) -> Option<String> {
    show_address(&address_with(fragment)?);
    whole_link(fragment)
}

/// Returns true if the user has just reached this address by a link, and not by Back or Forward. Once the page has shown
/// a lesson's or homework's address, that history entry has a state.
pub(crate) fn is_new_entry() -> bool {
    history().is_some_and(|history| history.state().is_ok_and(|state| state.is_null()))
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
    if let (Some(history), Some(link)) = (history(), address_with(fragment)) {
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
    let (Some(history), Some(link)) = (history(), address_with(fragment)) else { return };
    let reached = history.state().ok().and_then(|state| state.as_f64()).unwrap_or(0.0);
    if reached < f64::from(depth) && self::fragment().as_deref() != Some(fragment) {
        let _ = history.push_state_with_url(&depth.into(), "", Some(&link));
    } else if is_new_entry() {
        let _ = history.replace_state_with_url(&0.into(), "", Some(&link));
    } else {
        show_address(&link);
    }
}

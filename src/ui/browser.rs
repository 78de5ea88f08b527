//! What the page asks of the browser beside drawing: storage, clipboard, files, the address.
//! All of it can fail: in a sandboxed frame storage throws, and the clipboard may be forbidden.

use crate::scene::Point;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, Document, Element, Event, EventTarget, File, History, HtmlAnchorElement,
    HtmlDialogElement, HtmlElement, HtmlInputElement, MediaQueryList, MouseEvent, Node,
    PerformanceNavigation, Response, Storage, Url, Window,
};
use yew::NodeRef;

/// How long a lost focus waits for somebody who knows where it belongs.
const FOCUS_LOST_MS: u32 = 50;

/// Within this time a browser has taken a file that is saved.
const FILE_TAKEN_MS: u32 = 10_000;

/// Marks an entry of the browser's history that leads back to the sandbox.
const FROM_SANDBOX: &str = "from-sandbox";

/// What has the focus only because it was around an element that is gone: it gives it to whoever knows
/// better, however late.
const KEEPS_FOCUS: &str = "data-keeps-focus";

/// The window.
pub(crate) fn window() -> Option<Window> {
    web_sys::window()
}

/// The document.
pub(crate) fn document() -> Option<Document> {
    window()?.document()
}

/// Whether the page comes from this computer itself, or from a file.
pub(crate) fn is_served_here() -> bool {
    let host = window().and_then(|window| window.location().hostname().ok()).unwrap_or_default();
    matches!(host.as_str(), "" | "localhost" | "127.0.0.1" | "[::1]")
}

/// The element with this id.
pub(crate) fn element(id: &str) -> Option<Element> {
    document()?.get_element_by_id(id)
}

/// The same as an element that can be focused and pressed. Every element with an id of ours is one.
fn html_element(id: &str) -> Option<HtmlElement> {
    element(id).map(JsCast::unchecked_into)
}

/// The page's storage, where there is one.
fn storage() -> Option<Storage> {
    window()?.local_storage().ok().flatten()
}

/// What is stored under this name.
pub(crate) fn stored(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Returns true if anything is stored under a name that starts like this.
pub(crate) fn has_stored(prefix: &str) -> bool {
    storage().is_some_and(|storage| {
        (0..).map_while(|at| storage.key(at).ok().flatten()).any(|name| name.starts_with(prefix))
    })
}

/// Stores a text; false where storage is full or forbidden.
pub(crate) fn store(name: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(name, text).is_ok())
}

/// The storage of this tab, where there is one.
fn tab_storage() -> Option<Storage> {
    window()?.session_storage().ok().flatten()
}

/// What this tab keeps under this name.
pub(crate) fn kept_in_tab(name: &str) -> Option<String> {
    tab_storage()?.get_item(name).ok().flatten()
}

/// Keeps a text until the tab is closed. Where storage is full or forbidden it is not kept.
pub(crate) fn keep_in_tab(name: &str, text: &str) {
    if let Some(storage) = tab_storage() {
        let _ = storage.set_item(name, text);
    }
}

/// Whether the page was loaded again, and not opened.
pub(crate) fn was_reloaded() -> bool {
    let navigation = window().and_then(|window| window.performance()).map(|one| one.navigation());
    navigation.is_some_and(|navigation| navigation.type_() == PerformanceNavigation::TYPE_RELOAD)
}

/// The fragment of the address that the page has now.
pub(crate) fn fragment() -> Option<String> {
    fragment_of(&window()?.location().href().ok()?)
}

/// The fragment of an address, without its `#`; nothing where it is empty. What is not a proper encoding
/// is given as it is, so that the reader is told.
pub(crate) fn fragment_of(address: &str) -> Option<String> {
    let (_, text) = address.split_once('#')?;
    let plain = js_sys::decode_uri_component(text).map_or_else(|_| text.into(), String::from);
    (!plain.is_empty()).then_some(plain)
}

/// The whole link with this fragment. Everything that a chat or a mail might take for the end of a link
/// is encoded.
pub(crate) fn whole_link(fragment: &str) -> Option<String> {
    let mut link = plain_address()?;
    link.push('#');
    link.push_str(&String::from(js_sys::encode_uri(fragment.trim_start_matches('#'))));
    Some(link)
}

/// Puts a fragment behind the address without a new entry in the history, and gives the whole
/// link.
pub(crate) fn set_fragment(fragment: &str) -> Option<String> {
    let link = whole_link(fragment)?;
    // A frame without an address of its own refuses; the link is still worth copying.
    show_address(&link);
    Some(link)
}

/// Takes the fragment off the address.
pub(crate) fn forget_fragment() {
    if fragment().is_some()
        && let Some(address) = plain_address()
    {
        show_address(&address);
    }
}

/// The address without its fragment.
fn plain_address() -> Option<String> {
    let mut address = window()?.location().href().ok()?;
    address.truncate(address.find('#').unwrap_or(address.len()));
    Some(address)
}

/// Has the browser show this address, without a new entry in its history.
fn show_address(address: &str) {
    if let Some(history) = history() {
        // Where this is refused, the address stays as it was.
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

fn history() -> Option<History> {
    window()?.history().ok()
}

/// Puts a fragment behind the address as a new entry: the browser's Back leads to where the reader was.
pub(crate) fn enter_place(fragment: &str) {
    if let (Some(history), Some(link)) = (history(), whole_link(fragment)) {
        let _ = history.push_state_with_url(&JsValue::from(FROM_SANDBOX), "", Some(&link));
    }
}

/// Leaves such an entry as Back would, or takes the fragment off the address. True if the browser will say
/// that the address is another.
pub(crate) fn leave_place() -> bool {
    let entered = |history: &History| {
        history.state().is_ok_and(|state| state.as_string().as_deref() == Some(FROM_SANDBOX))
    };
    let goes_back = history().filter(entered).is_some_and(|history| history.back().is_ok());
    if !goes_back {
        forget_fragment();
    }
    goes_back
}

/// Whether nobody sees the page.
pub(crate) fn is_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

/// Whether other tabs had this page open when it was loaded, as `www/boot.js` found out.
pub(crate) fn has_other_tabs() -> bool {
    let root = document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.has_attribute("data-other-tabs"))
}

/// The text of a file beside the page, unless it does not come.
pub(crate) async fn fetch(path: &str) -> Option<String> {
    let response = JsFuture::from(window()?.fetch_with_str(path)).await.ok()?;
    let response: Response = response.unchecked_into();
    let text = response.text().ok().filter(|_| response.ok())?;
    JsFuture::from(text).await.ok()?.as_string()
}

/// A media query.
pub(crate) fn media(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok().flatten()
}

/// Begins to copy a text; nothing where the browser has no clipboard for this page.
pub(crate) fn copy(text: &str) -> Option<Promise> {
    let clipboard = window()?.navigator().clipboard();
    // Outside of a secure context the property is undefined, whatever its type says.
    (!clipboard.is_undefined()).then(|| clipboard.write_text(text).unchecked_into())
}

/// The address of a text as a file, until the page goes.
fn text_address(text: &str) -> Option<String> {
    let blob = Blob::new_with_str_sequence(&Array::of1(&JsValue::from_str(text))).ok()?;
    Url::create_object_url_with_blob(&blob).ok()
}

/// Offers a text as a file.
pub(crate) fn save_file(name: &str, text: &str) -> bool {
    let attempt = || -> Option<()> {
        let address = text_address(text)?;
        let link: HtmlAnchorElement = document()?.create_element("a").ok()?.unchecked_into();
        link.set_href(&address);
        link.set_download(name);
        link.click();
        // Safari reads the blob after the click has returned.
        Timeout::new(FILE_TAKEN_MS, move || drop(Url::revoke_object_url(&address))).forget();
        Some(())
    };
    attempt().is_some()
}

/// The file that was chosen in a field. Choosing the same one again is a change again.
pub(crate) fn chosen_file(event: &Event) -> Option<File> {
    let field: HtmlInputElement = event.target()?.unchecked_into();
    let file = field.files()?.get(0);
    field.set_value("");
    file
}

/// Moves the focus to the element with this id.
pub(crate) fn focus(id: &str) {
    if let Some(element) = html_element(id) {
        // An element that cannot take the focus leaves it where it was.
        let _ = element.focus();
    }
}

/// Moves the focus to the element with this id, unless another element has it that can be seen and
/// does not merely keep it.
pub(crate) fn focus_if_lost(id: &str) {
    let is_lost = |element: Element| {
        element.get_bounding_client_rect().width() == 0.0 || element.has_attribute(KEEPS_FOCUS)
    };
    if focused().is_none_or(is_lost) {
        focus(id);
    }
}

/// What has the focus may go with what is about to happen. Then the innermost of what it was in and is
/// still there has it, so that Tab goes on from there, and keys mean what they mean everywhere.
pub(crate) fn keep_focus() {
    let parent = |element: &Element| element.parent_element();
    let places: Vec<Element> = std::iter::successors(focused(), parent).skip(1).collect();
    let go_near = move || {
        let is_seen = |place: &&Element| place.get_bounding_client_rect().width() > 0.0;
        let place = places.iter().find(is_seen);
        if let (None, Some(place)) =
            (focused(), place.and_then(|place| place.dyn_ref::<HtmlElement>()))
        {
            // An element of a page takes all three.
            if !place.has_attribute("tabindex") {
                let _ = place.set_attribute("tabindex", "-1");
            }
            let _ = place.set_attribute(KEEPS_FOCUS, "");
            let _ = place.focus();
        }
    };
    Timeout::new(FOCUS_LOST_MS, go_near).forget();
}

/// The element that has the focus.
fn focused() -> Option<Element> {
    document()?.active_element().filter(|element| element.tag_name() != "BODY")
}

/// The controls in this element that are seen and can be used, in their order.
pub(crate) fn controls_in(element: &Element) -> Vec<HtmlElement> {
    let found = element.query_selector_all("button:not(:disabled), input, select").ok();
    let all = found.iter().flat_map(|list| (0..list.length()).filter_map(|at| list.get(at)));
    let all = all.map(JsCast::unchecked_into::<HtmlElement>);
    all.filter(|control| control.offset_width() > 0).collect()
}

/// Moves the focus to the first button in this element.
pub(crate) fn focus_first(element: &Element) {
    if let Some(first) = element.query_selector("button").ok().flatten() {
        // A button can always take the focus.
        let _ = first.unchecked_into::<HtmlElement>().focus();
    }
}

/// Scrolls the column of the card in which the element with this id stands, so that its beginning is
/// seen. A column that does not scroll stays as it is, and the page with it.
pub(crate) fn reveal(id: &str) {
    let found = element(id).and_then(|element| {
        let card = element.closest(".card").ok().flatten().unwrap_or(element);
        let column = card.closest(".left, .right, .lesson-side").ok().flatten()?;
        Some((card, column))
    });
    if let Some((card, column)) = found {
        let (inner, outer) = (card.get_bounding_client_rect(), column.get_bounding_client_rect());
        let is_seen = inner.top() >= outer.top() && inner.bottom() <= outer.bottom();
        if !is_seen {
            column.scroll_by_with_x_and_y(0.0, inner.top() - outer.top() - CLEARANCE);
        }
    }
}

/// What stays free above a card that a column has scrolled to, in CSS pixels.
const CLEARANCE: f64 = 8.0;

/// Scrolls to the element with this id and gives it the focus.
pub(crate) fn lead_to(id: &str) {
    reveal(id);
    focus(id);
}

/// Has the page fill the screen, or no longer. Browsers allow that to a press of a key or button alone,
/// and some never.
pub(crate) fn fill_screen(is_whole: bool) {
    let Some(document) = document() else { return };
    match document.document_element() {
        Some(page) if is_whole => drop(page.request_fullscreen()),
        _ if document.fullscreen_element().is_some() => document.exit_fullscreen(),
        _ => {}
    }
}

/// Opens or closes a dialog.
pub(crate) fn show_dialog(id: &str, open: bool) {
    let Some(dialog) = element(id).map(JsCast::unchecked_into::<HtmlDialogElement>) else {
        return;
    };
    match (open, dialog.open()) {
        // A dialog that is already shown cannot be shown again; this one is not.
        (true, false) => drop(dialog.show_modal()),
        (false, true) => dialog.close(),
        _ => {}
    }
}

/// The value of the field that an event comes from; a list of choices has one as a field has.
pub(crate) fn value_of(event: &Event) -> String {
    let value = event.target().map(|target| target.unchecked_into::<HtmlInputElement>().value());
    value.unwrap_or_default()
}

/// Whether the box that an event comes from is ticked.
pub(crate) fn is_checked(event: &Event) -> bool {
    event.target().is_some_and(|target| target.unchecked_into::<HtmlInputElement>().checked())
}

/// The text in this field, while it is part of the page.
pub(crate) fn text_in(field: &NodeRef) -> Option<String> {
    field.cast::<HtmlInputElement>().map(|field| field.value())
}

/// What was written into the only field of a form, which is empty afterwards.
pub(crate) fn taken_from_form(event: &Event) -> Option<String> {
    let form: Element = event.target()?.unchecked_into();
    let field: HtmlInputElement = form.query_selector("input").ok()??.unchecked_into();
    let text = field.value().trim().to_string();
    field.set_value("");
    (!text.is_empty()).then_some(text)
}

/// An attribute of the event's element or of the nearest one around it that has it.
pub(crate) fn nearest_attribute(event: &Event, name: &str) -> Option<String> {
    let target: Element = event.target()?.unchecked_into();
    let mut selector = String::from("[");
    selector.push_str(name);
    selector.push(']');
    target.closest(&selector).ok()??.get_attribute(name)
}

/// Whether the target of an event is an element or something in it.
pub(crate) fn is_inside(target: Option<&EventTarget>, element: &Element) -> bool {
    let target = target.and_then(|target| target.dyn_ref::<Node>());
    target.is_some() && element.contains(target)
}

/// Where in an element the pointer is, in tenths of a pixel from its upper left corner. Beyond an edge
/// it is held there.
pub(crate) fn place_in(event: &MouseEvent, room: &Element) -> Point {
    let bounds = room.get_bounding_client_rect();
    let x = tenths(f64::from(event.client_x()) - bounds.left());
    Point { x, y: tenths(f64::from(event.client_y()) - bounds.top()) }
}

/// The node whose button is at this place of the window.
pub(crate) fn node_at((x, y): (i32, i32)) -> Option<u16> {
    // Whole numbers of this size are exact in either kind.
    #[allow(clippy::cast_precision_loss)]
    let found = document()?.element_from_point(x as f32, y as f32)?;
    found.closest("[data-node]").ok()??.get_attribute("data-node")?.parse().ok()
}

/// How far an element is below the beginning of what its column scrolls, in CSS pixels; nothing for one
/// that is part of it no more.
pub(crate) fn offset_in(element: &Element, column: &Element) -> Option<f64> {
    let top = element.get_bounding_client_rect().top() - column.get_bounding_client_rect().top();
    column.contains(Some(element)).then(|| top + f64::from(column.scroll_top()))
}

/// Whether an event comes from something that has a use of its own for a press.
pub(crate) fn is_on_control(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let control = target.map(|target| target.closest("button, input, select, label, .node-menu"));
    control.is_some_and(|found| found.is_ok_and(|found| found.is_some()))
}

/// CSS pixels as tenths, within what a scene can hold.
#[allow(clippy::cast_possible_truncation)] // The value is held between 0 and a million first.
pub(crate) fn tenths(pixels: f64) -> i32 {
    (pixels * 10.0 + 0.5).clamp(0.0, 1_000_000.0) as i32
}

/// Marks the moment at which the page can be used.
pub(crate) fn mark_ready() {
    let performance = window().and_then(|window| window.performance());
    if let Some(performance) = performance {
        // Only a reserved name can fail.
        let _ = performance.mark("quorumscope-ready");
    }
}

//! The keyboard: what is pressed is looked up in the table of shortcuts (`app::shortcuts`), unless what has
//! the focus has a use of its own for it.

use crate::app::KeyChoice;
use crate::text::page::help::ShortcutAction;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent, Window};
use yew::Callback;

/// What is known of the keyboard and of the pointer beside it.
pub(crate) struct Keyboard {
    /// What the reader has made of the table.
    choice: RefCell<KeyChoice>,
    /// The control that was pressed last by pointer, until the focus moves on by keyboard. The
    /// browser cannot be asked later: `:focus-visible` holds as soon as any key goes down.
    pressed: RefCell<Option<Element>>,
    /// Nothing is on the stage that a shortcut could act on.
    rests: Cell<bool>,
}

impl Keyboard {
    /// A keyboard of which nothing is known yet.
    pub(crate) fn new(choice: KeyChoice) -> Self {
        Self { choice: RefCell::new(choice), pressed: RefCell::default(), rests: Cell::default() }
    }

    /// What the reader has made of the table.
    pub(crate) fn choice(&self) -> KeyChoice {
        self.choice.borrow().clone()
    }

    /// Changes what the reader has made of the table.
    pub(crate) fn choose(&self, choice: KeyChoice) {
        self.choice.replace(choice);
    }

    /// From now on only the help can be called, or every shortcut acts again.
    pub(crate) fn rest(&self, rests: bool) {
        self.rests.set(rests);
    }

    /// Listens to the window, and calls back with each shortcut and the key that it was pressed by.
    pub(crate) fn listen(
        self: &Rc<Self>,
        window: &Window,
        on_act: Callback<(ShortcutAction, String)>,
    ) -> Vec<EventListener> {
        let keyboard = Rc::clone(self);
        let options = EventListenerOptions::enable_prevent_default();
        let key_down = EventListener::new_with_options(window, "keydown", options, move |event| {
            let event: &KeyboardEvent = event.unchecked_ref();
            let Some(act) = keyboard.act_for(event) else {
                return;
            };
            // Escape keeps what it does in the browser: it closes menus.
            if act != ShortcutAction::Escape {
                event.prevent_default();
            }
            on_act.emit((act, event.key()));
        });
        let keyboard = Rc::clone(self);
        let pointer_down =
            EventListener::new(window, "pointerdown", move |event| keyboard.pointer_down(event));
        let keyboard = Rc::clone(self);
        let change = EventListener::new(window, "change", move |event| keyboard.changed(event));
        vec![key_down, pointer_down, change]
    }

    /// The pointer went down.
    fn pointer_down(&self, event: &Event) {
        self.pressed.replace(control_of(event));
    }

    /// A field has a new value: a list that was chosen from by pointer gives the keys back.
    fn changed(&self, event: &Event) {
        if let Some(control) = control_of(event)
            && self.is_pressed(&control)
            && control.tag_name() == "SELECT"
        {
            // An element can always give up the focus.
            let _ = control.unchecked_into::<HtmlElement>().blur();
        }
    }

    /// Whether this control was clicked, and not reached by keyboard; or a menu or a dialog was, which has
    /// closed and given the focus back to it.
    fn is_pressed(&self, control: &Element) -> bool {
        let pressed = self.pressed.borrow();
        let is_gone = |pressed: &Element| pressed.get_bounding_client_rect().width() == 0.0;
        pressed.as_ref().is_some_and(|pressed| pressed == control || is_gone(pressed))
    }

    /// What a key press means to the page, if anything.
    fn act_for(&self, event: &KeyboardEvent) -> Option<ShortcutAction> {
        let key = event.key();
        if key == "Tab" {
            self.pressed.replace(None);
        }
        if event.default_prevented() || event.alt_key() {
            return None;
        }
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        if key == "Escape" && has_open_layer() {
            return None;
        }
        if let Some(field) = target.as_ref().filter(|target| takes_text(target, &key)) {
            if key != "Escape" {
                return None;
            }
            // Escape leaves a field, so that shortcuts work again.
            let _ = field.unchecked_ref::<HtmlElement>().blur();
        }
        let act = self.choice.borrow().act_of(&name_of(event), event.shift_key())?;
        if self.rests.get() && act != ShortcutAction::Help {
            return None;
        }
        let is_kept = target.as_ref().is_some_and(|target| self.keeps_key(target, &key));
        (!is_kept).then_some(act)
    }

    /// Whether this element has a use of its own for the key: a button that was reached with the
    /// keyboard acts on Space, a scrolled list on its arrows. A button that was clicked does not
    /// keep Space: after a click on Put, Space plays and does not put again.
    fn keeps_key(&self, element: &Element, key: &str) -> bool {
        match key {
            " " => {
                let Some(control) = control_around(element) else {
                    return false;
                };
                let clicked = self.is_pressed(&control);
                if clicked {
                    // Without the focus the button does not see the key go up.
                    let _ = control.unchecked_into::<HtmlElement>().blur();
                }
                !clicked
            }
            "ArrowLeft" | "ArrowRight" => element.matches(WITH_KEYS).unwrap_or(false),
            "Home" | "End" | "PageUp" | "PageDown" => element.matches(WITH_PAGES).unwrap_or(false),
            _ => false,
        }
    }
}

/// Returns true if Escape has a menu or a dialog to close.
fn has_open_layer() -> bool {
    let open =
        super::browser::document().map(|page| page.query_selector(":popover-open, dialog[open]"));
    matches!(open, Some(Ok(Some(_))))
}

/// The name by which the table knows a key, whatever the state of Caps Lock.
fn name_of(event: &KeyboardEvent) -> String {
    let key = event.key();
    let key = if key.chars().count() == 1 { key.to_lowercase() } else { key };
    match (event.ctrl_key() || event.meta_key(), event.shift_key()) {
        (false, _) => key,
        (true, false) => format!("Ctrl {key}"),
        (true, true) => format!("Ctrl Shift {key}"),
    }
}

/// What moves by its own keys. A box to tick does not, so after a click on one, keys move the run.
const WITH_KEYS: &str = "input:not([type=checkbox])";
/// What moves by whole pages. Fields and options do not, so that a clicker goes on from them.
const WITH_PAGES: &str = ".account-lines";

/// The control that an event is about.
fn control_of(event: &Event) -> Option<Element> {
    let target: Element = event.target()?.dyn_into().ok()?;
    control_around(&target)
}

/// The control that a press on this element means.
fn control_around(element: &Element) -> Option<Element> {
    element.closest("button, a, summary, input, label, select").ok().flatten()
}

/// Whether what is typed belongs to this element. A dialog that has closed has no use for keys, though what
/// had the focus in it keeps it until the browser draws again.
fn takes_text(element: &Element, key: &str) -> bool {
    // A field has one line, and no use for a page.
    let fields = match key {
        "PageUp" | "PageDown" => "textarea, select, [contenteditable], dialog[open]",
        _ => {
            "textarea, select, [contenteditable], dialog[open], input:not([type=checkbox], [type=radio], [type=range])"
        }
    };
    element.closest(fields).is_ok_and(|found| found.is_some())
}

//! Turns the window's events into the root component's messages.

use super::{App, PageMsg, work};
use crate::ui::keyboard::Keyboard;
use crate::ui::{browser, screen};
use gloo_events::EventListener;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HashChangeEvent;
use yew::prelude::*;

/// Registers the keyboard, URL, storage and page lifecycle listeners.
pub(super) fn listen(context: &Context<App>, keyboard: &Rc<Keyboard>) -> Vec<EventListener> {
    let Some(window) = browser::window() else {
        return Vec::new();
    };
    let scope = context.link().clone();
    let on_act = Callback::from(move |(act, key)| scope.send_message(PageMsg::Act(act, key)));
    let mut listeners = keyboard.listen(&window, on_act);
    let scope = context.link().clone();
    listeners.push(EventListener::new(&window, "hashchange", move |event| {
        // Use the event's URL, since the page may have changed the location again.
        if let Some(event) = event.dyn_ref::<HashChangeEvent>() {
            scope.send_message(PageMsg::LinkFollowed(event.new_url()));
        }
    }));
    // Unlike `hashchange`, this also fires for a link to the address that is already open.
    let scope = context.link().clone();
    listeners.push(EventListener::new(&window, "popstate", move |_| {
        if let Some(fragment) = work::followed_assignment() {
            scope.send_message(PageMsg::AssignmentFollowed(fragment));
        }
    }));
    let scope = context.link().clone();
    listeners.push(EventListener::new(&window, "storage", move |_| {
        scope.send_message(PageMsg::StorageChanged);
    }));
    // Store the last action even if the user leaves or reloads right away.
    let scope = context.link().clone();
    listeners.push(EventListener::new(&window, "pagehide", move |_| {
        scope.send_message(PageMsg::Leave);
    }));
    for query in screen::QUERIES.into_iter().filter_map(browser::media) {
        let scope = context.link().clone();
        listeners.push(EventListener::new(&query, "change", move |_| {
            scope.send_message(PageMsg::Resized);
        }));
    }
    // Mobile browsers may kill a hidden page without firing `pagehide`.
    if let Some(document) = browser::document() {
        let scope = context.link().clone();
        listeners.push(EventListener::new(&document, "visibilitychange", move |_| {
            if browser::is_hidden() {
                scope.send_message(PageMsg::Leave);
            }
        }));
    }
    listeners
}

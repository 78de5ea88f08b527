//! Yew components that render a `Depiction` and send `Msg` values. They contain no simulation logic. Colors and
//! sizes live in the style sheets under `www/`, and strings in `text`.
//!
//! The struct component `app::App` owns the `Model`. Its descendants are function components that receive
//! only what they draw, so a frame re-renders only the parts that changed.

mod app;
mod attributes;
mod browser;
mod canvas;
mod components;
mod crash;
mod folds;
mod hooks;
mod keyboard;
mod link;
mod menu;
mod motion;
mod screen;
mod settings;
mod shown;
mod stage;
mod swipe;
mod timeline;

/// Mounts the page, replacing the contents of `#app`.
pub fn mount() {
    crash::install();
    if let Some(root) = browser::element("app") {
        root.set_inner_html("");
        yew::Renderer::<app::App>::with_root(root).render();
    }
}
